/** This walkthrough shows a stale read, and how `sync` prevents it. */

import type { Walkthrough } from './walkthrough.ts';

export const staleReadWalkthrough: Walkthrough = {
  title: { en: 'Stale reads and sync', 'zh-CN': '为什么会读到旧数据：sync 的作用' },
  terms: ['staleRead', 'quorum', 'sync'],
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
          'Add a two-second delay between the leader and Server {late}. Client A changes x from 1 to 2. After the write succeeds, client B reads x from Server {late}.',
        question: 'Which value does client B read?',
        answers: ['1, immediately', '2, immediately', '2, after two seconds'],
        why: 'A server serves reads from its own memory, without contacting the leader. A quorum acknowledged the write before it reached Server {late}, so client B got the old value. This is a stale read.',
      },
      'zh-CN': {
        action:
          '为 Leader 与服务器 {late} 之间的链路增加 2 秒延迟。客户端 A 将 x 从 1 改为 2。写入成功后，客户端 B 从服务器 {late} 读取 x。',
        question: '客户端 B 会读到什么值？',
        answers: ['立即读到 1', '立即读到 2', '2 秒后读到 2'],
        why: '服务器直接用本地内存中的数据响应读请求，不经过 Leader。这次写入获得过半确认时，还未同步到服务器 {late}，所以客户端 B 读到了旧数据（stale read）。',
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
        action: 'Client A sets x to 3. This time, client B calls sync before it reads.',
        question: 'Which value does client B read?',
        answers: ['2, immediately', '3, immediately', '3, after about four seconds'],
        why: 'The follower forwards the sync request to the leader. The leader sends all earlier commits before its reply, so the follower is up to date when the reply arrives. An up-to-date read costs one round trip to the leader.',
      },
      'zh-CN': {
        action: '客户端 A 将 x 改为 3。这一次，客户端 B 先调用 sync 再读取。',
        question: '客户端 B 会读到什么值？',
        answers: ['立即读到 2', '立即读到 3', '约 4 秒后读到 3'],
        why: 'Follower 将 sync 请求转发给 Leader。Leader 先发送此前所有的 COMMIT 消息，再发送响应，因此 sync 返回时 Follower 已追平数据。读到最新数据的代价是与 Leader 的一次网络往返。',
      },
    },
  ],
};
