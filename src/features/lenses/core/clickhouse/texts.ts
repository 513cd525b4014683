/** The labels of the ClickHouse lens. */

export const CLICKHOUSE_LABELS = {
  hasTables: ['replicated tables', '包含复制表'],
  hasQueue: ['distributed DDL queue', '分布式 DDL 队列'],
  away: [
    '{n} of {total} replicas is inactive | {n} of {total} replicas are inactive',
    '{total} 个副本中有 {n} 个处于非活跃状态',
  ],
  allActive: ['{n} replica is active | {n} replicas are active', '{n} 个副本处于活跃状态'],
  behindBy: ['{name}, with {n} pending entry | {name}, with {n} pending entries', '{name}，积压 {n} 个任务'],
  nodes: [
    '{name}, with {n} znode (log, blocks, partitions, parts and queues) | {name}, with {n} znodes (log, blocks, partitions, parts and queues)',
    '{name}，共占用 {n} 个节点（日志、去重块、分区、part 和队列）',
  ],
  oldest: [' The oldest entry, “{action}”, has been waiting for {age}.', '最早的任务“{action}”已等待 {age}。'],
  active: ['active', '活跃'],
  inactive: ['inactive', '非活跃'],
  lost: ['lost', '已丢失'],
  cloning: ['cloning', '克隆中'],
  behind: ['lagging', '有延迟'],
} as const;

export const CLICKHOUSE_DIAGNOSTIC_QUESTIONS = {
  readOnly: ['Which replicas are down or read-only?', '哪些副本宕机或只读？'],
  behind: ['Which replica has the largest lag?', '哪个副本的同步延迟最大？'],
  largest: ['Which table has the most znodes?', '哪张表占用的节点最多？'],
  ddl: ['Which hosts have unfinished ON CLUSTER queries?', '哪些主机尚未完成 ON CLUSTER 查询？'],
} as const;

const table = ['Table', '表', 'mono'] as const;
const waitsFor = ['Waiting for', '尚未完成的主机', 'mono'] as const;
const ageMs = ['Age', '存在时长', 'span'] as const;

export const CLICKHOUSE_UI_TABLE_HEADINGS = {
  tables: {
    key: 'tables',
    title: ['Tables', '表'],
    columns: {
      table,
      replicas: ['Replicas', '副本', 'copies'],
      log: ['Log entries', '日志条数', 'number'],
      partitions: ['Partitions', '分区数', 'number'],
      nodes: ['Znodes', '节点数', 'bar'],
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
      toCopy: ['Log lag (entries)', '未拉取日志数', 'number'],
      queued: ['Queue size', '队列长度', 'number'],
      oldestMs: ['Oldest entry age', '最长等待时间', 'span'],
      parts: ['Parts', 'Part 数', 'number'],
    },
    subsets: { inactive: ['Inactive', '非活跃'], behind: ['Lagging', '有延迟'] },
  },
  mutations: {
    key: 'mutations',
    title: ['Oldest unfinished mutations', '最早的未完成 mutation'],
    columns: { table, command: ['Command', '命令', 'mono'], waitsFor, ageMs },
  },
  ddl: {
    key: 'ddl',
    title: ['Recent ON CLUSTER queries', '最近的 ON CLUSTER 查询'],
    columns: {
      query: ['Query', '查询', 'mono'],
      hosts: ['Hosts', '主机数', 'number'],
      waitsFor,
      failedOn: ['Failed hosts', '失败的主机', 'mono'],
      ageMs,
    },
    subsets: { waiting: ['Waiting', '等待中'], failed: ['Failed', '失败'] },
  },
} as const;
