/** This walkthrough introduces ZooKeeper as one tree that is replicated on three servers. */

import type { Walkthrough } from './walkthrough.ts';

export const introductionWalkthrough: Walkthrough = {
  title: { en: 'ZooKeeper basics: one tree on three servers', 'zh-CN': 'ZooKeeper 入门：三台服务器，同一棵树' },
  terms: ['node', 'roles', 'zab', 'sync'],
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
          'Client A creates the znode “boss” with the data “Ann” on Server {first}. Client B calls sync and reads the znode from Server {second}.',
        question: 'What does client B read?',
        answers: ['Nothing, because each server stores only part of the tree', 'The znode with the data “Ann”'],
        why: 'ZooKeeper stores a small tree of znodes that all clients share. Every server has a full replica of the tree. You can also see the new znode in the tree on the left.',
      },
      'zh-CN': {
        action:
          '客户端 A 在服务器 {first} 上创建节点“boss”，数据为“Ann”。客户端 B 调用 sync，再从服务器 {second} 读取该节点。',
        question: '客户端 B 会读到什么？',
        answers: ['读不到，因为每台服务器只保存部分数据', '读到该节点，数据为“Ann”'],
        why: 'ZooKeeper 维护一棵规模不大的节点树，供所有客户端共享。每台服务器都保存完整的副本。左侧的节点树中也能看到新建的节点。',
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
        action: 'Client B also tries to create “boss”, with the data “Bob”.',
        question: 'What data does the znode contain now?',
        answers: [
          '“Bob”, because the last write wins',
          '“Ann” on one server and “Bob” on the other',
          '“Ann”, because the second create fails with NodeExists',
        ],
        why: 'The leader puts all writes in a single order, and replicates them with the ZAB protocol. Only the first create succeeds. Distributed locks and leader elections rely on this guarantee.',
      },
      'zh-CN': {
        action: '客户端 B 也尝试创建“boss”，数据为“Bob”。',
        question: '该节点现在的数据是什么？',
        answers: [
          '“Bob”，以最后一次写入为准',
          '一台服务器上是“Ann”，另一台上是“Bob”',
          '“Ann”，第二次创建失败并返回 NodeExists',
        ],
        why: 'Leader 对所有写请求统一排序，并通过 ZAB 协议复制，因此只有第一次创建能成功。分布式锁和选主都依赖这一保证。',
      },
    },
  ],
};
