/** This walkthrough shows how an uncommitted write is discarded when the old leader rejoins. */

import type { Walkthrough } from './walkthrough.ts';

export const lostWriteWalkthrough: Walkthrough = {
  title: { en: 'A leader comes back with what nobody else has', 'zh-CN': 'leader 带着别人没有的数据回来' },
  terms: ['proposal', 'epoch', 'catchUp'],
  setup: ['name leader as old', 'client A on old', 'A create /walkthrough/x 1'],
  steps: [
    {
      script: [
        'cut old',
        'A set /walkthrough/x 2 &',
        'wait 1s',
        'kill old',
        'expect A says ConnectionLoss',
        'kill A',
        'wait 200ms',
        'heal',
        'expect leader as new',
      ],
      right: 2,
      en: {
        action: 'Cut off the leader, Server {old}, write 2 through it, and kill it a second later.',
        question: 'Where is the 2 then?',
        answers: ['Nowhere', 'On all three servers', 'In the log of Server {old} alone'],
        why:
          'A leader logs a proposal while it sends it. This one reached nobody, and the client was never told of success. Server {new} leads ' +
          'now, and knows nothing of it.',
      },
      'zh-CN': {
        action: '隔离 leader（服务器 {old}），通过它写入 2，一秒后杀掉它。',
        question: '此时 2 在哪里？',
        answers: ['哪里都没有', '三台服务器上都有', '只在服务器 {old} 的日志里'],
        why: 'leader 一边发送提议一边写日志。这条提议无人收到，客户端也未被告知成功。现在由服务器 {new} 领导，它对此一无所知。',
      },
    },
    {
      script: [
        'start old',
        'expect old is follower',
        'client B on old',
        'B get /walkthrough/x',
        'expect B says "x: 1"',
      ],
      right: 1,
      en: {
        action: 'Start Server {old}, and read from it.',
        question: 'What becomes of the transaction that only it has?',
        answers: ['The others take it over', 'It is thrown away', 'It stays on this server only'],
        why:
          'The value is 1. The new leader has it cut its log (TRUNC), or sends the whole tree (SNAP) if the new epoch has transactions ' +
          'already. No promise is broken: the write was never confirmed.',
      },
      'zh-CN': {
        action: '启动服务器 {old}，并从它读取。',
        question: '只有它才有的那个事务会怎样？',
        answers: ['其他服务器接受它', '被丢弃', '只留在这台服务器上'],
        why: '值是 1。新 leader 让它截断日志（TRUNC）；若新 epoch 已有事务，则发送整棵树（SNAP）。这没有违背承诺：该写入从未被确认。',
      },
    },
  ],
};
