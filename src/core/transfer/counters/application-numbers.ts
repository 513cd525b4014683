/**
 * Lists the sequence counters and data versions that applications depend on, although their znodes do not show it. A
 * new znode starts both at 0. The patterns match the end of a path, because each application can have any root.
 */

const COUNTERS = [
  // ClickHouse numbers the inserts into a partition with ephemeral children (EphemeralLockInZooKeeper).
  { usage: 'clickhouse', path: /\/(nonincrement_)?block_numbers(\/[^/]+)?$/ },
  // Its replicas store their positions in these logs and queues, which can be empty (ReplicatedMergeTreeQueue).
  { usage: 'clickhouse', path: /\/clickhouse\/(.+\/)?(log|mutations|queue|counter|ddl)$/ },
  // BookKeeper takes each ledger ID from an ephemeral child (ZkLedgerIdGenerator, LongZkLedgerIdGenerator).
  { usage: 'sequential', path: /\/idgen(-long(\/HOB-\d+)?)?$/ },
  // Pulsar's brokers name their producers with ephemeral children (DistributedIdGenerator).
  { usage: 'sequential', path: /\/counters\/producer-name$/ },
] as const;

const DATABASE_LOG_POINTER = /(?<=^|\/)max_log_ptr$/;

/**
 * A replicated ClickHouse database numbers its log with the znode `counter` (DatabaseReplicatedDDLWorker). It can have
 * any root, so only its sibling `max_log_ptr` identifies it.
 *
 * @returns The path of `counter` if `path` is that sibling, and otherwise null.
 */
export const findDatabaseCounterPath = (path: string): string | null =>
  path.endsWith('max_log_ptr') && DATABASE_LOG_POINTER.test(path)
    ? path.replace(DATABASE_LOG_POINTER, 'counter')
    : null;

/** Kafka generates broker IDs from the version of this znode (KafkaZkClient.generateBrokerSequenceId). */
const KAFKA_BROKER_SEQUENCE = /\/brokers\/seqid$/;

/**
 * Matches `/orders/replicas/ch1/metadata_version`, and captures `/orders/`. Each ClickHouse replica stores the version of
 * its table's `metadata` there, and an ALTER sets `metadata` only if it still has that version
 * (StorageReplicatedMergeTree::alter).
 */
const REPLICA_VERSION = /^(|.*\/)replicas\/[^/]+\/metadata_version$/;

export const findListedCounterUsage = (path: string): (typeof COUNTERS)[number]['usage'] | undefined =>
  COUNTERS.find((each) => each.path.test(path))?.usage;

/** Returns the path of the table's `metadata` if `path` is a replica's `metadata_version`, and otherwise null. */
export function findTableMetadataPath(path: string): string | null {
  const table = path.endsWith('metadata_version') ? REPLICA_VERSION.exec(path)?.[1] : undefined;
  return table === undefined ? null : `${table}metadata`;
}

export interface VersionedZnode {
  /** The absolute path. */
  readonly path: string;
  /** The path from which the znode is copied, if that differs. */
  readonly sourcePath?: string | undefined;
  readonly version: number;
}

/** Finds the znodes whose version an application depends on. They may be added in any order. */
export class ListedVersionFinder<Znode extends VersionedZnode> {
  readonly #sequences: Znode[] = [];
  readonly #metadata: Znode[] = [];
  readonly #tableMetadataPaths = new Set<string>();

  /** Whether `add` needs a znode with this path. It is a cheap test for a caller that has very many. */
  static mayNeed(path: string): boolean {
    return path.endsWith('metadata') || path.endsWith('metadata_version') || path.endsWith('seqid');
  }

  constructor(znodes: Iterable<Znode> = []) {
    for (const znode of znodes) this.add(znode);
  }

  add(znode: Znode): void {
    const { path, sourcePath = path, version } = znode;
    const metadataPath = findTableMetadataPath(path);
    if (metadataPath !== null) this.#tableMetadataPaths.add(metadataPath);
    if (version <= 0) return;

    if (path.endsWith('/metadata')) this.#metadata.push(znode);
    else if (KAFKA_BROKER_SEQUENCE.test(path) || KAFKA_BROKER_SEQUENCE.test(sourcePath)) this.#sequences.push(znode);
  }

  /** The listed znodes whose version is above 0. */
  get found(): Znode[] {
    return [...this.#sequences, ...this.#metadata.filter(({ path }) => this.#tableMetadataPaths.has(path))];
  }
}
