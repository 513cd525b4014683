/** The labels and znode descriptions of the Patroni lens. */

import type { LensNodeDescription } from '../kit/lens.ts';

export const PATRONI_LABELS = {
  members: ['{n} member | {n} members', '{n} 个成员'],
  leads: ['{name} is the leader', '{name} 是主库'],
  noLeader: ['The cluster has no leader', '集群没有主库'],
  leader: ['{name} ({address}), elected {age} ago', '{name}（{address}），{age}前成为主库'],
  noReplica: ['The cluster has no replicas', '集群没有备库'],
  lastLeader: ['the previous leader', '原主库'],
  anyReplica: ['the healthiest replica', '最合适的备库'],
  on: ['yes', '是'],
  off: ['no, the cluster is paused', '否，集群已暂停'],
  roleLeader: ['Leader', '主库'],
  standbyLeader: ['Standby Leader', '备用集群主库'],
  syncStandby: ['Sync Standby', '同步备库'],
  quorumStandby: ['Quorum Standby', 'Quorum 同步备库'],
  replica: ['Replica', '备库'],
} as const;

export const REPLICA_PROMOTION_BLOCKER_TEXTS = {
  state: ['{name} reports the state “{state}”', '{name} 的状态为“{state}”'],
  tag: [
    '{name} is excluded by its nofailover or failover_priority tag',
    '{name} 的 nofailover 或 failover_priority 标签禁止将其提升为主库',
  ],
  notSync: ['{name} is not a synchronous standby', '{name} 不是同步备库'],
  quorum: [
    '{name} cannot reach enough synchronous standbys to form a quorum',
    '{name} 无法连接足够数量的 Quorum 同步备库',
  ],
  timeline: [
    '{name} is on an old timeline, and check_timeline is on',
    '{name} 仍在旧的时间线上，且 check_timeline 已开启',
  ],
  lag: [
    '{name} is {lag} behind the leader, which exceeds maximum_lag_on_failover ({maxLag})',
    '{name} 落后主库 {lag}，超过了 maximum_lag_on_failover（{maxLag}）',
  ],
} as const;

export const PATRONI_DIAGNOSTIC_QUESTIONS = {
  leader: ['Which member is the leader?', '哪个成员是主库？'],
  successors: ['Which replicas could be promoted?', '哪些备库可以提升为主库？'],
  automatic: ['Is automatic failover enabled?', '是否启用了自动故障转移？'],
  promoted: ['When was the last promotion?', '上次主备切换是什么时候？'],
} as const;

export const PATRONI_TABLE_TEXTS = {
  members: {
    key: 'members',
    title: ['Members', '成员'],
    columns: {
      member: ['Member', '成员', 'mono'],
      role: ['Role', '角色', 'text'],
      state: ['State', '状态', 'text'],
      address: ['Address', '地址', 'mono'],
      timeline: ['Timeline', '时间线', 'number'],
      lagBytes: ['Lag', '延迟', 'bytes'],
    },
  },
  history: {
    key: 'history',
    title: ['Promotion history', '主备切换历史'],
    columns: {
      time: ['Time', '时间', 'mono'],
      leader: ['New leader', '新主库', 'mono'],
      reason: ['Reason', '原因', 'text'],
      timeline: ['Previous timeline', '原时间线', 'number'],
    },
  },
  settings: {
    key: 'settings',
    title: ['Dynamic configuration', '动态配置'],
    columns: { setting: ['Setting', '配置项', 'mono'], value: ['Value', '值', 'mono'] },
  },
} as const;

export const PATRONI_NODE_DESCRIPTIONS: readonly LensNodeDescription[] = [
  [
    '',
    [
      'The root znode of a Patroni cluster. The znode’s name is the scope in patroni.yml.',
      'Patroni 集群的根节点，节点名称即 patroni.yml 中的 scope。',
    ],
  ],
  [
    'leader',
    [
      'The leader lock, which names the member that runs the primary database. To change the leader, use patronictl switchover.',
      'Leader 锁，记录当前主库所在的成员。如需切换主库，请使用 patronictl switchover。',
    ],
  ],
  [
    'members',
    [
      'Contains one ephemeral znode for each running Patroni member.',
      '每个运行中的 Patroni 成员在此注册一个临时节点。',
    ],
  ],
  [
    'members/{member}',
    [
      'The address, role, state and WAL position that {member} reports.',
      '{member} 上报的地址、角色、状态和 WAL 位置。',
    ],
  ],
  [
    'initialize',
    [
      'The system identifier of the database. If this znode is missing, a member without data may bootstrap an empty cluster.',
      '数据库的系统标识符。缺少该节点时，没有数据的成员可能会初始化出一个空集群。',
    ],
  ],
  [
    'config',
    [
      'The dynamic configuration of all members. To change it, use patronictl edit-config.',
      '所有成员共用的动态配置。请用 patronictl edit-config 修改。',
    ],
  ],
  [
    'failover',
    [
      'The pending switchover or failover request. This znode is empty if there is no request.',
      '待执行的主备切换或故障转移请求，没有请求时为空。',
    ],
  ],
  [
    'sync',
    [
      'The leader and its synchronous standbys. If synchronous_mode is on, only these members are eligible for automatic promotion.',
      '记录主库和同步备库。开启 synchronous_mode 后，Patroni 只会从这些成员中自动选出主库。',
    ],
  ],
  [
    '{status,optime}/**',
    [
      'The leader’s last WAL position, in bytes. Replication lag is measured from this position.',
      '主库最新的 WAL 位置（字节），用于计算复制延迟。',
    ],
  ],
  [
    'history',
    [
      'The promotion history. Each entry has a timeline, a WAL position, a reason, a time and the new leader.',
      '主备切换历史，每条记录包含时间线、WAL 位置、原因、时间和新主库。',
    ],
  ],
  [
    'failsafe',
    [
      'The member list that Patroni’s failsafe mode uses. While ZooKeeper is unavailable, the leader stays primary only if it can reach these members.',
      'Patroni failsafe 模式使用的成员列表。ZooKeeper 不可用时，主库必须能连通这些成员，才会继续作为主库运行。',
    ],
  ],
];
