/** Messages for bulk edits, which apply one change to many znodes. */

import type * as en from './en.ts';
import type { TranslationOf } from '../../../app/view/i18n/message-types.ts';

export const bulkEditMessages: TranslationOf<typeof en.bulkEditMessages> = {
  changeValues: '修改值…',
  changeAcls: '设置 ACL…',
  values: {
    title: '修改 {name} 上 {n} 个节点的值',
    text: '仅当节点与所示一致时才写入；尽可能在一个事务中完成，并可整体撤销。',
  },
  acls: {
    title: '设置 {name} 上 {n} 个节点的 ACL',
    text: '其下的节点保持不变。仅当节点与所示一致时才逐个写入，并可整体撤销。',
    label: '新的 ACL',
  },
  way: '修改方式',
  replace: {
    name: '替换文本',
    what: '查找',
    value: '替换为',
    option: '正则表达式（$1 表示第一个分组）',
  },
  property: {
    name: '设置属性',
    what: '键，例如 db.host',
    value: '新值',
    option: '缺少时添加',
  },
  field: {
    name: '设置 JSON 字段',
    what: '字段，例如 db.hosts[0]',
    value: '新值',
    option: '缺少时添加',
  },
  newText: '输入新文本；按 Delete 则替换为空',
  noPath: '字段的写法：db.host、hosts[0] 或 ["a.b"]',
  noExpression: '表达式不完整；不支持反向引用和环视',
  differences: '差异',
  sum: '{n} 个节点中将修改 {taken} 个',
  leftOut: '已排除',
  readAgain: '期间被修改，已重新读取',
  stays: {
    gone: '已不存在',
    denied: '不变：无权读取',
    beyond: '不变：一次修改最多读取 16 MiB',
    binary: '不变：二进制或未知编码',
    unwritable: '不变：其编码缺少某个字符',
    packed: '不变：解压后过大',
    same: '已是如此',
    tooLarge: '不变：将超过 jute.maxbuffer',
    notJson: '不变：不是 JSON',
    notProperties: '不变：不是属性文件',
    notThere: '不变：没有此内容',
  },
  late: '有 {n} 个节点在显示之后被修改',
  lateText: '下方的差异已重新生成，且均尚未写入。',
  refused: '有 {n} 个节点被拒绝，已排除；下方勾选的节点尚未写入',
  failed: '修改未能完成；已写入的内容可在操作记录中找到',
  tooMany: '一次最多修改 {n} 个节点：请减少所选数量。',
  apply: '修改 {n} 个节点',
  done: '已修改 {n} 个节点',
  unconfirmed: '响应丢失：{n} 个节点可能已写入',
  unconfirmedText: '请在连接恢复后重试。已包含此修改的节点不会被重复修改。',
  uncertain: '{n} 个节点可能已包含此修改，已排除',
  uncertainText: '响应丢失后，其他客户端又写入过这些节点。请先检查各节点的值，再决定是否勾选。',
};
