/** Describes the purpose of each of Helix's znodes. */

import type { LensNodeDescription } from '../kit/lens.ts';

export const HELIX_NODE_DESCRIPTIONS: readonly LensNodeDescription[] = [
  ['', ['A Helix cluster.', '一个 Helix 集群。']],
  ['CONTROLLER/LEADER', ['The leading controller. It is ephemeral.', '当前的主控制器。它是临时节点。']],
  [
    'CONTROLLER/PAUSE',
    [
      'While this znode exists, the controller does not react to failures.',
      '此节点存在期间，控制器不会对故障作出反应。',
    ],
  ],
  [
    'CONTROLLER/MAINTENANCE',
    [
      'While this znode exists, the controller does not place FULL_AUTO replicas on other instances.',
      '此节点存在期间，控制器不会把 FULL_AUTO 副本放到其他实例上。',
    ],
  ],
  ['CONTROLLER/**', ['The controllers’ election, history and messages.', '控制器的选举、历史和消息。']],
  ['LIVEINSTANCES/{instance}', ['Exists while {instance} has a session.', '{instance} 的会话存续期间，此节点存在。']],
  ['LIVEINSTANCES', ['One ephemeral znode for each live instance.', '每个在线实例对应一个临时节点。']],
  [
    'IDEALSTATES/{resource}/**',
    [
      'The partitions and replicas that {resource} should have. Deleting it makes the instances drop them.',
      '{resource} 应有的分区和副本。删除它会使各实例丢弃这些副本。',
    ],
  ],
  [
    'IDEALSTATES',
    [
      'The desired state of each resource. In Pinot, each table is one.',
      '各资源的期望状态。在 Pinot 中每张表是一个资源。',
    ],
  ],
  [
    'EXTERNALVIEW/{resource}/**',
    [
      'The state of each replica of {resource}, as the controller last saw it. Clients route by it.',
      '控制器最近看到的 {resource} 各副本的状态。客户端据此路由。',
    ],
  ],
  [
    'EXTERNALVIEW',
    ['The actual state of each resource, written by the controller.', '各资源的实际状态，由控制器写入。'],
  ],
  [
    'INSTANCES/{instance}/MESSAGES/**',
    [
      'State transitions and other messages that {instance} has not completed.',
      '{instance} 尚未完成的状态转换和其他消息。',
    ],
  ],
  [
    'INSTANCES/{instance}/CURRENTSTATES/**',
    ['The states of the replicas on {instance}, by session.', '{instance} 上各副本的状态，按会话存放。'],
  ],
  ['INSTANCES/**', ['The messages, states, errors and history of each instance.', '各实例的消息、状态、错误和历史。']],
  [
    'CONFIGS/PARTICIPANT/{instance}',
    ['The address and tags of {instance}, and whether it is enabled.', '{instance} 的地址、标签以及是否启用。'],
  ],
  ['CONFIGS/**', ['The configuration of the cluster, its instances and its resources.', '集群、实例和资源的配置。']],
  [
    'STATEMODELDEFS/**',
    ['The states that a replica can have, and the transitions between them.', '副本可处的状态及其转换。'],
  ],
  [
    'PROPERTYSTORE/**',
    [
      'The application’s own data. Pinot stores schemas, table configurations and segment metadata here.',
      '应用自己的数据。Pinot 在此保存 schema、表配置和 segment 元数据。',
    ],
  ],
  ['STATUS/**', ['Whether the cluster is running normally, paused or frozen.', '集群处于正常、暂停还是冻结状态。']],
];
