/** The console's messages about undo, in Chinese. */

import type { TemplateTranslations } from '#app/shared/view/i18n/backend-messages.ts';
import type { CONSOLE_UNDO_TEXTS_EN } from '#features/console/core/texts/undo.ts';

export const undoTranslations: TemplateTranslations<'consoleOutput', typeof CONSOLE_UNDO_TEXTS_EN> = {
  area: 'consoleOutput',
  messages: {
    notRestored: '未撤销：{path}（{reason}）',
    willNotRestore: '无法撤销：{path}（{reason}）',
    undoWouldSkip: '撤销将跳过 {nodes} 个节点。',
    undoWillCreateParent:
      '警告：父节点 {path} 此后已被删除。撤销将以空数据和 ACL {acl} 创建它，该 ACL 可能与原来的不同。',
    undoWillBeDenied: '警告：服务器很可能会拒绝部分写入（NoAuth）。请先添加凭据。',
    undoStepwise: '警告：此变更是一个事务，但撤销需要多个事务。其他客户端可能看到中间状态。',
    undoCreatedParent: '已以空数据创建缺失的父节点 {path}。',
    undoAllOrNothing: '此变更是一个事务，因此未撤销任何内容。运行“{partial}”可撤销其余节点，运行“{whole}”可{effects}。',
    undoOnlyPartial: '此变更是一个事务，因此未撤销任何内容。请先消除上述原因，或运行“{partial}”撤销其余节点。',
    'undoEffect.--overwrite': '丢弃之后的变更',
    'undoEffect.--accept-acl': '接受访问权限的变化',
    'undoEffect.and': '并',
    undoWillExpose: '警告：撤销后，{path} 的私有值将可被更多客户端读取。',
    undoWillSubstituteAcl: '警告：撤销会替换 {nodes} 个节点被隐藏的 ACL，原有用户可能因此无法访问。',
    undoSubstitutedAcl: '警告：{path} 原有的 ACL 被隐藏，因此使用了替代 ACL。',
    undoHiddenAcls: '{nodes} 个节点的 ACL 被隐藏。如需用替代 ACL 重建已删除的节点，请运行 "undo --accept-acl {id}"。',
    undoUnequalTables:
      '警告：{paths} 的版本号将与该表各副本的 metadata_version 不一致，ClickHouse 将无法再对该表执行 ALTER。',
    undoExposes: '撤销会使 {nodes} 个节点的私有值可被更多客户端读取。请检查 ACL，或运行 "undo --accept-acl {id}"。',
    undoOnlyCopy:
      '移动的目标可能持有某个值的唯一副本，因此予以保留。请比较两侧，将需要的内容复制回去，再自行删除其余节点。如果之后的命令移动或删除了源且尚未撤销，也可以先撤销该命令。',
    undoSeveralEnsembles: '此变更涉及两个集群，因此未撤销任何内容。请在操作记录中撤销，或执行“zooscope undo {id}”。',
    undoInterrupted: '撤销已中断，请执行“undo {id}”继续。',
    undoUnconfirmed:
      '未收到服务器响应，无法确定上述 {nodes} 个节点是否由此命令创建。请先检查上述路径，再执行“undo --overwrite {id}”删除这些节点。',
    undoOtherTarget: '未撤销任何内容：{reason}。如仍要在此处撤销，请添加 --confirm-target。',
    undoUnprovenTarget: '警告：{reason}。',
    undoUnnamed:
      '未收到服务器响应，无法确定此命令是否已创建上述 {nodes} 个节点；即使已创建，也无法得知其序号。请先用“ls”检查，必要时再用“delete”删除。',
    'cannotUndo.notRecorded': '无法读取 {path}，因此本次变更无法撤销。',
    'cannotUndo.aclMasked': '当前会话无法读取 {path} 的完整 ACL，因此本次变更无法撤销。',
    'cannotUndo.ephemeral': '{path} 是临时节点，删除后无法撤销。',
    changesTooFast: '{path} 的变更过于频繁，未能记录最新状态。撤销将恢复到稍早的状态。',
    'undoReason.changed': '节点在该操作之后已被修改',
    'undoReason.allOrNothing': '同一事务中的其他节点无法恢复',
    'undoReason.exposesValue': '私有值将可被更多用户读取',
    'undoReason.exists': '该路径上已存在另一个节点',
    'undoReason.vanished': '节点在该操作之后已被删除',
    'undoReason.hasChildren': '该节点有子节点',
    'undoReason.ephemeral': '该节点是临时节点',
    'undoReason.aclMasked': '执行原操作时无法读取完整的 ACL',
    'undoReason.kindDiffers': '该路径上已存在临时节点',
    'undoReason.unconfirmed': '未收到创建请求的响应，该节点可能由其他客户端创建',
    'undoReason.parentMissing': '父节点不存在',
    'undoReason.sourceNotRestored': '原节点未能恢复，因此保留副本',
    'undoReason.onlyCopy': '移动的源已不存在、无法读取或内容不同，这可能是唯一的副本',
    'undoReason.writesFailed': '旧值恢复之前，保留已创建的节点',
    'undoReason.notRecorded': '执行原操作时无法读取节点，未记录原有状态',
    'undoReason.NoAuth': '权限不足',
    'undoReason.HistoryDamaged': '此操作的部分记录已损坏',
  },
};
