/**
 * Messages that only the desktop app uses: closing the window, crash recovery, and links opened from the operating
 * system.
 */

import type { TranslationOf } from '../message-types.ts';
import type { desktopMessages as en } from '../en/desktop.ts';

export const desktopMessages: TranslationOf<typeof en> = {
  leaveTitle: '关闭 Zooscope？',
  leaveText: '应用会随窗口一起结束。',
  dialog: '打开的对话框尚未完成。',
  jobs: '{n} 个任务将会停止：',
  crashed: '窗口停止工作并已重新加载，{n} 处未保存的修改已丢失。',
  badLink: '此链接中没有 ZooKeeper 服务器：{link}',
};
