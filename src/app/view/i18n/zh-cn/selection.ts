/**
 * Messages for two actions on several selected znodes: deleting the znodes, and applying the differences that a
 * comparison found in them.
 */

import type { multipleZnodeActionMessages as en } from '../en/selection.ts';
import type { TranslationOf } from '../message-types.ts';

export const nodeSelectionMessages: TranslationOf<typeof en> = {
  delete: {
    title: '删除 {name} 中选中的节点？',
    withDescendants: '同时删除未选中的后代节点',
    nothing: '没有可删除的节点。',
    unselected: '其中包含 {n} 个未选中的后代节点：{paths}',
    blocked: '{n} 个选中的节点含有不会被删除的后代节点，将被跳过：{paths}',
    changed: '{n} 个选中的节点在搜索之后被修改，将被跳过。请重新搜索以确认：{paths}',
    missing: '{n} 个选中的节点已不存在。',
    unrecorded: '其中 {n} 个节点无法读取，撤销时无法恢复。',
    maskedAcls: '撤销时无法恢复 {n} 个节点：没有 ADMIN 权限时，其 ACL 中的 digest 哈希会被隐藏。',
    irreversible: '此操作无法撤销。',
    alreadyGone: '{n} 个节点已被其他客户端删除。',
    unconfirmed: '{n} 个节点的响应丢失，它们可能已被删除。请在连接恢复后重新统计。',
  },
};
