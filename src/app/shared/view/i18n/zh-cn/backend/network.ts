import type { networkMessages } from '#core/messages/network.ts';
import type { BackendTranslations } from '../../backend-messages.ts';

export const network: BackendTranslations<typeof networkMessages> = {
  area: 'network',
  messages: {
    refused: '连接被拒绝',
    reset: '连接被重置',
    brokenPipe: '发送数据时连接已关闭（broken pipe）',
    timedOut: '连接超时',
    hostUnreachable: '主机不可达',
    hostUnreachableOnMac:
      '主机不可达（如果它位于本地网络，请在“系统设置 > 隐私与安全性 > 本地网络”中允许 Zooscope 或终端访问）',
    networkUnreachable: '网络不可达',
    networkDown: '网络已断开',
    addressUnavailable: '该地址在本机不可用',
    forbidden: '操作系统阻止了连接',
    hostNotFound: '无法解析主机名',
    dnsNoResponse: 'DNS 服务器无响应',
    hostHasNoAddress: '主机名没有对应的 IP 地址',
    unknownError: '未知错误',
    noResponse: '{ms} 毫秒内未收到响应',
    connectTimedOut: '连接超时（{ms} 毫秒）',
    closedByServer: '服务器关闭了连接',
    localServerStopped: '连接被拒绝，因为本地服务器已停止',
    localPortTaken: '本地服务器已停止，其端口已被其他程序占用。请停止该程序，然后启动服务器',
    localServerUnconfirmed:
      '无法确认此端口上的程序属于本地集群。不是由 Zooscope 启动的服务器必须已形成过半，并允许 conf 命令',
  },
};
