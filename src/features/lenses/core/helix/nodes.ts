/** Describes the purpose of each of Helix's znodes. */

import type { LensNodeDescription } from '../kit/lens.ts';

export const HELIX_NODE_DESCRIPTIONS: readonly LensNodeDescription[] = [
  ['', ['The root znode of a Helix cluster.', 'Helix 集群的根节点。']],
  [
    'CONTROLLER/LEADER',
    ['An ephemeral znode that identifies the leader controller.', '记录当前 Leader Controller 的临时节点。'],
  ],
  [
    'CONTROLLER/PAUSE',
    [
      'While this znode exists, the cluster is paused and the controller does not react to failures.',
      '该节点存在期间，集群处于暂停状态，Controller 不会处理故障。',
    ],
  ],
  [
    'CONTROLLER/MAINTENANCE',
    [
      'While this znode exists, the cluster is in maintenance mode and the controller does not move replicas of FULL_AUTO resources to other instances.',
      '该节点存在期间，Controller 不会把 FULL_AUTO 资源的副本分配到其他实例。',
    ],
  ],
  [
    'CONTROLLER/**',
    [
      'Contains the znodes that the Helix controllers use for leader election, history and messages.',
      'Controller 的选举信息、历史记录和消息。',
    ],
  ],
  [
    'LIVEINSTANCES/{instance}',
    [
      'This znode exists while instance {instance} has a ZooKeeper session.',
      '该节点仅在实例 {instance} 的会话有效时存在。',
    ],
  ],
  ['LIVEINSTANCES', ['Contains one ephemeral znode for each live instance.', '每个在线实例对应一个临时节点。']],
  [
    'IDEALSTATES/{resource}/**',
    [
      'The ideal state of resource {resource}, which defines its partitions and replicas. If you delete this znode, the Helix instances drop all replicas of the resource.',
      '资源 {resource} 的 Ideal State，定义应有的分区和副本。删除该节点会导致各实例丢弃这些副本。',
    ],
  ],
  [
    'IDEALSTATES',
    [
      'The ideal state of each resource. In Pinot, each table is a resource.',
      '各资源的 Ideal State（期望状态）。在 Pinot 中，每张表对应一个资源。',
    ],
  ],
  [
    'EXTERNALVIEW/{resource}/**',
    [
      'The external view of resource {resource}, which is the last replica state that the controller observed. Clients use it to route requests.',
      '资源 {resource} 的 External View，即 Controller 最近汇总的各副本状态。客户端据此路由请求。',
    ],
  ],
  [
    'EXTERNALVIEW',
    [
      'The external view (actual state) of each resource, which the controller writes.',
      '各资源的 External View（实际状态），由 Controller 写入。',
    ],
  ],
  [
    'INSTANCES/{instance}/MESSAGES/**',
    [
      'The messages that instance {instance} has not finished processing, such as state transition requests.',
      '实例 {instance} 尚未处理完的消息，包括状态转换消息。',
    ],
  ],
  [
    'INSTANCES/{instance}/CURRENTSTATES/**',
    [
      'The current states of the replicas on instance {instance}, grouped by session.',
      '{instance} 上各副本的状态，按会话存放。',
    ],
  ],
  ['INSTANCES/**', ['The messages, states, errors and history of each instance.', '各实例的消息、状态、错误和历史。']],
  [
    'CONFIGS/PARTICIPANT/{instance}',
    [
      'The configuration of instance {instance}, including its address, its tags and whether it is enabled.',
      '实例 {instance} 的配置，包括地址、标签和启用状态。',
    ],
  ],
  ['CONFIGS/**', ['The configuration of the cluster, its instances and its resources.', '集群、实例和资源的配置。']],
  [
    'STATEMODELDEFS/**',
    [
      'State model definitions, which list the states of a replica and the allowed transitions.',
      '状态模型定义，包括副本的各种状态及状态间的转换。',
    ],
  ],
  [
    'PROPERTYSTORE/**',
    [
      'Application data (the Helix property store). Pinot stores schemas, table configurations and segment metadata here.',
      '上层应用的数据。Pinot 在此保存 Schema、表配置和 Segment 元数据。',
    ],
  ],
  [
    'STATUS/**',
    ['Records whether the cluster is running normally, paused or frozen.', '记录集群的状态：正常、暂停或冻结。'],
  ],
];
