/** This walkthrough shows how watches push a configuration change to many clients. */

import type { Walkthrough } from './walkthrough.ts';

export const configPushWalkthrough: Walkthrough = {
  title: { en: 'Pushing configuration changes', 'zh-CN': '配置变更推送' },
  terms: ['watch', 'proposal'],
  setup: [
    'name leader as head',
    'name follower as near',
    'name follower as far',
    'client A on head',
    'A create /walkthrough/colour red',
    'client B on near',
    'client C on far',
  ],
  steps: [
    {
      script: [
        'B get -w /walkthrough/colour',
        'C get -w /walkthrough/colour',
        'A set /walkthrough/colour green',
        'expect B says NodeDataChanged',
        'B get -w /walkthrough/colour',
        'expect B says green',
        'expect C says NodeDataChanged',
        'C get -w /walkthrough/colour',
        'expect C says green',
      ],
      right: 1,
      decidedBy: 'watch',
      en: {
        action:
          'Clients B and C are connected to different servers and watch the same setting. Client A changes the setting.',
        question: 'Where do the watch events come from?',
        answers: ['The leader', 'The server that each client is connected to', 'Client A'],
        why: 'A watch is stored only on the server that the client is connected to. That server triggers the watch when it applies the commit. The leader’s load is the same for two watchers as for ten thousand.',
      },
      'zh-CN': {
        action: '客户端 B 和 C 分别连接到不同的服务器，监听同一个配置项。客户端 A 修改该配置项。',
        question: '监听事件由谁发出？',
        answers: ['Leader', '各客户端所连的服务器', '客户端 A'],
        why: '监听只保存在客户端所连的服务器上，由该服务器在应用已提交的事务时触发。无论监听者是两个还是一万个，Leader 的负载都相同。',
      },
    },
    {
      script: [
        'slow head far 2s',
        'A set /walkthrough/colour blue',
        'expect B says NodeDataChanged',
        'B get /walkthrough/colour',
        'expect B says blue',
        'C get /walkthrough/colour',
        'expect C says green',
        'expect C says NodeDataChanged',
        'C get /walkthrough/colour',
        'expect C says blue',
        'heal',
      ],
      right: 0,
      en: {
        action: 'Add a two-second delay between the leader and client C’s server. Change the setting again.',
        question: 'Can clients B and C see different values at the same time?',
        answers: ['Yes, for a short time', 'No, all clients see the change simultaneously'],
        why: 'Client B read “blue” while client C still read “green”. All clients see the same changes in the same order, but not at the same time.',
      },
      'zh-CN': {
        action: '为 Leader 与客户端 C 所连服务器之间的链路增加 2 秒延迟，然后再次修改配置项。',
        question: '客户端 B 和 C 会在同一时刻读到不同的值吗？',
        answers: ['会，短时间内可能不同', '不会，所有客户端同时看到变更'],
        why: '客户端 B 已读到“blue”时，客户端 C 读到的仍是“green”。所有客户端看到的变更顺序一致，但看到的时间可能不同。',
      },
    },
  ],
};
