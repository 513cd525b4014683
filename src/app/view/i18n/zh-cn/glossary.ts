/** One-sentence definitions of ZooKeeper terms, which the UI shows where a term appears. */

import type { TranslationOf } from '../message-types.ts';
import type { glossaryMessages as en } from '../en/glossary.ts';

export const glossaryMessages: TranslationOf<typeof en> = {
  znode: 'znode 是 ZooKeeper 树中的节点：有路径和一个较小的值，也可以有子节点。',
  ephemeral: '临时节点属于创建它的会话，会话结束时随之删除。',
  session: '会话是一个客户端与集群之间的联系，连接短暂中断时仍然保留。',
  zxid: 'zxid 是事务编号：每次变更都取下一个号，数值越大越新。',
  epoch: '纪元（epoch）是一位 leader 的任期，每次选举开始新的一期。',
  quorum: '多数派（quorum）指有投票权的服务器中的多数：没有它就无法写入。',
  leader: 'leader 为所有变更排序，其他服务器跟随它。',
  follower: 'follower 响应读取，把变更转给 leader，并参与投票。',
  observer: 'observer 与其他服务器一样响应请求，但没有投票权，因此不会拖慢写入。',
};
