/**
 * Recognises a private value under a new name. A folder has no ACLs, so a renamed file looks like a new znode, and
 * would inherit the ACL of its parent. If the value has changed too, or is unreadable, only its place can reveal it.
 */

import { decodeUtf8, encodeUtf8 } from '../../base/utf8.ts';
import { toCanonicalAclKey } from '../../model/acl-change.ts';
import { getGrantedPerms } from '../../model/acl-comparison.ts';
import { Perms, WORLD_ANYONE_ID, type Acl } from '../../model/acl.ts';
import { isInRelativeSubtree, splitRelativePath, toAbsolutePath } from '../../model/relative-path.ts';
import type { LiveSubtreeRef } from '../api.ts';
import { hashNodeData } from '../hashes.ts';
import type { OpenedSubtree } from '../read-subtree.ts';
import type { TransferJobRun } from '../run.ts';
import { asNodeRecord, isSkippedEntry, type NodeRecordSource } from '../source.ts';
import { LiveSubtreeWalker } from '../walk/live-walk.ts';
import { pairZnodeEntriesByPath, type ZnodeEntryPair, type ZnodePairStream } from '../walk/pairs.ts';
import { addsReader } from './acl-rules.ts';

/** A job that deletes nothing may have a small source and a huge target, of which it lists this many other znodes. */
const MAX_UNRELATED_ZNODES = 10_000;
/** A renamed file can escape its exclusion. But users also exclude a subtree because it is too large to list. */
const MAX_EXCLUDED_DESCENDANTS = 1_000;
/** Further private values are not told apart, so each new value counts as one of them. */
const MAX_KEYS = 200_000;
const MAX_UNINDEXED_ACLS = 100;
const MAX_LINES = 64;
const MIN_LINE_LENGTH = 12;
/** Unrelated znodes often share these values. */
const TRIVIAL_VALUE = /^\s*(.{0,3}|true|false|null)\s*$/i;

const isPrivate = (acl: readonly Acl[] | null): acl is readonly Acl[] =>
  acl !== null && (getGrantedPerms(acl, WORLD_ANYONE_ID) & Perms.READ) === 0;

/** A private znode that the source lacks, although the source is meant to be complete. */
interface ExtraPrivateZnode {
  readonly path: string;
  /** Null if it is unreadable. */
  readonly acl: readonly Acl[] | null;
  /** The hashes of its value and lines. */
  readonly keys: readonly string[];
  /** The number of its ancestors below the root that the source has too. */
  readonly keptDepth: number;
}

/** A znode that is moved keeps its name. One that is renamed, alone or with an ancestor, keeps its depth. */
const toNameKey = (names: readonly string[]): string => `name ${names.at(-1)}`;
const toDepthKey = (names: readonly string[], keptDepth: number): string =>
  `${names.length} ${names.slice(0, keptDepth).join('/')}`;

/** The budget is spent before a parent is listed, because a single huge list can exhaust a server's heap. */
function createListingBudget(limit: number): (path: string, children: number) => boolean {
  let room = limit;
  const listed = new Set<string>();
  return (path, children) => {
    if (listed.has(path)) return true;
    if (children > room) return false;
    room -= children;
    listed.add(path);
    return true;
  };
}

export class PrivateValueIndex {
  readonly #run: TransferJobRun;
  readonly #source: NodeRecordSource;
  readonly #sourceNodes: number;
  readonly #to: LiveSubtreeRef;
  readonly #deletesExtra: boolean;
  /** The ACLs that protect a value or one of its lines, by its hash. */
  readonly #acls = new Map<string, (readonly Acl[])[]>();
  readonly #distinctAcls = new Map<string, readonly Acl[]>();
  readonly #unindexed = new Map<string, readonly Acl[]>();
  readonly #extras: ExtraPrivateZnode[] = [];
  /** The hashes of the source's values and lines that may have come from an extra znode. */
  readonly #movedKeys = new Set<string>();
  /** The extra znodes whose value was not found in the source, by their possible new places. One stands for each ACL. */
  readonly #unrecognized = new Map<string, ExtraPrivateZnode[]>();
  #keys = 0;
  #isLoaded = false;

  constructor(run: TransferJobRun, { source, nodesTotal }: OpenedSubtree, to: LiveSubtreeRef, deletesExtra: boolean) {
    this.#run = run;
    this.#source = source;
    this.#sourceNodes = nodesTotal ?? 0;
    this.#to = to;
    this.#deletesExtra = deletesExtra;
  }

  /** Passes the pairs through. The target is searched only if a new value has no ACL. */
  async *loadOnDemand(pairs: ZnodePairStream): ZnodePairStream {
    for await (const batch of pairs) {
      for (const { path, a, b } of this.#isLoaded ? [] : batch) {
        const record = b === null ? asNodeRecord(a) : null;
        if (record === null) continue;
        // A missing target has no values.
        if (path === '') this.#isLoaded = true;
        if (!this.#isLoaded && record.data?.length && (!this.#source.acls || record.defaultAcl)) await this.#load();
      }
      yield batch;
    }
  }

  /** Whether a znode with this data and ACL would give a value of the target a new reader. */
  isExposedBy(data: Uint8Array | null, acl: readonly Acl[]): boolean {
    if (!data?.length || this.#keys === 0) return false;
    const protections = this.#listKeys(data, true).flatMap((key) => this.#acls.get(key) ?? []);
    return [...new Set(protections), ...this.#unindexed.values()].some((current) => addsReader(current, acl));
  }

  /** Returns the absolute path of a private znode that a new one may replace, if `acl` would give it a new reader. */
  findRenamed(path: string, data: Uint8Array | null, acl: readonly Acl[]): string | null {
    if (!data?.length || this.#unrecognized.size === 0) return null;
    const names = splitRelativePath(path);
    const renamed = [toNameKey(names), ...names.map((_, depth) => toDepthKey(names, depth))]
      .flatMap((key) => this.#unrecognized.get(key) ?? [])
      .find((extra) => extra.acl === null || addsReader(extra.acl, acl));
    return renamed === undefined ? null : toAbsolutePath(this.#to.path, renamed.path);
  }

  async #load(): Promise<void> {
    this.#isLoaded = true;
    const run = this.#run;
    const fitsExcluded = createListingBudget(MAX_EXCLUDED_DESCENDANTS);
    const fitsUnrelated = createListingBudget(MAX_UNRELATED_ZNODES + this.#sourceNodes);
    const walker = new LiveSubtreeWalker(run.endpoint(this.#to), this.#to.path, {
      acl: true,
      data: (_path, { acl }) => isPrivate(acl),
      ephemerals: false,
      within: null,
      descends: (path, { numChildren }) =>
        run.exclusions.has(path)
          ? fitsExcluded(path, numChildren)
          : this.#deletesExtra || fitsUnrelated(path, numChildren),
      kinds: null,
      since: null,
    });
    let extraRoot: string | null = null;
    for await (const batch of pairZnodeEntriesByPath(this.#source.read(null), walker.read(null))) {
      for (const pair of batch) {
        const { path, a, b } = pair;
        if (b !== null && !run.canStepImmediately()) await run.step();
        if (a === null && (extraRoot === null || !isInRelativeSubtree(path, extraRoot))) extraRoot = path;
        const isExtra = a === null && this.#deletesExtra && !run.exclusions.has(path);
        this.#observe(pair, isExtra ? extraRoot : null);
      }
    }
    for (const extra of this.#extras.splice(0))
      if (!extra.keys.some((key) => this.#movedKeys.has(key))) this.#addUnrecognized(extra);
    this.#movedKeys.clear();
  }

  /** @param extraRoot For an extra znode, the root of its extra subtree. */
  #observe({ path, a, b }: ZnodeEntryPair, extraRoot: string | null): void {
    const { data = null, acl = null } = asNodeRecord(b) ?? {};
    const isSecret = data !== null && data.length > 0 && isPrivate(acl);
    const keys = isSecret ? this.#add(data, acl, extraRoot !== null) : [];
    const isUnreadable = b !== null && isSkippedEntry(b) && b.left === 'unreadable';
    if (extraRoot !== null && (isSecret || isUnreadable) && this.#extras.length < MAX_KEYS) {
      const keptDepth = splitRelativePath(extraRoot).length - 1;
      this.#extras.push({ path, acl: acl && (this.#distinctAcls.get(toCanonicalAclKey(acl)) ?? acl), keys, keptDepth });
    }
    const wanted = asNodeRecord(a)?.data;
    if (!this.#deletesExtra || !wanted?.length || this.#movedKeys.size >= MAX_KEYS) return;
    // The interrupted run may already have created the renamed znode below a private parent.
    if (b === null || (isSecret && this.#run.resumed))
      for (const key of this.#listKeys(wanted, true)) this.#movedKeys.add(key);
  }

  #addUnrecognized(extra: ExtraPrivateZnode): void {
    const names = splitRelativePath(extra.path);
    for (const key of [toNameKey(names), toDepthKey(names, extra.keptDepth)]) {
      const known = this.#unrecognized.get(key) ?? [];
      if (known.length < MAX_UNINDEXED_ACLS && !known.some(({ acl }) => acl === extra.acl))
        this.#unrecognized.set(key, [...known, extra]);
    }
  }

  /** Returns the value's keys. A deleted znode may have been renamed and edited, so its lines identify it too. */
  #add(data: Uint8Array, entries: readonly Acl[], isDeleted: boolean): string[] {
    if (!isDeleted && data.length < MIN_LINE_LENGTH && TRIVIAL_VALUE.test(decodeUtf8(data))) return [];
    const aclKey = toCanonicalAclKey(entries);
    if (this.#keys >= MAX_KEYS) {
      if (this.#unindexed.size < MAX_UNINDEXED_ACLS) this.#unindexed.set(aclKey, entries);
      return [];
    }
    const acl = this.#distinctAcls.get(aclKey) ?? entries;
    this.#distinctAcls.set(aclKey, acl);
    const keys = this.#listKeys(data, isDeleted);
    for (const key of keys) {
      const acls = this.#acls.get(key) ?? [];
      if (acls.includes(acl)) continue;
      acls.push(acl);
      this.#acls.set(key, acls);
      this.#keys++;
    }
    return keys;
  }

  #listKeys(data: Uint8Array, includesLines: boolean): string[] {
    const lines = includesLines ? decodeUtf8(data).split('\n', MAX_LINES) : [];
    const distinctive = lines.map((line) => line.trim()).filter(({ length }) => length >= MIN_LINE_LENGTH);
    const parts = [data, ...distinctive.map((line) => encodeUtf8(line))];
    return parts.map((part) => hashNodeData(this.#run.deps.tools, part));
  }
}
