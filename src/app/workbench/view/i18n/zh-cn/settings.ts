/** Messages for the settings dialog. */

import type { TranslationOf } from '#app/shared/view/i18n/message-types.ts';
import type { settingsMessages as en } from '../en/settings.ts';

export const settingsMessages: TranslationOf<typeof en> = {
  title: '设置',
  editorFontSize: '编辑器字号（像素）',
  comfortable: '加大节点树的行距',
  liveRefresh: '自动刷新',
  liveRefreshHint: '其他客户端修改已打开的节点或子节点列表时，自动重新读取。关闭后只标记为“未同步”。',
  checkForUpdates: '启动时检查更新',
  checkForUpdatesHint: '环境变量 ZOOSCOPE_UPDATE_CHECK=no 优先于此设置。',
  checkingForUpdates: '正在检查更新…',
  wideNodeChildren: '无需确认即可列出的子节点数上限',
  wideNodeChildrenHint:
    '子节点数超过此值时，响应可能很大，因此 Zooscope 会先请您确认再列出。连接集群时，超过 {max} 个始终需要确认。',
  clusterPollMs: '服务器轮询间隔（毫秒）',
  clusterPollHint:
    '此间隔在显示“概览”或“集群”视图时生效，其余时间（包括“概览”无人操作时）每分钟轮询数次。设为 0 可关闭自动轮询。',
  number: '请输入不小于 {min} 的整数。',
  range: '请输入 {min} 到 {max} 之间的整数。',
  failed: '设置保存失败',
};
