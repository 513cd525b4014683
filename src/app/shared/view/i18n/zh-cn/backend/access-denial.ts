import type { accessDenialMessages } from '#core/messages/access-denial.ts';
import type { BackendTranslations } from '../../backend-messages.ts';

export const accessDenial: BackendTranslations<typeof accessDenialMessages> = {
  area: 'accessDenial',
  messages: {
    sentences: '{first}{second}',
    grantedTo: '{path} 的 ACL 只将 {permission} 权限授予 {ids}。',
    grantedToNobody: '{path} 的 ACL 未将 {permission} 权限授予任何客户端，因此只有超级用户拥有该权限。',
    andMore: '{ids} 及另外 {count} 个对象',
    session: '当前会话的身份是 {ids}。',
    sessionInPart: '当前会话带有 {ids} 的凭据，服务器未报告它的其他身份。',
    sessionUnknown: '服务器未报告当前会话的身份。',
    wrongPassword: '{ids} 的密码与 ACL 不符。密码错误时服务器不会报错。',
    sasl: 'sasl 条目要求以该用户的身份通过 SASL 或 Kerberos 登录。',
    ip: 'ip 条目要求从匹配的地址连接。',
    x509: 'x509 条目要求使用主题与之完全一致的 TLS 客户端证书。',
  },
};
