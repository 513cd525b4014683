/** This walkthrough shows how an uncommitted write is discarded when the old leader rejoins. */

import type { Walkthrough } from './walkthrough.ts';

export const lostWriteWalkthrough: Walkthrough = {
  title: { en: 'Uncommitted proposals (TRUNC)', 'zh-CN': '未提交的提议（TRUNC）' },
  terms: ['proposal', 'epoch', 'catchUp'],
  setup: ['name leader as old', 'client A on old', 'A create /walkthrough/x 1'],
  steps: [
    {
      script: [
        'cut old',
        'A set /walkthrough/x 2 &',
        'wait 1s',
        'kill old',
        'expect A says ConnectionLoss',
        'kill A',
        'wait 200ms',
        'heal',
        'expect leader as new',
      ],
      right: 2,
      en: {
        action: 'Isolate the leader, Server {old}, and ask it to write the value 2. Kill the leader one second later.',
        question: 'Where is the value 2 stored afterwards?',
        answers: ['Nowhere', 'On all three servers', 'Only in the transaction log of Server {old}'],
        why: 'A leader writes each proposal to its own log and sends it to the followers at the same time. This proposal reached no follower, so the client got no confirmation. The new leader, Server {new}, does not have the proposal.',
      },
      'zh-CN': {
        action: '隔离 Leader（服务器 {old}），通过该服务器写入 2，并在 1 秒后强制终止该服务器。',
        question: '此时，写入的值 2 保存在哪里？',
        answers: ['任何服务器上都没有', '三台服务器上都有', '只在服务器 {old} 的事务日志中'],
        why: 'Leader 在发送提议的同时将提议写入事务日志。这条提议没有送达任何 Follower，客户端也没有收到成功响应。新 Leader（服务器 {new}）上没有这条提议。',
      },
    },
    {
      script: [
        'start old',
        'expect old is follower',
        'client B on old',
        'B get /walkthrough/x',
        'expect B says "x: 1"',
      ],
      right: 1,
      en: {
        action: 'Start Server {old}, and read the znode from that server.',
        question: 'What happens to the uncommitted proposal in the former leader’s log?',
        answers: [
          'The other servers commit the proposal',
          'The proposal is discarded',
          'The proposal remains on this server only',
        ],
        why: 'The value is still 1. The new leader tells the former leader to truncate its log (TRUNC). If the new epoch already has transactions, the new leader sends a full snapshot instead (SNAP). No guarantee is violated, because the write was never confirmed to the client.',
      },
      'zh-CN': {
        action: '启动服务器 {old}，并从该服务器读取节点。',
        question: '原 Leader 日志中未提交的提议会如何处理？',
        answers: ['由其他服务器接受并提交', '被丢弃', '只保留在这台服务器上'],
        why: '读到的值仍是 1。新 Leader 会要求原 Leader 截断日志（TRUNC）；如果新 epoch 中已有事务，则改为发送全量快照（SNAP）。客户端从未收到这次写入的成功响应，因此不违反一致性保证。',
      },
    },
  ],
};
