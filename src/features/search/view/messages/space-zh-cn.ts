/** Messages for the Space view, which shows the largest subtrees. */

import type * as en from './space-en.ts';
import type { TranslationOf } from '../../../../app/view/i18n/message-types.ts';

export const spaceUsageMessages: TranslationOf<typeof en.spaceUsageMessages> = {
  measuring: '正在统计…',
  total: '{n} 个节点，共 {size}',
  about: '约 {n} 个节点，共约 {size}',
  estimated: '根据 {n} 个节点估算，个别大值可使结果偏高或偏低数倍',
  notYet: '尚未统计',
  costText: '完整统计时每个节点一次小请求，抽样则共需数千次。不会读取值。',
  sample: '抽样估算',
  countAll: '完整统计',
  countAllIn: '完整统计，约 {time}',
  failed: '无法统计',
  wholeTree: '整棵树',
  by: '面积表示',
  bytes: '大小',
  nodes: '节点数',
  ephemerals: '临时节点',
  children: '子节点',
  share: '占比',
  ways: '操作',
  enter: '进入',
  map: '按面积显示的子树；下表内容相同',
  rest: '其余部分',
  largest: '排行',
  tables: {
    subtrees: '最大的子树',
    values: '最大的值',
    lists: '子节点最多',
  },
  ofLimit: '占 jute.maxbuffer（{limit}）',
  nearLimit: '接近上限',
  near: {
    values: '{path} 的值为 {size}，占 jute.maxbuffer 的 {percent}%',
    valuesText: '超过上限后，服务器会断开写入者的连接。',
    lists: '{path} 有 {n} 个子节点，列表占 jute.maxbuffer 的 {percent}%',
    listsText: '超过上限后，Java 客户端将无法列出它们，Zooscope 仍然可以。',
  },
  listBytes: '仅名称',
};
