/** Messages for the dialog that shows a diff for confirmation before a risky save. */

import type { TranslationOf } from '#app/shared/view/i18n/message-types.ts';
import type { reviewMessages as en } from '../en/review.ts';

export const reviewMessages: TranslationOf<typeof en> = {
  title: '保存 {name}？',
  aclTitle: '保存 {name} 的 ACL？',
  now: '当前：版本 {version}，{size}',
  after: '保存后：{size}',
  aclIdentity: '授权对象',
  aclNoEntry: '无此条目',
  aclNow: '当前',
  aclAfter: '保存后',
  nothing: { toNull: '数据将从空（0 字节）变为 null。', toEmpty: '数据将从 null 变为空（0 字节）。' },
  problem: '新数据存在语法错误。{problem}',
  problemAt: '{path}：{problem}',
  changes: '{n} 处更改',
  atLeastChanges: '至少 {n} 处更改',
  position: '第 {at} 处更改，共 {n}{more} 处',
  previous: '上一处更改',
  next: '下一处更改',
  save: '保存',
  saveAnyway: '仍然保存',
  back: '继续编辑',
};
