/** This walkthrough shows how the servers elect a new leader. */

import type { Walkthrough } from './walkthrough.ts';

export const leaderElectionWalkthrough: Walkthrough = {
  title: { en: 'A leader is elected', 'zh-CN': '选出 leader' },
  terms: ['quorum', 'epoch', 'zxid', 'catchUp'],
  setup: ['name leader as old'],
  steps: [
    {
      script: ['kill old', 'expect leader as new'],
      right: 1,
      en: {
        action: 'Kill the leader, Server {old}.',
        question: 'How do the other two decide who leads?',
        answers: [
          'Whoever notices first',
          'The newest data win, then the higher number',
          'The old leader has named a successor',
        ],
        why:
          'Each votes for itself, and changes its vote when it hears of a better one: later epoch, then higher zxid, then higher number. ' +
          'Server {new} won, and began a new epoch.',
      },
      'zh-CN': {
        action: '杀掉 leader（服务器 {old}）。',
        question: '另外两台如何决定由谁领导？',
        answers: ['谁先发现就是谁', '数据最新者胜，其次比编号', '旧 leader 已指定继任者'],
        why: '每台先投自己，听到更好的候选者就改票：先比 epoch，再比 zxid，最后比编号。服务器 {new} 胜出，并开始了新的 epoch。',
      },
    },
    {
      script: ['start old', 'expect old is follower', 'expect new is leader'],
      right: 2,
      en: {
        action: 'Start Server {old} again.',
        question: 'What becomes of it?',
        answers: ['It takes the lead back', 'All three vote anew', 'It follows Server {new}'],
        why:
          'It voted for itself, and the others answered that they have a leader. A leader with a quorum is never replaced by a newcomer, ' +
          'whatever its number.',
      },
      'zh-CN': {
        action: '重新启动服务器 {old}。',
        question: '它会怎样？',
        answers: ['夺回领导权', '三台重新投票', '跟随服务器 {new}'],
        why: '它投了自己，其他服务器回答说已有 leader。拥有法定多数的 leader 不会被后来者取代，与编号无关。',
      },
    },
  ],
};
