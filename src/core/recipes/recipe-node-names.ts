/**
 * Identifies recipe znodes by name, with one rule for each naming convention. A name is attributed to a library only if
 * that library really uses it.
 *
 * The rules come from the sources of Apache Curator (curator-recipes), kazoo (kazoo/recipe), ZooKeeper's own recipes,
 * and the other products named below.
 */

import { splitSequenceSuffix } from '../model/znode-path.ts';

export type RecipeNodeRole =
  /** The znode is in a wait queue. The owner of the first znode in the queue holds the lock or is the leader. */
  | 'exclusive'
  | 'candidate'
  | 'read'
  | 'write'
  /** The znode is a semaphore lease or a group member. Its owner does not wait for the sibling znodes. */
  | 'lease'
  | 'member'
  /** A work item in a queue. */
  | 'item'
  /** A service instance with an address. */
  | 'provider'
  /**
   * The name is a random id, which does not reveal the znode's purpose. About 1 in 100 such ids ends in ten digits, and
   * so looks like the name of a sequential znode.
   */
  | 'id';

export interface RecipeNamingRule {
  /** The library or product that uses this naming convention, or null if many do. */
  readonly madeBy: string | null;
  readonly role: RecipeNodeRole;
  /**
   * Matches the znode name without its sequence number and without Curator's protection prefix. For a queue, the first
   * capture group is the priority or due time.
   */
  readonly stem: RegExp;
  readonly sequential: boolean;
  readonly ephemeral: boolean;
  /**
   * Identifies the naming convention. Clients with the same convention wait for each other's znodes. They ignore
   * sibling znodes that follow another convention.
   */
  readonly namingScheme: string;
  /** Whether the name alone identifies the recipe. A name such as `lock-` or `n_` may also be used for other things. */
  readonly isDistinctive: boolean;
}

const namingRule = (
  madeBy: string | null,
  role: RecipeNodeRole,
  stem: RegExp,
  sequential: boolean,
  namingScheme = madeBy ?? '',
): RecipeNamingRule => ({
  madeBy,
  role,
  stem,
  sequential,
  ephemeral: role !== 'item',
  namingScheme,
  isDistinctive: true,
});

const genericRule = (...args: Parameters<typeof namingRule>): RecipeNamingRule => ({
  ...namingRule(...args),
  isDistinctive: false,
});

const NAMING_RULES: readonly RecipeNamingRule[] = [
  genericRule('Curator InterProcessMutex', 'exclusive', /^lock-$/, true, 'lock-'),
  // Curator accepts any name that ends in `lock-` as a contender. Exclude `block-`, which ClickHouse uses, and
  // `clock-`.
  genericRule(null, 'exclusive', /(?<!(?:^|[^a-z])[bc])lock-$/, true, 'lock-'),
  namingRule('Curator InterProcessReadWriteLock', 'read', /^__READ__$/, true),
  namingRule('Curator InterProcessReadWriteLock', 'write', /^__WRIT__$/, true),
  genericRule('Curator LeaderLatch', 'candidate', /^latch-$/, true),
  genericRule('Curator InterProcessSemaphoreV2', 'lease', /^lease-$/, true),
  genericRule('Curator DistributedQueue', 'item', /^queue-$/, true),
  namingRule('Curator DistributedPriorityQueue', 'item', /^queue-([01][0-9A-F]{8})$/i, true),
  namingRule('Curator DistributedDelayQueue', 'item', /^queue-\|([0-9A-F]{11})\|$/i, true),
  namingRule('Curator DistributedIdQueue', 'item', /^queue-\|.*\|$/, true),
  genericRule('Curator SimpleDistributedQueue', 'item', /^qn-$/, true),
  namingRule('kazoo Lock', 'exclusive', /^[0-9a-f]{32}__lock__$/, true, 'kazoo'),
  namingRule('kazoo ReadLock', 'read', /^[0-9a-f]{32}__rlock__$/, true, 'kazoo'),
  namingRule('kazoo Party', 'member', /^[0-9a-f]{32}__party__$/, false),
  genericRule('kazoo ShallowParty', 'member', /^[0-9a-f]{32}-.+$/, false),
  namingRule('kazoo Queue', 'item', /^entry-(\d{3})-$/, true),
  namingRule('ZooKeeper WriteLock', 'exclusive', /^x-\d+-$/, true),
  genericRule('ZooKeeper shared lock', 'read', /^(?:.*-)?read-$/, true, 'ZooKeeper'),
  genericRule('ZooKeeper shared lock', 'write', /^(?:.*-)?write-$/, true, 'ZooKeeper'),
  genericRule('ZooKeeper LeaderElectionSupport', 'candidate', /^n_$/, true),
  namingRule('Solr', 'candidate', /^\d+-.*-n_$/, true),
  genericRule('BookKeeper', 'candidate', /^V_$/, true),
  genericRule('Mesos', 'candidate', /^(?:json\.)?info_$/, true),
  namingRule('HiveServer2', 'member', /^serverUri=.*;sequence=$/, true),
  genericRule(null, 'id', /^[0-9a-f]{32}$|^[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}$/, false),
  namingRule('Dubbo', 'provider', /^\w+%3A%2F%2F/i, false),
];

/** The paths of elections that use a single znode. The client that creates the znode is the leader. */
export const SINGLE_ZNODE_ELECTION_PATTERNS: readonly { readonly madeBy: string; readonly path: RegExp }[] = [
  { madeBy: 'Hadoop ActiveStandbyElector', path: /\/ActiveStandbyElectorLock$/ },
  { madeBy: 'Kafka', path: /\/controller$/ },
  { madeBy: 'HBase', path: /\/hbase[^/]*\/master$/ },
  { madeBy: 'Solr', path: /\/overseer_elect\/leader$/ },
  { madeBy: 'Patroni', path: /\/service\/[^/]+\/leader$/ },
];

/**
 * Matches `_c_<uuid>-`, the prefix with which a Curator client finds its own znode after a lost reply (ProtectedUtils).
 */
const PROTECTION_PREFIX = /^_c_[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}-/;

/**
 * Matches a millisecond timestamp at the end of a name, as in HBase's `host,16020,1700000000001`. It must not be
 * mistaken for a sequence number.
 */
const TIMESTAMP_SUFFIX = /(?<!\d)1\d{12}$/;

/**
 * Whether the name alone proves that a recipe library created the znode. This also applies to a znode that is not
 * ephemeral.
 */
export function nameAloneIdentifiesRecipe(name: string): boolean {
  const namingRule = parseRecipeNodeName(name)?.row;
  return namingRule != null && (namingRule.isDistinctive || PROTECTION_PREFIX.test(name));
}

export interface ParsedRecipeNodeName {
  /** The matching rule, or null for a sequential name that matches no rule. */
  readonly row: RecipeNamingRule | null;
  /** The sequence number, or null if the name has none. It is negative after the parent's counter has overflowed. */
  readonly sequence: number | null;
  /** A queue item's priority or due time. Items are sorted by this value first, and then by sequence number. */
  readonly rank: string;
}

/** Parses a znode name. Returns null if it neither matches a rule nor has a sequence number. */
export function parseRecipeNodeName(name: string): ParsedRecipeNodeName | null {
  const unprotected = name.startsWith('_c_') ? name.replace(PROTECTION_PREFIX, '') : name;
  const unnumbered = matchNamingRule(unprotected, false);
  const split = TIMESTAMP_SUFFIX.test(unprotected) ? null : splitSequenceSuffix(unprotected);
  if (split === null) return unnumbered === null ? null : { ...unnumbered, sequence: null };
  const { prefix, sequence } = split;
  const numbered = matchNamingRule(prefix, true);
  if (numbered !== null) return { ...numbered, sequence };
  // The sequence number may be negative after a counter overflow. If the prefix ends with a dash and matches a rule
  // without that dash, the dash is the number's minus sign.
  const negative = prefix.endsWith('-') ? matchNamingRule(prefix.slice(0, -1), true) : null;
  if (negative !== null) return { ...negative, sequence: -sequence };
  return unnumbered === null ? { row: null, sequence, rank: '' } : { ...unnumbered, sequence: null };
}

function matchNamingRule(stem: string, sequential: boolean): Pick<ParsedRecipeNodeName, 'row' | 'rank'> | null {
  for (const each of NAMING_RULES) {
    const match = each.sequential === sequential ? each.stem.exec(stem) : null;
    if (match !== null) return { row: each, rank: match[1] ?? '' };
  }
  return null;
}
