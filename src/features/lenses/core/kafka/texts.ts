/**
 * The English and Chinese texts of the report on a Kafka cluster: its summary lines, the questions that it answers, and
 * its tables.
 */

export const KAFKA_LABELS = {
  brokers: ['{n} broker | {n} brokers', '{n} 个 broker'],
  topics: ['{n} topic | {n} topics', '{n} 个主题'],
  partitions: ['{n} partition | {n} partitions', '{n} 个分区'],
  offline: [
    '{n} of {total} partitions has no leader | {n} of {total} partitions have no leader',
    '{total} 个分区中有 {n} 个没有 leader',
  ],
  allLed: ['The one partition has a leader | All {n} partitions have a leader', '全部 {n} 个分区都有 leader'],
  someLed: [
    '{n} partition that was read names a leader | {n} partitions that were read name a leader',
    '已读取的 {n} 个分区记有 leader',
  ],
  outdated: [
    'ZooKeeper may no longer have the current state of this cluster',
    'ZooKeeper 中可能已不是此集群的最新状态',
  ],
  kraftController: ['KRaft controller {id}, registered {age} ago', 'KRaft 控制器 {id}，注册于 {age}前'],
  controls: ['broker {id}, for {age}', 'broker {id}，已有 {age}'],
  clusterId: [
    '{id}, created {age} ago. A broker with a different id in its meta.properties does not start',
    '{id}，创建于 {age}前。meta.properties 与此不符的 broker 无法启动',
  ],
  within: ['in {time}', '{time}后'],
  atTimeout: ['after zookeeper.session.timeout.ms', 'zookeeper.session.timeout.ms 之后'],
  gone: ['gone', '已离线'],
  silent: ['not connected', '未连接'],
  controller: ['controller', '控制器'],
  registered: ['registered', '已注册'],
  none: ['none', '无'],
  marked: ['marked for deletion', '已标记删除'],
} as const;

export const KAFKA_LENS_QUESTION_TEXTS = {
  controller: ['Who is the controller?', '谁是控制器？'],
  missing: ['Which brokers are missing?', '缺少哪些 broker？'],
  moving: ['What is being reassigned?', '哪些分区正在重分配？'],
  clusterId: ['What is the cluster id?', '集群 ID 是什么？'],
} as const;

export const KAFKA_TABLE_TEXTS = {
  brokers: {
    key: 'brokers',
    title: ['Brokers', 'Broker'],
    columns: {
      broker: ['Broker', 'Broker', 'text'],
      state: ['State', '状态', 'text'],
      address: ['Address', '地址', 'mono'],
      client: ['Session from', '会话来源', 'mono'],
      ageMs: ['Registered for', '已注册', 'span'],
      leads: ['Leads', 'Leader 数', 'bar'],
      holds: ['Replicas', '副本数', 'bar'],
    },
  },
  partitions: {
    key: 'partitions',
    title: ['Partitions', '分区'],
    columns: {
      topic: ['Topic', '主题', 'mono'],
      partition: ['Partition', '分区', 'number'],
      replicas: ['Replicas', '副本', 'copies'],
      leader: ['Leader', 'Leader', 'text'],
      unchangedMs: ['Unchanged for', '已保持', 'span'],
    },
    subsets: {
      offline: ['Offline', '离线'],
      belowMinIsr: ['Under min ISR', '低于最小 ISR'],
      underReplicated: ['Under-replicated', '副本不足'],
      moving: ['Moving', '重分配中'],
      notPreferred: ['Not preferred', '非首选'],
    },
  },
  topics: {
    key: 'topics',
    title: ['Topics', '主题'],
    columns: {
      topic: ['Topic', '主题', 'mono'],
      state: ['State', '状态', 'text'],
      partitions: ['Partitions', '分区数', 'bar'],
      factor: ['Replication factor', '副本因子', 'number'],
      ageMs: ['Age', '已存在', 'span'],
    },
  },
  settings: {
    key: 'settings',
    title: ['Overridden settings', '覆盖的配置'],
    columns: {
      entity: ['For', '对象', 'mono'],
      setting: ['Setting', '配置项', 'mono'],
      value: ['Value', '值', 'mono'],
    },
  },
} as const;
