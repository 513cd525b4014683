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
  form: {
    format: '格式',
    exportFormats: { zooscope: 'JSON Lines（完整）', dir: '文件夹', zkui: 'zkui 文本' },
    zkuiLimits:
      'zkui 格式不保存 ACL 和节点类型，null 数据会保存为空字符串。以下节点会被跳过并列入报告：路径包含 = 的节点、数据为二进制的节点，以及数据包含回车符或字面量 \\n 的节点。',
    dirLimits: '文件夹只保存名称和数据，不保存 ACL、Stat 和节点类型，null 数据会保存为空数据。',
    overwriteFolder: '覆盖已有文件',
    removeExtraFiles: '将没有对应节点的文件移入回收站（git 忽略的文件除外）',
    infoFolder: '文件夹。其中的文件和子文件夹会成为节点，.git 会被跳过。',
    compression: '压缩',
    compressions: { gzip: 'gzip', zstd: 'zstd（体积更小，速度更快）', none: '不压缩' },
    overwriteFile: '覆盖已有文件',
    acl: '包含 ACL',
    ephemerals: '包含临时节点',
    ephemeralsHint: '即使导出了临时节点，导入时也一律跳过。',
    connection: '连接',
    path: '路径',
    becomes: '导入为 {path}',
    usePath: '使用路径 {path}',
    manyBelow: '所选节点将成为该路径的子节点，名称不变。',
    suggestions: { original: '原路径：{path}', below: '所选节点下：{path}' },
    against: '比较对象',
    sides: { live: '子树', file: '文件' },
    info: '{format}，{size}，{time} 导出自 {source}{root}',
    infoForeign: '{format}，{size}',
    badFile: '无法导入此文件',
    withDescendants: '包含未选中的后代节点',
    parentsIncluded: '如果目标中缺少所选节点的父节点，会自动包含该父节点。',
    advanced: '高级',
  },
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
