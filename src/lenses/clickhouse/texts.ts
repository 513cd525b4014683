/** The words of the ClickHouse lens. */

export const WORDS = {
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
  oldest: [' The oldest, “{action}”, has waited for {age}.', '最早的一条“{action}”已等待 {age}。'],
  active: ['active', '活跃'],
  inactive: ['not active', '不活跃'],
  lost: ['lost', '已丢失'],
  behind: ['behind', '落后'],
} as const;

export const QUESTIONS = {
  readOnly: ['What is down or read-only?', '哪些副本宕机或只读？'],
  behind: ['Who is furthest behind?', '哪个副本落后最多？'],
  largest: ['Which table has most znodes?', '哪张表的 znode 最多？'],
  ddl: ['Whom does ON CLUSTER wait for?', 'ON CLUSTER 在等哪些主机？'],
} as const;

const table = ['Table', '表', 'mono'] as const;
const waitsFor = ['Waits for', '等待', 'mono'] as const;
const ageMs = ['Age', '已存在', 'span'] as const;

export const TABLES = {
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

const DROP_REPLICA = [
  'Only if {replica} is gone for good: drop it, on another server. That removes its nodes, and no data on disks.',
  '仅当 {replica} 永久下线时：在另一台服务器上移除它。这只删除其节点，不动磁盘数据。',
  'SYSTEM DROP REPLICA {replica:string} FROM ZKPATH {zkPath:string}',
] as const;

export const FINDINGS = {
  noTables: {
    tone: 'note',
    title: ['No replicated table has its nodes here', '这里没有任何复制表的节点'],
    text: [
      'If tables are read-only, their metadata is lost or lies at another path.',
      '若有表处于只读状态，则其元数据已丢失或位于其他路径。',
    ],
    steps: [
      [
        'Ask a server where it looks.',
        '查询服务器使用的路径。',
        'SELECT database, table, zookeeper_path FROM system.replicas WHERE is_readonly',
      ],
      [
        'If that path is gone, SYSTEM RESTORE REPLICA writes it anew from the disk (since 21.7).',
        '若该路径已不存在，可用 SYSTEM RESTORE REPLICA 从磁盘重建（21.7 起）。',
      ],
    ],
  },
  metadataMissing: {
    tone: 'wrong',
    title: ['Metadata of {names} is missing in ZooKeeper', '{names} 在 ZooKeeper 中的元数据缺失'],
    text: [
      'Missing below {path}: {lacks}. Such a table starts in read-only mode; the data on disk is untouched.',
      '{path} 下缺少 {lacks}。这样的表会以只读模式启动；磁盘数据不受影响。',
    ],
    steps: [
      [
        'Do not make the nodes by hand. Detach the table, remove what is left with SYSTEM DROP REPLICA, attach it, and have them written anew (since 21.7).',
        '不要手工创建节点。先 DETACH 该表，用 SYSTEM DROP REPLICA 清除残留，再 ATTACH 并重建元数据（21.7 起）。',
        'SYSTEM RESTORE REPLICA {database:id}.{table:id}',
      ],
    ],
  },
  inactive: {
    tone: 'wrong',
    title: ['Replica {names} is not active | Replicas {names} are not active', '副本 {names} 不活跃'],
    text: [
      'Its server is down, or has no session and holds the table read-only. The log is kept for it meanwhile.',
      '其服务器已宕机，或因没有会话而使表只读。在此期间日志会为它保留。',
    ],
    steps: [
      [
        'Start {replica}. If it runs, have it join again, there.',
        '启动 {replica}。若它在运行，在其上执行以下命令重新加入。',
        'SYSTEM RESTART REPLICA {database:id}.{table:id}',
      ],
      DROP_REPLICA,
    ],
  },
  lost: {
    tone: 'wrong',
    title: ['Replica {names} is marked as lost | Replicas {names} are marked as lost', '副本 {names} 被标记为丢失'],
    text: [
      'The log no longer has what it missed. When it starts, it clones a healthy replica.',
      '日志已不包含它错过的内容。启动后它会克隆一个健康的副本。',
    ],
    steps: [
      [
        'Start {replica}. Leave is_lost as it is: with 0 it would silently miss parts.',
        '启动 {replica}。不要修改 is_lost：改为 0 会悄悄漏掉数据。',
      ],
      DROP_REPLICA,
    ],
  },
  abandoned: {
    tone: 'risky',
    title: ['{names} has no active replica | {names} have no active replica', '{names} 没有活跃的副本'],
    text: [
      'All its servers are down, or it is left over: then a new table at this path fails with “Replica already exists”.',
      '其服务器全部宕机，或它只是残留：那么在此路径建表会报“Replica already exists”。',
    ],
    steps: [DROP_REPLICA],
  },
  behind: {
    tone: 'risky',
    title: ['Replica {names} is behind | Replicas {names} are behind', '副本 {names} 落后'],
    text: [
      'Entries that {replica} has still to do: {lag}.{oldest} Queries there may miss new rows.',
      '{replica} 还有 {lag} 条待处理。{oldest}在其上查询可能读不到新数据。',
    ],
    steps: [
      [
        'Ask {replica} why it waits.',
        '在 {replica} 上查询等待的原因。',
        'SELECT type, num_tries, last_exception, postpone_reason FROM system.replication_queue WHERE database = {database:string} AND table = {table:string}',
      ],
    ],
  },
  longLog: {
    tone: 'risky',
    title: [
      'The log of {name} has {log} entries | The logs of {names} are very long',
      '{names} 的复制日志过长（{log} 条）',
    ],
    text: [
      'Entries are kept until every replica has copied them, and {replica} is furthest behind.',
      '所有副本都复制后条目才会清理，而 {replica} 落后最多。',
    ],
    steps: [
      [
        'Bring {replica} back; ClickHouse then cleans the log by itself.',
        '恢复 {replica}，ClickHouse 随后会自动清理日志。',
      ],
      DROP_REPLICA,
    ],
  },
  manyParts: {
    tone: 'risky',
    title: ['{name} has {parts} parts | {names} have very many parts', '{names} 的 part 过多（{parts} 个）'],
    text: [
      'Each is a znode for each replica. Insert in larger batches, or use fewer partitions.',
      '每个 part 在每个副本下都是一个 znode。请加大写入批次或减少分区。',
    ],
  },
  manyPartitions: {
    tone: 'note',
    title: [
      '{name} has had {partitions} partitions | {names} have had very many partitions',
      '{names} 累计的分区过多（{partitions} 个）',
    ],
    text: [
      'Each keeps a znode in block_numbers, even when it is dropped, and has parts of its own. Partition by month rather than by day.',
      '每个分区在 block_numbers 下都有一个 znode（删除分区后仍保留），并有各自的 part。建议按月而非按天分区。',
    ],
  },
  oldMutation: {
    tone: 'risky',
    title: [
      'A mutation of {database}.{table} is not done after {age} | {n} mutations are not done after more than a day',
      '{n} 个 mutation 超过一天仍未完成',
    ],
    text: [
      '{name} waits for {waits}, and later ones of {database}.{table} wait behind it.',
      '{name} 在等待 {waits}，{database}.{table} 之后的 mutation 都排在它后面。',
    ],
    steps: [
      ['Ask that replica why.', '在该副本上查询原因。', 'SELECT * FROM system.mutations WHERE NOT is_done'],
      [
        'If it can never succeed, end it. Parts that it has changed stay changed.',
        '若它不可能成功，可终止它。已修改的 part 不会回滚。',
        'KILL MUTATION WHERE database = {database:string} AND table = {table:string} AND mutation_id = {name:string}',
      ],
    ],
  },
  ddlWaits: {
    tone: 'risky',
    title: [
      'An ON CLUSTER query waits for {waits} | {n} ON CLUSTER queries wait, the oldest for {waits}',
      '{n} 个 ON CLUSTER 查询在等待 {waits}',
    ],
    text: [
      'No answer to {name} for {age}: the host is down, busy with an earlier query, or does not know itself by that name.',
      '{name} 已有 {age}没有响应：主机宕机、忙于之前的查询，或不认为该名称是自己。',
    ],
    steps: [
      [
        'On that host, its own row must have is_local = 1.',
        '在该主机上，它自己那一行的 is_local 必须为 1。',
        'SELECT cluster, host_name, port, is_local FROM system.clusters',
      ],
    ],
  },
  ddlFailed: {
    tone: 'risky',
    title: [
      'An ON CLUSTER query failed on some hosts | {n} ON CLUSTER queries failed on some hosts',
      '{n} 个 ON CLUSTER 查询在部分主机上失败',
    ],
    text: [
      '{name} failed on {hosts}: schemas may differ now. The message stands in the host’s node below finished.',
      '{name} 在 {hosts} 上失败，表结构可能已不一致。错误信息在 finished 下该主机的节点中。',
    ],
  },
} as const;
