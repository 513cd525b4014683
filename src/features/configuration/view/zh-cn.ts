/**
 * Messages for the Configuration view, which edits the values of a subtree as one table and compares them with another
 * ensemble.
 */

import type { configurationViewMessages as en } from './en.ts';
import type { TranslationOf } from '../../../app/view/i18n/message-types.ts';

export const configurationViewMessages: TranslationOf<typeof en> = {
  title: {
    reading: '正在读取 {path}',
    values: '{path} 下有 {n} 个值',
    differ: '与 {name} 有 {n} 个值不同',
    none: '未选择配置',
  },
  none: '在存放配置的节点的菜单中选择“显示为配置”。',
  failed: '无法读取 {path}',
  nothing: '{path} 下没有值',
  more: '不完整：读取 {n} 个节点后停止',
  further: '最多读取 {n} 个节点，请求数为其两倍',
  filter: '按名称或值筛选',
  column: { path: '路径', value: '值', size: '大小', changed: '修改时间' },
  line: { none: '空', binary: '二进制', long: '较长', denied: '不可读', hidden: '已隐藏' },
  top: '（节点本身）',
  edited: '已编辑',
  notHere: '没有',
  compare: '比较…',
  beside: '比较对象',
  besidePath: '对方路径',
  onlyDiffering: '仅显示不同项',
  endCompare: '结束比较',
  review: '检查 {n} 处更改…',
  detail: {
    value: '值',
    label: '{path} 的值',
    show: '显示值',
    hidden: '名称表明这是机密。',
    binary: '二进制值请在节点中编辑。',
    long: '值太长，无法在此表中编辑：请在节点中编辑。',
    denied: '此会话无权读取。',
    lineEndings: '各行的换行符不一致：请在节点中编辑。',
    badJson: '这已不是有效的 JSON',
    size: '大小',
    changed: '修改时间',
    version: '版本',
    there: '在 {name} 中',
    takeOver: '采用此值',
    copyNode: '将节点复制到此处…',
    missing: '没有此节点。',
    watchers: '谁在监视',
    ask: '询问服务器',
    askCost: '每台服务器都要为此列出全部监视；数量很多时可能变慢。',
    nobody: '无人',
    untold: '没有服务器提供此信息。',
    setting: '在 zoo.cfg 中加入此行后即可得知：{line}',
  },
  change: {
    title: '更改 {name} 上的 {n} 个值？',
    text: '所有值一起写入。每个值都会先保存到历史中，可一次撤销。',
    before: '之前',
    after: '之后',
    hidden: '值已隐藏',
    binary: '二进制，{size}',
    lines: '还有 {n} 行',
    theirs: '其间有人在 {time} 修改了它，当前内容为：',
    gone: '其间有人删除了它。',
    leaveOut: '放弃对 {path} 的编辑',
    open: '请先决定如何处理他人的修改：在此之前不会写入任何内容。',
    late: '有人抢先修改：没有覆盖任何内容。请见下方。',
    failed: '无法写入',
    apply: '更改 {n} 个值',
    done: '已更改 {n} 个值',
  },
  view: {
    configuration: { name: '配置', show: '显示配置' },
  },
  command: {
    asConfiguration: '将子树显示为配置',
  },
  menu: {
    asConfiguration: '显示为配置',
  },
};
