/** The labels and znode descriptions of the Patroni lens. */

import type { LensNodeDescription } from '../kit/lens.ts';

export const PATRONI_LABELS = {
  members: ['{n} member | {n} members', '{n} 个成员'],
  leads: ['{name} is the leader', '{name} 是主库'],
  noLeader: ['There is no leader', '没有主库'],
  leader: ['{name} at {address}, for {age}', '{name}（{address}），已有 {age}'],
  noReplica: ['There is no replica', '没有备库'],
  lastLeader: ['the previous leader', '原主库'],
  anyReplica: ['the best replica', '最合适的备库'],
  on: ['yes', '是'],
  off: ['no, the cluster is paused', '否，集群已暂停'],
  roleLeader: ['Leader', '主库'],
  standbyLeader: ['Standby Leader', '备用集群主库'],
  syncStandby: ['Sync Standby', '同步备库'],
  quorumStandby: ['Quorum Standby', '仲裁备库'],
  replica: ['Replica', '备库'],
} as const;

export const REPLICA_PROMOTION_BLOCKER_TEXTS = {
  state: ['{name} reports the state “{state}”', '{name} 的状态为“{state}”'],
  tag: [
    '{name} is excluded by its nofailover or failover_priority tag',
    '{name} 被 nofailover 或 failover_priority 标签排除',
  ],
  notSync: ['{name} is not a synchronous standby', '{name} 不是同步备库'],
  quorum: ['{name} cannot reach enough quorum standbys', '{name} 无法连接足够多的仲裁备库'],
  timeline: [
    '{name} is on an old timeline, and check_timeline is on',
    '{name} 仍在旧的时间线上，且 check_timeline 已开启',
  ],
  lag: [
    '{name} is {lag} behind, and maximum_lag_on_failover allows {maxLag}',
    '{name} 落后 {lag}，而 maximum_lag_on_failover 只允许 {maxLag}',
  ],
} as const;

export const PATRONI_DIAGNOSTIC_QUESTIONS = {
  leader: ['Which member is the leader?', '谁是主库？'],
  successors: ['Which replicas could be promoted?', '哪些备库可以被提升？'],
  automatic: ['Is failover automatic?', '会自动故障切换吗？'],
  promoted: ['When was the last promotion?', '上次切换是什么时候？'],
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
    title: ['Promotions', '切换历史'],
    columns: {
      time: ['When', '时间', 'mono'],
      leader: ['New leader', '新主库', 'mono'],
      reason: ['Reason', '原因', 'text'],
      timeline: ['Ended timeline', '结束的时间线', 'number'],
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
      'A PostgreSQL cluster, named after its scope in patroni.yml.',
      '一个 PostgreSQL 集群，名称即 patroni.yml 中的 scope。',
    ],
  ],
  [
    'leader',
    [
      'The leader lock: the member named here runs the primary. Move it with patronictl switchover.',
      'Leader 锁：此处记录的成员运行主库。请用 patronictl switchover 切换。',
    ],
  ],
  ['members', ['One ephemeral znode for each running Patroni.', '每个运行中的 Patroni 对应一个临时节点。']],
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
      'The database’s system identifier. Without it, a member with no data may bootstrap an empty cluster.',
      '数据库的系统标识符。没有它，无数据的成员可能初始化出一个空集群。',
    ],
  ],
  [
    'config',
    [
      'The dynamic configuration of all members. Change it with patronictl edit-config.',
      '所有成员共用的动态配置。请用 patronictl edit-config 修改。',
    ],
  ],
  [
    'failover',
    ['A requested switchover or failover. It is empty when there is none.', '已请求的切换；没有请求时为空。'],
  ],
  [
    'sync',
    [
      'The leader and its synchronous standbys. With synchronous_mode: on, only these are promoted automatically.',
      '主库及其同步备库。synchronous_mode 为 on 时，只有它们会被自动提升。',
    ],
  ],
  [
    '{status,optime}/**',
    [
      'The leader’s last position in the WAL, in bytes. Lag is measured against it.',
      '主库最后的 WAL 位置（字节），延迟据此计算。',
    ],
  ],
  [
    'history',
    [
      'Each promotion: timeline, position, reason, time and new leader.',
      '每次提升的时间线、位置、原因、时间和新主库。',
    ],
  ],
  [
    'failsafe',
    [
      'The members that the leader must reach to stay primary while ZooKeeper is unavailable.',
      'ZooKeeper 不可用时，主库须能连通这些成员才会继续作为主库。',
    ],
  ],
];
