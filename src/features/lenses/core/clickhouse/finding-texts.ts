/** The findings of the ClickHouse lens. The product tests reproduce each confirmed finding with a real ClickHouse. */

import { defineLensTexts } from '../kit/templates.ts';
import type { LensFindingTexts } from '../kit/report.ts';

const RESTART_REPLICA = {
  en: 'Start the server that hosts replica {replica}. If the server is already running, run this statement on it to reinitialise the table’s ZooKeeper state.',
  command: 'SYSTEM RESTART REPLICA {database:id}.{table:id}',
} as const;
/**
 * The advice for removing a ClickHouse replica. Its SQL uses FROM TABLE instead of FROM ZKPATH, because older
 * ClickHouse releases reject FROM ZKPATH on any server that has the table.
 */
const DROP_REPLICA = {
  en: 'Do this only if replica {replica} is permanently decommissioned. Run this statement on the server that hosts {peer} to delete the znodes of {replica}. Rows that exist only on {replica} will never be replicated.',
  command: 'SYSTEM DROP REPLICA {replica:string} FROM TABLE {peerDatabase:id}.{peerTable:id}',
  risk: 'destructive',
} as const;
const INSPECT_QUEUE = {
  en: 'To see why the queue entries are waiting, run this query on the server that hosts replica {replica}.',
  command:
    'SELECT type, num_tries, last_exception, postpone_reason FROM system.replication_queue WHERE database = {database:string} AND table = {table:string}',
} as const;

export const CLICKHOUSE_FINDING_TEXTS = defineLensTexts('clickhouseFindings', {
  noTables: {
    severity: 'info',
    confidence: 'confirmed',
    title: { en: 'No replicated tables were found under this path' },
    text: { en: 'If your tables are read-only, their ZooKeeper metadata has been lost or is stored at another path.' },
    steps: [
      {
        en: 'Run this query on a ClickHouse server to list the read-only tables and their ZooKeeper paths.',
        command: 'SELECT database, table, zookeeper_path FROM system.replicas WHERE is_readonly',
      },
      {
        en: 'If ClickHouse is connected to the correct ensemble and a table’s path is missing, use SYSTEM RESTORE REPLICA to recreate the znodes from the local data (ClickHouse 21.7 or later).',
      },
    ],
  },
  metadataMissing: {
    severity: 'error',
    confidence: 'confirmed',
    title: { en: 'The metadata of {names} is missing from ZooKeeper' },
    text: {
      en: 'These znodes are missing under {path}: {lacks}. This is normal while the table is being dropped. Otherwise, after ClickHouse restarts, the table will be read-only or will fail to load. The data on disk is not affected. Do not create the znodes manually.',
    },
    steps: [
      {
        en: 'On the server that hosts {replica}, run these statements to delete the replica’s remaining znodes. If the znodes that all replicas share are missing, do this for every replica. Pending replication tasks will be lost.',
        command:
          'DETACH TABLE {database:id}.{table:id}; SYSTEM DROP REPLICA {replica:string} FROM ZKPATH {zkPath:string}',
        risk: 'destructive',
      },
      {
        en: 'After you have deleted a replica’s znodes, run this statement on its server to recreate them (ClickHouse 21.7 or later). Start with the replica that has the most complete data. The other replicas move their data parts to detached/ and copy the data from that replica.',
        command: 'ATTACH TABLE {database:id}.{table:id}; SYSTEM RESTORE REPLICA {database:id}.{table:id}',
        risk: 'destructive',
      },
    ],
  },
  metadataDiffers: {
    severity: 'warning',
    title: {
      en: 'The metadata of {n|replica {names} differs from its table’s|replicas {names} differs from their tables’}',
    },
    text: {
      en: '{name} differs from {zkPath}/metadata: {differences}. No ALTER in the replica’s queue or in the table’s log would correct that. The replica may reject ALTER queries, or fail to load the table after a restart.',
    },
    steps: [
      {
        en: 'Run this statement on every replica’s server, and compare the results. Do not edit the znodes until you know which definition is right.',
        command: 'SHOW CREATE TABLE {database:id}.{table:id}',
      },
      INSPECT_QUEUE,
    ],
  },
  metadataUnchecked: {
    severity: 'info',
    confidence: 'unknown',
    title: { en: '{n|Replica {names}|Replicas {names}} may be waiting for an ALTER' },
    text: {
      en: '{name} differs from {zkPath}/metadata: {differences}. Zooscope could not read all pending replication entries, so the replica may only be behind.',
    },
    steps: [INSPECT_QUEUE],
  },
  abandoned: {
    severity: 'error',
    confidence: 'confirmed',
    title: { en: '{n|Table {names} has|Tables {names} have} no active replica' },
    text: {
      en: 'Inserts into {name} fail on every server. The servers that host the table are down or have lost their ZooKeeper sessions. This finding also appears for a table that is detached or was just dropped.',
    },
    steps: [RESTART_REPLICA],
  },
  inactive: {
    severity: 'error',
    confidence: 'confirmed',
    title: { en: '{n|Replica {names} is|Replicas {names} are} inactive' },
    text: {
      en: 'Replica {replica} has not read the replication log for at least {age}. Either the server is down, or the table is read-only or detached on that server.',
    },
    steps: [RESTART_REPLICA, DROP_REPLICA],
  },
  maybeRestarting: {
    severity: 'info',
    confidence: 'unknown',
    title: { en: '{n|Replica {names} is|Replicas {names} are} restarting or down' },
    text: {
      en: 'The znodes do not show how long replica {replica} has been inactive. Zooscope will report an error if a write to the table has not reached this replica after 5 minutes.',
    },
    steps: [RESTART_REPLICA],
  },
  lost: {
    severity: 'error',
    confidence: 'confirmed',
    title: { en: '{n|Replica {names} is|Replicas {names} are} marked as lost' },
    text: {
      en: 'The replication log no longer contains the entries that replica {replica} missed. When the replica starts, it clones a healthy replica.',
    },
    steps: [
      {
        en: 'Start the server that hosts replica {replica}. Do not set is_lost to 0, because the replica would then be missing data without reporting an error.',
      },
      DROP_REPLICA,
    ],
  },
  cloning: {
    severity: 'info',
    title: { en: '{n|Replica {names} is cloning another replica|Replicas {names} are cloning other replicas}' },
    text: {
      en: 'Cloning is normal for a new replica, and for a lost replica that has come back online. If the cloning does not finish, check the server log of {replica}.',
    },
  },
  behind: {
    severity: 'warning',
    confidence: 'confirmed',
    title: { en: '{n|Replica {names} is|Replicas {names} are} lagging' },
    text: {
      en: 'Pending replication entries on {replica}: {backlog}.{oldest} Queries on this replica may not return recent rows.',
    },
    steps: [INSPECT_QUEUE],
  },
  catchingUp: {
    severity: 'info',
    confidence: 'confirmed',
    title: { en: '{n|Replica {names} has|Replicas {names} have} a backlog' },
    text: {
      en: 'Pending replication entries on {replica}: {backlog}. A backlog is normal under heavy load and after a restart.',
    },
    steps: [INSPECT_QUEUE],
  },
  longLog: {
    severity: 'warning',
    confidence: 'confirmed',
    title: { en: 'The replication {n|log of {name} has {log} entries|logs of {names} are very long}' },
    text: {
      en: 'Each log entry is a znode. ClickHouse keeps an entry until every replica has copied it. If a replica is inactive, ClickHouse keeps at most max_replicated_logs_to_keep entries.',
    },
    steps: [
      {
        en: 'Start or repair replica {replica}, which has the largest lag. ClickHouse then trims the log automatically.',
      },
    ],
  },
  manyParts: {
    severity: 'warning',
    confidence: 'confirmed',
    title: { en: '{n|{name} has {parts}|{names} have a very large number of} data parts' },
    text: { en: 'Each data part needs one znode per replica. Insert rows in larger batches, or use fewer partitions.' },
  },
  manyPartitions: {
    severity: 'info',
    confidence: 'confirmed',
    title: {
      en: '{n|{name} has {partitions}|{names} have a very large number of} partitions, including dropped partitions',
    },
    text: {
      en: 'Each partition has a znode under block_numbers. This znode remains after the partition is dropped. Consider a coarser partition key, such as one partition per month.',
    },
  },
  oldMutation: {
    severity: 'warning',
    title: {
      en: '{n|A mutation of {database}.{table} has|{n} mutations have} not finished after {n|{age}|more than a day}',
    },
    text: {
      en: 'Mutation {name} has not finished on {waits}, and delays later mutations of {database}.{table}. The mutation may be failing or very large, or the replica may be down.',
    },
    steps: [
      {
        en: 'Run this query on the affected replica to check the mutation’s progress.',
        command: 'SELECT * FROM system.mutations WHERE NOT is_done',
      },
    ],
  },
  ddlWaits: {
    severity: 'warning',
    confidence: 'confirmed',
    title: { en: '{n|An|{n}} ON CLUSTER {n|query|queries are pending, and the oldest} is waiting for {waits}' },
    text: {
      en: '{name} has not finished after {age}. A host may be down, or may still be running this query or an earlier query. It is also possible that the host does not recognise its own address in the query’s host list.',
    },
    steps: [
      {
        en: 'If a host is online but has not finished the ON CLUSTER query, run the following query on it. Check that the row for that host has is_local = 1.',
        command: 'SELECT cluster, host_name, port, is_local FROM system.clusters',
      },
    ],
  },
  ddlFailed: {
    severity: 'warning',
    confidence: 'confirmed',
    title: { en: '{n|An|{n}} ON CLUSTER {n|query|queries} failed on some hosts' },
    text: {
      en: '{name} failed on {hosts} but succeeded on other hosts, so the table schemas may differ. The error message is in the failed host’s znode under {name}/finished.',
    },
  },
} as const satisfies Record<string, LensFindingTexts>);
