/** This walkthrough shows the herd effect, and how a fair lock avoids it. */

import type { Walkthrough } from './walkthrough.ts';

export const fairLockWalkthrough: Walkthrough = {
  title: { en: 'The fair lock and the herd', 'zh-CN': '公平锁与惊群' },
  terms: ['ephemeral', 'sequential', 'watch'],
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
        action: 'The simple lock: A holds one node; B, then C, watch it. A lets go.',
        question: 'Who is woken?',
        answers: ['B, who came first', 'One of them, by chance', 'Both'],
        why: 'All are woken, all try, and all but one fail: the herd. Here C tries first and wins, although B has waited longer.',
      },
      'zh-CN': {
        action: '简单的锁：A 持有一个节点，B 和 C 先后监视它。A 释放。',
        question: '谁被唤醒？',
        answers: ['先来的 B', '随机一个', '两个都被唤醒'],
        why: '所有等待者都被唤醒、都去尝试，却只有一个成功，这就是惊群。这里 C 先尝试并得手，尽管 B 等得更久。',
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
        action: 'The fair lock: A, B and C each make a sequential node, and watch the one before their own. A lets go.',
        question: 'Who is woken?',
        answers: ['Only B', 'Only C', 'Both'],
        why:
          'The lowest number holds the lock: B looks, and finds its own, 1, first. Each node has one watcher, so a release costs one event, ' +
          'however long the line is.',
      },
      'zh-CN': {
        action: '公平锁：A、B、C 各建一个顺序节点，并监视排在自己前面的那个。A 释放。',
        question: '谁被唤醒？',
        answers: ['只有 B', '只有 C', '两个都被唤醒'],
        why: '序号最小者持有锁：B 查看后发现自己的 1 号排在最前。每个节点只有一个监视者，所以无论队伍多长，一次释放只产生一个事件。',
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
        action: 'B’s session ends while it holds the lock.',
        question: 'What happens to C?',
        answers: ['It waits for ever', 'It gets the lock'],
        why: 'The nodes are ephemeral: the end of a session is a release. C is woken, and finds its own node, 2, first.',
      },
      'zh-CN': {
        action: 'B 持有锁时会话结束。',
        question: 'C 会怎样？',
        answers: ['永远等待', '得到锁'],
        why: '这些节点是临时的：会话结束即是释放。C 被唤醒，发现自己的 2 号节点排在最前。',
      },
    },
  ],
};
