/** The views of a connection: what each is called, and the command that shows it. */

import type { Same } from '../same.ts';
import type { view as en } from '../en/views.ts';
import { panels } from './panels.ts';

export const view: Same<typeof en> = {
  overview: { name: '概览', show: '显示概览' },
  search: { name: '搜索', show: '搜索节点树' },
  health: { name: '健康', show: '显示健康状况和告警' },
  changes: { name: '变更', show: '搜索事务日志' },
  sessions: { name: '会话', show: '显示会话' },
  locks: { name: '锁', show: '显示锁的持有者' },
  services: { name: '服务', show: '显示服务' },
  space: { name: '空间', show: '显示空间占用' },
  configuration: { name: '配置', show: '显示配置' },
  lab: { name: '实验室', show: '显示实验室：通过导览学习' },
  products: { name: '产品', show: '显示产品：Kafka、ClickHouse、Solr…' },
  comparisons: { name: '横向对比', show: '对比 ZAB 与 2PC、Paxos，以及各种锁' },
  feed: { name: panels.feed, show: '显示实时动态' },
  cluster: { name: panels.cluster, show: '显示集群' },
  requests: { name: panels.requests, show: '显示请求日志' },
  console: { name: '控制台', show: '显示控制台' },
  practice: { name: '试一试', show: '试用锁、选举、队列和服务' },
};
