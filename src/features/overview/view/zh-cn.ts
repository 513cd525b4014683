/** Messages for a connection's Overview and its list of views. */

import type { TranslationOf } from '../../../app/view/i18n/message-types.ts';
import type { overviewMessages as en } from './en.ts';

export const overviewMessages: TranslationOf<typeof en> = {
  asking: '正在询问服务器',
  facts: {
    nodes: '{n} 个节点',
    bytes: '{size}（含路径）',
    sessions: '{n} 个已连接会话',
    version: '{product} {version}',
  },
  servers: '服务器',
  server: '服务器 {id}',
  here: '当前连接',
  stopLeader: '停止 leader',
  startAgain: '重新启动',
  lives: '这里有什么',
  livesLocked: '在当前会话有权读取的范围内，没有 Zooscope 按名称认识的内容。',
  livesNothing: '没有 Zooscope 按名称认识的内容。全部内容见左侧的树。',
  usualPathsOnly: '此列表只涵盖常见路径（如 /locks）。“锁”和“服务”视图可能显示更多内容。',
  changes: '最近的变更',
  changesNothing: '暂无。已打开或正在监视的节点发生变化时，会显示在这里。产品不在监视范围内。',
  odd: '值得留意',
  lasting: '{path} 由持久节点持有',
  unreadable: '当前会话无权读取 {paths}',
  unreadableText: '添加凭据之前，各视图都不包含其下的内容。',
  lastingText: '它的客户端退出后，不会有人接替。',
  count: { held: '{n} 持有', waiting: '{n} 等待' },
  recent: '最近打开',
  kind: { locks: '锁', election: '选举', services: '服务', queue: '队列', config: '配置' },
  is: {
    lock: '{name}：由 {holder} 持有 | {name}：由 {holder} 持有，{n} 个在等待 | {name}：由 {holder} 持有，{n} 个在等待',
    lockOwn: '由 {holder} 持有 | 由 {holder} 持有，{n} 个在等待 | 由 {holder} 持有，{n} 个在等待',
    moreLocks: '另有 {n} 个被持有',
    noLocks: '没有锁被持有',
    manyLocks: '打开“锁”视图查看持有情况',
    election: '{leader} 为 leader | {leader} 为 leader，{n} 个候补 | {leader} 为 leader，{n} 个候补',
    queue: '{n} 项在等待',
    config: '{n} 项',
    service: '{name} {n}',
    moreServices: '另有 {n} 个',
    product: '按节点名称识别',
  },
  ownServers: '由 Zooscope 在本机启动',
};
