/** The messages of the ensemble status sentence. */

import type { ensembleStatusMessages as en } from '../en/health.ts';
import type { TranslationOf } from '../message-types.ts';

const ONLINE = '{up}/{all} 台服务器在线';

export const ensembleStatusMessages: TranslationOf<typeof en> = {
  verdict: {
    all: ONLINE,
    brittle: ONLINE,
    stands: ONLINE,
    last: ONLINE,
    electing: '{up}/{all} 台服务器运行中，尚无 Leader，无法写入',
    stopped: '{up}/{all} 台服务器运行中，未过半，无法写入',
    seen: '集群仍在服务，但本机只能连接 {up}/{all} 台服务器',
    atLeast: '至少 {up}/{all} 台服务器在线，其余不在连接串中',
    adrift: '{up}/{all} 台服务器运行中但没有 Leader，其余不在连接串中',
    uneven: '{up}/{all} 台服务器在线，投票带权重，无法确定缺少哪几台',
    mute: '{up}/{all} 台服务器有响应，但状态未知',
    member: '服务器在线，所属集群的其他成员未知',
    single: '单机服务器在线',
    singleDown: '无法连接服务器',
    singleHangs: '服务器无响应',
    singleMute: '服务器有响应，但状态未知',
    singleLeaderless: '服务器未加入 Quorum，无法写入',
    apart: '{up} 台服务器以单机模式运行，数据互不相通',
    none: '{all} 台服务器均无法连接',
    unknown: '正在查询服务器',
  },
  stopped: '已停止',
  sentence: '{text}。',
  tolerance: {
    all: '可容忍 {n} 台故障',
    stands: '还可容忍 {n} 台故障',
    brittle: '无容错能力',
    last: '已无容错余量',
    weighted: '再有一台故障就可能失去 Quorum',
  },
  brief: {
    count: '{up}/{all}',
    stopped: '未过半',
    electing: '无 Leader',
    none: '无法连接',
    down: '不可用',
    mute: '{up}/{all} 有响应',
    single: '在线',
  },
  note: {
    unseen: '无法连接 {servers}，但 Leader 报告其已同步',
    observers: 'Observer {servers} 离线',
    outside: '{servers} 未加入 Quorum',
    hangs: '{servers} 无响应',
    closes: '{servers} 未响应即关闭连接',
    unreachable: '无法连接 {servers}',
    down: '{servers} 已下线',
  },
  state: {
    up: '在线',
    noQuorum: '未加入 Quorum',
    unknown: '状态未知',
    unresponsive: '无响应',
    closing: '连接被关闭',
    down: '已下线',
    unreachable: '无法连接',
    pending: '尚未查询',
  },
  silence: {
    unresponsive: '服务器接受连接但不响应。请检查进程是否被暂停或磁盘是否卡住。',
    closing: '服务器未响应即关闭连接。请检查它是否在运行、连接数是否已达上限，以及端口是否需要 TLS。',
    refused: '服务器未启用 srvr 命令，因此状态未知。',
    unparsed: 'srvr 的响应为空或无法解析，因此状态未知。',
  },
  failureHint: '{message}。{hint}',
  observers: '{n} 台 Observer 在线',
  asOf: '{text}（{time}）',
  news: '{name}：{text}',
  alarmCount: '{n} 个告警',
};
