/** Messages for the dialog that renames a znode. */

import type { renameNodeMessages as en } from '../en/rename.ts';
import type { TranslationOf } from '../message-types.ts';

export const renameNodeMessages: TranslationOf<typeof en> = {
  title: '重命名 {name}',
  submit: '重命名',
  slash: '名称中不能有斜杠。要放到别处，请移动节点。',
  atOnce: '在一个事务中复制 {n} 个节点并删除旧节点。',
  byJob: '内容太多，无法放入一个事务：由任务复制、比较两边，然后删除旧节点。您会先看到预览。',
  ephemerals: '其下有 {n} 个临时节点：它们无法随之改名，其所有者将失去它们。',
  ephemeralsStay: '其下有 {n} 个临时节点：它们及其上级节点会保留。',
  others: '使用或监视旧路径的客户端会发现它已被删除。版本、czxid 和时间重新开始；容器节点和 TTL 节点会变为持久节点。',
  itself: '此节点是临时节点：它属于其会话，名称不能更改。',
  unreadable: '此会话无法读取其中 {n} 个节点，因此无法复制。',
  failed: '未能重命名',
  done: '已将 {from} 重命名为 {to}',
};
