/** Messages for the marks of unread changes on tabs and rows. */

import type { unreadMessages as en } from '../en/unread.ts';
import type { TranslationOf } from '#app/shared/view/i18n/message-types.ts';

export const unreadMessages: TranslationOf<typeof en> = {
  mark: {
    changed: '上次查看后已修改',
    aclChanged: '上次查看后 ACL 已修改',
    created: '上次查看后新建',
    recreated: '上次查看后已重建',
    deleted: '上次查看后已删除',
    below: '子树中有未读变更',
    childDeleted: '上次查看后有子节点被删除',
    often: '频繁变化',
  },
  setting: '标记未读变更',
  settingHint: '其他客户端修改您打开过、监听或收藏的节点时，为其添加标记。每个连接每分钟最多读取 100 个节点的 Stat。',
};
