/** Messages for the unread changes in a znode's editor. */

import type { TranslationOf } from '#app/shared/view/i18n/message-types.ts';
import type { lineMarksMessages as enLineMarks } from '../en/line-marks.ts';

export const lineMarksMessages: TranslationOf<typeof enLineMarks> = {
  label: '未读变更',
  summary: {
    settings: '{n} 个配置项已变更（{when}）',
    lines: '{n} 行已变更（{when}）',
    changed: '数据已变更（{when}）',
    same: '数据被重新写入（{when}），内容与之前相同',
    aclChanged: 'ACL 已变更（发现于 {when}）',
    created: '节点已创建（最后写入于 {when}）',
    recreated: '节点已重建（最后写入于 {when}）',
    often: '此节点变更频繁，因此不标记其变更',
  },
  at: '{time}',
  lastAt: '共写入 {n} 次，最后一次在 {time}',
  by: '不晚于 {time}',
  goToLine: '转到第 {line} 行',
  showInHistory: '在历史中查看',
  dismiss: '标为已读',
  was: '原为 {old}，{time}',
  empty: '（空）',
  added: '新增，{time}',
  changed: '已变更，{time}',
  removed: '已删除，{time}',
  removedLines: '已删除，{time}：\n{old}',
  removedSetting: '{key} 已删除，{note}',
  ofSetting: '{key}：{note}',
  more: '另有 {n} 项',
  ofLine: '第 {line} 行：{notes}',
};
