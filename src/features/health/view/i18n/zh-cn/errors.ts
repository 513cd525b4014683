/** Chinese messages for the errors of health monitoring. */

import type { BackendTranslations } from '#app/shared/view/i18n/backend-messages.ts';
import type { healthErrors } from '#features/health/core/messages/errors.ts';

export const healthErrorTranslations: BackendTranslations<typeof healthErrors> = {
  area: 'health',
  messages: {
    notMonitored: '连接 {connectionId} 未处于监控状态',
    invalidRules: '告警规则无效',
    invalidUrl: 'URL 无效',
    untrustedWebhook:
      '服务器证书不受信任（{code}）。请将其 CA 添加到系统证书中，或将 SSL_CERT_FILE 设为该 CA 文件，然后重启 Zooscope',
    tlsHandshake: 'TLS 握手失败。服务器可能要求客户端证书，或使用了 {runtime} 不支持的加密套件或证书类型',
    unreachable: '无法连接（{cause}）',
    invalidProxy: '{name} 无效（{cause}）。请更正该变量，或将 Webhook 的主机加入 NO_PROXY',
    proxyFailed: '{cause}。{name} 指定了代理 {proxy}。如需绕过代理，请将 Webhook 的主机加入 NO_PROXY',
    responseTimeout: '请求超时（{seconds} 秒）',
    httpStatus: '服务返回 HTTP 状态码 {status}',
    serviceError: '服务返回错误',
    serviceErrorCode: '服务返回错误码 {code}',
    unknownFormat: '响应不符合 {format} 格式，无法确认是否送达',
    suggestFormat: '请在 URL 后添加“{format}”',
    programTimeout: '程序运行超时（{seconds} 秒）',
    programMissing: '{program} 不存在',
    programNotExecutable: '{program} 不可执行（{code}）',
    programExited: '程序已退出，退出码为 {code}',
    programKilled: '程序被信号 {signal} 终止',
    probeParentMissing: '{path} 不存在（NoNode）',
    probeRejected: '服务器拒绝在 {path} 下写入（{code}）',
    tooManyZnodes: '规则涉及的节点超过 {limit} 个',
    unparsed: '{path} 的数据无法识别为 JSON、YAML 或 properties、有歧义，或因过大而无法解析',
    hashHidden: '没有 ADMIN 权限，服务器隐藏了 {path} 的 digest 哈希',
    ownerUnknown: '在各服务器上均未找到 {path} 的所属会话',
    noSession: '有服务器在提供服务，但当前连接没有会话',
    unreadable: '当前连接无法读取 {path}',
  },
};
