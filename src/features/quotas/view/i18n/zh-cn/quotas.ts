/** Messages for the quota dialog and the quota summary of a znode. */

import type { TranslationOf } from '#app/shared/view/i18n/message-types.ts';
import type { BackendTranslations } from '#app/shared/view/i18n/backend-messages.ts';
import type { quotaErrorMessages } from '#features/quotas/core/messages.ts';
import type * as en from '../en/quotas.ts';

export const quotasMessages: TranslationOf<typeof en.quotasMessages> = {
  all: '配额',
  none: '此处未设置配额。如需设置配额，请先选择一个子树。',
  more: '列表不完整，因为配额树较大时 Zooscope 只读取其中一部分。可通过节点的右键菜单查看单个节点的配额。',
  edit: '{path} 的配额…',
  title: '{path} 的配额',
  text: '配额的统计范围包括该节点及所有后代节点。',
  count: '节点数',
  bytes: '大小',
  ofHard: '{used} / {limit}（硬限制）',
  ofSoft: '{used} / {limit}（软限制）',
  used: '已使用：{n} 个节点，{size}',
  usedNodes: '已使用：{n} 个节点。数据大小可在“空间分析”中查看。',
  limits: {
    count: '节点数软限制',
    countHardLimit: '节点数硬限制',
    bytes: '字节数软限制',
    byteHardLimit: '字节数硬限制',
  },
  noLimit: '不限',
  bad: {
    count: '请输入数字，例如 10000',
    bytes: '请输入大小，例如 50 MB',
  },
  exceeded: '当前用量已超过此值',
  effect:
    '超过软限制时，服务器会记录警告日志；超过硬限制时，服务器会拒绝写入。如果两种限制都已设置，则只有硬限制生效。自 ZooKeeper 3.7 起，两种限制都需设置 zookeeper.enforceQuota=true 才生效；更早的版本不支持硬限制。',
  other: '{path} 已有配额',
  otherText: '配额不能嵌套。',
  show: '查看配额',
  chroot: '配额存放在 /zookeeper/quota，位于此连接的 chroot 之外。请去掉 chroot 后再连接。',
  remove: '移除配额',
  saved: '已保存 {path} 的配额',
  removed: '已移除 {path} 的配额',
  notRead: '无法读取配额',
  unconfirmed: '服务器未确认此次保存，无法确定配额是否已修改',
  failed: '配额保存失败',
  command: {
    editQuota: '配额…',
  },
};

export const quotaErrors: BackendTranslations<typeof quotaErrorMessages> = {
  area: 'quotas',
  messages: {
    outsideChroot: '配额存放在 {root}，位于此连接的 chroot 之外。请去掉 chroot 后再连接',
    systemPath: '无法为 {path} 设置配额：根节点和 /zookeeper 下的节点不支持配额',
    nestedUnknown: '{path} 下的配额节点过多，无法确认其中没有配额，而配额不能嵌套。请改为给更小的子树设置配额',
    nested: '{path} 已有配额，而配额不能嵌套。请先移除该配额',
  },
};
