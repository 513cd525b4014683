/**
 * Messages for two actions on several selected znodes: deleting the znodes, and applying the differences that a
 * comparison found in them.
 */

import type { selectionMessages as en } from '../en/selection.ts';
import type { TranslationOf } from '#app/shared/view/i18n/message-types.ts';

export const selectionMessages: TranslationOf<typeof en> = {
  delete: {
    title: '删除 {name} 上的所选节点？',
    withDescendants: '同时删除未选中的后代节点',
    nothing: '没有可删除的节点。',
    unselected: '其中包含 {n} 个未选中的后代节点：{paths}',
    blocked: '将跳过 {n} 个所选节点，因为它们还有不在删除范围内的后代节点：{paths}',
    changed: '{n} 个所选节点在搜索后发生了变化，将被跳过。请重新搜索以检查这些节点：{paths}',
    missing: '{n} 个所选节点已不存在。',
    irreversible: '此操作无法撤销。',
    alreadyGone: '{n} 个节点已被其他客户端删除。',
    unconfirmed: '{n} 个节点的删除请求未收到响应，这些节点可能已被删除。请在连接恢复后点击“刷新”。',
  },
};
