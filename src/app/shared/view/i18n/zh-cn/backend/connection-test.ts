import type { connectionTestMessages } from '#core/messages/connection-test.ts';
import type { BackendTranslations } from '../../backend-messages.ts';

export const connectionTest: BackendTranslations<typeof connectionTestMessages> = {
  area: 'connectionTest',
  messages: {
    dnsTimedOut: '解析 {host} 超时（{ms} 毫秒）',
    dnsFailed: '域名 {host} 解析失败：{cause}（{code}）',
    noAddress: '主机名 {host} 没有对应的 IP 地址',
    connectTimedOut: '连接 {server} 超时（{ms} 毫秒）',
    tlsTimedOut: '与 {server} 的 TLS 握手超时（{ms} 毫秒）',
    localhostInContainer:
      'Zooscope 运行在容器中，localhost 指的是容器自身。要连接宿主机上的服务器，请使用 host.docker.internal（Podman 为 host.containers.internal）；要连接其他容器中的服务器，请使用该容器的名称',
    routeClosed: 'Zooscope 已关闭连接',
    closedImmediately: '服务器立即关闭了连接',
    sessionTimedOut: '{ms} 毫秒内未能建立会话',
    readOnlyServer: '{server} 只处理读请求，其数据可能不是最新的',
    readOnlyRefused: '{server} 未建立会话。在只读模式下，Apache ZooKeeper 需要设置 localSessionsEnabled=true',
    authTimedOut: '{scheme} 认证超时（{ms} 毫秒）',
    passwordsMissing: '以下凭据未保存密码，测试时已跳过：{names}',
    rootTimedOut: '读取根节点超时（{ms} 毫秒）',
    rootDenied: '当前凭据无权读取根节点（NoAuth），其他路径可能仍可读取',
    rootNamesSaslUser: '根节点的 ACL 将 {user} 列为 SASL 用户，而不是 digest 用户',
    chrootMissing: 'chroot {path} 不存在',
  },
};
