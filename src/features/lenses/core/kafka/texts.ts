/**
 * The English and Chinese texts of the report on a Kafka cluster: its summary lines, the questions that it answers, and
 * its tables.
 */

export const KAFKA_LABELS = {
  brokers: ['{n} broker | {n} brokers', '{n} 个 Broker'],
  topics: ['{n} topic | {n} topics', '{n} 个 Topic'],
  partitions: ['{n} partition | {n} partitions', '{n} 个分区'],
  offline: [
    '{n} of {total} partitions has no leader | {n} of {total} partitions have no leader',
    '{total} 个分区中有 {n} 个没有 Leader',
  ],
  allLed: ['The only partition has a leader | All {n} partitions have a leader', '全部 {n} 个分区都有 Leader'],
  someLed: [
    '{n} of the scanned partitions has a leader recorded in ZooKeeper | {n} of the scanned partitions have a leader recorded in ZooKeeper',
    '已读取的分区中，有 {n} 个分区在 ZooKeeper 中记录了 Leader',
  ],
  outdated: ['The cluster state in ZooKeeper may be out of date', 'ZooKeeper 中的集群状态可能已过时'],
  kraftController: ['KRaft controller {id}, registered {age} ago', 'KRaft Controller {id}，注册于 {age}前'],
  controls: ['broker {id}, elected {age} ago', 'Broker {id}，{age}前当选'],
  clusterId: [
    '{id}, created {age} ago. A broker cannot start if its meta.properties has a different cluster ID',
    '{id}，创建于 {age}前。meta.properties 中的集群 ID 与此不一致时，Broker 无法启动',
  ],
  within: ['in {time}', '{time}后'],
  atTimeout: ['after zookeeper.session.timeout.ms', 'zookeeper.session.timeout.ms 超时后'],
  gone: ['offline', '离线'],
  silent: ['disconnected', '连接已断开'],
  controller: ['controller', 'Controller'],
  registered: ['registered', '已注册'],
  none: ['none', '无'],
  marked: ['marked for deletion', '已标记删除'],
} as const;

export const KAFKA_LENS_QUESTION_TEXTS = {
  controller: ['Which server is the controller?', '当前 Controller 是哪台服务器？'],
  missing: ['Which brokers are offline?', '哪些 Broker 已离线？'],
  moving: ['Which partitions are being reassigned?', '哪些分区正在重分配？'],
  clusterId: ['What is the cluster ID?', '集群 ID 是什么？'],
} as const;

export const KAFKA_TABLE_TEXTS = {
  brokers: {
    key: 'brokers',
    title: ['Brokers', 'Broker'],
    columns: {
      broker: ['Broker', 'Broker', 'text'],
      state: ['State', '状态', 'text'],
      address: ['Address', '地址', 'mono'],
      client: ['Session source address', '会话来源地址', 'mono'],
      ageMs: ['Registration age', '已注册时长', 'span'],
      leads: ['Leader count', 'Leader 数', 'bar'],
      holds: ['Replicas', '副本数', 'bar'],
    },
  },
  partitions: {
    key: 'partitions',
    title: ['Partitions', '分区'],
    columns: {
      topic: ['Topic', 'Topic', 'mono'],
      partition: ['Partition', '分区', 'number'],
      replicas: ['Replicas', '副本', 'copies'],
      leader: ['Leader', 'Leader', 'text'],
      unchangedMs: ['Time since last change', '距上次变更', 'span'],
    },
    subsets: {
      offline: ['Offline', '离线'],
      belowMinIsr: ['Under min ISR', '低于最小 ISR'],
      underReplicated: ['Under-replicated', '副本不足'],
      moving: ['Reassigning', '重分配中'],
      notPreferred: ['Non-preferred leader', 'Leader 不是优先副本'],
    },
  },
  topics: {
    key: 'topics',
    title: ['Topics', 'Topic'],
    columns: {
      topic: ['Topic', 'Topic', 'mono'],
      state: ['State', '状态', 'text'],
      partitions: ['Partitions', '分区数', 'bar'],
      factor: ['Replication factor', '副本因子', 'number'],
      ageMs: ['Age', '存在时长', 'span'],
    },
  },
  settings: {
    key: 'settings',
    title: ['Configuration overrides', '动态配置'],
    columns: {
      entity: ['Entity', '配置对象', 'mono'],
      setting: ['Setting', '配置项', 'mono'],
      value: ['Value', '值', 'mono'],
    },
  },
} as const;
