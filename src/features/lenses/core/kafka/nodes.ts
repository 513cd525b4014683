/** Describes the purpose of each of Kafka's znodes. */

import type { LensNodeDescription } from '../kit/lens.ts';

export const KAFKA_NODE_DESCRIPTIONS: readonly LensNodeDescription[] = [
  [
    '',
    [
      'The root of a Kafka cluster, as zookeeper.connect names it.',
      'Kafka 集群的根节点，即 zookeeper.connect 所指的位置。',
    ],
  ],
  [
    'controller',
    [
      'Names the active controller. If it is ephemeral, deleting it starts a new election. A KRaft controller makes it persistent during a migration; deleting it then is a step of the rollback.',
      '记录当前控制器。若为临时节点，删除它会触发重新选举。迁移期间 KRaft 控制器会将其创建为持久节点，此时删除它是回滚的一个步骤。',
    ],
  ],
  [
    'controller_epoch',
    [
      'Counts the elections of controllers. If it is lowered, brokers ignore the controller.',
      '控制器选举的次数。若被调小，broker 会忽略控制器。',
    ],
  ],
  [
    'cluster/**',
    [
      'The cluster id. A broker with another in its meta.properties does not start.',
      '集群 ID。meta.properties 与此不符的 broker 无法启动。',
    ],
  ],
  ['brokers', ['The running brokers, and the topics.', '运行中的 broker 和所有主题。']],
  ['brokers/ids', ['One ephemeral node for each running broker.', '每个运行中的 broker 对应一个临时节点。']],
  [
    'brokers/ids/{id}',
    [
      'Broker {id} and the addresses that clients are given. While it exists, no other broker can start with this id.',
      'Broker {id} 及其公布给客户端的地址。它存在时，其他 broker 无法使用此 ID 启动。',
    ],
  ],
  [
    'brokers/seqid',
    ['Its version is the counter for generated broker ids.', '其版本号是自动生成 broker ID 的计数器。'],
  ],
  ['brokers/topics', ['One node for each topic.', '每个主题对应一个节点。']],
  [
    'brokers/topics/{topic}',
    [
      'Which brokers hold each partition of {topic}; the first is the preferred leader. Change it with kafka-reassign-partitions.sh.',
      '{topic} 各分区所在的 broker，第一个为首选 leader。请用 kafka-reassign-partitions.sh 修改。',
    ],
  ],
  [
    'brokers/topics/{topic}/partitions/{index}/state',
    [
      'Leader and in-sync replicas (isr) of {topic}-{index}; leader -1 means offline. The controller does not watch it for edits.',
      '{topic}-{index} 的 leader 和同步副本（isr）；leader 为 -1 表示离线。控制器不会监听对它的修改。',
    ],
  ],
  [
    'brokers/topics/{topic}/partitions/**',
    [
      'Partitions of {topic}; each has its leader in a node called state.',
      '{topic} 的分区；各分区的 leader 记录在 state 节点中。',
    ],
  ],
  ['config/changes/**', ['Notices that make brokers read a changed setting.', '通知 broker 重新读取配置。']],
  [
    'config/users/{user}/**',
    ['Quotas and SCRAM credentials of user {user}.', '用户 {user} 的配额和 SCRAM 凭据。'],
    'secret',
  ],
  [
    'config/brokers/{id}',
    [
      'Dynamic settings of broker {id}, encoded passwords among them.',
      'Broker {id} 的动态配置，其中可能有加密的密码。',
    ],
    'secret',
  ],
  [
    'config/{topics,clients,ips}/{name}',
    [
      'Settings of {name}. Running brokers miss an edit made here: use kafka-configs.sh.',
      '{name} 的配置。运行中的 broker 不会察觉此处的修改：请用 kafka-configs.sh。',
    ],
  ],
  [
    'config/{topics,clients,ips,users,brokers}',
    [
      'Settings that override server.properties, one node for each.',
      '覆盖 server.properties 的配置，每个对象一个节点。',
    ],
  ],
  ['config', ['Settings that override server.properties.', '覆盖 server.properties 的配置。']],
  [
    'admin/delete_topics/{topic}',
    [
      'Marks {topic} for deletion. It goes when every broker has deleted its replicas.',
      '将 {topic} 标记为删除。所有 broker 删除副本后它会消失。',
    ],
  ],
  ['admin/delete_topics', ['Topics that are marked for deletion.', '已标记删除的主题。']],
  [
    'admin/reassign_partitions',
    [
      'A running reassignment. It goes when all new replicas are in sync.',
      '正在进行的重分配。新副本全部同步后它会消失。',
    ],
  ],
  [
    'admin/preferred_replica_election',
    ['Asks the controller to hand partitions back to their preferred leaders.', '请求控制器把分区交还给首选 leader。'],
  ],
  ['admin', ['Requests to the controller.', '发给控制器的请求。']],
  [
    'isr_change_notification/**',
    [
      'Leaders tell the controller here that in-sync replicas changed. It deletes what it has read.',
      'Leader 在此通知控制器 ISR 的变化，控制器读取后即删除。',
    ],
  ],
  [
    'log_dir_event_notification/**',
    ['Brokers tell the controller here that a disk failed.', 'Broker 在此通知控制器磁盘故障。'],
  ],
  [
    'consumers/{group}/offsets/{topic}/{index}',
    ['The offset of the old-style group {group} in {topic}-{index}.', '旧版消费组 {group} 在 {topic}-{index} 的位移。'],
  ],
  [
    'consumers/**',
    [
      'Old-style consumers only. Today’s groups keep their offsets in the topic __consumer_offsets.',
      '仅用于旧版消费者。现在的消费组把位移存放在 __consumer_offsets 主题中。',
    ],
  ],
  ['kafka-acl*-changes/**', ['Notices that make brokers read a changed ACL.', '通知 broker 重新读取 ACL。']],
  [
    '{kafka-acl,kafka-acl-extended}/**',
    [
      'Kafka’s own ACLs, by kind and name of resource. Change them with kafka-acls.sh.',
      'Kafka 自身的 ACL，按资源类型和名称存放。请用 kafka-acls.sh 修改。',
    ],
  ],
  [
    'latest_producer_id_block',
    [
      'The last block of producer ids handed out. If it is lowered, ids are used twice.',
      '最近分配的生产者 ID 段。若被调小，ID 会被重复使用。',
    ],
  ],
  ['delegation_token/**', ['Delegation tokens.', '委托令牌。'], 'secret'],
  ['feature', ['The versions of features that the cluster has agreed on.', '集群已确定的特性版本。']],
  [
    'migration',
    [
      'How far the KRaft controller has written its metadata back to ZooKeeper.',
      'KRaft 控制器把元数据回写到 ZooKeeper 的进度。',
    ],
  ],
];
