/** Messages for the list of detected applications. */

import type { TranslationOf } from '#app/shared/view/i18n/message-types.ts';
import type { detectedMessages as en } from '../en/detected.ts';

export const detectedMessages: TranslationOf<typeof en> = {
  held: '{n} 把锁已有持有者',
  heldBy: '{holder} 持有 1 把锁',
  noneHeld: '没有客户端持有锁',
  waiting: '{n} 个客户端在等待',
  leader: 'Leader：{leader}',
  leaderWithStandby: 'Leader：{leader}，{n} 个候补',
  locksUncounted: '锁、选举、队列或组',
  services: '{n} 个服务',
  instances: '{n} 个实例',
  servicesUncounted: '注册中心或命名服务',
  queue: '队列',
  config: '配置',
  entries: '{n} 项',
  byName: '按节点名称识别',
  showAll: '查看全部',
  sessions: '{n} 个已连接的会话',
  none: '在常见路径下未识别到应用。',
  followsDecisive: '应用的关键节点发生变化或手动刷新时，会重新检查该应用（报告过大的除外）。',
  noneReadable: '在当前会话可读的节点中未识别到应用。',
};
