/** This walkthrough shows that observers serve clients but do not vote. */

import type { Walkthrough } from './walkthrough.ts';

export const observersWalkthrough: Walkthrough = {
  title: { en: 'Observers', 'zh-CN': 'Observer 的作用' },
  terms: ['observer', 'quorum'],
  setup: ['name leader as head', 'name follower as first', 'name follower as second'],
  steps: [
    {
      script: ['add observer as guest', 'client A on guest', 'A create /walkthrough/x 1', 'A close'],
      right: 2,
      en: {
        action: 'Add an observer, and send a write request to it.',
        question: 'What does the observer do with the write?',
        answers: [
          'The observer rejects the write, because observers are read-only',
          'The observer sends an ACK, like a follower',
          'The observer forwards the write and is informed of the result',
        ],
        why: 'An observer receives no proposal and sends no ACK. It only receives an INFORM message after the commit. The quorum is still two of the three voting members.',
      },
      'zh-CN': {
        action: '添加一台 Observer，并通过该 Observer 写入数据。',
        question: 'Observer 会如何处理这次写入？',
        answers: ['拒绝写入，因为 Observer 是只读的', '像 Follower 一样返回 ACK', '转发给 Leader，之后接收提交结果'],
        why: 'Observer 不接收提议，也不返回 ACK，只在事务提交后收到 INFORM 消息。投票成员仍是三个，两票即可过半。',
      },
    },
    {
      script: ['kill first', 'kill second', 'expect head is looking', 'expect guest is looking'],
      right: 1,
      en: {
        action: 'Kill both followers.',
        question:
          'The leader and the observer both have all the data. Can these two servers continue to serve clients?',
        answers: ['Yes', 'No'],
        why: 'An observer does not vote, so the leader has lost its quorum. Observers add read capacity, but they do not improve fault tolerance.',
      },
      'zh-CN': {
        action: '强制终止两台 Follower。',
        question: 'Leader 和 Observer 都有完整的数据，这两台服务器能继续提供服务吗？',
        answers: ['能', '不能'],
        why: 'Observer 不参与投票，因此 Leader 已无法获得过半支持。Observer 能扩展读能力，但不能提高集群的容错能力。',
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
        action: 'Start both followers. When all servers are online again, remove the observer.',
        question: 'Does removing the observer cause another election?',
        answers: ['No', 'Yes, because the quorum size changes'],
        why: 'An election took place when the followers restarted, but not when the observer was removed. The quorum never depends on an observer, so observers are suitable for remote data centres and unreliable networks.',
      },
      'zh-CN': {
        action: '启动两台 Follower。待所有服务器恢复服务后，移除 Observer。',
        question: '移除 Observer 会触发重新选举吗？',
        answers: ['不会', '会，因为过半所需的票数变了'],
        why: 'Follower 重启时发生了一次选举，移除 Observer 则没有触发选举。判断是否过半时不计入 Observer，因此 Observer 适合部署在异地机房或网络不稳定的环境中。',
      },
    },
  ],
};
