/** The name of each view, and the label of the command that opens it. */

import type { TranslationOf } from '#app/shared/view/i18n/message-types.ts';
import type { viewMessages as en } from '../en/views.ts';
import { panelsMessages } from './panels.ts';

export const viewMessages: TranslationOf<typeof en> = {
  overview: { name: '概览', show: '显示概览' },
  watches: { name: '监听', show: '显示监听' },
  feed: { name: '监听事件', show: '在面板中显示监听事件' },
  cluster: { name: '集群', show: '显示集群' },
  activity: { name: '操作记录', show: '显示操作记录' },
  compare: { name: '比较' },
  requests: { name: panelsMessages.requests, show: '显示请求日志' },
};
