/**
 * Messages that say whether an ensemble can accept writes, and how many more server failures it can tolerate. `verdict`
 * has one message for each health verdict.
 */

import type { ensembleStatusMessages as en } from '../en/health.ts';
import type { TranslationOf } from '../message-types.ts';

export const ensembleStatusMessages: TranslationOf<typeof en> = {
  verdict: {
    all: '{all} 台中 {up} 台正常',
    brittle: '{all} 台中 {up} 台正常：一台故障就会停止服务',
    stands: '{all} 台中 {up} 台正常：还能承受 {n} 台故障',
    last: '{all} 台中 {up} 台正常：再有一台故障就会停止服务',
    electing: '{all} 台中 {up} 台运行，尚无 leader：无法写入',
    stopped: '{all} 台中 {up} 台运行：不足多数，无法写入',
    seen: '集群在服务，但从本机只能连到 {all} 台中的 {up} 台',
    atLeast: '{all} 台中至少 {up} 台正常：此连接未列出其余服务器',
    adrift: '{all} 台中 {up} 台运行但没有 leader：此连接未列出其余服务器',
    uneven: '{all} 台中 {up} 台正常：投票带权重，无法得知缺的是哪几台',
    mute: '{all} 台中 {up} 台有应答，但状态未知',
    member: '正常，所属集群的其他服务器未知',
    single: '单台服务器，正常',
    singleDown: '从本机无法连接该服务器',
    singleHangs: '该服务器接受连接但不应答',
    singleMute: '该服务器有应答，但状态未知',
    singleLeaderless: '该服务器有应答，但不属于任何多数派：无法写入',
    apart: '{up} 台服务器各自单机运行：数据互不相通',
    none: '{all} 台服务器从本机都无法连接',
    unknown: '尚未查询服务器',
  },
  weighed: {
    brittle: '{all} 台中 {up} 台正常：一台故障就可能停止服务',
    last: '{all} 台中 {up} 台正常：再有一台故障就可能停止服务',
  },
  brief: {
    count: '{up}/{all} 正常',
    stopped: '不足多数',
    electing: '无 leader',
    none: '无法连接',
    down: '不可用',
    mute: '{up}/{all} 应答',
    single: '正常',
  },
  note: {
    unseen: '从本机无法连接 {servers}，但 leader 认为其已同步',
    observers: '缺少 {servers}：是 observer，没有投票权',
    outside: '{servers} 有应答，但不属于任何多数派',
    hangs: '{servers} 接受连接但不应答',
    closes: '{servers} 不作应答就关闭连接',
    unreachable: '无法连接 {servers}',
  },
  state: {
    up: '正常',
    noQuorum: '未加入多数派',
    unknown: '状态未知',
    unresponsive: '无响应',
    closing: '连接被关闭',
    down: '已停止',
    unreachable: '无法连接',
    pending: '尚未查询',
  },
  silence: {
    unresponsive: '它接受连接但不应答。请检查进程是否被暂停或磁盘是否卡住。',
    closing: '它不作应答就关闭连接。请检查它是否在运行、连接数是否已达上限，以及端口是否需要 TLS。',
    refused: '它不允许 srvr 命令，因此状态未知。',
    unparsed: '它对 srvr 的应答为空或无法解析，因此状态未知。',
  },
  healthyObserved: '健康：{up}/{all} 台有投票权的服务器正常，另有 {n} 台 observer',
  observers: '另有 {n} 台 observer',
  healthy: '健康：{up}/{all} 台服务器正常',
  asOf: '{text}（{time}）',
  news: '{name}：{text}',
  alarmCount: '{n} 个告警',
};
