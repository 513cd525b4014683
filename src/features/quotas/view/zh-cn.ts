/** Messages for the quota dialog and the quota summary of a znode. */

import type { TranslationOf } from '../../../app/view/i18n/message-types.ts';
import type * as en from './en.ts';

export const quotasMessages: TranslationOf<typeof en.quotasMessages> = {
  all: '配额',
  none: '此处没有配额。选中一个子树即可为其设置。',
  more: '配额过多，未全部读取：可在节点菜单中查看其配额。',
  edit: '{path} 的配额…',
  title: '{path} 的配额',
  text: '统计范围包括该节点及其下的所有节点。',
  count: '节点数',
  bytes: '大小',
  ofHard: '{used} / {limit}（硬限制）',
  ofSoft: '{used} / {limit}（软限制）',
  used: '已使用：{n} 个节点，{size}',
  usedNodes: '已使用：{n} 个节点。其大小可在“空间”中查看。',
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
    '超过软限制时服务器在日志中警告；超过硬限制（优先于软限制）时拒绝写入。3.7 及以后的服务器须设置 zookeeper.enforceQuota=true 才会生效；更早的版本没有硬限制。',
  other: '{path} 已有配额',
  otherText: '配额不能相互嵌套。',
  show: '查看',
  chroot: '配额存放在 /zookeeper/quota，位于此连接的 chroot 之外。请去掉 chroot 后再连接。',
  remove: '移除配额',
  saved: '已保存 {path} 的配额',
  removed: '已移除 {path} 的配额',
  notRead: '无法读取配额',
  failed: '配额未保存',
  command: {
    editQuota: '配额…',
  },
};
