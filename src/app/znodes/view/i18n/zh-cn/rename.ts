/** Messages for the dialog that renames a znode. */

import type { renameMessages as en } from '../en/rename.ts';
import type { TranslationOf } from '#app/shared/view/i18n/message-types.ts';

export const renameMessages: TranslationOf<typeof en> = {
  title: '重命名 {name}',
  submit: '重命名',
  slash: '名称不能包含斜杠。如需更换父节点，请使用“移动”。',
  atomic: '将在一个事务中复制 {n} 个节点并删除原节点。',
  fixedName: '如需使用其他名称，请取消后再次重命名。',
  byJob:
    '受大小、ACL、计数器或版本号所限，该子树无法在一个事务中重命名。将通过任务复制子树，校验一致后删除原节点。任务开始前会显示预览。',
  ephemerals: '子树中有 {n} 个临时节点。临时节点无法复制，将被删除。',
  ephemeralsStay: '子树中有 {n} 个临时节点。这些临时节点及其祖先节点将保留在原路径。',
  others: '使用或监听原路径的客户端会认为该节点已删除。',
  resets: 'zxid、时间戳和大多数版本号将重置，容器节点和 TTL 节点将变为持久节点。',
  resetsCounters:
    '重命名会重置 {paths} 的顺序计数器，在其下新建的顺序节点会重复使用之前的序号。“移动到…”可以保留合计不超过 10,000 步的计数器。',
  itself: '临时节点与客户端会话绑定，无法重命名。',
  unreadable: '当前会话无法读取子树中的 {n} 个节点，因此无法复制。',
  aclMasked: '服务器对当前会话隐藏了 digest 哈希，重命名会丢失 {n} 个节点的 ACL。请添加具有 ADMIN 权限的凭据。',
  failed: '重命名失败',
  unconfirmed: '无法确定节点是否已重命名',
  done: '已将 {from} 重命名为 {to}',
};
