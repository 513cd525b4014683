/** This walkthrough shows how watches fire, and which changes a client misses between two watches. */

import type { Walkthrough } from './walkthrough.ts';

export const watchesWalkthrough: Walkthrough = {
  title: { en: 'Watches and missed changes', 'zh-CN': '监听机制与错过的变更' },
  terms: ['watch', 'session'],
  setup: ['name follower as spot', 'client A on leader', 'A create /walkthrough/x 1', 'client B on spot'],
  steps: [
    {
      script: [
        'B get -w /walkthrough/x',
        'A set /walkthrough/x 2',
        'A set /walkthrough/x 3',
        'B sync /walkthrough/x',
        'expect B once said NodeDataChanged',
      ],
      right: 1,
      en: {
        action:
          'Client B reads a znode and sets a watch. Client A sets the znode’s value to 2, then to 3. Client B calls sync to wait until its server has both writes.',
        question: 'How many watch events does client B receive?',
        answers: [
          'Two events, with the new values',
          'One event, without a value',
          'No events, because the client must poll',
        ],
        why: 'A standard watch is triggered only once. The event identifies the znode that changed, but does not contain the new data.',
      },
      'zh-CN': {
        action:
          '客户端 B 读取节点并注册监听。客户端 A 先后写入 2 和 3。客户端 B 调用 sync，等待所连服务器同步这两次写入。',
        question: '客户端 B 会收到几个监听事件？',
        answers: ['两个，且带有新值', '一个，且不带新值', '收不到，需要主动轮询'],
        why: '普通监听是一次性的，触发后即失效。事件只说明哪个节点发生了变更，不包含新数据。',
      },
    },
    {
      script: ['B get -w /walkthrough/x', 'expect B says "x: 3"'],
      right: 0,
      en: {
        action: 'Client B reads the znode again and sets a new watch.',
        question: 'Does client B ever see the value 2?',
        answers: ['No, it reads 3', 'Yes, the server queues all changes'],
        why: 'A znode can change several times between a watch event and the client’s next read. The client sees only the last value. Watches help a client to keep up with the latest state. They are not a change log.',
      },
      'zh-CN': {
        action: '客户端 B 再次读取节点，并重新注册监听。',
        question: '客户端 B 还能读到中间值 2 吗？',
        answers: ['不能，读到的是 3', '能，服务器会缓存所有变更'],
        why: '从收到事件到再次读取之间，节点可能变更多次，客户端只能读到最后的值。监听用于跟踪最新状态，不能当作变更日志使用。',
      },
    },
    {
      script: ['kill spot', 'A set /walkthrough/x 4', 'start spot', 'expect B says NodeDataChanged'],
      right: 1,
      en: {
        action: 'Kill the server that client B is connected to, write the value 4, and start the server again.',
        question: 'The server lost its watches when it was killed. Is client B notified of the change?',
        answers: ['No', 'Yes, after it reconnects'],
        why: 'When a client reconnects, it registers its watches again and sends the last zxid that it has seen. The server triggers each watch whose znode has changed since that zxid.',
      },
      'zh-CN': {
        action: '强制终止客户端 B 所连的服务器，写入 4，再启动该服务器。',
        question: '服务器重启后，原有的监听已丢失。客户端 B 还能收到变更通知吗？',
        answers: ['不能', '能，重连后会收到'],
        why: '客户端重连时会重新注册监听，并带上自己见过的最新 zxid。如果节点在该 zxid 之后发生过变更，服务器会立即触发对应的监听。',
      },
    },
    {
      script: [
        'B watch /walkthrough/x',
        'A set /walkthrough/x 5',
        'A set /walkthrough/x 6',
        'expect B says NodeDataChanged',
        'expect B says NodeDataChanged',
      ],
      right: 0,
      en: {
        action: 'Client B adds a persistent watch. Client A writes twice.',
        question: 'How many watch events does client B receive this time?',
        answers: ['Two events', 'One event'],
        why: 'A persistent watch (addWatch, since ZooKeeper 3.6) stays active after it is triggered. As with a standard watch, the events contain no data. A persistent watch does not report changes that happened while the client was disconnected.',
      },
      'zh-CN': {
        action: '客户端 B 注册持久监听，客户端 A 写入两次。',
        question: '这一次客户端 B 会收到几个监听事件？',
        answers: ['两个', '一个'],
        why: '持久监听（addWatch，ZooKeeper 3.6 起支持）触发后仍然有效。事件同样不包含数据，断连期间的变更也不会补发。',
      },
    },
  ],
};
