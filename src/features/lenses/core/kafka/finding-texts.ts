/**
 * The messages for problems that the app detects in Kafka's znodes. The product tests reproduce these problems on a
 * real Kafka cluster, and run the commands that the messages suggest.
 */

const MARKED_FOR_DELETION = [
  'Topic {name} has been marked for deletion for {age} | Topics {names} are still marked for deletion',
  '主题 {names} 一直处于标记删除状态',
] as const;
const LIST_REASSIGNMENTS = 'kafka-reassign-partitions.sh --bootstrap-server {server} --list';

export const KAFKA_FINDING_TEXTS = {
  brokerGone: {
    tone: 'wrong',
    confidence: 'confirmed',
    title: ['Broker {names} is not registered | Brokers {names} are not registered', 'Broker {names} 未注册'],
    text: [
      'It has replicas of {held}, but no znode under brokers/ids. | They have replicas of {held}, but no znodes under brokers/ids.',
      '其上有 {held}的副本，但 brokers/ids 下没有对应的节点。',
    ],
    steps: [
      ['Check the broker’s server.log, and start it again.', '查看该 broker 的 server.log，然后重新启动它。'],
      [
        'If its disks are lost, start an empty broker with broker.id={name}. It copies each partition from the leader. Do this only while no partition is offline: a partition whose last in-sync replica is replaced loses all its messages.',
        '若其磁盘已丢失，用 broker.id={name} 启动一个空的 broker，它会从 leader 复制各分区。仅在没有分区离线时这样做：若被替换的是某分区最后一个同步副本，该分区的消息将全部丢失。',
        undefined,
        'destructive',
      ],
    ],
  },
  brokerRestarting: {
    tone: 'note',
    confidence: 'inferred',
    title: ['Broker {names} may be restarting | Brokers {names} may be restarting', 'Broker {names} 可能正在重启'],
    text: [
      'It is not registered, and its {held} changed less than {grace} ago. A crash looks the same in ZooKeeper, so this becomes an error after {grace}. | They are not registered, and their {held} changed less than {grace} ago. A crash looks the same in ZooKeeper, so this becomes an error after {grace}.',
      '它当前未注册，其 {held}的状态在 {grace}内发生过变化。在 ZooKeeper 中崩溃与重启无法区分，因此 {grace}后将报告为错误。',
    ],
  },
  staleSession: {
    tone: 'wrong',
    confidence: 'confirmed',
    title: [
      'Broker id {names} is held by a session without a connection | Broker ids {names} are held by sessions without a connection',
      'Broker ID {names} 被已断开的会话占用',
    ],
    text: [
      'The broker has crashed or is reconnecting. Another broker that starts with this id fails with NodeExists until the session expires, {when}.',
      '该 broker 已崩溃或正在重连。在会话过期（{when}）之前，使用该 ID 启动的 broker 会因 NodeExists 失败。',
    ],
    steps: [
      [
        'If it has crashed, wait until the session expires, and then start it. You do not need to delete anything.',
        '若已崩溃，请等会话过期后再启动，无需删除任何节点。',
      ],
    ],
  },
  persistent: {
    tone: 'wrong',
    confidence: 'confirmed',
    title: [
      '{names} is persistent, but must be ephemeral | {names} are persistent, but must be ephemeral',
      '{names} 是持久节点，但必须是临时节点',
    ],
    text: [
      'Kafka did not create this znode, and it never expires. A persistent broker registration makes that broker fail with NodeExists. A persistent /controller prevents the election of a controller.',
      '该节点不是 Kafka 创建的，且永不过期。持久的 broker 注册节点会使该 broker 因 NodeExists 启动失败；持久的 /controller 会阻止控制器选举。',
    ],
    steps: [
      [
        'Delete {names}, and start any broker that failed to start.',
        '删除 {names}，然后启动之前启动失败的 broker。',
        undefined,
        'destructive',
      ],
    ],
  },
  noController: {
    tone: 'wrong',
    confidence: 'confirmed',
    title: ['There is no controller', '没有控制器'],
    text: [
      'Until a broker becomes the controller, Kafka cannot elect partition leaders, or create or delete topics.',
      '在有 broker 成为控制器之前，Kafka 无法选举分区 leader，也无法创建或删除主题。',
    ],
    steps: [
      [
        'Start a broker. If brokers are running and none takes over within seconds, check their controller.log.',
        '启动一个 broker。若已有 broker 在运行却未在几秒内接任，请查看它们的 controller.log。',
      ],
    ],
  },
  controllerElection: {
    tone: 'note',
    confidence: 'inferred',
    title: ['A controller election appears to be in progress', '可能正在选举控制器'],
    text: [
      'There is no controller, and a broker has just stopped. Another broker normally takes over within seconds.',
      '当前没有控制器，且有 broker 刚刚停止。其他 broker 通常会在几秒内接任。',
    ],
  },
  offline: {
    tone: 'wrong',
    confidence: 'confirmed',
    title: ['Partition {names} is offline | Partitions {names} are offline', '分区 {names} 已离线'],
    text: [
      'A partition without a leader cannot be read or written. Last in sync for {name}: {last}.',
      '没有 leader 的分区无法读写。{name} 最后的同步副本：{last}。',
    ],
    steps: [
      [
        'Start a broker that was last in sync, with its data intact. No committed messages are lost.',
        '启动最后处于同步状态且数据完好的 broker，已提交的消息不会丢失。',
      ],
      [
        'If that broker’s disks are lost, elect an out-of-sync replica. The messages that it lacks are lost permanently.',
        '若该 broker 的磁盘已丢失，可选举未同步的副本。它缺少的消息将永久丢失。',
        'kafka-leader-election.sh --bootstrap-server {server} --election-type UNCLEAN --topic {topic} --partition {index}',
        'destructive',
      ],
    ],
  },
  belowMinIsr: {
    tone: 'wrong',
    confidence: 'confirmed',
    title: [
      '{n} partition is under min.insync.replicas | {n} partitions are under min.insync.replicas',
      '{n} 个分区低于 min.insync.replicas',
    ],
    text: [
      'Writes to {names} with acks=all fail with NOT_ENOUGH_REPLICAS.',
      '以 acks=all 写入 {names} 会因 NOT_ENOUGH_REPLICAS 失败。',
    ],
    steps: [
      [
        'List the affected partitions, and start or repair the brokers that are missing from their ISR.',
        '列出受影响的分区，然后启动或修复不在其 ISR 中的 broker。',
        'kafka-topics.sh --bootstrap-server {server} --describe --under-min-isr-partitions',
      ],
    ],
  },
  minIsrTooHigh: {
    tone: 'note',
    confidence: 'confirmed',
    title: [
      'min.insync.replicas exceeds the number of replicas of {names}',
      '{names} 的 min.insync.replicas 大于副本数',
    ],
    text: [
      'For {name}, it is {minIsr} and the number of replicas is {replicas}. Kafka 3.7 and later then require all replicas to be in sync. Older releases reject every write with acks=all.',
      '{name} 的该配置为 {minIsr}，而副本数为 {replicas}。Kafka 3.7 及以后的版本此时要求所有副本同步；更早的版本会拒绝所有 acks=all 的写入。',
    ],
  },
  underReplicated: {
    tone: 'risky',
    confidence: 'confirmed',
    title: ['{n} partition is under-replicated | {n} partitions are under-replicated', '{n} 个分区副本不足'],
    text: [
      '{name} has {isr} of {replicas} replicas in sync. | This affects {names}. {name} has {isr} of {replicas} replicas in sync.',
      '涉及 {names}。{name} 的 {replicas} 个副本中只有 {isr} 个同步。',
    ],
    steps: [
      [
        'Start the missing brokers. If a replica on a running broker stays out of sync, check whether a log directory reports an error.',
        '启动缺失的 broker。若运行中的 broker 上的副本一直未同步，请检查是否有日志目录报错。',
        'kafka-log-dirs.sh --bootstrap-server {server} --describe --topic-list {topic}',
      ],
    ],
  },
  isrShrunk: {
    tone: 'note',
    confidence: 'confirmed',
    title: [
      '{n} partition is missing one in-sync replica | {n} partitions are missing one in-sync replica',
      '{n} 个分区缺少一个同步副本',
    ],
    text: [
      'The state of {names} changed less than {grace} ago. This is normal while a broker restarts, and becomes a warning if it lasts. ZooKeeper does not show a min.insync.replicas that is set in server.properties.',
      '{names} 的状态在 {grace}内发生过变化。这在 broker 重启期间是正常的，若持续则报告为警告。server.properties 中设置的 min.insync.replicas 在 ZooKeeper 中不可见。',
    ],
  },
  deletionBlocked: {
    tone: 'risky',
    confidence: 'confirmed',
    title: MARKED_FOR_DELETION,
    text: [
      'The replicas of {name} on broker {gone} cannot be deleted until that broker is running.',
      '在 broker {gone} 恢复运行之前，无法删除 {name} 在其上的副本。',
    ],
    steps: [
      [
        'Start broker {gone}. Kafka then completes the deletion, so you do not need to delete any znodes.',
        '启动 broker {gone}，Kafka 随后会完成删除，无需手动删除节点。',
      ],
    ],
  },
  deletionSlow: {
    tone: 'risky',
    confidence: 'confirmed',
    title: MARKED_FOR_DELETION,
    text: [
      'All brokers of {name} are registered. Kafka also postpones a deletion while a replica is in a failed log directory or the topic is being reassigned.',
      '{name} 的所有 broker 均已注册。若有副本位于故障的日志目录中，或该主题正在重分配，Kafka 也会推迟删除。',
    ],
    steps: [
      [
        'Check whether a log directory reports an error. If one does, repair it and restart its broker.',
        '检查是否有日志目录报错。若有，请修复后重启其 broker。',
        'kafka-log-dirs.sh --bootstrap-server {server} --describe --topic-list {name}',
      ],
      ['Check whether the topic is being reassigned.', '检查该主题是否正在重分配。', LIST_REASSIGNMENTS],
    ],
  },
  deletionPending: {
    tone: 'note',
    confidence: 'unknown',
    title: MARKED_FOR_DELETION,
    text: [
      'The deletion completes only when all brokers of the topic are running. The znodes that were read do not show whether they are.',
      '只有该主题的所有 broker 都在运行时才能完成删除，而已读取的节点无法说明它们是否在运行。',
    ],
  },
  moveStuck: {
    tone: 'risky',
    confidence: 'confirmed',
    title: [
      'The reassignment of {names} is waiting for a broker that is not registered',
      '{names} 的重分配正在等待未注册的 broker',
    ],
    text: [
      'It completes only when all target replicas are in sync, including the one on broker {gone}.',
      '只有所有目标副本（包括 broker {gone} 上的副本）都同步后才能完成。',
    ],
    steps: [
      ['List the reassignments, and start broker {gone}.', '列出重分配，然后启动 broker {gone}。', LIST_REASSIGNMENTS],
      [
        'Or cancel the reassignment. FILE is the plan that started it. Throttles stay in place, because Kafka cannot clear them on a stopped broker.',
        '或取消重分配。FILE 是启动它时使用的计划文件。限流配置会保留，因为 Kafka 无法在已停止的 broker 上清除它们。',
        'kafka-reassign-partitions.sh --bootstrap-server {server} --cancel --preserve-throttles --reassignment-json-file FILE',
      ],
    ],
  },
  notPreferred: {
    tone: 'note',
    confidence: 'confirmed',
    title: [
      '{n} partition is not led by its preferred replica | {n} partitions are not led by their preferred replica',
      '{n} 个分区的 leader 不是首选副本',
    ],
    text: [
      'The preferred replica is in sync. The load may be uneven until it becomes the leader again, which Kafka does automatically if auto.leader.rebalance.enable is set.',
      '首选副本已同步。在它重新成为 leader 之前，负载可能不均衡。若启用了 auto.leader.rebalance.enable，Kafka 会自动切换。',
    ],
    steps: [
      [
        'Elect the preferred leaders now.',
        '立即选举首选 leader。',
        'kafka-leader-election.sh --bootstrap-server {server} --election-type PREFERRED --all-topic-partitions',
      ],
    ],
  },
  loopback: {
    tone: 'note',
    confidence: 'confirmed',
    title: [
      'Broker {names} advertises only a loopback address | Brokers {names} advertise only loopback addresses',
      'Broker {names} 只公布了回环地址',
    ],
    text: [
      'Clients on other hosts or in other containers cannot connect. If they need to, set advertised.listeners.',
      '其他主机或容器中的客户端无法连接。如有需要，请设置 advertised.listeners。',
    ],
  },
  migrated: {
    tone: 'note',
    confidence: 'confirmed',
    title: ['A KRaft controller manages this cluster', '此集群由 KRaft 控制器管理'],
    text: [
      'Its /controller znode is persistent by design; deleting it is a step of rolling back the migration. Brokers in KRaft mode do not register here. After the migration is finalized, Kafka no longer updates these znodes.',
      '其 /controller 节点按设计就是持久节点，删除它是回滚迁移的一个步骤。KRaft 模式的 broker 不在此注册。迁移最终完成后，Kafka 不再更新这些节点。',
    ],
  },
} as const;
