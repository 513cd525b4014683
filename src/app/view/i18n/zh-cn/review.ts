/** Messages for the dialog that shows a diff for confirmation before a risky save. */

import type { TranslationOf } from '../message-types.ts';
import type { saveReviewMessages as en } from '../en/review.ts';

export const saveReviewMessages: TranslationOf<typeof en> = {
  title: '保存 {name}？',
  aclTitle: '保存 {name} 的 ACL？',
  text: '以下是 {connection} 上将要更改的内容。',
  now: '当前：版本 {version}，{size}',
  after: '保存后：{size}',
  aclNow: '现在',
  aclAfter: '保存后',
  laidOut: '两侧均已排版以便阅读，保存时仍用值本身的排版。',
  lineEnding: '行尾由 {from} 改为 {to}。',
  bom: { added: '将添加字节顺序标记。', removed: '将去掉字节顺序标记。' },
  sameText: '文本不变。',
  nothing: { toNull: '“空”将变为 null：节点不再有任何数据。', toEmpty: 'null 将变为“空”：零字节。' },
  place: '第一处差异位于字节 {at}。',
  ends: '（在此之前结束）',
  problem: '内容有错误。{problem}',
  keys: '按 Enter 保存，按 Esc 返回编辑',
  save: '保存',
  back: '继续编辑',
};
