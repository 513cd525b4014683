/** The findings of the ClickHouse lens. The product tests reproduce each confirmed finding with a real ClickHouse. */

import type { LensFindingTexts, RemediationStepTexts } from '../kit/report.ts';

const RESTART_REPLICA: RemediationStepTexts = [
  'Start the server of {replica}. If it is already running, reinitialize the table’s ZooKeeper state on that server.',
  '启动 {replica} 所在的服务器。如果它已在运行，请在该服务器上重新初始化此表的 ZooKeeper 状态。',
  'SYSTEM RESTART REPLICA {database:id}.{table:id}',
];
/**
 * The advice for removing a ClickHouse replica. Its SQL uses FROM TABLE instead of FROM ZKPATH, because older
 * ClickHouse releases reject FROM ZKPATH on any server that has the table.
 */
const DROP_REPLICA: RemediationStepTexts = [
  'Only if {replica} will never return, run this on the server of {peer}. It deletes the znodes of {replica}. Rows that only {replica} has are never replicated.',
  '仅当 {replica} 永久下线时，才在 {peer} 所在的服务器上执行此语句。它会删除 {replica} 的节点，仅存于 {replica} 的数据将不再被复制。',
  'SYSTEM DROP REPLICA {replica:string} FROM TABLE {peerDatabase:id}.{peerTable:id}',
  'destructive',
];
const INSPECT_QUEUE: RemediationStepTexts = [
  'To see why the entries are waiting, run this on the server of {replica}.',
  '在 {replica} 所在的服务器上执行此语句，查看等待的原因。',
  'SELECT type, num_tries, last_exception, postpone_reason FROM system.replication_queue WHERE database = {database:string} AND table = {table:string}',
];

export const CLICKHOUSE_FINDING_TEXTS = {
  noTables: {
    tone: 'note',
    confidence: 'confirmed',
    title: ['No replicated table has its znodes here', '这里没有任何复制表的节点'],
    text: [
      'If tables are read-only, their metadata is lost or is stored at another path.',
      '如果有表处于只读状态，说明其元数据已丢失或位于其他路径。',
    ],
    steps: [
      [
        'List the read-only tables and their paths on a server.',
        '在服务器上列出只读的表及其路径。',
        'SELECT database, table, zookeeper_path FROM system.replicas WHERE is_readonly',
      ],
      [
        'If the server uses the right ensemble and a path is gone, SYSTEM RESTORE REPLICA recreates it from the local data (ClickHouse 21.7 or later).',
        '如果服务器连接的集群正确而路径已不存在，可用 SYSTEM RESTORE REPLICA 根据本地数据重建（需要 ClickHouse 21.7 或更高版本）。',
      ],
    ],
  },
  metadataMissing: {
    tone: 'wrong',
    confidence: 'confirmed',
    title: ['Metadata of {names} is missing in ZooKeeper', '{names} 在 ZooKeeper 中的元数据缺失'],
    text: [
      'Missing below {path}: {lacks}. Unless it is being dropped, the table will be read-only or fail to load after a restart. Its data on disk is not affected. Do not create the znodes manually.',
      '{path} 下缺少 {lacks}。除非该表正在被删除，否则它在重启后会变为只读或无法加载。磁盘上的数据不受影响。请勿手动创建这些节点。',
    ],
    steps: [
      [
        'On the server of {replica}, delete the replica’s remaining znodes. If the missing znodes belong to the table itself, do this for every replica. Pending replication tasks are lost.',
        '在 {replica} 所在的服务器上删除该副本残留的节点。如果缺失的是表本身的节点，请对每个副本都执行一次。尚未完成的复制任务会丢失。',
        'DETACH TABLE {database:id}.{table:id}; SYSTEM DROP REPLICA {replica:string} FROM ZKPATH {zkPath:string}',
        'destructive',
      ],
      [
        'Then recreate the znodes on the same servers (ClickHouse 21.7 or later). Start with the replica that has the most complete data: the others move their parts to detached/ and copy that replica.',
        '然后在这些服务器上重建节点（需要 ClickHouse 21.7 或更高版本）。请从数据最完整的副本开始：其他副本会把自己的 part 移到 detached/，再从该副本复制。',
        'ATTACH TABLE {database:id}.{table:id}; SYSTEM RESTORE REPLICA {database:id}.{table:id}',
        'destructive',
      ],
    ],
  },
  abandoned: {
    tone: 'wrong',
    confidence: 'confirmed',
    title: ['{names} has no active replica | {names} have no active replica', '{names} 没有活跃的副本'],
    text: [
      'No server accepts inserts into {name}: its servers are down or have lost their ZooKeeper sessions. A table that is detached or was just dropped looks the same.',
      '没有服务器能接受对 {name} 的写入：其服务器已宕机或丢失了 ZooKeeper 会话。已 DETACH 或刚被删除的表也会如此显示。',
    ],
    steps: [RESTART_REPLICA],
  },
  inactive: {
    tone: 'wrong',
    confidence: 'confirmed',
    title: ['Replica {names} is not active | Replicas {names} are not active', '副本 {names} 不活跃'],
    text: [
      '{replica} has not read the replication log for at least {age}. Its server is down, or the table is read-only or detached there.',
      '{replica} 至少已有 {age}未读取复制日志。其服务器已宕机，或该表在其上为只读或已被 DETACH。',
    ],
    steps: [RESTART_REPLICA, DROP_REPLICA],
  },
  maybeRestarting: {
    tone: 'note',
    confidence: 'unknown',
    title: [
      'Replica {names} is restarting or down | Replicas {names} are restarting or down',
      '副本 {names} 正在重启或已宕机',
    ],
    text: [
      'The znodes do not show how long {replica} has been inactive. This becomes an error when it has missed a write for 5 minutes.',
      '无法从节点得知 {replica} 已不活跃多久。当它错过某次写入达 5 分钟时，此项会变为错误。',
    ],
    steps: [RESTART_REPLICA],
  },
  lost: {
    tone: 'wrong',
    confidence: 'confirmed',
    title: ['Replica {names} is marked as lost | Replicas {names} are marked as lost', '副本 {names} 被标记为丢失'],
    text: [
      'The replication log no longer has the entries that {replica} missed. When it starts, it clones a healthy replica.',
      '复制日志已不包含 {replica} 错过的条目。它启动后会克隆一个健康的副本。',
    ],
    steps: [
      [
        'Start the server of {replica}. Do not set is_lost to 0: the replica would silently miss parts.',
        '启动 {replica} 所在的服务器。请勿把 is_lost 改为 0，否则该副本会缺少数据且不报错。',
      ],
      DROP_REPLICA,
    ],
  },
  cloning: {
    tone: 'note',
    title: [
      'Replica {names} is cloning another replica | Replicas {names} are cloning other replicas',
      '副本 {names} 正在克隆其他副本',
    ],
    text: [
      'This is normal for a new replica, and for one that returns after it was marked as lost. If it persists, check the server log of {replica}.',
      '对于新副本或被标记为丢失后重新上线的副本，这是正常的。如果一直如此，请查看 {replica} 的服务器日志。',
    ],
  },
  behind: {
    tone: 'risky',
    confidence: 'confirmed',
    title: ['Replica {names} is behind | Replicas {names} are behind', '副本 {names} 落后'],
    text: [
      'Pending entries on {replica}: {backlog}.{oldest} Queries on this replica may miss recent rows.',
      '{replica} 还有 {backlog} 条待处理。{oldest}在该副本上查询可能读不到最新数据。',
    ],
    steps: [INSPECT_QUEUE],
  },
  catchingUp: {
    tone: 'note',
    confidence: 'confirmed',
    title: ['Replica {names} has a backlog | Replicas {names} have a backlog', '副本 {names} 有积压'],
    text: [
      'Pending entries on {replica}: {backlog}. This is normal under heavy load and after a restart.',
      '{replica} 还有 {backlog} 条待处理。在高负载下或重启之后，这是正常的。',
    ],
    steps: [INSPECT_QUEUE],
  },
  longLog: {
    tone: 'risky',
    confidence: 'confirmed',
    title: [
      'The log of {name} has {log} entries | The logs of {names} are very long',
      '{names} 的复制日志过长（{log} 条）',
    ],
    text: [
      'Each entry is a znode. ClickHouse keeps the entries that a replica has not copied, up to max_replicated_logs_to_keep for an inactive replica.',
      '每个条目都是一个 znode。ClickHouse 会保留副本尚未复制的条目；对于不活跃的副本，最多保留 max_replicated_logs_to_keep 条。',
    ],
    steps: [
      [
        'Start or repair the replica that is furthest behind, {replica}. ClickHouse then trims the log automatically.',
        '启动或修复落后最多的副本 {replica}。之后 ClickHouse 会自动清理日志。',
      ],
    ],
  },
  manyParts: {
    tone: 'risky',
    confidence: 'confirmed',
    title: ['{name} has {parts} parts | {names} have very many parts', '{names} 的 part 过多（{parts} 个）'],
    text: [
      'Each part needs a znode for each replica. Insert in larger batches, or use fewer partitions.',
      '每个 part 在每个副本下都需要一个 znode。请加大写入批次或减少分区。',
    ],
  },
  manyPartitions: {
    tone: 'note',
    confidence: 'confirmed',
    title: [
      '{name} has had {partitions} partitions | {names} have had very many partitions',
      '{names} 累计的分区过多（{partitions} 个）',
    ],
    text: [
      'Each partition keeps a znode in block_numbers, even after it is dropped. Consider a coarser partition key, such as by month.',
      '每个分区在 block_numbers 下都有一个 znode，删除分区后仍会保留。建议使用更粗的分区键，例如按月分区。',
    ],
  },
  oldMutation: {
    tone: 'risky',
    title: [
      'A mutation of {database}.{table} is unfinished after {age} | {n} mutations are unfinished after more than a day',
      '{n} 个 mutation 超过一天仍未完成',
    ],
    text: [
      'Mutation {name} is waiting for {waits}, and it delays later mutations of {database}.{table}. It may be failing or very large, or the replica may be down.',
      'Mutation {name} 正在等待 {waits}，并会推迟 {database}.{table} 之后的 mutation。它可能一直失败、数据量很大，或该副本已宕机。',
    ],
    steps: [
      [
        'Check its progress on that replica.',
        '在该副本上查看其进度。',
        'SELECT * FROM system.mutations WHERE NOT is_done',
      ],
    ],
  },
  ddlWaits: {
    tone: 'risky',
    confidence: 'confirmed',
    title: [
      'An ON CLUSTER query is waiting for {waits} | {n} ON CLUSTER queries are waiting, the oldest for {waits}',
      '{n} 个 ON CLUSTER 查询正在等待 {waits}',
    ],
    text: [
      '{name} is unfinished after {age}. The host is down, is still running this or an earlier query, or does not recognise that address as its own.',
      '{name} 已有 {age}未完成。该主机已宕机、仍在执行此查询或更早的查询，或未将该地址识别为自己。',
    ],
    steps: [
      [
        'If the host is running, check there that its own row has is_local = 1.',
        '如果该主机正在运行，请在其上确认它自己那一行的 is_local 为 1。',
        'SELECT cluster, host_name, port, is_local FROM system.clusters',
      ],
    ],
  },
  ddlFailed: {
    tone: 'risky',
    confidence: 'confirmed',
    title: [
      'An ON CLUSTER query failed on some hosts | {n} ON CLUSTER queries failed on some hosts',
      '{n} 个 ON CLUSTER 查询在部分主机上失败',
    ],
    text: [
      '{name} failed on {hosts} but succeeded elsewhere, so the schemas may differ. The error message is in that host’s znode below finished.',
      '{name} 在 {hosts} 上失败，但在其他主机上成功，因此表结构可能不一致。错误信息在 finished 下该主机的节点中。',
    ],
  },
} as const satisfies Record<string, LensFindingTexts>;
