/** Describes the purpose of each of ClickHouse's znodes. */

import type { DisplayFieldPairs } from '../kit/fields.ts';
import type { LensNodeDescription } from '../kit/lens.ts';
import type { LensZnodeWithData } from '../kit/tree.ts';
import { describeReplicationLogEntry, decodeClickHouseHostName, parseDdlHosts, getClickHouseField } from './entries.ts';

const getEntryFields = ({ text }: LensZnodeWithData): DisplayFieldPairs => [
  ['action', describeReplicationLogEntry(text)],
  ['source replica', getClickHouseField(text, 'source replica')],
];

export const CLICKHOUSE_NODE_DESCRIPTIONS: readonly LensNodeDescription[] = [
  [
    '',
    [
      'ClickHouse stores the metadata of its replicated tables here. The table data is on the disks of the ClickHouse servers.',
      '存放 ClickHouse 复制表的元数据。表数据保存在各 ClickHouse 服务器的磁盘上。',
    ],
  ],
  [
    '**/query-*/finished/*',
    [
      'The result of an ON CLUSTER query on this host. The data is 0 on success, and otherwise the error code and message.',
      'ON CLUSTER 查询在该主机上的执行结果。成功时为 0，失败时为错误码和错误信息。',
    ],
  ],
  ['**/query-*/finished', ['The hosts that have finished this query.', '已执行完此查询的主机。']],
  ['**/query-*/active', ['The hosts that are running this query.', '正在执行此查询的主机。']],
  [
    '**/ddl/query-*',
    [
      'An ON CLUSTER query. Each listed host runs the query and writes its result under the child znode “finished”.',
      '一条 ON CLUSTER 查询。各主机执行后，会把结果写入 finished 子节点下。',
    ],
    ({ text }) => [['hosts', parseDdlHosts(text).map(decodeClickHouseHostName).join(', ')]],
  ],
  [
    'task_queue/**',
    [
      'The queue of ON CLUSTER queries (distributed DDL). ClickHouse removes old queries automatically.',
      'ON CLUSTER 查询（分布式 DDL）的任务队列。ClickHouse 会自动清理旧任务。',
    ],
  ],
  [
    '**/replicas/{replica}/is_active',
    [
      'This znode exists while replica {replica} has a ZooKeeper session. If the znode is missing, the table is read-only on that replica.',
      '该节点仅在副本 {replica} 的会话有效时存在。节点消失后，此副本上的表变为只读。',
    ],
  ],
  [
    '**/replicas/{replica}/is_lost',
    [
      'A value of 1 means that replica {replica} must clone another replica. Either the replica is new, or the log no longer contains the entries that it missed.',
      '值为 1 表示副本 {replica} 需要从其他副本克隆数据，原因是该副本刚刚创建，或未同步的日志已被清理。',
    ],
  ],
  [
    '**/replicas/{replica}/host',
    [
      'The address from which other replicas fetch the data parts of replica {replica}.',
      '副本 {replica} 的地址，其他副本从该地址拉取 part。',
    ],
  ],
  [
    '**/replicas/{replica}/log_pointer',
    [
      'The number of the next log entry that replica {replica} will copy into its queue. If you increase this number, the replica misses data.',
      '副本 {replica} 将要拉取的下一条日志的编号。调大该值会导致副本缺失数据。',
    ],
  ],
  [
    '**/replicas/{replica}/mutation_pointer',
    ['The last mutation that replica {replica} has finished.', '副本 {replica} 最近完成的 mutation。'],
  ],
  [
    '**/replicas/{replica}/queue/*',
    [
      'A pending replication task of replica {replica}. Even if you delete this znode, the server keeps the task in memory until you run SYSTEM RESTART REPLICA.',
      '副本 {replica} 待执行的同步任务。即使删除此节点，该任务仍会保留在服务器内存中，直到执行 SYSTEM RESTART REPLICA。',
    ],
    getEntryFields,
  ],
  [
    '**/replicas/{replica}/queue',
    [
      'The replication queue of {replica}. It contains the tasks that the replica has copied from the log but not yet finished.',
      '副本 {replica} 的同步队列，存放已从日志拉取但尚未完成的任务。',
    ],
  ],
  [
    '**/replicas/{replica}/parts/{part}',
    [
      'This znode shows that replica {replica} has the data part {part} on disk.',
      '表示副本 {replica} 的磁盘上存有 part {part}。',
    ],
  ],
  [
    '**/parts/{part}/{checksums,columns}',
    [
      'The metadata of data part {part}. The replicas compare this metadata to verify that their copies are identical.',
      'part {part} 的元数据，用于校验各副本上的该 part 是否一致。',
    ],
  ],
  [
    '**/replicas/{replica}/parts',
    ['The data parts that replica {replica} has on disk.', '副本 {replica} 磁盘上的 part 列表。'],
  ],
  [
    '**/replicas/{replica}/flags',
    [
      'If a child znode named force_restore_data exists, replica {replica} starts even if its local data does not match ZooKeeper.',
      '如果存在子节点 force_restore_data，即使本地数据与 ZooKeeper 中的记录不一致，副本 {replica} 也会启动。',
    ],
  ],
  [
    '**/replicas/{replica}/*_insert_time',
    [
      'A Unix timestamp in seconds, which ClickHouse uses to calculate the replication delay of {replica}.',
      'Unix 时间戳（秒），用于计算副本 {replica} 的同步延迟。',
    ],
  ],
  [
    '**/replicas/{replica}/{metadata,columns,metadata_version}',
    ['The table schema that replica {replica} currently uses.', '副本 {replica} 当前使用的表结构。'],
  ],
  [
    '**/replicas/{replica}',
    [
      'The metadata of replica {replica}. To remove a decommissioned replica, use SYSTEM DROP REPLICA.',
      '副本 {replica} 的元数据。如需移除已下线的副本，请使用 SYSTEM DROP REPLICA。',
    ],
  ],
  ['**/replicas', ['All replicas of this table, including inactive replicas.', '此表的所有副本，包括非活跃的副本。']],
  [
    '**/log/log-*',
    [
      'A replication log entry. Each replica copies the entry into its own queue.',
      '一条复制日志。每个副本都会将该日志拉取到各自的队列中。',
    ],
    getEntryFields,
  ],
  [
    '**/log',
    [
      'The replication log. ClickHouse keeps each entry until all replicas have copied it. ClickHouse does not wait for replicas that are marked as lost.',
      '复制日志。所有未标记为丢失的副本都拉取之后，日志才会被清理。',
    ],
  ],
  [
    '**/mutations/*',
    [
      'A mutation, which is an ALTER query that rewrites data parts. KILL MUTATION cancels the mutation, but does not restore the parts that were already changed.',
      '一个 mutation，即会重写 part 的 ALTER 操作。可用 KILL MUTATION 终止，但已修改的 part 不会回滚。',
    ],
  ],
  ['**/mutations', ['The mutations of this table, in order of creation.', '此表的 mutation 列表，按创建顺序排列。']],
  [
    '**/{blocks,async_blocks}/*',
    [
      'The hash of a recently inserted block. ClickHouse uses the hash to skip duplicate inserts.',
      '最近写入的数据块的哈希值，用于写入去重。',
    ],
  ],
  [
    '**/{blocks,async_blocks}',
    [
      'The hashes of recently inserted blocks. The deduplication window determines how many hashes are kept.',
      '最近写入的数据块的哈希值，保留数量由去重窗口决定。',
    ],
  ],
  [
    '**/block_numbers/{partition}',
    [
      'The block number counter of partition {partition}. This znode looks empty, but deleting it resets the block numbers.',
      '分区 {partition} 的数据块编号计数器。该节点看似为空，但删除后编号会被重置。',
    ],
  ],
  ['**/*block_numbers', ['Contains one block number counter for each partition.', '各分区的数据块编号计数器。']],
  [
    '**/leader_election*',
    ['Determines which replicas can schedule merges.', '记录哪些副本可以发起合并（merge）任务。'],
  ],
  ['**/quorum/*', ['The status of inserts that use insert_quorum.', '启用了 insert_quorum 的写入操作的状态。']],
  ['**/quorum', ['The status of inserts that use insert_quorum.', '启用了 insert_quorum 的写入操作的状态。']],
  ['**/temp', ['Ephemeral znodes for inserts that are in progress.', '存放写入过程中使用的临时节点。']],
  [
    '**/{metadata,columns}',
    [
      'The table schema, which must be the same on all replicas. Change the schema only with ALTER TABLE.',
      '表结构，所有副本必须保持一致。如需修改，请务必使用 ALTER TABLE。',
    ],
  ],
  [
    'tables/**',
    [
      'This znode is one level of the ZooKeeper path of a ReplicatedMergeTree table. The path is specified in CREATE TABLE.',
      '创建 ReplicatedMergeTree 表时需要指定 ZooKeeper 路径，该节点是路径中的一级。',
    ],
  ],
];
