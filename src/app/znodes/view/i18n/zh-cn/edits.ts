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
  all: {
    title: '修改 {name} 上的 {n} 个值？',
    text: '所有值要么全部写入，要么全部不写入。可在“操作记录”中一次性撤销。',
    theirs: '其他客户端在 {time} 修改了此节点：',
    gone: '其他客户端删除了此节点。',
    leaveOut: '放弃对 {path} 的编辑',
    open: '请先解决与其他客户端的冲突，再保存。',
    late: '在您保存之前，其他客户端修改了其中某个节点。Zooscope 未覆盖该客户端的修改。',
    failed: '写入失败',
    apply: '修改 {n} 个值',
    applyAnyway: '仍然修改 {n} 个值',
    done: '已修改 {n} 个值',
    partlyDone: '{all} 个值中仅修改了 {n} 个',
    unconfirmed: '服务器未确认此次写入，这些值可能已被修改',
    notAtomic: '这些值无法放入一个事务，将分 {n} 个事务写入。其他客户端可能看到部分变更，失败时变更也可能不完整。',
    acl: '事务无法设置 ACL，因此不包含 {path} 的 ACL。请在其 ACL 标签页中保存。',
    twice: '此节点在两处被编辑。请放弃其中一项修改。',
    tooLarge: '该值超过 jute.maxbuffer。请缩短该值或放弃修改。',
    unwritable: '该值的编码无法表示其文本。请更正或放弃修改。',
  },
  notConnected: '保存时没有连接。请在连接恢复后重新保存。',
  mergeable: '其他客户端修改的是其他部分。可以合并双方的修改，然后保存。',
  merge: '合并修改',
  show: '查看',
  discarded: '已放弃对 {path} 的修改',
  editedAgain: '{path} 已有新的修改，因此未恢复',
};
