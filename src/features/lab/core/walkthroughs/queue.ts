/** This walkthrough builds a queue from sequential znodes. */

import type { Walkthrough } from './walkthrough.ts';

export const queueWalkthrough: Walkthrough = {
  title: { en: 'A queue', 'zh-CN': '队列' },
  terms: ['sequential', 'zxid'],
  setup: ['client A on leader', 'client B on follower', 'client C', 'A create /walkthrough/jobs'],
  steps: [
    {
      script: [
        'A create -s /walkthrough/jobs/job- wash',
        'B create -s /walkthrough/jobs/job- dry',
        'B ls /walkthrough/jobs',
        'expect B says "[job-0000000000, job-0000000001]"',
      ],
      right: 1,
      en: {
        action: 'A and B, on different servers, each create a sequential node “job-”.',
        question: 'Who gives the numbers?',
        answers: ['Each client', 'The leader', 'Each client’s server'],
        why: 'All writes pass the leader in one order. It takes the number from a counter of the parent, so no two are the same.',
      },
      'zh-CN': {
        action: '位于不同服务器的 A 和 B 各建一个顺序节点“job-”。',
        question: '序号由谁分配？',
        answers: ['各个客户端', 'leader', '各自连接的服务器'],
        why: '所有写入按同一顺序经过 leader。序号取自父节点的计数器，所以不会重复。',
      },
    },
    {
      script: [
        'C sync /walkthrough/jobs',
        'B get /walkthrough/jobs/job-0000000000',
        'C get /walkthrough/jobs/job-0000000000',
        'B delete /walkthrough/jobs/job-0000000000',
        'C delete /walkthrough/jobs/job-0000000000 &',
        'expect C says NoNode',
      ],
      right: 0,
      en: {
        action: 'B and C both read the first job, and both delete it.',
        question: 'Is it done twice?',
        answers: ['No, only one deletion succeeds', 'Yes, both have read it'],
        why: 'The job is his whose deletion succeeds. C gets NoNode, and goes on to the next.',
      },
      'zh-CN': {
        action: 'B 和 C 都读到第一个任务，也都去删除它。',
        question: '任务会被执行两次吗？',
        answers: ['不会，只有一次删除成功', '会，两者都读到了'],
        why: '谁删除成功，任务就归谁。C 得到 NoNode，转而处理下一个。',
      },
    },
    {
      script: [
        'C take /walkthrough/jobs',
        'expect C says dry',
        'C close',
        'A ls /walkthrough/jobs',
        'expect A says "jobs: []"',
      ],
      right: 1,
      en: {
        action: 'C takes the next job, and ends before it has done it.',
        question: 'Does the job come back?',
        answers: ['Yes, with the end of the session', 'No, it is lost'],
        why: 'Deleted is deleted. A safer queue marks a job with an ephemeral node, and deletes it only when the work is done.',
      },
      'zh-CN': {
        action: 'C 取走下一个任务，还没做完就退出了。',
        question: '任务会回来吗？',
        answers: ['会，随会话结束而恢复', '不会，它丢了'],
        why: '删除了就是删除了。更稳妥的队列用临时节点标记任务，做完之后才删除。',
      },
    },
  ],
};
