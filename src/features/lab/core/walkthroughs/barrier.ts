/** This walkthrough shows how clients wait at a barrier by watching a znode. */

import type { Walkthrough } from './walkthrough.ts';

export const barrierWalkthrough: Walkthrough = {
  title: { en: 'A barrier', 'zh-CN': '屏障' },
  terms: ['watch', 'sync'],
  setup: ['client A', 'A create /walkthrough/gate', 'client B', 'client C'],
  steps: [
    {
      script: [
        'B exists -w /walkthrough/gate',
        'C exists -w /walkthrough/gate',
        'expect B says true',
        'expect C says true',
      ],
      right: 2,
      en: {
        action: 'A has made the node “gate”. B and C must wait while it is there.',
        question: 'What do they send while they wait?',
        answers: ['A read every second', 'One request that stays open', 'Only their sessions’ pings'],
        why:
          'Each asked once whether the node exists, and left a watch. Looking and watching are one step, so the deletion cannot slip in ' +
          'between.',
      },
      'zh-CN': {
        action: 'A 创建了节点“gate”。只要它存在，B 和 C 就得等待。',
        question: '等待期间它们发送什么？',
        answers: ['每秒读取一次', '一个挂起的请求', '只有会话的 ping'],
        why: '它们各问了一次节点是否存在，并留下监视。查看和设置监视是同一步，删除不会从中间溜过。',
      },
    },
    {
      script: ['A delete /walkthrough/gate', 'expect B says NodeDeleted', 'expect C says NodeDeleted'],
      right: 0,
      en: {
        action: 'A deletes the node.',
        question: 'Who goes on?',
        answers: ['Both', 'The one that came first'],
        why: 'One transaction wakes all. What is a herd at a lock is the purpose here.',
      },
      'zh-CN': {
        action: 'A 删除该节点。',
        question: '谁继续执行？',
        answers: ['两个都继续', '先来的那个'],
        why: '一个事务唤醒所有等待者。对锁来说是惊群，在这里正是目的。',
      },
    },
    {
      script: ['client D', 'D exists -w /walkthrough/gate', 'expect D says false'],
      right: 1,
      en: {
        action: 'D comes late.',
        question: 'It has missed the event. Does it wait for ever?',
        answers: ['Yes', 'No, it finds the gate open'],
        why: 'The barrier is a state and no message: whoever looks first, and waits only then, can come at any time.',
      },
      'zh-CN': {
        action: 'D 来晚了。',
        question: '它错过了事件，会永远等下去吗？',
        answers: ['会', '不会，它发现门已打开'],
        why: '屏障是状态而不是消息：只要先查看再等待，何时到来都可以。',
      },
    },
  ],
};
