/** Messages for the Watch tab of a znode, including the descriptions of the watch types. */

import type { TranslationOf } from '../message-types.ts';
import type { nodeWatchMessages as en } from '../en/node-watch.ts';

export const nodeWatchMessages: TranslationOf<typeof en> = {
  kinds: {
    data: '数据（一次）',
    children: '子节点（一次）',
    exists: '存在性（一次）',
    persistent: '持久',
    recursive: '递归',
  },
  texts: {
    data: '数据变更或节点被删除时，触发一次事件。',
    children: '子节点增减或节点被删除时，触发一次事件。',
    exists: '节点被创建、删除或数据变更时，触发一次事件。',
    persistent: '节点数据和子节点列表的每次变更，直到停止关注。',
    recursive: '该节点及其下所有节点的每次变更，直到停止关注。',
  },
  follow: { persistent: '关注该节点', recursive: '关注其下的所有节点' },
  kindNames: { persistent: '持久监视', recursive: '递归监视' },
  startFollowing: '关注',
  more: '更多：只触发一次的监视',
  start: '监视',
  stop: '停止',
  watching: '自 {time} 起监视',
  events: '{n} 个事件',
  ended: '已结束：会话已过期，或转移到了较旧的服务器',
  fired: '已于 {time} 触发，监视已消失',
  unread: '此会话无权读取该节点。较新的服务器（3.8.4 和 3.9.2 起）在获得权限之前不会通知该节点的任何变更。',
  unreadRecursive: '此会话无权读取该节点。较新的服务器（3.8.4 和 3.9.2 起）只会通知其下有权读取的节点的变更。',
  covers: '{path} 上的递归监视也覆盖该节点。',
  recent: '此处最近的事件',
  noEvents: '还没有事件',
  noEventsText: '关注该节点后，它的变更会出现在这里和实时动态中。',
  failed: '无法设置监视',
  removeFailed: '无法移除监视',
  listFailed: '无法列出监视',
  title: '监视 {name}',
  heading: '监视该节点',
};
