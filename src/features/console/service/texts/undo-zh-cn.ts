/** The console's messages about undo, in Chinese. */

import type { CONSOLE_UNDO_TEXTS_EN } from './undo-en.ts';

export const CONSOLE_UNDO_TEXTS_ZH_CN: Record<keyof typeof CONSOLE_UNDO_TEXTS_EN, string> = {
  notRestored: '未撤销：{path}（{reason}）',
  undoInterrupted: '撤销尚未完成就已停止。请执行“undo {id}”继续。',
  undoUnconfirmed:
    '响应已丢失，无法确定上述 {nodes} 个节点是否由此命令创建。请先检查，再执行“undo --overwrite {id}”将其删除。',
  undoUnnamed:
    '响应已丢失，无法确定上述 {nodes} 个节点是否由此命令创建，其序号也未知。请用“ls”检查，再用“delete”删除。',
  'cannotUndo.notRecorded': '无法读取 {path}，因此本次修改无法撤销。',
  'cannotUndo.aclMasked': '此会话看不到 {path} 的完整 ACL，因此本次修改无法撤销。',
  'cannotUndo.ephemeral': '{path} 是临时节点，删除后无法撤销。',
  changesTooFast: '{path} 变化太快，历史来不及记录。撤销将恢复到稍早的状态。',
  'undoReason.changed': '之后已被修改',
  'undoReason.exists': '该路径上现在是另一个节点',
  'undoReason.vanished': '之后已被删除',
  'undoReason.hasChildren': '它有子节点',
  'undoReason.ephemeral': '它是临时节点',
  'undoReason.aclMasked': '当时会话看不到其完整 ACL',
  'undoReason.kindDiffers': '该路径上现在是一个临时节点',
  'undoReason.unconfirmed': '创建请求的响应已丢失，它可能是其他客户端创建的',
  'undoReason.parentMissing': '父节点不存在',
  'undoReason.sourceNotRestored': '原节点未能恢复，因此保留副本',
  'undoReason.notRecorded': '当时无法读取，历史中没有副本',
  'undoReason.NoAuth': '没有权限',
  'undoReason.HistoryDamaged': '此操作的部分记录已损坏',
};
