/** This walkthrough shows how watches fire, and which changes a client misses between two watches. */

import type { Walkthrough } from './walkthrough.ts';

export const watchesWalkthrough: Walkthrough = {
  title: { en: 'Watches, and what is missed in between', 'zh-CN': '监视，以及其间错过的变化' },
  terms: ['watch', 'session'],
  setup: ['name follower as spot', 'client A on leader', 'A create /walkthrough/x 1', 'client B on spot'],
  steps: [
    {
      script: [
        'B get -w /walkthrough/x',
        'A set /walkthrough/x 2',
        'A set /walkthrough/x 3',
        'B sync /walkthrough/x',
        'expect B once said NodeDataChanged',
      ],
      right: 1,
      en: {
        action: 'B reads with a watch. A writes 2, then 3. B waits until its server has both (sync).',
        question: 'How many events does B get?',
        answers: ['Two, with the values', 'One, without a value', 'None, until it asks'],
        why: 'A watch fires once and is gone. The event says which node changed, not to what.',
      },
      'zh-CN': {
        action: 'B 读取并设置监视。A 先写 2，再写 3。B 等待它的服务器收到这两次写入（sync）。',
        question: 'B 收到几个事件？',
        answers: ['两个，带有值', '一个，不带值', '没有，除非它去问'],
        why: '监视触发一次即失效。事件只说明哪个节点变了，不说变成了什么。',
      },
    },
    {
      script: ['B get -w /walkthrough/x', 'expect B says "x: 3"'],
      right: 0,
      en: {
        action: 'B reads again, with a new watch.',
        question: 'Will it ever see the 2?',
        answers: ['No, it gets 3', 'Yes, changes wait in line'],
        why: 'What happens between an event and the next read is missed. Watches lead to the newest state; they are no list of changes.',
      },
      'zh-CN': {
        action: 'B 再次读取并设置新的监视。',
        question: '它还能看到 2 吗？',
        answers: ['不能，它得到 3', '能，变化在排队'],
        why: '事件与下一次读取之间的变化会被错过。监视引向最新状态，而不是变化清单。',
      },
    },
    {
      script: ['kill spot', 'A set /walkthrough/x 4', 'start spot', 'expect B says NodeDataChanged'],
      right: 1,
      en: {
        action: 'Kill B’s server, write 4, and start the server again.',
        question: 'The server has forgotten the watch. Does B hear of the change?',
        answers: ['No', 'Yes, when it is connected again'],
        why: 'The client sets its watches again and names the last zxid that it saw. The server fires those whose nodes have changed since.',
      },
      'zh-CN': {
        action: '杀掉 B 的服务器，写入 4，再启动该服务器。',
        question: '服务器已忘记这个监视。B 还会得知变化吗？',
        answers: ['不会', '会，在重新连接之后'],
        why: '客户端会重新设置监视，并告知它最后见到的 zxid。此后变化过的节点，其监视会被触发。',
      },
    },
    {
      script: [
        'B watch /walkthrough/x',
        'A set /walkthrough/x 5',
        'A set /walkthrough/x 6',
        'expect B says NodeDataChanged',
        'expect B says NodeDataChanged',
      ],
      right: 0,
      en: {
        action: 'B adds a persistent watch. A writes twice.',
        question: 'How many events now?',
        answers: ['Two', 'One'],
        why:
          'A persistent watch (addWatch, since 3.6) stays. It too carries no values, and it does not tell what changed while the client was ' +
          'disconnected.',
      },
      'zh-CN': {
        action: 'B 添加持久监视。A 写入两次。',
        question: '这次有几个事件？',
        answers: ['两个', '一个'],
        why: '持久监视（addWatch，3.6 起）会一直保留。它同样不带值，也不会补报断线期间的变化。',
      },
    },
  ],
};
