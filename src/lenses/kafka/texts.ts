/** The words of the Kafka lens. */

export const WORDS = {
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
  controls: ['broker {id}, for {age}', 'broker {id}，已有 {age}'],
  clusterId: [
    '{id}, made {age} ago. A broker with another in its meta.properties does not start',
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

export const QUESTIONS = {
  controller: ['Who is the controller?', '谁是控制器？'],
  missing: ['Which brokers are missing?', '缺少哪些 broker？'],
  moving: ['What is being reassigned?', '哪些分区正在重分配？'],
  clusterId: ['What is the cluster id?', '集群 ID 是什么？'],
} as const;

export const TABLES = {
  brokers: {
    key: 'brokers',
    title: ['Brokers', 'Broker'],
    columns: {
      broker: ['Broker', 'Broker', 'text'],
      state: ['State', '状态', 'text'],
      address: ['Address', '地址', 'mono'],
      client: ['Session from', '会话来源', 'mono'],
      ageMs: ['Up for', '已注册', 'span'],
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
      unchangedMs: ['Like this for', '已持续', 'span'],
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

const BY_HAND = [
  'Last resort, with all brokers stopped: delete {assignment}, {config} and {path}, and the topic’s folders in log.dirs of each broker.',
  '最后手段，须先停止所有 broker：删除 {assignment}、{config} 和 {path}，以及各 broker 的 log.dirs 中该主题的目录。',
] as const;
const MARKED = [
  'Topic {name} has been marked for deletion for {age} | Topics {names} are still marked for deletion',
  '主题 {names} 一直处于标记删除状态',
] as const;

export const FINDINGS = {
  brokerGone: {
    tone: 'wrong',
    title: ['Broker {names} is gone | Brokers {names} are gone', 'Broker {names} 已离线'],
    text: [
      'It holds replicas of {held} and is not registered. | They hold replicas of {held} and are not registered.',
      '其上有 {held}的副本，但当前没有注册。',
    ],
    steps: [
      ['Start it again; its server.log says why it stopped.', '重新启动它；其 server.log 记录了停止的原因。'],
      [
        'If the machine is lost, start another with broker.id={name}: it fetches each partition that has a leader. One that only the lost broker had in sync would start empty.',
        '若机器已丢失，用 broker.id={name} 启动另一台：它会拉取所有仍有 leader 的分区。仅在丢失的 broker 上同步的分区将变为空。',
      ],
    ],
  },
  staleSession: {
    tone: 'wrong',
    title: [
      'Broker id {names} is held by a session without a connection | Broker ids {names} are held by sessions without a connection',
      'Broker ID {names} 被已断开的会话占用',
    ],
    text: [
      'A broker that starts with this id fails with NodeExists until the session expires, {when}.',
      '在会话过期（{when}）之前，使用该 ID 启动的 broker 会因 NodeExists 失败。',
    ],
    steps: [
      [
        'Wait for that, then start the broker. Nothing has to be deleted.',
        '等会话过期后再启动 broker，无需删除任何节点。',
      ],
    ],
  },
  persistent: {
    tone: 'wrong',
    title: [
      '{names} is persistent, and should be ephemeral | {names} are persistent, and should be ephemeral',
      '{names} 是持久节点，本应是临时节点',
    ],
    text: [
      'It was copied or made by hand and never expires: the broker that wants it gets NodeExists.',
      '它是复制或手工创建的，永不过期：需要它的 broker 会得到 NodeExists。',
    ],
    steps: [['Delete the node, then start the broker.', '删除该节点，然后启动 broker。']],
  },
  noController: {
    tone: 'wrong',
    title: ['There is no controller', '没有控制器'],
    text: [
      'No leader is elected, and no topic created or deleted, until a broker takes over.',
      '在有 broker 接任之前，无法选举 leader，也无法创建或删除主题。',
    ],
    steps: [
      [
        'Any running broker takes over within seconds. If none does, read its controller.log.',
        '运行中的 broker 会在几秒内接任。若没有，请查看其 controller.log。',
      ],
    ],
  },
  offline: {
    tone: 'wrong',
    title: ['Partition {names} is offline | Partitions {names} are offline', '分区 {names} 已离线'],
    text: [
      'Producers and consumers get LEADER_NOT_AVAILABLE. Last in sync for {name}: {last}.',
      '生产者和消费者会收到 LEADER_NOT_AVAILABLE。{name} 最后同步的是：{last}。',
    ],
    steps: [
      [
        'Bring back a broker that was last in sync: nothing is lost then.',
        '恢复一个最后处于同步状态的 broker，这样不会丢失数据。',
      ],
      [
        'If its disk is lost, elect a replica that is behind. The messages that it lacks are lost for good.',
        '若其磁盘已损坏，可选举落后的副本。它缺少的消息将永久丢失。',
        'kafka-leader-election.sh --bootstrap-server {server} --election-type UNCLEAN --topic {topic} --partition {index}',
      ],
    ],
  },
  belowMinIsr: {
    tone: 'wrong',
    title: [
      '{n} partition is under min.insync.replicas | {n} partitions are under min.insync.replicas',
      '{n} 个分区低于 min.insync.replicas',
    ],
    text: [
      'Producers with acks=all get NOT_ENOUGH_REPLICAS on {names}.',
      'acks=all 的生产者写入 {names} 时会收到 NOT_ENOUGH_REPLICAS。',
    ],
    steps: [
      [
        'Bring the missing replicas back, and watch the list shrink.',
        '恢复缺失的副本，并观察此列表缩短。',
        'kafka-topics.sh --bootstrap-server {server} --describe --under-min-isr-partitions',
      ],
    ],
  },
  underReplicated: {
    tone: 'risky',
    title: ['{n} partition is under-replicated | {n} partitions are under-replicated', '{n} 个分区副本不足'],
    text: [
      '{name} has {isr} of {replicas} replicas in sync. The others catch up once their broker runs. | {names}; the first has {isr} of {replicas} replicas in sync. The others catch up once their broker runs.',
      '{names}：{name} 的 {replicas} 个副本中只有 {isr} 个同步。broker 恢复后会自动追上。',
    ],
    steps: [
      [
        'If its broker runs and a replica stays behind, look for a failed disk.',
        '若 broker 在运行而副本一直落后，请检查磁盘是否故障。',
        'kafka-log-dirs.sh --bootstrap-server {server} --describe --topic-list {topic}',
      ],
    ],
  },
  deletionBlocked: {
    tone: 'risky',
    title: MARKED,
    text: [
      'The replicas of {name} on broker {gone} cannot be deleted while that broker is away.',
      'broker {gone} 离线期间，无法删除 {name} 在其上的副本。',
    ],
    steps: [
      ['Start broker {gone}: the deletion then ends by itself.', '启动 broker {gone}，删除会自动完成。'],
      BY_HAND,
    ],
  },
  deletionSlow: {
    tone: 'risky',
    title: MARKED,
    text: [
      'No broker of {name} is known to be away: deletion is switched off, a reassignment runs, or the controller is stuck.',
      '未发现 {name} 的 broker 离线：可能是删除被禁用、正在重分配，或控制器卡住了。',
    ],
    steps: [
      [
        'See that delete.topic.enable=true in server.properties; before Kafka 1.0 it is off by default.',
        '确认 server.properties 中 delete.topic.enable=true；Kafka 1.0 之前默认关闭。',
      ],
      ['Restart the controller: the next one takes the deletion up again.', '重启控制器，下一任会重新执行删除。'],
      BY_HAND,
    ],
  },
  deletionPending: {
    tone: 'note',
    title: MARKED,
    text: [
      'It ends only when all brokers of the topic run, which is not known here.',
      '只有该主题的所有 broker 都在运行时才能完成，而此处无法得知。',
    ],
  },
  moveStuck: {
    tone: 'risky',
    title: ['The reassignment of {names} involves a broker that is gone', '{names} 的重分配涉及已离线的 broker'],
    text: [
      'It ends only when all new replicas are in sync, and broker {gone} is away.',
      '所有新副本同步后才能完成，而 broker {gone} 已离线。',
    ],
    steps: [
      [
        'Start that broker, or list what moves and take it back with --cancel.',
        '启动该 broker，或列出重分配后用 --cancel 取消。',
        'kafka-reassign-partitions.sh --bootstrap-server {server} --list',
      ],
    ],
  },
  notPreferred: {
    tone: 'note',
    title: [
      '{n} partition is not led by its preferred replica | {n} partitions are not led by their preferred replica',
      '{n} 个分区的 leader 不是首选副本',
    ],
    text: [
      'That replica is in sync again; until it leads, the load is uneven.',
      '首选副本已恢复同步；在它成为 leader 之前负载不均衡。',
    ],
    steps: [
      [
        'Hand the leadership back.',
        '把 leader 交还给首选副本。',
        'kafka-leader-election.sh --bootstrap-server {server} --election-type PREFERRED --all-topic-partitions',
      ],
    ],
  },
  loopback: {
    tone: 'note',
    title: [
      'Broker {names} advertises only localhost | Brokers {names} advertise only localhost',
      'Broker {names} 只公布了 localhost',
    ],
    text: [
      'Clients on other machines or in containers cannot reach it: set advertised.listeners.',
      '其他机器或容器中的客户端无法访问：请设置 advertised.listeners。',
    ],
  },
  migrated: {
    tone: 'note',
    title: ['A KRaft controller has taken over', 'KRaft 控制器已接管'],
    text: [
      'Migrated brokers do not register here. Once the migration is final, these nodes are no longer kept up to date.',
      '已迁移的 broker 不再在此注册。迁移完成后，这些节点不再更新。',
    ],
  },
} as const;
