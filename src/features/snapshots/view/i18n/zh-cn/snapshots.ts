/** Messages for subtree snapshots. */

import type { BackendTranslations } from '#app/shared/view/i18n/backend-messages.ts';
import type { TranslationOf } from '#app/shared/view/i18n/message-types.ts';
import type { snapshotErrors } from '#features/snapshots/core/messages.ts';
import type * as en from '../en/snapshots.ts';

export const snapshotsMessages: TranslationOf<typeof en.snapshotsMessages> = {
  command: { snapshotNode: '创建快照' },
  title: '子树快照',
  note: '本机有 {n} 个快照，共 {size}',
  none: '要在本机保存子树，请选择一个节点并点击“快照”。',
  taken: '已保存 {path} 的快照，共 {n} 个节点',
  aclsNotSaved: '您对 {n} 个节点没有 ADMIN 权限，因此该快照无法恢复其 ACL',
  progress: '快照：{percent}%',
  progressUnknown: '快照：{n}…',
  wait: {
    title: '正在等待快照',
    text: '快照完成后将写入您的修改。如果立即写入，快照可能包含此修改，从而无法恢复原有状态。',
    writeNow: '立即写入',
    failedTitle: '快照未完成',
    failed: '您的修改尚未写入。此快照无法用于恢复原有状态。',
    writeAnyway: '仍然写入',
    cancelled: '此修改已在等待快照时取消，未写入任何内容。',
  },
  addName: '添加名称…',
  unnamed: '快照',
  label: '{name} · {time}',
  picker: '快照',
  columns: {
    name: '快照',
    time: '创建时间',
    size: '大小',
    state: '状态',
    actions: '操作',
  },
  size: '{size}，{n} 个节点',
  unfinished: '未完成',
  mayBeOutdated: '可能不是最新数据：读取自未加入 Quorum 的服务器',
  unreadable: '缺少 {n} 个无法读取的节点',
  otherEnsemble: '此快照来自另一个集群或 chroot：{name}（{target}）。',
  confirmTarget: '仍恢复到此集群',
  unconfirmed: '无法确认此快照是否来自当前集群。其来源为 {name}（{target}）。',
  actions: {
    restore: '恢复…',
    more: '更多操作',
    browse: '浏览',
    compare: '与当前节点比较',
    rehearse: '在本地集群中打开',
    save: '另存为文件…',
    rename: '重命名…',
    delete: '删除…',
  },
  saved: '已保存 {file}',
  local: {
    text: '在本机启动一个新集群，并载入来自 {name} 的 {path} 快照。',
    exportText: '在本机启动一个新集群，其中包含 {file} 中的 {path}。文件中的密码和 ACL 会原样写入。',
    exactHint: '若不勾选，集群将包含真实的密码，快照中的 ACL 也可能使你无法访问。',
    submit: '启动集群',
    redact: '替换敏感信息',
    redacting: '正在替换敏感信息：已处理 {n} 个节点',
  },
  startingEnsemble: '正在启动本地集群…',
  nameTitle: '为快照命名',
  nameTooLong: '请输入不超过 {max} 个字符的名称。',
  nameLabel: '名称',
  nameSubmit: '保存名称',
  deleteTitle: '删除此快照？',
  deleteText: '将从本机删除 {path} 的“{label}”。此操作无法撤销。',
  deleteConfirm: '删除快照',
  takeFailed: '无法创建快照',
  listFailed: '无法列出快照',
  actionFailed: '无法对快照执行此操作',
};

export const snapshotErrorsZhCn: BackendTranslations<typeof snapshotErrors> = {
  area: 'snapshots',
  messages: {
    title: '子树快照列表',
    unknown: '该快照已不存在。请选择其他快照',
    incomplete: '该快照尚未完成。请等待其任务结束，或在操作记录中继续该任务',
  },
};
