/** This walkthrough shows how watches push a configuration change to many clients. */

import type { Walkthrough } from './walkthrough.ts';

export const configPushWalkthrough: Walkthrough = {
  title: { en: 'A configuration pushed to many', 'zh-CN': '把配置推送给多个客户端' },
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
        action: 'B and C, on different servers, watch a setting. A changes it.',
        question: 'Who tells them?',
        answers: ['The leader', 'Each one’s own server', 'Client A'],
        why:
          'A watch lives only on the server of its client, and fires when that applies the commit. The leader’s work is the same for two ' +
          'watchers or ten thousand.',
      },
      'zh-CN': {
        action: '位于不同服务器的 B 和 C 监视同一项配置。A 修改它。',
        question: '由谁通知它们？',
        answers: ['leader', '各自连接的服务器', '客户端 A'],
        why: '监视只存在于客户端所连的服务器上，在该服务器应用提交时触发。无论两个还是一万个监视者，leader 的工作量都一样。',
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
        action: 'Delay the line to C’s server by two seconds, and change the setting again.',
        question: 'Can B and C have different settings at one moment?',
        answers: ['Yes, for a while', 'No, all change together'],
        why: 'B had blue while C still read green. All see the same changes in the same order, but not at the same time.',
      },
      'zh-CN': {
        action: '让通往 C 的服务器的线路延迟两秒，再次修改配置。',
        question: 'B 和 C 会在同一时刻持有不同配置吗？',
        answers: ['会，持续一小段时间', '不会，大家同时切换'],
        why: 'B 已是 blue 时，C 读到的仍是 green。所有客户端按相同顺序看到相同的变化，但不在同一时刻。',
      },
    },
  ],
};
