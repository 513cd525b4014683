/** Messages about unsaved edits, and about saves that are unfinished or have failed. */

import type { editsMessages as en } from '../en/edits.ts';
import type { TranslationOf } from '#app/shared/view/i18n/message-types.ts';

export const editsMessages: TranslationOf<typeof en> = {
  what: { data: '{path}', acl: '{path} 的 ACL', values: '{path} 下的 {n} 个值' },
  result: {
    failed: '无法保存 {what}',
    conflict: '与其他客户端的修改冲突，未保存 {what}',
    unknown: '服务器未确认保存，可能已写入 {what}',
    withdrawn: '已撤回保存：{what}',
    tooLate: '保存请求已发出，无法撤回：{what}。正在等待服务器响应…',
    savedAnyway: '未能及时撤回，已保存 {what}。可在“操作记录”中撤销。',
  },
  status: {
    edited: '已编辑',
    waiting: '等待发送',
    sent: '已发送，等待响应',
    failed: '写入失败',
    conflict: '存在冲突',
    unknown: '写入结果未知',
  },
  count: {
    edited: '{n} 项未保存',
    failed: '{n} 项失败',
    conflict: '{n} 项冲突',
    unknown: '{n} 项未确认',
  },
  closing: {
    waiting: '{path} 的保存请求尚未发出。放弃修改将撤回该请求。',
    sent: '{path} 的保存请求已发出，无法撤回。只能放弃此后的修改。',
    unknown: '{path} 的上次保存可能已生效。放弃修改不会撤销该保存。',
  },
  show: '查看',
  discarded: '已放弃对 {path} 的修改',
  editedAgain: '{path} 已有新的修改，因此未恢复',
};
