/** This walkthrough shows a stale read, and how `sync` prevents it. */

import type { Walkthrough } from './walkthrough.ts';

export const staleReadWalkthrough: Walkthrough = {
  title: { en: 'A read that is behind, and sync', 'zh-CN': '落后的读取与 sync' },
  terms: ['quorum', 'sync'],
  setup: [
    'name leader as head',
    'name follower as late',
    'client A on head',
    'A create /walkthrough/x 1',
    'client B on late',
  ],
  steps: [
    {
      script: ['slow head late 2s', 'A set /walkthrough/x 2', 'B get /walkthrough/x', 'expect B says "x: 1"'],
      right: 0,
      en: {
        action:
          'Delay the line to Server {late} by two seconds. A changes the value of x from 1 to 2; after its success B reads x from Server {late}.',
        question: 'What does B get?',
        answers: ['1, at once', '2, at once', '2, after two seconds'],
        why: 'A server answers reads from its own memory and asks nobody. The quorum was made without Server {late}, so B saw the past.',
      },
      'zh-CN': {
        action: '让通往服务器 {late} 的线路延迟两秒。A 把 x 的值从 1 改为 2；成功之后 B 从服务器 {late} 读取 x。',
        question: 'B 得到什么？',
        answers: ['立即得到 1', '立即得到 2', '两秒后得到 2'],
        why: '服务器用自己内存中的数据应答读取，不询问任何人。法定多数中没有服务器 {late}，所以 B 看到的是过去。',
      },
    },
    {
      script: [
        'A set /walkthrough/x 3',
        'B sync /walkthrough/x',
        'B get /walkthrough/x',
        'expect B says "x: 3"',
        'heal',
      ],
      right: 2,
      en: {
        action: 'A sets x to 3. This time B calls sync before it reads.',
        question: 'What does B get?',
        answers: ['2, at once', '3, at once', '3, after about four seconds'],
        why: 'The sync travels to the leader and comes back behind everything that was committed before it. A fresh read costs that round trip.',
      },
      'zh-CN': {
        action: 'A 把 x 设为 3。这次 B 先调用 sync 再读取。',
        question: 'B 得到什么？',
        answers: ['立即得到 2', '立即得到 3', '约四秒后得到 3'],
        why: 'sync 到达 leader，再排在此前所有已提交事务之后返回。读到最新数据的代价就是这一次往返。',
      },
    },
  ],
};
