/**
 * Messages for the console panel. Command output is translated in the console service, because the CLI prints it too.
 */

import type { BackendTranslations } from '#app/shared/view/i18n/backend-messages.ts';
import type { consoleErrorMessages } from '#features/console/core/messages.ts';
import type * as en from '../en/console.ts';
import type { TranslationOf } from '#app/shared/view/i18n/message-types.ts';

export const consoleMessages: TranslationOf<typeof en.consoleMessages> = {
  welcome: '在独立会话中执行 zkCli 和 zk_shell 命令。按 Tab 可补全命令和路径。示例：',
  input: '命令',
  output: '控制台输出',
  running: '正在执行…',
  stop: '停止',
  failed: '无法执行该命令',
  linkLost:
    '与 Zooscope 的连接曾中断，控制台的会话已结束，其临时节点、监听和“addauth”登录均已失效。下一条命令会在同一目录下打开新会话。',
  dropped: '更早的 {n} 行未显示。',
  view: {
    console: { name: '控制台', show: '显示控制台' },
  },
};

export const consoleErrorTranslations: BackendTranslations<typeof consoleErrorMessages> = {
  area: 'console',
  messages: {
    busy: '控制台正在执行其他命令，请等待执行完成或先停止该命令',
    sessionClosed: '会话已关闭',
    fileTooLarge: '{name} 超过了 jute.maxbuffer 上限（{bytes} 字节）',
    outsideFolder: '无法访问 {name}。在浏览器中，控制台只能访问 {folder} 下的文件',
  },
};
