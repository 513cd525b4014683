/**
 * How the nodes of recipes are named: one row for each. In: a node's name. Out: its row and its place in the order.
 * Must hold: what a library does not name so is not taken for its own.
 *
 * From the sources of Apache Curator (curator-recipes), kazoo (kazoo/recipe), ZooKeeper's own recipes, and of the
 * products that are named.
 */

import { splitSequence } from '../model/zpath.ts';

export type Role =
  /** Stands in a line: the first has it. */
  | 'exclusive'
  | 'candidate'
  | 'read'
  | 'write'
  /** Has it, however many there are. */
  | 'lease'
  | 'member'
  /** Something to be done. */
  | 'item'
  /** A service at an address. */
  | 'provider'
  /** An id made by chance, whatever it stands for. One of a hundred ends like a sequential name. */
  | 'id';

export interface NameRow {
  /** Null: many name them so. */
  readonly madeBy: string | null;
  readonly role: Role;
  /** Of the name without its sequence number and without Curator's protection. What it captures goes before the number in a queue's order. */
  readonly stem: RegExp;
  readonly sequential: boolean;
  readonly ephemeral: boolean;
  /** Clients see those of the same word alone: another's node in the same folder stops nobody. */
  readonly tongue: string;
  /** Whether the name alone identifies the recipe. A name such as `lock-` or `n_` may also be used for other things. */
  readonly isDistinctive: boolean;
}

const row = (madeBy: string | null, role: Role, stem: RegExp, sequential: boolean, tongue = madeBy ?? ''): NameRow => ({
  madeBy,
  role,
  stem,
  sequential,
  ephemeral: role !== 'item',
  tongue,
  isDistinctive: true,
});

const commonRow = (...args: Parameters<typeof row>): NameRow => ({ ...row(...args), isDistinctive: false });

const NAME_ROWS: readonly NameRow[] = [
  commonRow('Curator InterProcessMutex', 'exclusive', /^lock-$/, true, 'lock-'),
  // Curator looks for the last `lock-` in a name, and sorts by the rest. ClickHouse's `block-` is not a lock.
  commonRow(null, 'exclusive', /(?<!(?:^|[^a-z])[bc])lock-$/, true, 'lock-'),
  row('Curator InterProcessReadWriteLock', 'read', /^__READ__$/, true),
  row('Curator InterProcessReadWriteLock', 'write', /^__WRIT__$/, true),
  commonRow('Curator LeaderLatch', 'candidate', /^latch-$/, true),
  commonRow('Curator InterProcessSemaphoreV2', 'lease', /^lease-$/, true),
  commonRow('Curator DistributedQueue', 'item', /^queue-$/, true),
  row('Curator DistributedPriorityQueue', 'item', /^queue-([01][0-9A-F]{8})$/i, true),
  row('Curator DistributedDelayQueue', 'item', /^queue-\|([0-9A-F]{11})\|$/i, true),
  row('Curator DistributedIdQueue', 'item', /^queue-\|.*\|$/, true),
  commonRow('Curator SimpleDistributedQueue', 'item', /^qn-$/, true),
  row('kazoo Lock', 'exclusive', /^[0-9a-f]{32}__lock__$/, true, 'kazoo'),
  row('kazoo ReadLock', 'read', /^[0-9a-f]{32}__rlock__$/, true, 'kazoo'),
  row('kazoo Party', 'member', /^[0-9a-f]{32}__party__$/, false),
  commonRow('kazoo ShallowParty', 'member', /^[0-9a-f]{32}-.+$/, false),
  row('kazoo Queue', 'item', /^entry-(\d{3})-$/, true),
  row('ZooKeeper WriteLock', 'exclusive', /^x-\d+-$/, true),
  commonRow('ZooKeeper shared lock', 'read', /^(?:.*-)?read-$/, true, 'ZooKeeper'),
  commonRow('ZooKeeper shared lock', 'write', /^(?:.*-)?write-$/, true, 'ZooKeeper'),
  commonRow('ZooKeeper LeaderElectionSupport', 'candidate', /^n_$/, true),
  row('Solr', 'candidate', /^\d+-.*-n_$/, true),
  commonRow('BookKeeper', 'candidate', /^V_$/, true),
  commonRow('Mesos', 'candidate', /^(?:json\.)?info_$/, true),
  row('HiveServer2', 'member', /^serverUri=.*;sequence=$/, true),
  commonRow(null, 'id', /^[0-9a-f]{32}$|^[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}$/, false),
  row('Dubbo', 'provider', /^\w+%3A%2F%2F/i, false),
];

/** A node that is the whole election: who made it leads. By its name, and what stands above it. */
export const LEADER_NODES: readonly { readonly madeBy: string; readonly path: RegExp }[] = [
  { madeBy: 'Hadoop ActiveStandbyElector', path: /\/ActiveStandbyElectorLock$/ },
  { madeBy: 'Kafka', path: /\/controller$/ },
  { madeBy: 'HBase', path: /\/hbase[^/]*\/master$/ },
  { madeBy: 'Solr', path: /\/overseer_elect\/leader$/ },
  { madeBy: 'Patroni', path: /\/service\/[^/]+\/leader$/ },
];

/** `_c_<uuid>-`, by which a client of Curator finds its own node again after a lost answer (ProtectedUtils). */
const PROTECTION = /^_c_[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}-/;

/** A time in milliseconds, such as the start code in HBase's `host,16020,1700000000001`, is not a sequence number. */
const TIMESTAMP_SUFFIX = /(?<!\d)1\d{12}$/;

/** Whether the name identifies a library's recipe, even if the znode is not ephemeral. */
export function isDistinctiveName(name: string): boolean {
  const row = readName(name)?.row;
  return row != null && (row.isDistinctive || PROTECTION.test(name));
}

export interface NameReading {
  /** Null: a sequential name that many may give. */
  readonly row: NameRow | null;
  /** Negative once the parent's counter has overflowed; null: it has no number. */
  readonly sequence: number | null;
  /** Goes before the number in a queue's order: a priority, or when it is due. */
  readonly rank: string;
}

/** What a name says; null for one that no recipe gives. */
export function readName(name: string): NameReading | null {
  const own = name.startsWith('_c_') ? name.replace(PROTECTION, '') : name;
  const unnumbered = readStem(own, false);
  const split = TIMESTAMP_SUFFIX.test(own) ? null : splitSequence(own);
  if (split === null) return unnumbered === null ? null : { ...unnumbered, sequence: null };
  const { prefix, sequence } = split;
  const numbered = readStem(prefix, true);
  if (numbered !== null) return { ...numbered, sequence };
  // A dash before ten digits is a minus where the name without it is a known one.
  const negative = prefix.endsWith('-') ? readStem(prefix.slice(0, -1), true) : null;
  if (negative !== null) return { ...negative, sequence: -sequence };
  return unnumbered === null ? { row: null, sequence, rank: '' } : { ...unnumbered, sequence: null };
}

function readStem(stem: string, sequential: boolean): Pick<NameReading, 'row' | 'rank'> | null {
  for (const each of NAME_ROWS) {
    const match = each.sequential === sequential ? each.stem.exec(stem) : null;
    if (match !== null) return { row: each, rank: match[1] ?? '' };
  }
  return null;
}
