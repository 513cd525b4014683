/** This walkthrough shows what happens to a write when one or two of three servers are down. */

import type { Walkthrough } from './walkthrough.ts';

export const serversDownWalkthrough: Walkthrough = {
  title: { en: 'Quorum: writes while servers are down', 'zh-CN': '过半机制：服务器宕机时的写入' },
  terms: ['quorum', 'proposal', 'catchUp'],
  setup: [
    'name leader as head',
    'name follower as first',
    'name follower as second',
    'client A on second',
    'A create /walkthrough/x 1',
  ],
  steps: [
    {
      script: ['A set /walkthrough/x 2'],
      right: 0,
      en: {
        action: 'Client A writes through a follower, Server {second}.',
        question: 'How many servers must log the write to disk before client A gets a reply?',
        answers: ['Two servers', 'All three servers', 'Only Server {second}'],
        why: 'The follower forwards the request to the leader, which sends a proposal to all followers. Each server logs the proposal and acknowledges it with an ACK. When two of the three servers have done so, the leader commits the write and the follower replies to the client.',
      },
      'zh-CN': {
        action: '客户端 A 通过 Follower（服务器 {second}）写入数据。',
        question: '客户端 A 收到响应之前，至少要有几台服务器将这次写入落盘？',
        answers: ['两台', '全部三台', '只需服务器 {second}'],
        why: 'Follower 将请求转发给 Leader，Leader 向所有 Follower 发送提议（Proposal）。各服务器将提议写入事务日志后返回 ACK。三台中有两台确认后，Leader 提交事务，再由 Follower 响应客户端。',
      },
    },
    {
      script: ['kill first', 'A set /walkthrough/x 3'],
      right: 1,
      en: {
        action: 'Kill Server {first}, and write again.',
        question: 'What happens to the write?',
        answers: ['The write waits for Server {first}', 'The write succeeds', 'The write is rejected'],
        why: 'Two servers out of three still form a quorum. The leader does not need an ACK from the third server.',
      },
      'zh-CN': {
        action: '强制终止服务器 {first}，然后再次写入。',
        question: '这次写入会怎样？',
        answers: ['一直等待服务器 {first}', '写入成功', '写入被拒绝'],
        why: '三台中仍有两台存活，满足过半要求。Leader 无需等待第三台服务器的 ACK。',
      },
    },
    {
      script: [
        'client B on head',
        'cut head second',
        'B set /walkthrough/x 4 &',
        'kill second',
        'heal',
        'expect head is looking',
        'wait 500ms',
        'expect B once said ConnectionLoss',
        'kill A',
        'kill B',
      ],
      right: 2,
      en: {
        action:
          'While client B sends a write to the leader, disconnect Server {second} from the leader. Then kill Server {second}.',
        question: 'What result does client B get?',
        answers: [
          'Success, because the leader has logged the write',
          'An error that means nothing was written',
          'ConnectionLoss, so the outcome is unknown',
        ],
        why: 'One server out of three is not a quorum. The leader steps down and closes all client connections. ConnectionLoss does not mean that the write failed. The proposal may be in the leader’s transaction log, and may be committed later.',
      },
      'zh-CN': {
        action: '在客户端 B 向 Leader 写入的同时，断开服务器 {second} 与 Leader 的链路，然后强制终止服务器 {second}。',
        question: '客户端 B 会得到什么结果？',
        answers: ['成功，因为 Leader 已写入日志', '报错，并明确告知未写入', 'ConnectionLoss，写入结果未知'],
        why: '三台中只剩一台，不满足过半要求。Leader 退位并关闭所有客户端连接。ConnectionLoss 不代表写入失败：该提议可能已写入 Leader 的事务日志，之后仍可能被提交。',
      },
    },
    {
      script: [
        'start first',
        'expect first is follower',
        'expect head is leader',
        'start second',
        'expect second is follower',
        'client C on first',
        'C get /walkthrough/x',
        'expect C says "x: 4"',
      ],
      right: 0,
      en: {
        action: 'Start Server {first}, then Server {second}.',
        question: 'Client B never got a confirmation for its write of the value 4. Which value does a client read now?',
        answers: [
          '4, the unconfirmed value',
          '3, the last confirmed value',
          '2, the last value that Server {first} saw',
        ],
        why: 'Server {head} had the highest zxid, so it won the election. A new leader commits every proposal in its log. After ConnectionLoss, a client must not simply retry. It must first check whether its write was applied.',
      },
      'zh-CN': {
        action: '先后启动服务器 {first} 和服务器 {second}。',
        question: '客户端 B 请求写入 4，但始终没有收到确认。现在读取该节点会得到什么值？',
        answers: ['4，未经确认的值', '3，最后一次确认的值', '2，服务器 {first} 宕机前的值'],
        why: '服务器 {head} 的 zxid 最大，因此当选。新 Leader 会提交自己日志中的全部提议。遇到 ConnectionLoss 时，客户端应先确认写入是否已生效，再决定是否重试。',
      },
    },
  ],
};
