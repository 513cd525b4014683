/** This walkthrough shows what happens to a write when one or two of three servers are down. */

import type { Walkthrough } from './walkthrough.ts';

export const serversDownWalkthrough: Walkthrough = {
  title: { en: 'A write with one server down, and with two', 'zh-CN': '一台、两台服务器宕机时的写入' },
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
        question: 'How many servers must have it on disk before A gets its answer?',
        answers: ['Two', 'All three', 'Only Server {second}'],
        why:
          'The follower hands the request to the leader, which proposes it to all. When two of the three have it on disk it is committed, and' +
          ' the follower answers.',
      },
      'zh-CN': {
        action: '客户端 A 通过 follower（服务器 {second}）写入。',
        question: 'A 得到应答前，须有几台服务器已写入磁盘？',
        answers: ['两台', '全部三台', '只需服务器 {second}'],
        why: 'follower 把请求转给 leader，leader 向所有服务器提议。三台中有两台写入磁盘后即提交，再由 follower 应答。',
      },
    },
    {
      script: ['kill first', 'A set /walkthrough/x 3'],
      right: 1,
      en: {
        action: 'Kill Server {first}, and write again.',
        question: 'What happens to the write?',
        answers: ['It waits for Server {first}', 'It succeeds as before', 'It is refused'],
        why: 'Two of three are still a quorum. Nobody waits for the third.',
      },
      'zh-CN': {
        action: '杀掉服务器 {first}，再写一次。',
        question: '这次写入会怎样？',
        answers: ['等待服务器 {first}', '照常成功', '被拒绝'],
        why: '三台中的两台仍是法定多数，无须等待第三台。',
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
        action: 'Cut off Server {second} and kill it too, while client B writes at the leader.',
        question: 'What does B hear?',
        answers: [
          'Success: the leader has it',
          'An error that says nothing was written',
          'ConnectionLoss: the outcome is unknown',
        ],
        why:
          'One of three is no quorum. The leader gives up and closes all connections. ConnectionLoss does not mean that the write failed: it ' +
          'may lie in the leader’s log.',
      },
      'zh-CN': {
        action: '在客户端 B 向 leader 写入时，切断服务器 {second} 的线路，并把它也杀掉。',
        question: 'B 会收到什么？',
        answers: ['成功：leader 已收到', '表示未写入的错误', 'ConnectionLoss：结果未知'],
        why: '三台中的一台不是法定多数。leader 放弃领导并关闭所有连接。ConnectionLoss 不等于写入失败：它可能已在 leader 的日志里。',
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
        question: 'B was never told that its value, 4, was written. What does a reader find?',
        answers: ['4', '3, the last that was confirmed', '2, as Server {first} last saw it'],
        why:
          'Server {head} had the longest log, so it was elected, and all in its log became history. After ConnectionLoss a client has to look' +
          ' before it tries again.',
      },
      'zh-CN': {
        action: '先后启动服务器 {first} 和服务器 {second}。',
        question: 'B 从未被告知它的值 4 已写入。现在读到什么？',
        answers: ['4', '3，最后确认的值', '2，服务器 {first} 最后见到的值'],
        why: '服务器 {head} 的日志最长，因而当选，其日志全部成为历史。遇到 ConnectionLoss 后，客户端应先查看再重试。',
      },
    },
  ],
};
