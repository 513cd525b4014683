/** This walkthrough shows that an ephemeral znode survives a lost connection, but not the end of its session. */

import type { Walkthrough } from './walkthrough.ts';

export const ephemeralNodeWalkthrough: Walkthrough = {
  title: { en: 'Ephemeral znodes and session expiry', 'zh-CN': '临时节点与会话过期' },
  terms: ['session', 'ephemeral', 'tick'],
  setup: ['name follower as spot', 'client A on spot', 'A create -e /walkthrough/a', 'client B on leader'],
  steps: [
    {
      script: [
        'kill spot',
        'expect A says Disconnected',
        'B exists -w /walkthrough/a',
        'expect B says "a: true"',
        'start spot',
        'expect A says SyncConnected',
      ],
      right: 1,
      en: {
        action:
          'Client A owns an ephemeral znode and is connected to Server {spot}. Kill that server, and start it again.',
        question: 'Does the znode exist while client A is disconnected?',
        answers: ['No, the znode is deleted when the connection closes', 'Yes, the znode belongs to the session'],
        why: 'Sessions are replicated to all servers. Client A reconnected within its session timeout, so the other clients saw no change.',
      },
      'zh-CN': {
        action: '客户端 A 连接到服务器 {spot}，并创建了一个临时节点。强制终止该服务器，再将其重新启动。',
        question: '客户端 A 断连期间，临时节点还存在吗？',
        answers: ['不存在，连接断开时即被删除', '存在，临时节点属于会话'],
        why: '会话信息会同步到所有服务器。客户端 A 在会话超时之前完成了重连，因此其他客户端毫无感知。',
      },
    },
    {
      script: [
        'client C on leader timeout 4s',
        'C create -e /walkthrough/c',
        'kill C',
        'B exists -w /walkthrough/c',
        'expect B says "c: true"',
        'expect B says "NodeDeleted /walkthrough/c"',
      ],
      right: 2,
      en: {
        action: 'Client C has a session timeout of four seconds. It creates an ephemeral znode and then crashes.',
        question: 'When is the ephemeral znode deleted?',
        answers: ['Immediately', 'Never', 'After four to six seconds'],
        why: 'The servers cannot distinguish a client crash from a network failure. The leader waits for the session timeout, rounded up to the next tick. It then expires the session with a closeSession transaction, which deletes the znode.',
      },
      'zh-CN': {
        action: '客户端 C 的会话超时时间为 4 秒。该客户端创建一个临时节点后崩溃。',
        question: '临时节点何时被删除？',
        answers: ['立即删除', '永不删除', '4 到 6 秒后删除'],
        why: '服务器无法区分客户端崩溃和网络故障。Leader 会等到会话超时（向上取整到下一个 tick），再通过 closeSession 事务关闭会话并删除临时节点。',
      },
    },
    {
      script: ['A close', 'expect B says "NodeDeleted /walkthrough/a" within 10s'],
      right: 0,
      en: {
        action: 'Client A closes its session.',
        question: 'When is client A’s ephemeral znode deleted?',
        answers: ['Immediately', 'After the session timeout of 30 seconds'],
        why: 'When a client closes its session, the leader commits a closeSession transaction immediately. A service should close its session at shutdown. Otherwise, its ephemeral znodes remain until the session times out.',
      },
      'zh-CN': {
        action: '客户端 A 主动关闭会话。',
        question: '客户端 A 的临时节点何时被删除？',
        answers: ['立即删除', '30 秒会话超时后删除'],
        why: '客户端主动关闭会话时，Leader 会立即提交 closeSession 事务。服务退出时应主动关闭会话，否则临时节点会一直保留到会话超时。',
      },
    },
  ],
};
