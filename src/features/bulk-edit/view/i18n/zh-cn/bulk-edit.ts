/** Messages for bulk edits, which apply one change to many znodes. */

import type * as en from '../en/bulk-edit.ts';
import type { TranslationOf } from '#app/shared/view/i18n/message-types.ts';

export const bulkEditMessages: TranslationOf<typeof en.bulkEditMessages> = {
  changeValues: '修改值…',
  changeAcls: '设置 ACL…',
  values: {
    title: '修改 {name} 上 {n} 个节点的值',
    text: '如果节点在预览后发生了变更，则不会写入该节点。如果未超出大小限制，所有修改将在一个事务中写入。这些修改可一次性撤销。',
  },
  acls: {
    title: '设置 {name} 上 {n} 个节点的 ACL',
    text: '后代节点的 ACL 保持不变。Zooscope 会逐个设置所选节点的 ACL。如果节点在预览后发生了变更，则不会写入该节点。所有修改可一次性撤销。',
    label: '新的 ACL',
  },
  operation: '修改方式',
  replace: {
    name: '替换文本',
    what: '查找',
    value: '替换为',
    option: '正则表达式（$1 表示第一个分组）',
  },
  field: {
    name: '设置字段',
    what: '字段，例如 db.host',
    value: '新值',
    option: '字段不存在时添加',
  },
  newText: '输入替换文本，或按 Delete 键删除匹配内容',
  noPath: '请输入字段路径，例如 db.host、hosts[0] 或 ["a.b"]',
  noExpression: '正则表达式无效。不支持反向引用和零宽断言。',
  differences: '差异',
  sum: '共 {n} 个节点，将修改 {taken} 个',
  leftOut: '已排除',
  readAgain: '检测到并发修改，已重新读取',
  stays: {
    gone: '已不存在',
    denied: '已跳过：没有 READ 权限',
    hiddenAcl: '已跳过：没有 ADMIN 权限',
    beyond: '已跳过：数据总量超出单次批量修改的上限（16 MiB）',
    binary: '已跳过：二进制数据或未知编码',
    unwritable: '已跳过：原编码无法表示新内容',
    packed: '已跳过：解压后过大',
    same: '无需修改',
    tooLarge: '已跳过：将超过 jute.maxbuffer',
    unparsable: '已跳过：不是有效的 JSON、YAML 或 properties',
    tooLargeToParse: '已跳过：过大，无法解析',
    severalPairs: '已跳过：一行中有多个键值对，请使用“替换文本”',
    notScalar: '已跳过：该字段是映射或列表',
    shared: '已跳过：该字段通过 YAML 锚点共用',
    misread: '已跳过：YAML 会误读此值。请输入十进制数字，或带引号的 "文本"',
    notSettable: '已跳过：会改动其他配置项',
    notThere: '已跳过：没有匹配项',
  },
  syntax: {
    title: '保存 {n} 个可能无效的值？',
    text: '此次替换会造成语法错误或重复的键，或者无法检查其结果。应用程序可能拒绝这样的值。请查看 {path} 的第 {line} 行。',
  },
  late: '有 {n} 个节点在预览后被修改',
  lateText: '预览已更新，下列修改均尚未写入。',
  refused: '服务器拒绝修改 {n} 个节点，Zooscope 已排除这些节点。下方勾选的修改尚未写入',
  failed: '修改提前终止，已写入的节点可在“操作记录”中查看',
  tooMany: '一次最多修改 {n} 个节点，请减少所选节点。',
  apply: '修改 {n} 个节点',
  done: '已修改 {n} 个节点',
  unconfirmed: '未收到响应，{n} 个节点可能已写入',
  unconfirmedText: '请在连接恢复后重试。已包含此修改的节点不会被重复修改。',
  interrupted: '批量修改已停止，部分节点可能已被修改。请在“操作记录”中查看详情。',
  uncertain: '{n} 个节点可能已包含此修改，已排除',
  uncertainText:
    '未收到服务器对此次修改的响应，此后其他客户端又修改过这些节点。请先检查各节点的值，再决定是否重新勾选。',
};
