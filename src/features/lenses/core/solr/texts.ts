/** The headlines, questions, tables and znode descriptions of the Solr lens. */

import type { LensNodeDescription } from '../kit/lens.ts';

export const SOLR_LABELS = {
  nodes: ['{n} live node | {n} live nodes', '{n} 个在线 Solr 节点'],
  collections: ['{n} collection | {n} collections', '{n} 个 Collection'],
  leaderless: [
    '{n} of {total} shards has no leader | {n} of {total} shards have no leader',
    '{total} 个分片中有 {n} 个没有 Leader',
  ],
  led: ['{n} shard has a leader | {n} shards have a leader', '{n} 个分片有 Leader'],
  messages: ['{n} message | {n} messages', '{n} 条消息'],
  overseer: ['Overseer', 'Overseer'],
  live: ['live', '在线'],
  gone: ['offline', '离线'],
  goneBut: ['offline (published state: {state})', '离线（记录的状态为 {state}）'],
  none: ['none', '无'],
} as const;

export const SOLR_SUMMARY_QUESTION_TEXTS = {
  overseer: ['Which Solr node is the Overseer?', '哪个 Solr 节点是 Overseer？'],
  waiting: ['How long is the Overseer queue?', 'Overseer 队列积压了多少消息？'],
  updates: ['Which shards cannot accept updates?', '哪些分片无法写入？'],
  queries: ['Which shards cannot serve queries?', '哪些分片无法查询？'],
} as const;

const collection = ['Collection', 'Collection', 'mono'] as const;
const state = ['State', '状态', 'text'] as const;

export const SOLR_TABLE_TEXTS = {
  nodes: {
    key: 'nodes',
    title: ['Solr nodes', 'Solr 节点'],
    columns: {
      name: ['Name', '名称', 'mono'],
      state,
      ageMs: ['Registration age', '已注册时长', 'span'],
      leads: ['Leader count', 'Leader 数', 'bar'],
      holds: ['Replicas', '副本数', 'bar'],
    },
  },
  shards: {
    key: 'shards',
    title: ['Shards', '分片'],
    subsets: { leaderless: ['No leader', '无 Leader'], degraded: ['Degraded', '部分副本不可用'] },
    columns: {
      collection,
      shard: ['Shard', '分片', 'mono'],
      replicas: ['Replicas', '副本', 'copies'],
      leader: ['Leader', 'Leader', 'mono'],
    },
  },
  replicas: {
    key: 'replicas',
    title: ['Replicas', '副本'],
    subsets: { down: ['Not active', '非 active'] },
    columns: {
      core: ['Core', 'Core', 'mono'],
      on: ['Solr node', 'Solr 节点', 'mono'],
      type: ['Type', '类型', 'text'],
      state,
    },
  },
  collections: {
    key: 'collections',
    title: ['Collections', 'Collection'],
    columns: {
      collection,
      config: ['Configset', '配置集', 'mono'],
      aliases: ['Aliases', '别名', 'mono'],
      shards: ['Shards', '分片数', 'number'],
    },
  },
} as const;

export const SOLR_ZNODE_DESCRIPTIONS: readonly LensNodeDescription[] = [
  [
    '',
    [
      'The root znode of a SolrCloud cluster (the chroot in ZK_HOST).',
      'SolrCloud 集群的根节点，即 ZK_HOST 中的 chroot 路径。',
    ],
  ],
  [
    'live_nodes/**',
    [
      'A Solr node is live only while it is listed under live_nodes, regardless of the states in state.json.',
      'Solr 节点是否在线以 live_nodes 为准，与 state.json 中记录的状态无关。',
    ],
  ],
  ['collections', ['Contains one znode for each collection.', '每个 Collection 对应一个子节点。']],
  [
    'collections/{name}',
    [
      'The metadata of collection {name}. Its shards and replicas are listed in state.json.',
      'Collection {name} 的元数据，分片和副本记录在 state.json 中。',
    ],
  ],
  [
    'collections/{name}/state.json',
    [
      'The shards, replicas and leaders of collection {name}. Solr may overwrite manual edits, so use the Collections API instead.',
      'Collection {name} 的分片、副本和 Leader。手动修改可能被 Solr 覆盖，请改用 Collections API。',
    ],
  ],
  [
    'collections/*/state.json/*',
    [
      'The state of one replica, which overrides the state in state.json. The znode’s name contains the replica’s name, a version and the state: A (active), D (down), R (recovering) or F (recovery failed). L marks the leader.',
      '单个副本的状态，优先于 state.json。节点名称包含副本名、版本和状态：A 为 active，D 为 down，R 为 recovering，F 为恢复失败；L 表示 Leader。',
    ],
  ],
  [
    'collections/{name}/leaders/**',
    ['The shard leaders of collection {name} register here.', 'Collection {name} 各分片的 Leader 在此注册。'],
  ],
  [
    'collections/{name}/leader_elect/**',
    [
      'The leader election queues for the shards of collection {name}. The replica with the lowest sequence number is first in the queue.',
      'Collection {name} 各分片的 Leader 选举队列，序号最小的副本优先。',
    ],
  ],
  [
    'collections/{name}/terms/**',
    [
      'The shard terms of collection {name}, which show how up to date each replica is. Only a replica with the highest term can become the leader.',
      'Collection {name} 各副本的 term，用于判断数据的新旧。只有 term 最大的副本才能成为 Leader。',
    ],
  ],
  [
    'collections/{name}/counter',
    [
      'The counter that Solr uses to number the replicas of collection {name}.',
      '用于为 Collection {name} 的副本生成编号的计数器。',
    ],
  ],
  [
    'collections/{name}/collectionprops.json',
    [
      'The properties of collection {name}, which the COLLECTIONPROP command sets.',
      'Collection {name} 的属性，通过 COLLECTIONPROP 命令设置。',
    ],
  ],
  [
    'configs/{name}/**',
    [
      'The configset {name}. After you edit the configset, reload the collections that use it.',
      '配置集 {name}。修改后，请重新加载使用该配置集的 Collection。',
    ],
  ],
  [
    'configs',
    ['The configsets, each of which contains a schema and solrconfig.xml.', '配置集，包含 Schema 和 solrconfig.xml。'],
  ],
  [
    'overseer_elect/leader',
    [
      'Identifies the Overseer, which is the Solr node that writes the cluster state.',
      '记录当前的 Overseer。集群状态由 Overseer 负责写入。',
    ],
  ],
  [
    'overseer_elect/**',
    [
      'The Overseer election queue. The Solr node with the lowest sequence number is first in the queue.',
      'Overseer 的选举队列，序号最小的 Solr 节点优先。',
    ],
  ],
  [
    'overseer/*queue*/**',
    [
      'A queue of tasks for the Overseer. In a healthy cluster, the queue is almost empty.',
      '等待 Overseer 处理的任务队列，正常情况下几乎为空。',
    ],
  ],
  [
    'overseer/**',
    [
      'The Overseer’s tasks and the results of asynchronous requests. The DELETESTATUS command clears those results.',
      '存放 Overseer 的任务，以及异步请求的结果。这些结果可用 DELETESTATUS 命令清除。',
    ],
  ],
  [
    'security.json',
    [
      'Solr’s users, password hashes and permissions. Changes to this znode take effect immediately on all Solr nodes.',
      'Solr 的用户、密码哈希和权限配置。修改后会立即在所有 Solr 节点上生效。',
    ],
    'secret',
  ],
  ['aliases.json', ['The collection aliases.', 'Collection 的别名。']],
  ['clusterprops.json', ['The cluster properties, such as urlScheme.', '集群属性，例如 urlScheme。']],
  [
    'clusterstate.json',
    [
      'The state of all collections, in the legacy single-file format.',
      '旧版格式的集群状态，所有 Collection 共用此文件。',
    ],
  ],
  [
    '{roles.json,node_roles}/**',
    [
      'The roles of the Solr nodes, which determine where data is stored and which Solr nodes are preferred as the Overseer.',
      'Solr 节点的角色配置，决定哪些 Solr 节点存放数据、哪些 Solr 节点优先担任 Overseer。',
    ],
  ],
];
