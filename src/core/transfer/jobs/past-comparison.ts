/**
 * Completes the comparison of a subtree with its own earlier state. The live stats always count: a znode that they show
 * as written is listed, whatever that state has. What the state lacks is unknown, and is never offered for a restore.
 */

import { countDeletedChildren } from '../../client/ensemble-fingerprint.ts';
import { Perms } from '../../model/acl.ts';
import type { PastFact } from '../../model/past-facts.ts';
import { getRelativeParent, isInRelativeSubtree, toAbsolutePath } from '../../model/relative-path.ts';
import type { Stat } from '../../model/stat.ts';
import type { ListedSetting } from '../../model/value-details.ts';
import { hasRedactedName, PLACEHOLDER } from '../../values/redaction/placeholder.ts';
import type { JobNodeResult, PastComparisonOptions, SubtreeRef } from '../api.ts';
import type { OpenedSubtree } from '../read-subtree.ts';
import type { NodeRecord } from '../record.ts';
import { asNodeRecord, isSkippedEntry, type ZnodeRecordOrSkippedEntry } from '../source.ts';
import type { ZnodeEntryPair } from '../walk/pairs.ts';

type Entry = ZnodeRecordOrSkippedEntry | null;

const getStat = (entry: Entry): Stat | null => (entry && (isSkippedEntry(entry) ? entry.head : entry)?.stat) ?? null;
const getSkipReason = (entry: Entry) => (entry !== null && isSkippedEntry(entry) ? entry.left : null);
const exists = (entry: Entry): boolean => entry !== null && getSkipReason(entry) !== 'vanished';

/** Unlike `isSameZnode`, this holds for the root too. */
const isOneZnode = (a: Stat | null, b: Stat | null): boolean =>
  a !== null && a.czxid === b?.czxid && a.ctime === b.ctime;

const isReadableByAnyone = ({ acl, defaultAcl }: NodeRecord): boolean =>
  defaultAcl !== true && acl?.some(({ id, perms }) => id.scheme === 'world' && (perms & Perms.READ) !== 0) === true;

/** A setting that only the live value has may lie inside a part that a placeholder has replaced. */
function isKnownSetting(setting: ListedSetting): boolean {
  const { key, a } = setting.unmasked ?? setting;
  return a !== null && !a.includes(PLACEHOLDER) && !key.includes(PLACEHOLDER);
}

function toResult({ path, a, b }: ZnodeEntryPair, action: JobNodeResult['action']): JobNodeResult {
  const kind = (exists(b) ? b : a)?.kind ?? 'persistent';
  return { path, action, differences: [], reason: null, message: null, kind, dataLength: 0 };
}

/** Returns a row that only informs. Without a fact, the znode counts as unchanged. */
function toFactResult(pair: ZnodeEntryPair, facts: PastFact[]): JobNodeResult {
  if (facts.length === 0) return toResult(pair, 'same');
  return { ...toResult(pair, facts.includes('created') ? 'create' : 'change'), facts, cannotRestore: true };
}

interface HeldParent {
  readonly item: JobNodeResult;
  readonly pzxid: bigint;
  /** The number of its deleted children that have no row so far. */
  unlisted: number;
}

export class PastComparison {
  readonly #options: PastComparisonOptions;
  readonly #earlier: SubtreeRef;
  readonly #isRedacted: boolean;
  /** A server in read-only mode may not have had every znode of its time. */
  readonly #isPartial: boolean;
  /** Whether the state is a server's own, which has every ephemeral and unreadable znode. */
  readonly #isFromServer: boolean;
  readonly #parents = new Map<string | null, HeldParent>();
  /** The highest zxid that is known to be older than the time. */
  #lastOldZxid = 0n;
  #omittedRoot: string | null = null;

  constructor(options: PastComparisonOptions, earlier: SubtreeRef, { file }: OpenedSubtree) {
    this.#options = options;
    this.#earlier = earlier;
    this.#isRedacted = file?.metadata.isRedacted === true;
    this.#isPartial = options.isPartial || file?.metadata.mayBeOutdated === true;
    this.#isFromServer = earlier.kind === 'live' && earlier.source.omittedEphemerals === undefined;
  }

  /** Returns the result for a pair, which must be passed in traversal order. A `held` result comes from `finish`. */
  revise(pair: ZnodeEntryPair, compared: JobNodeResult | null): JobNodeResult | 'held' | null {
    const before = getStat(pair.a);
    const now = getStat(pair.b);
    const revised = this.#judge(pair, compared);
    const item = revised && { ...revised, stats: { a: before, b: now } };

    const parent = this.#parents.get(getRelativeParent(pair.path));
    const isReplaced = before !== null && now !== null && !isOneZnode(before, now);
    if (parent && item && (item.action === 'remove' || (isReplaced && item.action !== 'same'))) parent.unlisted--;
    if (now === null) return item;

    const { sinceMs } = this.#options;
    const zxid = now.mtime < sinceMs ? now.mzxid : now.czxid;
    if (now.ctime < sinceMs && zxid > this.#lastOldZxid) this.#lastOldZxid = zxid;

    const unlisted = this.#countLostChildren(pair.path, before, now);
    if (unlisted <= 0) return item;

    const held = item ?? { ...toResult(pair, 'same'), stats: { a: before, b: now } };
    this.#parents.set(pair.path, { item: held, pzxid: now.pzxid, unlisted });
    return 'held';
  }

  /** Returns the results of the parents that have lost children, once all rows of those are known. */
  finish(): JobNodeResult[] {
    return [...this.#parents.values()].map(({ item, pzxid, unlisted }) => {
      if (unlisted <= 0 || pzxid <= this.#lastOldZxid) return item;

      const facts: PastFact[] = [...(item.facts ?? []), 'lostChildren'];
      const isListed = item.action !== 'same' && item.action !== 'leave';
      return isListed ? { ...item, facts } : { ...item, action: 'change', reason: null, facts, cannotRestore: true };
    });
  }

  #countLostChildren(path: string, before: Stat | null, now: Stat): number {
    if (before === null || !isOneZnode(before, now))
      return now.ctime < this.#options.sinceMs ? Math.ceil(countDeletedChildren(now)) : 0;
    if (before.pzxid === now.pzxid) return 0;

    // A tree that was loaded from an export counts the ephemeral children that it lacks as deleted.
    const side = this.#earlier;
    const omitted = side.kind === 'live' ? side.source.omittedEphemerals?.get(toAbsolutePath(side.path, path)) : 0;
    return countDeletedChildren(now) - countDeletedChildren(before) + (omitted ?? 0);
  }

  #judge(pair: ZnodeEntryPair, item: JobNodeResult | null): JobNodeResult | null {
    const { a, b } = pair;
    if (item?.reason === 'system') return item;
    if (getSkipReason(b) === 'unreadable') return this.#judgeUnreadable(pair, item);
    if (!exists(b)) return item && this.#judgeMissing(pair, item);

    const earlier = asNodeRecord(a);
    const live = asNodeRecord(b);
    if (live === null || earlier?.kind === 'ephemeral') return toFactResult(pair, this.#listFacts(pair, 'written'));
    if (item === null || earlier === null) return this.#judgeNew(pair, item);

    const isUnknown = earlier.implied === true || this.#isRedactedValue(earlier);
    const known = isUnknown && item.differences.includes('data') ? this.#keepKnownSettings(pair, item) : item;
    const facts = this.#listFacts(pair, isUnknown ? 'written' : 'rewritten', known.differences);
    if (facts.length === 0) return known;
    if (known.action === 'same') return toFactResult(pair, facts);
    return { ...known, facts };
  }

  /** Lists what the stats show, unless one of the `differences` shows it already. */
  #listFacts({ a, b }: ZnodeEntryPair, write: PastFact, differences: JobNodeResult['differences'] = []): PastFact[] {
    const before = getStat(a);
    const now = getStat(b);
    if (now === null) return [];

    const { sinceMs } = this.#options;
    const isSame = isOneZnode(before, now);
    const facts: PastFact[] = [];
    if (!differences.includes('data')) {
      if (now.ctime >= sinceMs) facts.push('created');
      else if (now.mtime >= sinceMs || (isSame && before?.mzxid !== now.mzxid)) facts.push(write);
    } else if (before !== null && !isSame && now.ctime >= sinceMs) {
      facts.push('created');
    }
    if (!differences.includes('acl') && isSame && before?.aversion !== now.aversion) facts.push('aclSet');
    return facts;
  }

  #judgeUnreadable(pair: ZnodeEntryPair, item: JobNodeResult | null): JobNodeResult | null {
    const facts = this.#listFacts(pair, 'written');
    const earlier = asNodeRecord(pair.a);
    if (earlier === null || earlier.implied === true) return facts.length === 0 ? item : toFactResult(pair, facts);

    const wasReadable = !this.#isFromServer || isReadableByAnyone(earlier);
    if (wasReadable && (facts.includes('aclSet') || isReadableByAnyone(earlier)))
      return toFactResult(pair, [...facts.filter((fact) => fact !== 'aclSet'), 'lockedOut']);

    // A readable stat shows that the ACL is the same. A server's own files have znodes that were never readable.
    if (wasReadable && getStat(pair.b) === null) facts.push('unreadable');
    return facts.length === 0 ? item : toFactResult(pair, facts);
  }

  #judgeMissing(pair: ZnodeEntryPair, item: JobNodeResult): JobNodeResult {
    if (pair.a?.kind === 'ephemeral') return { ...toResult(pair, 'remove'), cannotRestore: true };

    const earlier = asNodeRecord(pair.a);
    if (earlier === null || !this.#isRedacted) return item;
    // The live znode has the real name. If it is gone, the row of its parent says so.
    if (hasRedactedName(pair.path)) return toResult(pair, 'same');
    return this.#isRedactedValue(earlier) ? { ...item, cannotRestore: true } : item;
  }

  /** Judges a live znode of which the earlier state has no record. */
  #judgeNew(pair: ZnodeEntryPair, item: JobNodeResult | null): JobNodeResult | null {
    if (item?.action === 'create' && !this.#isPartial) return item;

    const facts = this.#listFacts(pair, 'written');
    if (facts.length > 0) return toFactResult(pair, facts);
    if (item?.action !== 'create') return item;
    if (this.#omittedRoot !== null && isInRelativeSubtree(pair.path, this.#omittedRoot)) return null;

    this.#omittedRoot = pair.path;
    return { ...toResult(pair, 'leave'), reason: 'notExported', facts: ['omitted'] };
  }

  #isRedactedValue({ data }: NodeRecord): boolean {
    const side = this.#earlier;
    return this.#isRedacted && (side.kind !== 'file' || side.mayLackSecrets?.(data) !== false);
  }

  #keepKnownSettings(pair: ZnodeEntryPair, item: JobNodeResult): JobNodeResult {
    const before = getStat(pair.a);
    const now = getStat(pair.b);
    const isUnwritten = isOneZnode(before, now) && before?.mzxid === now?.mzxid;
    const settings = isUnwritten ? [] : (item.settings?.filter(isKnownSetting) ?? []);
    if (settings.length === 0) return toResult(pair, 'same');
    return { ...item, settings, formattingDiffers: undefined, hasUnlistedSettings: true };
  }
}
