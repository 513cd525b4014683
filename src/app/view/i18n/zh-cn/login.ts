/** Messages for adding credentials to an open session. */

import type { TranslationOf } from '../message-types.ts';
import type { addCredentialsMessages as en } from '../en/login.ts';

export const addCredentialsDialogMessages: TranslationOf<typeof en> = {
  offer: '添加凭据…',
  title: '添加凭据',
  text: '将加入“{name}”当前会话已有的凭据。',
  keep: '随连接一起保存',
  replace: '替换已保存的密码',
  add: '添加',
  failed: '凭据未能添加',
  still:
    '{path} 仍无权访问。ZooKeeper 不会提示密码错误：请检查密码，或换一个用户。SASL 或 Kerberos 的用户不是 digest 用户，请在连接设置的“登录”中配置。',
  notKept: '凭据已生效，但未能随连接保存',
};
