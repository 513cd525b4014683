/** Messages for the Space view, which shows the largest subtrees. */

import type * as en from '../en/space.ts';
import type { TranslationOf } from '#app/shared/view/i18n/message-types.ts';

export const spaceUsageTexts: TranslationOf<typeof en.spaceUsageTexts> = {
  measuring: '正在统计…',
  total: '{n} 个节点，共 {size}',
  atLeast: '约 {n} 个节点，共约 {size}，另有未知部分',
  about: '约 {n} 个节点，共约 {size}',
  estimated: '根据 {n} 个抽样节点估算。个别大节点可能导致结果偏差较大。',
  notYet: '尚未统计',
  costText: '完整扫描需要为每个节点发送一次请求，抽样估算共需数千次请求。两种方式都不读取节点数据。',
  sample: '抽样估算',
  countAll: '完整扫描',
  countAllIn: '完整扫描（约 {time}）',
  failed: '空间分析失败',
  wholeTree: '整棵树',
  by: '统计维度',
  bytes: '大小',
  nodes: '节点数',
  ephemerals: '临时节点',
  children: '子节点数',
  share: '占比',
  actions: '操作',
  enter: '下钻',
  map: '展示各子树大小的矩形树图，数据与下方表格相同。',
  rest: '其他',
  largest: '排行',
  tables: {
    subtrees: '最大的子树',
    values: '最大的节点',
    lists: '子节点最多的节点',
  },
  ofLimit: '占 jute.maxbuffer（{limit}）的比例',
  nearLimit: '大小接近 jute.maxbuffer 上限的节点',
  near: {
    values: '{path} 的数据大小为 {size}，占 jute.maxbuffer 的 {percent}%',
    valuesText: '客户端写入的数据超过 jute.maxbuffer 时，服务器会断开连接。',
    lists: '{path} 有 {n} 个子节点，子节点列表占 jute.maxbuffer 的 {percent}%',
    listsText: '子节点列表超过 jute.maxbuffer 后，Java 客户端将无法读取该列表，但 Zooscope 仍可读取。',
  },
  listBytes: '子节点列表大小',
};
