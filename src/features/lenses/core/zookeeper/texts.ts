/** The texts of the lens for `/zookeeper`. */

import type { LensNodeDescription } from '../kit/lens.ts';

export const ZOOKEEPER_LENS_LABELS = {
  brief: ['members and quotas', '成员和配额'],
  members: ['{n} member | {n} members', '{n} 个成员'],
  quotas: ['{n} quota | {n} quotas', '{n} 个配额'],
  ofNodes: ['{used} of {most} nodes', '{used} / {most} 个节点'],
  ofBytes: ['{used} of {most}', '{used} / {most}'],
  fullest: ['{name}: {use}', '{name}：{use}'],
  alone: ['none: this server stands alone', '无：这是单机服务器'],
  participant: ['participant', '投票成员'],
  observer: ['observer', '观察者'],
  count: ['nodes', '节点数'],
  bytes: ['bytes', '字节数'],
  hard: ['hard', '硬限制'],
  soft: ['soft', '软限制'],
} as const;

export const ZOOKEEPER_LENS_QUESTIONS = {
  spare: ['How many voters may fail?', '允许几个投票成员故障？'],
  fullest: ['Which quota is fullest?', '哪个配额最满？'],
} as const;

export const ZOOKEEPER_LENS_TABLE_TEXTS = {
  members: {
    key: 'members',
    title: ['Members', '成员'],
    columns: {
      server: ['Server', '服务器', 'text'],
      role: ['Role', '角色', 'text'],
      host: ['Host', '主机', 'mono'],
      clientPort: ['Client port', '客户端端口', 'mono'],
    },
  },
  quotas: {
    key: 'quotas',
    title: ['Quotas', '配额'],
    columns: {
      of: ['Path', '路径', 'mono'],
      measure: ['Counts', '计量', 'text'],
      kind: ['Kind', '类型', 'text'],
      used: ['Used', '已用', 'number'],
      limit: ['Limit', '上限', 'number'],
      percent: ['Percent', '百分比', 'bar'],
    },
  },
} as const;

export const ZOOKEEPER_LENS_FINDING_TEXTS = {
  hardLimit: {
    tone: 'wrong',
    confidence: 'confirmed',
    title: ['The hard quota of {names} is used up', '{names} 的硬配额已用尽'],
    text: [
      '{name} has {use}. With enforceQuota=true, servers refuse more with QuotaExceeded; without it they only log.',
      '{name} 已用 {use}。enforceQuota=true 时服务器以 QuotaExceeded 拒绝写入，否则只记日志。',
    ],
  },
  softLimit: {
    tone: 'risky',
    confidence: 'confirmed',
    title: ['The soft quota of {names} is exceeded', '{names} 已超出软配额'],
    text: [
      '{name} has {use}. Servers only log a warning; a hard quota (since 3.7) with enforceQuota=true stops writers.',
      '{name} 已用 {use}。服务器只记录警告；硬配额（3.7 起）加 enforceQuota=true 才会阻止写入。',
    ],
  },
  nearLimit: {
    tone: 'risky',
    confidence: 'confirmed',
    title: ['The quota of {names} is nearly used up', '{names} 的配额即将用尽'],
    text: ['{name} has {use}.', '{name} 已用 {use}。'],
  },
  orphanQuota: {
    tone: 'note',
    confidence: 'confirmed',
    title: ['A quota is left on {names}, which no longer exists', '{names} 已不存在，但配额仍在'],
    text: [
      'It applies again if a znode with that path is created, and it prevents quotas above and below it.',
      '它会对同名的新节点再次生效，并使其上下级无法设置配额。',
    ],
    steps: [['In zkCli:', '在 zkCli 中执行：', 'delquota {name}', 'destructive']],
  },
  noSpare: {
    tone: 'risky',
    confidence: 'confirmed',
    title: ['No voter may fail', '任何投票成员都不能故障'],
    text: [
      'Voters: {voters} of {total} members. Three voters are needed to survive one failure; observers do not count.',
      '{total} 个成员中有 {voters} 个投票。至少三个才能容忍一个故障；观察者不算。',
    ],
  },
  evenVoters: {
    tone: 'note',
    confidence: 'confirmed',
    title: ['{voters} voters survive no more failures than {fewer}', '{voters} 个投票成员的容错能力与 {fewer} 个相同'],
    text: ['A quorum is more than half of them.', '法定人数须超过半数。'],
  },
  // The confidence of this finding is "inferred", not "confirmed". The problem occurs only if reconfig is enabled, and
  // the config znode does not show whether it is.
  anyAddress: {
    tone: 'risky',
    title: [
      'Server {names} has a wildcard as its address | Servers {names} have a wildcard as their address',
      '服务器 {names} 的地址是通配地址',
    ],
    text: [
      'With reconfigEnabled the others take over 0.0.0.0 and cannot reach it. Give its name, and set quorumListenOnAllIPs=true.',
      '开启 reconfigEnabled 后其他成员会采用 0.0.0.0 而连不上它。请填写主机名并设置 quorumListenOnAllIPs=true。',
    ],
  },
} as const;

export const ZOOKEEPER_NODE_DESCRIPTIONS: readonly LensNodeDescription[] = [
  ['', ['ZooKeeper’s own nodes. They cannot be deleted.', 'ZooKeeper 自身的节点，无法删除。']],
  [
    'config',
    [
      'The members of the ensemble; empty on a server alone. Change it with reconfig.',
      '集群成员；单机时为空。请用 reconfig 修改。',
    ],
  ],
  [
    'quota/**/zookeeper_limits',
    [
      'The most nodes (count) and bytes for this path; -1 is no limit.',
      '该路径的节点数（count）和字节数上限；-1 表示不限。',
    ],
  ],
  [
    'quota/**/zookeeper_stats',
    [
      'The nodes and bytes that this path has now, counted by the server.',
      '该路径当前的节点数和字节数，由服务器统计。',
    ],
  ],
  [
    'quota/**',
    [
      'Quotas: each path that has one is repeated below /zookeeper/quota.',
      '配额：每个设有配额的路径都在 /zookeeper/quota 下有对应节点。',
    ],
  ],
];
