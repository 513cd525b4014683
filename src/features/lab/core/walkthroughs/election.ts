/** This walkthrough shows how the servers elect a new leader. */

import type { Walkthrough } from './walkthrough.ts';

export const leaderElectionWalkthrough: Walkthrough = {
  title: { en: 'Leader election', 'zh-CN': 'Leader 选举' },
  terms: ['quorum', 'looking', 'epoch', 'zxid', 'catchUp'],
  setup: ['name leader as old'],
  steps: [
    {
      script: ['kill old', 'expect leader as new'],
      right: 1,
      en: {
        action: 'Kill the leader, Server {old}.',
        question: 'How do the other two servers elect a new leader?',
        answers: [
          'The server that detects the failure first wins',
          'The server with the newest data wins, and the higher server ID breaks a tie',
          'The old leader has appointed a successor',
        ],
        why: 'Both servers enter the LOOKING state and vote for themselves. A server changes its vote when it learns of a better candidate. It compares the epoch first, then the zxid, then the server ID. Server {new} won and started a new epoch.',
      },
      'zh-CN': {
        action: '强制终止 Leader（服务器 {old}）。',
        question: '另外两台服务器如何选出新的 Leader？',
        answers: [
          '最先发现故障的服务器当选',
          '数据最新的服务器当选，数据相同时 myid 大的当选',
          '由原 Leader 事先指定继任者',
        ],
        why: '两台服务器都进入 LOOKING 状态，先投票给自己，发现更优的候选者后再改票。比较顺序依次为 epoch、zxid、myid。服务器 {new} 当选，并开启了新的 epoch。',
      },
    },
    {
      script: ['start old', 'expect old is follower', 'expect new is leader'],
      right: 2,
      en: {
        action: 'Start Server {old} again.',
        question: 'Which role does the former leader get?',
        answers: [
          'It becomes the leader again',
          'All three servers hold a new election',
          'It becomes a follower of Server {new}',
        ],
        why: 'Server {old} voted for itself, and the other servers replied that they already have a leader. A joining server never replaces a leader that has a quorum. This is true even if the joining server has a higher server ID.',
      },
      'zh-CN': {
        action: '重新启动服务器 {old}。',
        question: '原 Leader 重启后是什么角色？',
        answers: ['重新成为 Leader', '由三台服务器重新选举决定', '成为服务器 {new} 的 Follower'],
        why: '服务器 {old} 先投票给自己，随后从其他服务器得知集群已有 Leader。只要现任 Leader 仍获得过半支持，新加入的服务器即使 myid 更大也不会取而代之。',
      },
    },
  ],
};
