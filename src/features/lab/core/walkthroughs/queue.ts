/** This walkthrough builds a queue from sequential znodes. */

import type { Walkthrough } from './walkthrough.ts';

export const queueWalkthrough: Walkthrough = {
  title: { en: 'Distributed queues', 'zh-CN': '分布式队列' },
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
        action:
          'Clients A and B are connected to different servers. Each client creates a sequential znode with the prefix “job-”.',
        question: 'Where are the sequence numbers assigned?',
        answers: ['In each client', 'On the leader', 'On each client’s server'],
        why: 'The leader processes all writes in a single order. It takes each sequence number from a counter in the parent znode, so the numbers are unique.',
      },
      'zh-CN': {
        action: '客户端 A 和 B 分别连接到不同的服务器，各创建一个前缀为“job-”的顺序节点。',
        question: '序号由谁分配？',
        answers: ['各客户端', 'Leader', '各客户端所连的服务器'],
        why: '所有写请求都由 Leader 按顺序处理。序号取自父节点的计数器，因此不会重复。',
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
        action: 'Clients B and C both read the first job, and both try to delete its znode.',
        question: 'Is the job processed twice?',
        answers: ['No, only one delete succeeds', 'Yes, both clients have read the job'],
        why: 'The job belongs to the client that deletes the znode first. Client C is too late, so it gets a NoNode error and tries the next job.',
      },
      'zh-CN': {
        action: '客户端 B 和 C 都读到了第一个任务，并且都尝试删除对应的节点。',
        question: '该任务会被执行两次吗？',
        answers: ['不会，只有一次删除能成功', '会，两个客户端都读到了任务'],
        why: '删除成功的客户端获得该任务。客户端 C 晚了一步，收到 NoNode 错误，转而处理下一个任务。',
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
        action: 'Client C takes the next job from the queue, and exits before it has processed the job.',
        question: 'Does the job return to the queue?',
        answers: ['Yes, when the session ends', 'No, the job is lost'],
        why: 'The job’s znode was deleted permanently. In a safer design, a client claims a job by creating an ephemeral znode. The client deletes the job’s znode only after it has processed the job.',
      },
      'zh-CN': {
        action: '客户端 C 从队列中取出下一个任务，但还没处理完就退出了。',
        question: '该任务会回到队列吗？',
        answers: ['会，会话结束后自动回到队列', '不会，任务已丢失'],
        why: '任务节点已被永久删除。更可靠的做法是先用临时节点标记任务已被领取，处理完成后再删除任务节点。',
      },
    },
  ],
};
