/** Messages for the Requests panel, and those that the lists of log entries share. */

import type { TranslationOf } from '#app/shared/view/i18n/message-types.ts';
import type { panelsMessages as en } from '../en/panels.ts';

export const panelsMessages: TranslationOf<typeof en> = {
  requests: '请求',
  missing: '已丢弃 {n} 条尚未显示的记录',
  newer: '{n} 条新记录',
  historyFailed: '无法加载更早的记录',
  requestsPanel: {
    label: '发往 {name} 的请求',
    filter: '筛选请求',
    failedOnly: '仅显示失败请求',
    columns: {
      time: '时间',
      operation: '操作',
      purpose: '用途',
      path: '路径',
      result: '结果',
      latency: '延迟',
      out: '发送',
      in: '接收',
      server: '服务器',
    },
    traffic: '各用途的流量',
    purposes: {
      interactive: '用户操作',
      job: '任务和扫描',
      watch: '监听和告警',
      openZnode: '打开的节点',
      status: '服务器状态',
      poll: '轮询',
      reread: '视图更新',
      detection: '应用识别',
      report: '报告',
      readAhead: '预读',
      names: '转到路径',
    },
    emptyTitle: '暂无请求',
    emptyText: 'Zooscope 在该连接上发出的每个请求都会列在这里，包括耗时和大小。',
    totals: '已显示 {n} 个请求',
    failed: '{n} 个失败',
    bytes: '发送 {out}，接收 {in}',
    average: '平均 {time}',
    slowest: '最慢 {time}',
    unanswered: '无响应',
    open: '打开 {path}',
    all: '不含任务共 {n} 个请求',
  },
};
