/** The labels of the ClickHouse lens. */

export const CLICKHOUSE_LABELS = {
  hasTables: ['replicated tables', '复制表'],
  hasQueue: ['a queue of ON CLUSTER queries', 'ON CLUSTER 查询队列'],
  away: [
    '{n} of {total} replicas is not active | {n} of {total} replicas are not active',
    '{total} 个副本中有 {n} 个不活跃',
  ],
  allActive: ['{n} replica is active | {n} replicas are active', '{n} 个副本处于活跃状态'],
  behindBy: ['{name}, by {n} entry | {name}, by {n} entries', '{name}，落后 {n} 条'],
  nodes: [
    '{name}: {n} in log, blocks, partitions, parts and queues',
    '{name}：日志、去重块、分区、part 和队列共 {n} 个',
  ],
  oldest: [' The oldest, “{action}”, has been waiting for {age}.', '最早的一条“{action}”已等待 {age}。'],
  active: ['active', '活跃'],
  inactive: ['not active', '不活跃'],
  lost: ['lost', '已丢失'],
  cloning: ['cloning', '克隆中'],
  behind: ['behind', '落后'],
} as const;

export const CLICKHOUSE_DIAGNOSTIC_QUESTIONS = {
  readOnly: ['Which replicas are down or read-only?', '哪些副本宕机或只读？'],
  behind: ['Which replica is furthest behind?', '哪个副本落后最多？'],
  largest: ['Which table has the most znodes?', '哪张表的 znode 最多？'],
  ddl: ['Which hosts is ON CLUSTER waiting for?', 'ON CLUSTER 在等哪些主机？'],
} as const;

const table = ['Table', '表', 'mono'] as const;
const waitsFor = ['Waits for', '等待', 'mono'] as const;
const ageMs = ['Age', '已存在', 'span'] as const;

export const CLICKHOUSE_UI_TABLE_HEADINGS = {
  tables: {
    key: 'tables',
    title: ['Tables', '表'],
    columns: {
      table,
      replicas: ['Replicas', '副本', 'copies'],
      log: ['Log', '日志', 'number'],
      partitions: ['Partitions', '分区数', 'number'],
      nodes: ['Znodes', 'Znode 数', 'bar'],
    },
  },
  replicas: {
    key: 'replicas',
    title: ['Replicas', '副本'],
    columns: {
      table,
      replica: ['Replica', '副本', 'mono'],
      state: ['State', '状态', 'text'],
      host: ['Host', '主机', 'mono'],
      toCopy: ['Behind log', '落后日志', 'number'],
      queued: ['Queue', '队列', 'number'],
      oldestMs: ['Oldest', '最久等待', 'span'],
      parts: ['Parts', 'Part 数', 'number'],
    },
    subsets: { inactive: ['Not active', '不活跃'], behind: ['Behind', '落后'] },
  },
  mutations: {
    key: 'mutations',
    title: ['Oldest unfinished mutations', '最早的未完成 mutation'],
    columns: { table, command: ['Command', '命令', 'mono'], waitsFor, ageMs },
  },
  ddl: {
    key: 'ddl',
    title: ['Newest ON CLUSTER queries', '最近的 ON CLUSTER 查询'],
    columns: {
      query: ['Query', '查询', 'mono'],
      hosts: ['Hosts', '主机数', 'number'],
      waitsFor,
      failedOn: ['Failed on', '失败于', 'mono'],
      ageMs,
    },
    subsets: { waiting: ['Waiting', '等待中'], failed: ['Failed', '失败'] },
  },
} as const;
