/** This walkthrough shows why only one side of a network partition can commit writes. */

import type { Walkthrough } from './walkthrough.ts';

export const partitionWalkthrough: Walkthrough = {
  title: { en: 'Why two parts never both write', 'zh-CN': '为什么两个分区不会同时写入' },
  terms: ['quorum', 'epoch'],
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
        action: 'Cut the lines of the leader, Server {old}, and write 2 through it.',
        question: 'It runs, and it has all the data. What will it do? This takes syncLimit, about ten seconds.',
        answers: [
          'It writes, and tells the others later',
          'It proposes, hears nothing, and gives up',
          'It refuses at once',
        ],
        why:
          'It cannot know that the lines are cut, so it proposes as always. Without a second acknowledgement nothing is committed, and after ' +
          'syncLimit it steps down.',
      },
      'zh-CN': {
        action: '切断 leader（服务器 {old}）的线路，并通过它写入 2。',
        question: '它仍在运行，也有全部数据。它会怎么做？这需要 syncLimit 的时间，约十秒。',
        answers: ['先写入，稍后告知其他服务器', '发出提议，没有回音，于是放弃', '立即拒绝'],
        why: '它无从得知线路已断，所以照常提议。没有第二个确认就不会提交；超过 syncLimit 后它便退位。',
      },
    },
    {
      script: ['expect leader as new', 'client B on new', 'B set /walkthrough/x 3'],
      right: 0,
      en: {
        action: 'Write 3 on the other side.',
        question: 'Can those two write without Server {old}?',
        answers: ['Yes, under a new leader', 'No, it might still be writing'],
        why:
          'They elected Server {new}. They need not know what Server {old} does: any two quorums share a server, so there cannot be one on ' +
          'each side.',
      },
      'zh-CN': {
        action: '在另一侧写入 3。',
        question: '没有服务器 {old}，这两台能写入吗？',
        answers: ['能，由新 leader 领导', '不能，它可能仍在写入'],
        why: '它们选出了服务器 {new}。它们不必知道服务器 {old} 在做什么：任意两个法定多数必有交集，所以两侧不可能各有一个。',
      },
    },
    {
      script: ['heal', 'expect old is follower', 'client C on old', 'C get /walkthrough/x', 'expect C says "x: 3"'],
      right: 2,
      en: {
        action: 'Heal the links, and read from Server {old}.',
        question: 'Which value does it have?',
        answers: ['2, its own', 'Both, to be merged', '3'],
        why:
          'It takes over the history of the later epoch before it serves anybody. Nothing has to be merged, since only one side ever ' +
          'committed.',
      },
      'zh-CN': {
        action: '接通线路，从服务器 {old} 读取。',
        question: '它的值是什么？',
        answers: ['2，它自己的', '两个都有，等待合并', '3'],
        why: '它先接受较新 epoch 的历史，然后才提供服务。只有一侧提交过，所以无须合并。',
      },
    },
  ],
};
