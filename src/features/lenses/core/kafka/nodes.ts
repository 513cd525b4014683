/** Describes the purpose of each of Kafka's znodes. */

import type { LensNodeDescription } from '../kit/lens.ts';

export const KAFKA_NODE_DESCRIPTIONS: readonly LensNodeDescription[] = [
  [
    '',
    [
      'The root znode of a Kafka cluster (the chroot in zookeeper.connect).',
      'Kafka 集群的根节点，即 zookeeper.connect 中的 chroot 路径。',
    ],
  ],
  [
    'controller',
    [
      'Identifies the active controller. If this znode is ephemeral, deleting it starts a new controller election. During a migration to KRaft, this znode is persistent, and deleting it is one of the rollback steps.',
      '记录当前的 Controller。如果该节点是临时节点，删除它会触发 Controller 重新选举。迁移到 KRaft 期间，该节点是持久节点，回滚迁移时需要将其删除。',
    ],
  ],
  [
    'controller_epoch',
    [
      'The controller epoch, which increases with each controller election. If you lower it, the brokers ignore the controller.',
      'Controller 的 epoch，每次选举后递增。调小该值会导致 Broker 忽略 Controller 的请求。',
    ],
  ],
  [
    'cluster/**',
    [
      'The cluster ID. A broker cannot start if its meta.properties has a different cluster ID.',
      '集群 ID。meta.properties 中的集群 ID 与此不一致时，Broker 无法启动。',
    ],
  ],
  ['brokers', ['Contains the broker registrations and the topic metadata.', '存放 Broker 注册信息和 Topic 元数据。']],
  [
    'brokers/ids',
    ['Contains one ephemeral znode for each running broker.', '每个运行中的 Broker 在此注册一个临时节点。'],
  ],
  [
    'brokers/ids/{id}',
    [
      'The registration of broker {id}, with its advertised addresses. While this znode exists, no other broker can start with the same ID.',
      'Broker {id} 的注册信息，包含对外公布的地址。该节点存在期间，其他 Broker 无法使用相同的 ID 启动。',
    ],
  ],
  [
    'brokers/seqid',
    [
      'Kafka uses the data version of this znode to generate broker IDs.',
      'Kafka 利用该节点的数据版本号自动生成 Broker ID。',
    ],
  ],
  ['brokers/topics', ['Contains one znode for each topic.', '每个 Topic 对应一个子节点。']],
  [
    'brokers/topics/{topic}',
    [
      'The replica assignment of topic {topic}. The first broker in each partition’s replica list is the preferred leader. To change the assignment, use kafka-reassign-partitions.sh.',
      'Topic {topic} 的副本分配方案，每个分区的第一个副本为优先副本。如需修改，请使用 kafka-reassign-partitions.sh。',
    ],
  ],
  [
    'brokers/topics/{topic}/partitions/{index}/state',
    [
      'The leader and in-sync replicas (ISR) of partition {topic}-{index}. A leader of -1 means that the partition is offline. The controller does not detect manual edits to this znode.',
      '分区 {topic}-{index} 的 Leader 和 ISR。Leader 为 -1 表示分区离线。Controller 不会感知对该节点的手动修改。',
    ],
  ],
  [
    'brokers/topics/{topic}/partitions/**',
    [
      'The partitions of topic {topic}. The leader of each partition is stored in its state znode.',
      'Topic {topic} 的分区。各分区的 Leader 记录在 state 子节点中。',
    ],
  ],
  [
    'config/changes/**',
    [
      'Notifications that tell the brokers to reload a changed configuration.',
      '配置变更通知，Broker 收到后会重新加载配置。',
    ],
  ],
  [
    'config/users/{user}/**',
    ['The quotas and SCRAM credentials of user {user}.', '用户 {user} 的配额和 SCRAM 凭据。'],
    'secret',
  ],
  [
    'config/brokers/{id}',
    [
      'The dynamic configuration of broker {id}, which can include encrypted passwords.',
      'Broker {id} 的动态配置，可能包含加密后的密码。',
    ],
    'secret',
  ],
  [
    'config/{topics,clients,ips}/{name}',
    [
      'The configuration overrides for {name}. Running brokers do not detect manual edits to this znode, so use kafka-configs.sh instead.',
      '{name} 的动态配置。运行中的 Broker 不会感知对该节点的手动修改，请改用 kafka-configs.sh。',
    ],
  ],
  [
    'config/{topics,clients,ips,users,brokers}',
    [
      'Settings that override server.properties, with one znode for each topic, broker, user, client or IP address.',
      '优先于 server.properties 的动态配置，每个配置对象对应一个子节点。',
    ],
  ],
  ['config', ['Settings that override server.properties.', '优先于 server.properties 的动态配置。']],
  [
    'admin/delete_topics/{topic}',
    [
      'Marks topic {topic} for deletion. Kafka removes this znode when all replicas of the topic have been deleted.',
      '表示 Topic {topic} 已标记删除。所有副本删除完毕后，Kafka 会移除该节点。',
    ],
  ],
  ['admin/delete_topics', ['Topics that are marked for deletion.', '已标记删除的 Topic。']],
  [
    'admin/reassign_partitions',
    [
      'A partition reassignment that is in progress. Kafka removes this znode when all new replicas are in sync.',
      '进行中的分区重分配任务。新副本全部完成同步后，Kafka 会移除该节点。',
    ],
  ],
  [
    'admin/preferred_replica_election',
    ['A request for the controller to run a preferred leader election.', '请求 Controller 执行优先副本选举。'],
  ],
  ['admin', ['Administrative requests for the controller.', '提交给 Controller 的管理请求。']],
  [
    'isr_change_notification/**',
    [
      'ISR change notifications from partition leaders. The controller deletes each notification after reading it.',
      '分区 Leader 发出的 ISR 变更通知，Controller 读取后即删除。',
    ],
  ],
  [
    'log_dir_event_notification/**',
    [
      'Brokers use this znode to notify the controller that a log directory has failed.',
      'Broker 发给 Controller 的日志目录故障通知。',
    ],
  ],
  [
    'consumers/{group}/offsets/{topic}/{index}',
    [
      'The offset of the legacy consumer group {group} in partition {topic}-{index}.',
      '旧版消费者组 {group} 在分区 {topic}-{index} 上的消费位移（offset）。',
    ],
  ],
  [
    'consumers/**',
    [
      'Only legacy consumers use these znodes. Current consumer groups store their offsets in the __consumer_offsets topic.',
      '仅旧版消费者使用。新版消费者组的位移保存在内部 Topic __consumer_offsets 中。',
    ],
  ],
  [
    'kafka-acl*-changes/**',
    [
      'Notifications that tell the brokers to reload a changed Kafka ACL.',
      'ACL 变更通知，Broker 收到后会重新加载 Kafka ACL。',
    ],
  ],
  [
    '{kafka-acl,kafka-acl-extended}/**',
    [
      'Kafka’s ACLs, by resource type and resource name. To change them, use kafka-acls.sh.',
      'Kafka 的 ACL，按资源类型和资源名称存放。如需修改，请使用 kafka-acls.sh。',
    ],
  ],
  [
    'latest_producer_id_block',
    [
      'The most recently allocated block of producer IDs. If you lower the numbers in this znode, Kafka assigns duplicate producer IDs.',
      '最近分配的 Producer ID 号段。调小该节点中的数值会导致 Kafka 分配重复的 Producer ID。',
    ],
  ],
  ['delegation_token/**', ['Kafka’s delegation tokens.', 'Kafka 的委托令牌（Delegation Token）。'], 'secret'],
  ['feature', ['The finalised feature versions of the cluster.', '集群当前生效的特性（Feature）版本。']],
  [
    'migration',
    [
      'The migration state, which records the last metadata that the KRaft controller wrote back to ZooKeeper.',
      '迁移状态，记录 KRaft Controller 向 ZooKeeper 回写元数据的进度。',
    ],
  ],
];
