/** This walkthrough introduces ZooKeeper as one tree that is replicated on three servers. */

import type { Walkthrough } from './walkthrough.ts';

export const introductionWalkthrough: Walkthrough = {
  title: { en: 'What ZooKeeper is: one tree on three servers', 'zh-CN': 'ZooKeeper 是什么：三台服务器上的同一棵树' },
  terms: ['node', 'roles', 'sync'],
  setup: ['name follower as first', 'name follower as second', 'client A on first', 'client B on second'],
  steps: [
    {
      script: [
        'A create /walkthrough/boss Ann',
        'B sync /walkthrough/boss',
        'B get /walkthrough/boss',
        'expect B says "boss: Ann"',
      ],
      right: 1,
      en: {
        action:
          'Program A creates the node “boss” with the value Ann, at Server {first}. B asks Server {second} for the newest state.',
        question: 'What does B find?',
        answers: ['Nothing: each server has its own part', 'The node, with Ann'],
        why: 'ZooKeeper is a small tree of nodes that programs share, and each server has all of it. The node is in the tree at the left, too.',
      },
      'zh-CN': {
        action: '程序 A 在服务器 {first} 上创建节点“boss”，值为 Ann。B 向服务器 {second} 查询最新状态。',
        question: 'B 会看到什么？',
        answers: ['什么也没有：每台服务器各存一部分', '该节点，值为 Ann'],
        why: 'ZooKeeper 是多个程序共享的一棵小型节点树，每台服务器都有完整的一份。左侧的树中也能看到这个节点。',
      },
    },
    {
      script: [
        'B create /walkthrough/boss Bob &',
        'expect B says NodeExists',
        'B get /walkthrough/boss',
        'expect B says "boss: Ann"',
      ],
      right: 2,
      en: {
        action: 'B creates “boss” too, with the value Bob.',
        question: 'Who is the boss now?',
        answers: ['Bob, who came last', 'Ann on one server, Bob on the other', 'Ann: B is refused'],
        why: 'The leader puts all writes in one order, so only one can be first. Programs build locks and elections on that.',
      },
      'zh-CN': {
        action: 'B 也创建“boss”，值为 Bob。',
        question: '现在谁是 boss？',
        answers: ['后来的 Bob', '一台服务器上是 Ann，另一台上是 Bob', 'Ann：B 被拒绝'],
        why: 'leader 把所有写入排成唯一的顺序，因此只能有一个最先。程序据此实现锁和选举。',
      },
    },
  ],
};
