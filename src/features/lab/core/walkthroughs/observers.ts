/** This walkthrough shows that observers serve clients but do not vote. */

import type { Walkthrough } from './walkthrough.ts';

export const observersWalkthrough: Walkthrough = {
  title: { en: 'Observers', 'zh-CN': 'observer' },
  terms: ['observer', 'quorum'],
  setup: ['name leader as head', 'name follower as first', 'name follower as second'],
  steps: [
    {
      script: ['add observer as guest', 'client A on guest', 'A create /walkthrough/x 1', 'A close'],
      right: 2,
      en: {
        action: 'Add an observer, and write through it.',
        question: 'What part has it in the write?',
        answers: [
          'It refuses: observers only read',
          'It acknowledges, as a follower does',
          'It hands it on, and is told the result',
        ],
        why: 'It gets no proposal and sends no acknowledgement, only an INFORM after the commit. The quorum is still two of three.',
      },
      'zh-CN': {
        action: '添加一个 observer，并通过它写入。',
        question: '它在写入中起什么作用？',
        answers: ['拒绝：observer 只读', '像 follower 一样确认', '转发请求，再被告知结果'],
        why: '它不接收提议，也不发送确认，只在提交后收到 INFORM。法定多数仍是三台中的两台。',
      },
    },
    {
      script: ['kill first', 'kill second', 'expect head is looking', 'expect guest is looking'],
      right: 1,
      en: {
        action: 'Kill both followers.',
        question: 'The leader and the observer are two servers with all the data. Do they go on?',
        answers: ['Yes', 'No'],
        why: 'An observer has no vote. It adds room for readers, and nothing to what the ensemble survives.',
      },
      'zh-CN': {
        action: '杀掉两个 follower。',
        question: 'leader 和 observer 是两台拥有全部数据的服务器。它们能继续吗？',
        answers: ['能', '不能'],
        why: 'observer 没有投票权。它增加读取容量，但不提高集群的容错能力。',
      },
    },
    {
      script: [
        'start first',
        'start second',
        'expect leader as head',
        'expect guest is observer',
        'remove guest',
        'expect head is leader',
      ],
      right: 0,
      en: {
        action: 'Start the followers. When all serve again, take the observer away.',
        question: 'Does its going cause another election?',
        answers: ['No', 'Yes, the quorum changes'],
        why: 'The only election came when the followers were back. Nobody counted on the observer: that is why observers suit far places and bad lines.',
      },
      'zh-CN': {
        action: '启动两个 follower。全部恢复服务后，移除 observer。',
        question: '它的离开会引发新的选举吗？',
        answers: ['不会', '会，法定多数变了'],
        why: '唯一的一次选举发生在 follower 回来时。没有谁依赖 observer，所以它适合放在远端或线路不佳的地方。',
      },
    },
  ],
};
