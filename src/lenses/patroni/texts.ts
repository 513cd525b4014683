/** The words of the Patroni lens. */

import type { NodeKind } from '../kit/lens.ts';

export const WORDS = {
  members: ['{n} member | {n} members', '{n} 个成员'],
  leads: ['{name} is the leader', '{name} 是主库'],
  noLeader: ['There is no leader', '没有主库'],
  leader: ['{name} at {address}, for {age}', '{name}（{address}），已有 {age}'],
  noReplica: ['There is no replica', '没有备库'],
  lastLeader: ['the old leader', '原主库'],
  anyReplica: ['the best replica', '最合适的备库'],
  on: ['yes', '是'],
  off: ['no, the cluster is paused', '否，集群已暂停'],
  roleLeader: ['Leader', '主库'],
  standbyLeader: ['Standby Leader', '备用集群主库'],
  syncStandby: ['Sync Standby', '同步备库'],
  replica: ['Replica', '备库'],
} as const;

export const OBSTACLES = {
  state: ['{name} says “{state}”', '{name} 的状态是“{state}”'],
  tag: ['{name} is tagged nofailover', '{name} 带有 nofailover 标签'],
  notSync: ['{name} is not the synchronous standby', '{name} 不是同步备库'],
  lag: [
    '{name} is {lag} behind, and maximum_lag_on_failover allows {most}',
    '{name} 落后 {lag}，而 maximum_lag_on_failover 只允许 {most}',
  ],
} as const;

export const QUESTIONS = {
  leader: ['Who is the leader?', '谁是主库？'],
  successors: ['Who could take over?', '谁可以接任？'],
  automatic: ['Is failover automatic?', '会自动故障切换吗？'],
  promoted: ['When was the last promotion?', '上次切换是什么时候？'],
} as const;

export const TABLES = {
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

const RESUME = ['When the maintenance is over:', '维护结束后执行：', 'patronictl resume {scope}'] as const;
const REINIT = [
  'Read its PostgreSQL log. If a replica cannot catch up, copy it anew; that erases its data directory.',
  '查看其 PostgreSQL 日志。若备库无法追上，可重建它；这会清空其数据目录。',
  'patronictl reinit {scope} {name}',
] as const;

export const FINDINGS = {
  noMembers: {
    tone: 'wrong',
    title: ['No member of {scope} is registered', '{scope} 没有任何已注册的成员'],
    text: [
      'Patroni runs nowhere, or does not reach ZooKeeper. Start it on the last leader first.',
      'Patroni 未运行或连不上 ZooKeeper。请先在最后的主库上启动它。',
    ],
  },
  bootstrapping: {
    tone: 'note',
    title: ['A member is bootstrapping the cluster', '有成员正在初始化集群'],
    text: [
      'The others wait for it. If that member has died, the empty node initialize keeps them waiting.',
      '其他成员在等它。若该成员已退出，空的 initialize 节点会让它们一直等待。',
    ],
  },
  waitsForBootstrap: {
    tone: 'wrong',
    title: [
      'Members without data are “waiting for leader to bootstrap”',
      '没有数据的成员在“waiting for leader to bootstrap”',
    ],
    text: [
      'PostgreSQL runs nowhere, but the node initialize says that {scope} exists: nobody runs initdb.',
      '没有任何 PostgreSQL 在运行，但 initialize 节点表明 {scope} 已存在，因此没有成员会执行 initdb。',
    ],
    steps: [
      [
        'If the data matters, start a member that still has it, or restore a backup into one.',
        '若数据仍需要，请启动仍有数据的成员，或把备份恢复到某个成员。',
      ],
      [
        'To begin with an empty database, make Patroni forget the cluster.',
        '若要从空库重新开始，让 Patroni 忘掉该集群。',
        'patronictl remove {scope}',
      ],
    ],
  },
  pausedWithoutLeader: {
    tone: 'wrong',
    title: ['Nobody is promoted, since the cluster is paused', '集群已暂停，不会提升任何成员'],
    text: ['In maintenance mode Patroni does not fail over.', '维护模式下 Patroni 不做故障切换。'],
    steps: [RESUME],
  },
  nobodyFit: {
    tone: 'wrong',
    title: ['No member is healthy enough to be promoted', '没有成员满足提升条件'],
    text: ['{why}.', '{why}。'],
    steps: [
      [
        'Bring back {last}, which was promoted last: nothing is lost then.',
        '恢复最后的主库（{last}），这样不会丢失数据。',
      ],
      [
        'Or promote the replica that is furthest on. The transactions that it lacks are lost.',
        '或提升进度最靠前的备库。它缺少的事务将丢失。',
        'patronictl failover {scope} --candidate {best}',
      ],
    ],
  },
  noLeader: {
    tone: 'wrong',
    title: ['Nobody holds the leader lock', '没有成员持有 leader 锁'],
    text: [
      'An election takes seconds. If this stays, the members’ logs name what the nodes do not show, such as a watchdog.',
      '选举只需几秒。若一直如此，请在成员日志中查找节点未体现的原因，例如 watchdog。',
    ],
  },
  persistentLeader: {
    tone: 'wrong',
    title: ['The leader lock is persistent', 'Leader 锁是持久节点'],
    text: [
      'It was copied or made by hand, and does not expire: if its member is dead, nobody takes over.',
      '它是复制或手工创建的，不会过期：若该成员已宕机，无人能接任。',
    ],
  },
  secondPrimary: {
    tone: 'wrong',
    title: [
      '{names} runs as a primary without the lock | {names} run as primaries without the lock',
      '{names} 未持有锁却以主库运行',
    ],
    text: [
      'If that lasts longer than a switchover, two servers take writes. Keep clients away from it.',
      '若持续时间超过一次切换，就有两台服务器在接受写入。请勿让客户端连接它。',
    ],
  },
  noSyncStandby: {
    tone: 'wrong',
    title: ['Commits wait for a synchronous standby', '提交在等待同步备库'],
    text: [
      'There is none, and synchronous_mode_strict is on. Bring a replica back.',
      '当前没有同步备库，而 synchronous_mode_strict 已开启。请恢复一个备库。',
    ],
  },
  notRunning: {
    tone: 'risky',
    title: ['PostgreSQL does not run on {names}', '{names} 上的 PostgreSQL 未运行'],
    text: ['Patroni on {name} says “{state}”.', '{name} 上的 Patroni 报告“{state}”。'],
    steps: [REINIT],
  },
  paused: {
    tone: 'risky',
    title: ['The cluster is paused', '集群已暂停'],
    text: ['If the leader dies, there is no automatic failover.', '主库宕机时不会自动故障切换。'],
    steps: [RESUME],
  },
  oldTimeline: {
    tone: 'risky',
    title: ['{names} is on an old timeline | {names} are on an old timeline', '{names} 仍在旧的时间线上'],
    text: [
      '{name} is on {timeline}, the leader on {current}: it has not followed the last promotion.',
      '{name} 在时间线 {timeline}，主库在 {current}：它没有跟上最近一次切换。',
    ],
    steps: [REINIT],
  },
  lagging: {
    tone: 'risky',
    title: ['{name} is {lag} behind | {names} are behind', '{names} 落后于主库'],
    text: [
      'That is more than maximum_lag_on_failover. Members report every loop_wait seconds: read again to see whether it lasts.',
      '已超过 maximum_lag_on_failover。成员每 loop_wait 秒上报一次：请重新读取以确认是否持续。',
    ],
    steps: [REINIT],
  },
  noSuccessor: {
    tone: 'risky',
    title: ['Nobody could take over from the leader', '没有成员能接任主库'],
    text: ['{why}.', '{why}。'],
  },
  scheduled: {
    tone: 'note',
    title: ['A switchover to {to} is scheduled', '已计划切换到 {to}'],
    text: ['It is due at {at}.', '时间为 {at}。'],
    steps: [['To call it off:', '取消计划：', 'patronictl flush {scope} switchover']],
  },
  pendingRestart: {
    tone: 'note',
    title: ['{names} needs a restart | {names} need a restart', '{names} 需要重启'],
    text: ['A changed setting counts only after it.', '有配置需重启后才生效。'],
    steps: [
      [
        'Its clients are disconnected by this.',
        '这会断开其客户端连接。',
        'patronictl restart {scope} {name} --pending',
      ],
    ],
  },
} as const;

export const NODES: readonly NodeKind[] = [
  [
    '',
    [
      'A PostgreSQL cluster, named as its scope in patroni.yml.',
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
  ['members', ['One ephemeral node for each running Patroni.', '每个运行中的 Patroni 对应一个临时节点。']],
  [
    'members/{member}',
    [
      'What {member} says of itself: address, role, state, and its position in the WAL.',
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
    ['A switchover or failover that was asked for; empty when there is none.', '已请求的切换；没有请求时为空。'],
  ],
  [
    'sync',
    [
      'The leader and its synchronous standbys: in synchronous mode only these are promoted.',
      '主库及其同步备库：同步模式下只有它们能被提升。',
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
      'The members that the leader must reach to stay primary while ZooKeeper is away.',
      'ZooKeeper 不可用时，主库须能连通这些成员才会继续作为主库。',
    ],
  ],
];
