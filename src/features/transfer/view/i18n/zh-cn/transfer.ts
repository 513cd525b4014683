/** Messages for the dialogs that export, import, copy, move and compare subtrees. */

import type { TranslationOf } from '#app/shared/view/i18n/message-types.ts';
import type * as en from '../en/transfer.ts';

export const transferMessages: TranslationOf<typeof en.transferMessages> = {
  titles: {
    export: '导出 {name}',
    import: '导入文件',
    copy: '复制 {name}',
    move: '移动 {name}',
    compare: '比较 {name}',
    delete: '递归删除 {name}',
    deleteMatches: '删除匹配的节点',
  },
  /** Replaces the znode name in a dialog title when several znodes are selected. */
  selectedNodes: '已选的 {n} 个节点',
  matches: {
    intro: '任务会重新应用筛选条件，并删除 {path} 下的匹配项。仍有后代节点或在预览后发生变更的匹配项会被跳过。',
    keepNewest: '保留最新的匹配项',
    keepNewestHint: '每个父节点下保留多少个最新的匹配项（按创建顺序和序号分别计算），其后代节点一并保留。',
    keepNewestInvalid: '请输入大于 0 的整数；留空则不保留。',
    ephemerals: '同时删除临时节点',
    includeInUse: '同时删除 ClickHouse 副本仍需要的条目',
  },
  preview: {
    title: '预览：尚未写入任何内容',
    making: '正在查找要删除的节点…',
    nothing: '没有需要写入的变更。',
    now: '当前',
    after: '变更后',
    takesNow: '此任务不是原子操作。',
    undoable: '可在操作记录中撤销此任务。',
    notUndoable: '此任务无法撤销。',
    partlyUndoable: '此任务会记入操作记录，但对于上方警告中列出的节点，撤销可能会失败。',
  },
  command: {
    exportNode: '导出…',
    importNode: '导入到此处…',
    copyNode: '复制子树到…',
    moveNode: '移动子树到…',
    compareNode: '比较子树…',
  },
  menu: {
    copyNode: '复制到…',
    moveNode: '移动到…',
    compareNode: '比较…',
  },
};
