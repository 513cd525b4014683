/** The headlines, questions, tables and znode descriptions of the Solr lens. */

import type { LensNodeDescription } from '../kit/lens.ts';

export const SOLR_LABELS = {
  nodes: ['{n} live node | {n} live nodes', '{n} 个在线节点'],
  collections: ['{n} collection | {n} collections', '{n} 个集合'],
  leaderless: [
    '{n} of {total} shards has no leader | {n} of {total} shards have no leader',
    '{total} 个分片中有 {n} 个没有 leader',
  ],
  led: ['{n} shard has a leader | {n} shards have a leader', '{n} 个分片有 leader'],
  messages: ['{n} message | {n} messages', '{n} 条消息'],
  overseer: ['overseer', 'overseer'],
  live: ['live', '在线'],
  gone: ['gone', '已离线'],
  goneBut: ['gone, says {state}', '已离线，记录为 {state}'],
  none: ['none', '无'],
} as const;

export const SOLR_SUMMARY_QUESTION_TEXTS = {
  overseer: ['Who is the overseer?', '谁是 overseer？'],
  waiting: ['What waits for the overseer?', 'Overseer 有多少积压？'],
  updates: ['Which shards take no updates?', '哪些分片无法写入？'],
  queries: ['Which shards answer no queries?', '哪些分片无法查询？'],
} as const;

const collection = ['Collection', '集合', 'mono'] as const;
const state = ['State', '状态', 'text'] as const;

export const SOLR_TABLE_TEXTS = {
  nodes: {
    key: 'nodes',
    title: ['Solr nodes', 'Solr 节点'],
    columns: {
      name: ['Name', '名称', 'mono'],
      state,
      ageMs: ['Registered for', '已注册', 'span'],
      leads: ['Leads', 'Leader 数', 'bar'],
      holds: ['Replicas', '副本数', 'bar'],
    },
  },
  shards: {
    key: 'shards',
    title: ['Shards', '分片'],
    subsets: { leaderless: ['No leader', '无 leader'], degraded: ['Degraded', '已降级'] },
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
    subsets: { down: ['Not active', '不活跃'] },
    columns: { core: ['Core', 'Core', 'mono'], on: ['On', '所在节点', 'mono'], type: ['Type', '类型', 'text'], state },
  },
  collections: {
    key: 'collections',
    title: ['Collections', '集合'],
    columns: {
      collection,
      config: ['Config set', '配置集', 'mono'],
      aliases: ['Aliases', '别名', 'mono'],
      shards: ['Shards', '分片数', 'number'],
    },
  },
} as const;

export const SOLR_ZNODE_DESCRIPTIONS: readonly LensNodeDescription[] = [
  ['', ['The root of a SolrCloud cluster, as ZK_HOST names it.', 'SolrCloud 集群的根节点，即 ZK_HOST 所指的位置。']],
  [
    'live_nodes/**',
    [
      'A Solr node is alive while it stands in live_nodes, whatever state.json says.',
      'Solr 节点在 live_nodes 中才算在线，与 state.json 的记录无关。',
    ],
  ],
  ['collections', ['One node for each collection.', '每个集合对应一个节点。']],
  [
    'collections/{name}',
    [
      'The collection {name}. Its shards and replicas stand in state.json.',
      '集合 {name}。其分片和副本记录在 state.json 中。',
    ],
  ],
  [
    'collections/{name}/state.json',
    [
      'Shards, replicas and leaders of {name}. Solr may overwrite an edit: use the Collections API.',
      '{name} 的分片、副本和 leader。手工修改可能被覆盖：请用 Collections API。',
    ],
  ],
  [
    'collections/*/state.json/*',
    [
      'Replica, version and state: Active, Down, Recovering or Failed; L is the leader. It overrides the JSON.',
      '副本、版本和状态：A 活跃，D 停止，R 恢复中，F 失败；L 为 leader。优先于 JSON。',
    ],
  ],
  [
    'collections/{name}/leaders/**',
    ['Where the leader of each shard of {name} registers.', '{name} 各分片的 leader 在此注册。'],
  ],
  [
    'collections/{name}/leader_elect/**',
    [
      'Replicas of {name} in line to lead their shard; the lowest number is first.',
      '{name} 的副本在此排队竞选 leader，序号最小者优先。',
    ],
  ],
  [
    'collections/{name}/terms/**',
    [
      'How current each replica of {name} is. Only one with the highest term may lead.',
      '{name} 各副本的新旧程度。只有 term 最高的才能成为 leader。',
    ],
  ],
  ['collections/{name}/counter', ['Numbers the replicas of {name}.', '为 {name} 的副本编号。']],
  [
    'collections/{name}/collectionprops.json',
    ['Properties of {name}, set by COLLECTIONPROP.', '{name} 的属性，由 COLLECTIONPROP 设置。'],
  ],
  [
    'configs/{name}/**',
    ['The config set {name}. Reload its collections after an edit.', '配置集 {name}。修改后请重新加载使用它的集合。'],
  ],
  ['configs', ['Config sets: schemas and solrconfig.xml.', '配置集：schema 和 solrconfig.xml。']],
  [
    'overseer_elect/leader',
    ['Names the overseer, which writes the cluster’s state.', '记录 overseer，集群状态由它写入。'],
  ],
  [
    'overseer_elect/**',
    ['Nodes in line to be overseer; the lowest number is first.', '排队竞选 overseer 的节点，序号最小者优先。'],
  ],
  [
    'overseer/*queue*/**',
    ['Work that waits for the overseer; nearly empty when all is well.', '等待 overseer 处理的任务，正常时几乎为空。'],
  ],
  [
    'overseer/**',
    [
      'The overseer’s work, and results of async requests, which DELETESTATUS clears.',
      'Overseer 的任务及异步请求的结果，后者可用 DELETESTATUS 清除。',
    ],
  ],
  [
    'security.json',
    [
      'Users, hashes of passwords and permissions. All nodes follow an edit at once.',
      '用户、密码哈希和权限。修改后所有节点立即生效。',
    ],
    'secret',
  ],
  ['aliases.json', ['Other names for collections.', '集合的别名。']],
  ['clusterprops.json', ['Properties of the cluster, such as urlScheme.', '集群属性，例如 urlScheme。']],
  ['clusterstate.json', ['The state of collections in the old, shared format.', '旧的共享格式的集合状态。']],
  [
    '{roles.json,node_roles}/**',
    ['Which nodes hold data, and which are preferred as overseer.', '哪些节点存放数据，哪些优先作为 overseer。'],
  ],
];
