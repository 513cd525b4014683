/** This walkthrough shows how clients wait at a barrier by watching a znode. */

import type { Walkthrough } from './walkthrough.ts';

export const barrierWalkthrough: Walkthrough = {
  title: { en: 'Barriers', 'zh-CN': '分布式屏障' },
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
        action: 'Client A has created the znode “gate”. Clients B and C must wait until this znode is deleted.',
        question: 'Which requests do the two clients send while they wait?',
        answers: ['One read every second', 'One long-polling request', 'Only session heartbeats (pings)'],
        why: 'Each client called exists() once, with a watch. This call checks the znode and sets the watch atomically, so the client cannot miss the deletion of the znode.',
      },
      'zh-CN': {
        action: '客户端 A 创建了节点“gate”。客户端 B 和 C 必须等到该节点被删除后才能继续。',
        question: '等待期间，这两个客户端会发送什么请求？',
        answers: ['每秒一次读请求', '一个长轮询请求', '只发送会话心跳（ping）'],
        why: '每个客户端只调用了一次 exists，同时注册监听。检查节点和注册监听是一个原子操作，因此不会错过删除事件。',
      },
    },
    {
      script: ['A delete /walkthrough/gate', 'expect B says NodeDeleted', 'expect C says NodeDeleted'],
      right: 0,
      en: {
        action: 'Client A deletes the barrier znode, “gate”.',
        question: 'Which clients stop waiting?',
        answers: ['Both clients', 'Only the client that arrived first'],
        why: 'One transaction notifies all waiting clients. With a lock, waking all clients is a problem (the herd effect). With a barrier, waking all clients is the goal.',
      },
      'zh-CN': {
        action: '客户端 A 删除屏障节点“gate”。',
        question: '哪些客户端会继续执行？',
        answers: ['两个客户端都会继续', '只有先到的客户端'],
        why: '一个事务就能唤醒所有等待的客户端。对锁而言，这是应当避免的羊群效应；对屏障而言，这正是预期的行为。',
      },
    },
    {
      script: ['client D', 'D exists -w /walkthrough/gate', 'expect D says false'],
      right: 1,
      en: {
        action: 'Client D reaches the barrier after the znode “gate” was deleted.',
        question: 'Client D has missed the watch event. Does it wait forever?',
        answers: ['Yes', 'No, it sees that the znode does not exist'],
        why: 'A barrier is a znode, not a one-time message. Each client checks the znode first and waits only if the znode exists. A late client therefore does not need the watch event.',
      },
      'zh-CN': {
        action: '客户端 D 在节点“gate”被删除之后才到达屏障。',
        question: '客户端 D 错过了监听事件，会一直等待吗？',
        answers: ['会', '不会，客户端 D 会发现节点已不存在'],
        why: '屏障是一个节点，而不是一次性的消息。客户端先检查节点，节点存在时才等待，因此何时到达都不影响结果。',
      },
    },
  ],
};
