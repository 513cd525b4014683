/** The texts of the Helix lens. */

export const HELIX_LABELS = {
  resources: ['{n} resource | {n} resources', '{n} 个资源'],
  unavailable: [
    '{n} partition has no replica in its top state | {n} partitions have no replica in their top state',
    '{n} 个分区没有处于最高状态的副本',
  ],
  noController: ['No controller is leading', '没有主控制器'],
  liveInstances: ['{live} of {n} instance is live | {live} of {n} instances are live', '{n} 个实例中有 {live} 个在线'],
  live: ['live', '在线'],
  offline: ['offline', '离线'],
  disabled: ['disabled', '已禁用'],
} as const;

export const HELIX_LENS_QUESTION_TEXTS = {
  leader: ['Which controller is the leader?', '哪个控制器是主控制器？'],
  offline: ['Which instances are offline?', '哪些实例离线？'],
  unavailable: ['Which partitions lack their top state?', '哪些分区缺少最高状态？'],
} as const;

const resource = ['Resource', '资源', 'mono'] as const;
const disabled = ['Disabled', '已禁用'] as const;

export const HELIX_TABLE_TEXTS = {
  instances: {
    key: 'instances',
    title: ['Instances', '实例'],
    subsets: { offline: ['Offline', '离线'], disabled },
    columns: {
      instance: ['Instance', '实例', 'mono'],
      state: ['State', '状态', 'text'],
      version: ['Helix version', 'Helix 版本', 'text'],
      messages: ['Messages', '消息', 'bar'],
      ageMs: ['Live for', '在线时长', 'span'],
    },
  },
  resources: {
    key: 'resources',
    title: ['Resources', '资源'],
    subsets: { differing: ['Not in ideal state', '未达期望状态'], disabled },
    columns: {
      resource,
      model: ['State model', '状态模型', 'text'],
      mode: ['Rebalance mode', '再平衡模式', 'text'],
      partitions: ['Partitions', '分区', 'bar'],
      differing: ['Not in ideal state', '未达期望状态', 'bar'],
    },
  },
  partitions: {
    key: 'partitions',
    title: ['Partitions', '分区'],
    subsets: {
      noTopState: ['No top state', '无最高状态'],
      error: ['In ERROR', '处于 ERROR'],
      underReplicated: ['Under-replicated', '副本不足'],
      converging: ['Changing', '变更中'],
    },
    columns: {
      partition: ['Partition', '分区', 'mono'],
      resource,
      replicas: ['Active replicas', '活跃副本', 'text'],
      states: ['States', '状态', 'mono'],
    },
  },
} as const;

const RESTORE_REPLICAS = [
  'Start or enable the instances that should hold it, and resolve replicas in ERROR and pending transitions.',
  '启动或启用应持有它的实例，并处理 ERROR 状态的副本和未完成的状态转换。',
] as const;

export const HELIX_FINDING_TEXTS = {
  noController: {
    tone: 'wrong',
    confidence: 'confirmed',
    title: ['Cluster {name} has no leading controller', '集群 {name} 没有主控制器'],
    text: [
      'Replicas keep their states, but nothing fails over and the external view is not updated.',
      '副本保持原有状态，但不会发生故障转移，外部视图也不再更新。',
    ],
    steps: [['Start a controller for this cluster.', '为此集群启动一个控制器。']],
  },
  noTopState: {
    tone: 'wrong',
    confidence: 'confirmed',
    title: [
      '{names} has no {topState} replica | {n} partitions have no replica in their top state',
      '{n} 个分区没有处于最高状态的副本',
    ],
    text: [
      'The external view of {resource} has no live {topState} replica of {name}. Its replicas on live instances: {states}.',
      '{resource} 的外部视图中，{name} 没有在线的 {topState} 副本。它在在线实例上的副本：{states}。',
    ],
    steps: [RESTORE_REPLICAS],
  },
  paused: {
    tone: 'risky',
    confidence: 'confirmed',
    title: ['Cluster {cluster} has been paused for {age}', '集群 {cluster} 已暂停 {age}'],
    text: [
      'Nothing fails over, and the external view is not updated. Reason: {reason}.',
      '不会发生故障转移，外部视图也不再更新。原因：{reason}。',
    ],
    steps: [
      [
        'When the work that needed the pause is finished, resume the cluster.',
        '需要暂停的工作完成后，恢复集群。',
        'helix-admin.sh --zkSvr {zk} --enableCluster {cluster} true',
      ],
    ],
  },
  maintenance: {
    tone: 'risky',
    confidence: 'confirmed',
    title: ['Cluster {cluster} has been in maintenance mode for {age}', '集群 {cluster} 已处于维护模式 {age}'],
    text: [
      'The top state still fails over, but lost replicas of FULL_AUTO resources are not replaced. Reason: {reason}.',
      '最高状态仍会故障转移，但 FULL_AUTO 资源丢失的副本不会被补齐。原因：{reason}。',
    ],
    steps: [
      [
        'When the instances are back, end it with HelixAdmin.manuallyEnableMaintenanceMode.',
        '实例恢复后，用 HelixAdmin.manuallyEnableMaintenanceMode 退出维护模式。',
      ],
    ],
  },
  errorState: {
    tone: 'risky',
    confidence: 'confirmed',
    title: [
      '{names} has a replica in ERROR | {n} partitions have a replica in ERROR',
      '{n} 个分区有处于 ERROR 状态的副本',
    ],
    text: ['A state transition of {name} failed on {instance}.', '{name} 在 {instance} 上的状态转换失败。'],
    steps: [
      ['Find the exception in the log of {instance}, and fix its cause.', '在 {instance} 的日志中找到异常并排除原因。'],
      [
        // A reset is not always needed. Helix 1.4.3 drops and recreates a failed replica of a CUSTOMIZED resource. In
        // other rebalance modes, the replica stays in ERROR.
        'If the replica stays in ERROR after that, reset it.',
        '若副本之后仍处于 ERROR，请重置它。',
        'helix-admin.sh --zkSvr {zk} --resetPartition {cluster} {instance} {resource} {name}',
      ],
    ],
  },
  instanceDown: {
    tone: 'risky',
    confidence: 'confirmed',
    title: ['Instance {names} is down | {n} instances are down', '{n} 个实例已宕机'],
    text: ['{name} is enabled, but has had no session for {age}.', '{name} 已启用，但已有 {age}没有会话。'],
    steps: [['Start it, or disable it if it is meant to stay down.', '启动它；若有意停用，请将其禁用。']],
  },
  underReplicated: {
    tone: 'risky',
    confidence: 'confirmed',
    title: ['{names} is under-replicated | {n} partitions are under-replicated', '{n} 个分区副本不足'],
    text: [
      '{name} has {active} of {expected} active replicas, and {resource} has not changed for at least 5 minutes.',
      '{name} 应有 {expected} 个活跃副本，现有 {active} 个，且 {resource} 至少 5 分钟没有变化。',
    ],
    steps: [RESTORE_REPLICAS],
  },
  stuckMessage: {
    tone: 'risky',
    title: [
      'A state transition on {names} may be stuck | State transitions on {names} may be stuck',
      '{names} 上的状态转换可能卡住了',
    ],
    text: [
      '{name} has not moved {partition} from {from} to {to} in {age}. Loading a large partition can also take this long.',
      '{name} 在 {age}内仍未把 {partition} 从 {from} 转换到 {to}。加载大分区也可能需要这么久。',
    ],
    steps: [['Check the log and a thread dump of {name}.', '查看 {name} 的日志和线程转储。']],
  },
  instanceOffline: {
    tone: 'note',
    confidence: 'confirmed',
    title: ['Instance {names} is offline | {n} instances are offline', '{n} 个实例离线'],
    text: [
      'This is normal during a restart. It becomes a warning 5 minutes after a controller has recorded it.',
      '重启期间这是正常现象。控制器记录离线 5 分钟后，它会变为警告。',
    ],
  },
  converging: {
    tone: 'note',
    title: [
      '{names} is not yet in its ideal state | {n} partitions are not yet in their ideal state',
      '{n} 个分区尚未达到期望状态',
    ],
    text: [
      '{resource} changed recently, so Helix may still be moving replicas. Replicas of {name}: {states}.',
      '{resource} 最近有变化，Helix 可能仍在迁移副本。{name} 的副本：{states}。',
    ],
  },
  instanceDisabled: {
    tone: 'note',
    confidence: 'confirmed',
    title: ['Instance {names} is disabled | {n} instances are disabled', '{n} 个实例被禁用'],
    text: ['Helix takes the replicas on a disabled instance offline.', 'Helix 会让被禁用实例上的副本下线。'],
    steps: [
      [
        'If it should serve again, enable it.',
        '若它应恢复服务，请启用它。',
        'helix-admin.sh --zkSvr {zk} --enableInstance {cluster} {name} true',
      ],
    ],
  },
  resourceDisabled: {
    tone: 'note',
    confidence: 'confirmed',
    title: ['Resource {names} is disabled | {n} resources are disabled', '{n} 个资源被禁用'],
    text: ['Helix takes all replicas of a disabled resource offline.', 'Helix 会让被禁用资源的所有副本下线。'],
    steps: [
      [
        'If it should serve again, enable it.',
        '若它应恢复服务，请启用它。',
        'helix-admin.sh --zkSvr {zk} --enableResource {cluster} {name} true',
      ],
    ],
  },
} as const;
