/** This walkthrough shows why only one side of a network partition can commit writes. */

import type { Walkthrough } from './walkthrough.ts';

export const partitionWalkthrough: Walkthrough = {
  title: { en: 'Network partitions and split brain', 'zh-CN': '网络分区与脑裂' },
  terms: ['splitBrain', 'quorum', 'looking', 'epoch'],
  setup: ['name leader as old', 'client A on old', 'A create /walkthrough/x 1'],
  steps: [
    {
      script: [
        'cut old',
        'A set /walkthrough/x 2 &',
        'expect old is looking',
        'expect A says ConnectionLoss',
        'kill A',
      ],
      right: 1,
      en: {
        action: 'Isolate the leader, Server {old}, and ask it to write the value 2.',
        question:
          'The leader is still running and has all the data. What does it do with the write? This step takes about ten seconds (syncLimit).',
        answers: [
          'The leader commits the write and replicates it later',
          'The leader sends a proposal, gets no ACK and steps down',
          'The leader rejects the write immediately',
        ],
        why: 'The leader does not know yet that it is isolated, so it sends a proposal as usual. It cannot commit the write without an ACK from a follower. After syncLimit, the leader steps down and enters the LOOKING state.',
      },
      'zh-CN': {
        action: '隔离 Leader（服务器 {old}），并通过该服务器写入 2。',
        question: 'Leader 仍在运行，数据也完整。它会如何处理这次写入？此步骤约需 10 秒（syncLimit）。',
        answers: ['先提交，稍后再同步给其他服务器', '发出提议，但收不到 ACK，最终退位', '立即拒绝写入'],
        why: 'Leader 此时还不知道自己已被隔离，因此照常发出提议。收不到 Follower 的 ACK，事务就无法提交。超过 syncLimit 后，Leader 退位并进入 LOOKING 状态。',
      },
    },
    {
      script: ['expect leader as new', 'client B on new', 'B set /walkthrough/x 3'],
      right: 0,
      en: {
        action: 'Write the value 3 on the majority side of the partition.',
        question: 'Can the other two servers commit a write without Server {old}?',
        answers: ['Yes, after they elect a new leader', 'No, because the old leader might still commit writes'],
        why: 'The two connected servers elected Server {new} as their leader. They do not need to know the state of Server {old}. Any two quorums have at least one server in common, so only one side of a partition can have a quorum. This prevents split brain.',
      },
      'zh-CN': {
        action: '在拥有过半服务器的一侧写入 3。',
        question: '服务器 {old} 被隔离后，另外两台服务器还能提交写入吗？',
        answers: ['能，选出新 Leader 后即可提交', '不能，因为原 Leader 可能仍在提交写入'],
        why: '仍然互通的两台服务器选出服务器 {new} 作为 Leader，无需了解服务器 {old} 的状态。任意两个过半的服务器集合必有交集，所以分区后最多只有一侧满足过半要求，从而避免脑裂。',
      },
    },
    {
      script: ['heal', 'expect old is follower', 'client C on old', 'C get /walkthrough/x', 'expect C says "x: 3"'],
      right: 2,
      en: {
        action: 'Heal the partition, and read from Server {old}.',
        question: 'Which value does the former leader return?',
        answers: [
          '2, the value that it proposed',
          'Both values, which must be merged',
          '3, the value that the new leader committed',
        ],
        why: 'The former leader synchronises with the new leader before it serves clients. There is nothing to merge, because only one side of the partition committed writes.',
      },
      'zh-CN': {
        action: '恢复网络，然后从服务器 {old} 读取数据。',
        question: '原 Leader 会返回哪个值？',
        answers: ['2，自己提议的值', '两个值都返回，需要合并', '3，新 Leader 提交的值'],
        why: '原 Leader 要先与新 Leader 完成数据同步，才会对外提供服务。分区期间只有一侧提交过事务，因此无需合并。',
      },
    },
  ],
};
