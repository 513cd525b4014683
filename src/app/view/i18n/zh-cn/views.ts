/** The name of each view, and the label of the command that opens it. The English keys define which views exist. */

import type { Same } from '../same.ts';
import type { view as en } from '../en/views.ts';
import { panels } from './panels.ts';

export const view: Same<typeof en> = {
  overview: { name: '概览', show: '显示概览' },
  feed: { name: panels.feed, show: '显示实时动态' },
  cluster: { name: panels.cluster, show: '显示集群' },
  requests: { name: panels.requests, show: '显示请求日志' },
};
