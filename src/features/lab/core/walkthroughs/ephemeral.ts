/** This walkthrough shows that an ephemeral znode survives a lost connection, but not the end of its session. */

import type { Walkthrough } from './walkthrough.ts';

export const ephemeralNodeWalkthrough: Walkthrough = {
  title: { en: 'An ephemeral outlives its connection, not its session', 'zh-CN': '临时节点比连接长寿，但不比会话长寿' },
  terms: ['session', 'ephemeral', 'tick'],
  setup: ['name follower as spot', 'client A on spot', 'A create -e /walkthrough/a', 'client B on leader'],
  steps: [
    {
      script: [
        'kill spot',
        'expect A says Disconnected',
        'B exists -w /walkthrough/a',
        'expect B says "a: true"',
        'start spot',
        'expect A says SyncConnected',
      ],
      right: 1,
      en: {
        action: 'A has an ephemeral node. Kill its server, Server {spot}, and start it again.',
        question: 'Is the node there while A has no connection?',
        answers: ['No, it goes with the connection', 'Yes, it belongs to the session'],
        why: 'All servers know the session. A came back within its timeout, and nobody else noticed anything.',
      },
      'zh-CN': {
        action: 'A 有一个临时节点。杀掉它的服务器（服务器 {spot}）再启动。',
        question: 'A 没有连接时，节点还在吗？',
        answers: ['不在，随连接消失', '在，它属于会话'],
        why: '所有服务器都知道这个会话。A 在超时之前回来了，别人毫无察觉。',
      },
    },
    {
      script: [
        'client C on leader timeout 4s',
        'C create -e /walkthrough/c',
        'kill C',
        'B exists -w /walkthrough/c',
        'expect B says "c: true"',
        'expect B says "NodeDeleted /walkthrough/c"',
      ],
      right: 2,
      en: {
        action: 'C, with a session timeout of four seconds, makes an ephemeral node and crashes.',
        question: 'When does its node go?',
        answers: ['At once', 'Never', 'After four to six seconds'],
        why:
          'A crash looks like a bad network. The leader waits for the timeout, rounded up to its next tick, then ends the session by a ' +
          'transaction that deletes the node.',
      },
      'zh-CN': {
        action: '会话超时为四秒的 C 创建临时节点后崩溃。',
        question: '它的节点何时消失？',
        answers: ['立即', '永不', '四到六秒之后'],
        why: '崩溃与网络故障无法区分。leader 等到超时（向上取整到下一个 tick），再用一个事务结束会话并删除节点。',
      },
    },
    {
      script: ['A close', 'expect B says "NodeDeleted /walkthrough/a" within 10s'],
      right: 0,
      en: {
        action: 'A closes its session.',
        question: 'When does its node go?',
        answers: ['At once', 'After its timeout of 30 seconds'],
        why: 'It is the same transaction, only asked for. A service that closes its session when it ends spares the others the wait.',
      },
      'zh-CN': {
        action: 'A 关闭会话。',
        question: '它的节点何时消失？',
        answers: ['立即', '30 秒超时之后'],
        why: '这是同一种事务，只不过是主动请求的。服务退出时关闭会话，别人就不必等待。',
      },
    },
  ],
};
