/** The Chinese translations of the feature's backend errors. */

import type { BackendTranslations } from '#app/shared/view/i18n/backend-messages.ts';
import type { sessionErrors } from '#features/sessions/core/messages.ts';

export const sessionErrorsZhCn: BackendTranslations<typeof sessionErrors> = {
  area: 'sessions',
  messages: {
    noServer: '本地集群的服务器均无响应。请启动或恢复其服务器',
    notRecorded: '此连接已不再指向使用内置引擎的本地集群。请重新打开“会话”',
    noFailover: '该集群没有故障转移记录。请先终止、停止或暂停其中一台服务器',
    unknownSession: '该集群中不存在会话 {session}。请重新列出会话',
    sessionEnded: '会话 {session} 已经结束',
    notConnected: '会话 {session} 未连接到任何运行中的服务器。请在客户端重新连接后重试',
    noQuorum: '集群没有形成 Quorum，无法使会话 {session} 过期。请启动或恢复其服务器',
    expiryUnconfirmed:
      '{seconds} 秒内并非所有服务器都确认会话 {session} 已过期，该操作仍可能生效。请检查服务器是否在运行',
  },
};
