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
      'Where ClickHouse coordinates its replicated tables. The rows themselves are on the servers’ disks.',
      'ClickHouse 在此协调复制表。数据本身在各服务器的磁盘上。',
    ],
  ],
  [
    '**/query-*/finished/*',
    ['This host’s result: 0, or the code and message of its error.', '该主机的执行结果：0，或错误码及错误信息。'],
  ],
  ['**/query-*/finished', ['The hosts that have finished this query.', '已执行完此查询的主机。']],
  ['**/query-*/active', ['The hosts that are running this query.', '正在执行此查询的主机。']],
  [
    '**/ddl/query-*',
    [
      'An ON CLUSTER query. Each of its hosts runs it and writes its result below finished.',
      '一条 ON CLUSTER 查询。各主机执行后在 finished 下写入结果。',
    ],
    ({ text }) => [['hosts', parseDdlHosts(text).map(decodeClickHouseHostName).join(', ')]],
  ],
  [
    'task_queue/**',
    [
      'The queue of ON CLUSTER queries. ClickHouse removes old ones automatically.',
      'ON CLUSTER 查询队列。ClickHouse 会自动清理旧的查询。',
    ],
  ],
  [
    '**/replicas/{replica}/is_active',
    [
      'Exists while {replica} has a session. Without it, the table is read-only there.',
      '{replica} 持有会话时存在。没有它，该副本上的表为只读。',
    ],
  ],
  [
    '**/replicas/{replica}/is_lost',
    [
      '1 means that {replica} must clone another replica, because it is new or the log no longer has the entries that it missed.',
      '为 1 表示 {replica} 必须克隆其他副本：它是新副本，或日志已不含它错过的条目。',
    ],
  ],
  [
    '**/replicas/{replica}/host',
    ['Where other replicas fetch parts from {replica}.', '其他副本从 {replica} 拉取 part 的地址。'],
  ],
  [
    '**/replicas/{replica}/log_pointer',
    [
      'The next entry of the log that {replica} copies into its queue. Raising it skips data.',
      '{replica} 下一条要复制到队列的日志编号。调大它会漏掉数据。',
    ],
  ],
  [
    '**/replicas/{replica}/mutation_pointer',
    ['The last mutation that {replica} has finished.', '{replica} 最后完成的 mutation。'],
  ],
  [
    '**/replicas/{replica}/queue/*',
    [
      'A pending task of {replica}. The server keeps a copy in memory until SYSTEM RESTART REPLICA.',
      '{replica} 尚未完成的任务。在 SYSTEM RESTART REPLICA 之前，内存中仍有一份。',
    ],
    getEntryFields,
  ],
  [
    '**/replicas/{replica}/queue',
    [
      'The tasks that {replica} has copied from the log and not yet finished.',
      '{replica} 已从日志复制但尚未完成的任务。',
    ],
  ],
  [
    '**/replicas/{replica}/parts/{part}',
    ['{replica} has the part {part} on its disk.', '{replica} 的磁盘上有 part {part}。'],
  ],
  [
    '**/parts/{part}/{checksums,columns}',
    ['What replicas compare to see that their copies of {part} are equal.', '副本据此确认各自的 {part} 一致。'],
  ],
  ['**/replicas/{replica}/parts', ['The parts that {replica} has on its disk.', '{replica} 磁盘上的 part。']],
  [
    '**/replicas/{replica}/flags',
    [
      'A child force_restore_data lets {replica} start although its disk differs from these nodes.',
      '若有子节点 force_restore_data，{replica} 即使磁盘与这些节点不符也会启动。',
    ],
  ],
  [
    '**/replicas/{replica}/*_insert_time',
    [
      'A Unix time in seconds, from which the delay of {replica} is calculated.',
      '自 1970 年起的秒数，用于计算 {replica} 的延迟。',
    ],
  ],
  [
    '**/replicas/{replica}/{metadata,columns,metadata_version}',
    ['The table’s structure as {replica} has applied it.', '{replica} 已应用的表结构。'],
  ],
  [
    '**/replicas/{replica}',
    [
      'The replica {replica}. Remove a decommissioned replica with SYSTEM DROP REPLICA.',
      '副本 {replica}。已下线的副本请用 SYSTEM DROP REPLICA 移除。',
    ],
  ],
  ['**/replicas', ['The replicas of this table, including those that are down.', '此表的所有副本，包括已宕机的。']],
  [
    '**/log/log-*',
    [
      'An entry of the replication log, which each replica copies into its queue.',
      '复制日志中的一条，每个副本都会把它复制到自己的队列。',
    ],
    getEntryFields,
  ],
  [
    '**/log',
    [
      'The replication log. An entry stays until every replica that is not lost has copied it.',
      '复制日志。所有未丢失的副本都复制后，条目才会清理。',
    ],
  ],
  [
    '**/mutations/*',
    [
      'An ALTER that rewrites parts. KILL MUTATION cancels it, but does not restore the parts that it has changed.',
      '一条会重写 part 的 ALTER。KILL MUTATION 可以终止它，但不会还原已修改的 part。',
    ],
  ],
  ['**/mutations', ['The mutations of this table, in their order.', '此表的 mutation，按顺序排列。']],
  [
    '**/{blocks,async_blocks}/*',
    [
      'The hash of a recent insert: the same block is not inserted again.',
      '最近一次写入的哈希：相同的数据块不会再次写入。',
    ],
  ],
  [
    '**/{blocks,async_blocks}',
    ['Hashes of recent inserts, as many as the deduplication window keeps.', '最近写入的哈希，数量由去重窗口决定。'],
  ],
  [
    '**/block_numbers/{partition}',
    [
      'Counts the blocks of partition {partition}. It looks empty, but deleting it resets the block numbers.',
      '分区 {partition} 的块计数器。看似为空，但删除后编号会从头开始。',
    ],
  ],
  ['**/*block_numbers', ['A counter of blocks for each partition.', '每个分区一个块计数器。']],
  ['**/leader_election*', ['Which replicas may assign merges.', '哪些副本可以分配合并任务。']],
  ['**/quorum/*', ['The state of inserts with insert_quorum.', '使用 insert_quorum 的写入状态。']],
  ['**/quorum', ['The state of inserts with insert_quorum.', '使用 insert_quorum 的写入状态。']],
  ['**/temp', ['Ephemeral nodes of running inserts.', '正在进行的写入所用的临时节点。']],
  [
    '**/{metadata,columns}',
    [
      'The table’s structure, which all replicas must share. Change it with ALTER only.',
      '所有副本必须一致的表结构。只能通过 ALTER 修改。',
    ],
  ],
  [
    'tables/**',
    [
      'Belongs to the path that a CREATE TABLE gave to ReplicatedMergeTree.',
      '属于 CREATE TABLE 中为 ReplicatedMergeTree 指定的路径。',
    ],
  ],
];
