/** Messages for the settings dialog. */

import type { TranslationOf } from '../message-types.ts';
import type { settingsMessages as en } from '../en/settings.ts';

export const settingsMessages: TranslationOf<typeof en> = {
  title: '设置',
  comfortable: '树使用宽松行距',
  liveRefresh: '跟随变动',
  liveRefreshHint: '在屏幕上的内容上留下一次性监视，触发后重新读取。',
  wideNodeChildren: '子节点超过此数目时先询问',
  wideNodeChildrenHint: '列出子节点只需一个请求，但应答可能很大。',
  clusterPollMs: '查询服务器状态的间隔（毫秒）',
  clusterPollHint: '显示概览或集群面板时的间隔。其余时候每分钟查询几次，以了解哪些服务器正常。0：仅手动。',
  number: '请输入不小于 {min} 的整数。',
  failed: '设置未能保存',
};
