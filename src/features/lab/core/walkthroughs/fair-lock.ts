/** This walkthrough shows the herd effect, and how a fair lock avoids it. */

import type { Walkthrough } from './walkthrough.ts';

export const fairLockWalkthrough: Walkthrough = {
  title: { en: 'Fair locks and the herd effect', 'zh-CN': '公平锁与羊群效应' },
  terms: ['ephemeral', 'sequential', 'watch', 'herd'],
  setup: ['client A', 'client B', 'client C'],
  steps: [
    {
      script: [
        'A create -e /walkthrough/simple',
        'B sync /walkthrough',
        'B exists -w /walkthrough/simple',
        'C sync /walkthrough',
        'C exists -w /walkthrough/simple',
        'A delete /walkthrough/simple',
        'expect B says NodeDeleted',
        'expect C says NodeDeleted',
        'C create -e /walkthrough/simple',
        'B create -e /walkthrough/simple &',
        'expect B says NodeExists',
      ],
      right: 2,
      en: {
        action:
          'A simple lock is a single znode. Client A holds the lock. Client B sets a watch on the znode, and then client C does the same. Client A releases the lock.',
        question: 'Which clients are notified?',
        answers: ['Client B, which has waited longest', 'One randomly selected client', 'Both clients'],
        why: 'All waiters are notified and try to acquire the lock, but only one succeeds. This is the herd effect. Here client C tries first and gets the lock, although client B has waited longer.',
      },
      'zh-CN': {
        action: '简单锁只用一个节点。客户端 A 持有锁，客户端 B 和 C 先后监听该节点。随后客户端 A 释放锁。',
        question: '哪些客户端会收到通知？',
        answers: ['等待最久的客户端 B', '随机选中的一个客户端', '两个客户端都会收到'],
        why: '所有等待者都会收到通知并争抢锁，但只有一个能成功，这就是羊群效应（惊群）。本例中，虽然客户端 B 等待更久，但客户端 C 抢先获得了锁。',
      },
    },
    {
      script: [
        // Spell out each request of the lock recipe instead of using the script's `lock` step. With that step, a client
        // would also watch its own znode, which the standard recipe does not do.
        'A create /walkthrough/fair',
        'A create -e -s /walkthrough/fair/lock-',
        'B create -e -s /walkthrough/fair/lock-',
        'B exists -w /walkthrough/fair/lock-0000000000',
        'C create -e -s /walkthrough/fair/lock-',
        'C exists -w /walkthrough/fair/lock-0000000001',
        'A delete /walkthrough/fair/lock-0000000000',
        'expect B says "NodeDeleted /walkthrough/fair/lock-0000000000"',
        'B ls /walkthrough/fair',
        'expect B says "[lock-0000000001, lock-0000000002]"',
        'A sync /walkthrough',
        'expect A never said NodeDeleted',
        'C sync /walkthrough',
        'expect C never said "NodeDeleted /walkthrough/fair"',
      ],
      right: 0,
      en: {
        action:
          'In a fair lock, clients A, B and C each create an ephemeral sequential znode. Each waiter watches the znode just before its own. Client A releases the lock.',
        question: 'Which clients are notified?',
        answers: ['Only client B', 'Only client C', 'Both clients'],
        why: 'The client with the lowest sequence number holds the lock. Client B lists the children and finds that its number, 1, is now the lowest. Each znode has one watcher, so releasing the lock wakes only one waiter.',
      },
      'zh-CN': {
        action: '在公平锁中，客户端 A、B、C 各创建一个临时顺序节点，每个等待者只监听前一个节点。随后客户端 A 释放锁。',
        question: '哪些客户端会收到通知？',
        answers: ['只有客户端 B', '只有客户端 C', '两个客户端都会收到'],
        why: '序号最小的客户端持有锁。客户端 B 获取子节点列表，发现自己的序号 1 已是最小。每个节点只有一个监听者，因此无论有多少等待者，释放锁时都只会唤醒一个客户端。',
      },
    },
    {
      script: [
        'B close',
        'expect C says "NodeDeleted /walkthrough/fair/lock-0000000001"',
        'C ls /walkthrough/fair',
        'expect C says "[lock-0000000002]"',
      ],
      right: 1,
      en: {
        action: 'While client B holds the lock, its session ends.',
        question: 'What happens to client C?',
        answers: ['Client C waits forever', 'Client C acquires the lock'],
        why: 'The lock znodes are ephemeral, so the end of a session releases the lock. Client C is notified and finds that its sequence number, 2, is now the lowest.',
      },
      'zh-CN': {
        action: '客户端 B 持有锁期间，其会话结束。',
        question: '客户端 C 会怎样？',
        answers: ['一直等待', '获得锁'],
        why: '锁节点是临时节点，会话结束时锁会自动释放。客户端 C 收到通知，发现自己的序号 2 已是最小。',
      },
    },
  ],
};
