/**
 * Recognises a private value under a new name. A folder has no ACLs, so a renamed file looks like a new znode, and
 * would inherit the ACL of its parent. Equal content counts only with evidence of a rename: the job deletes the private
 * znode, or that is one of a few siblings that the source lacks. A value that the job deletes or overwrites is also
 * recognised if it is written, unchanged, to any znode that has more readers. A rename can also change the value, so
 * every new sibling of a deleted private znode counts as its successor, and so does a new znode with its name.
 */

import { decodeUtf8, encodeUtf8 } from '../../base/utf8.ts';
import { toCanonicalAclKey } from '../../model/acl-change.ts';
import type { Acl } from '../../model/acl.ts';
import { getRelativeParent, isInRelativeSubtree, toAbsolutePath } from '../../model/relative-path.ts';
import type { LiveSubtreeRef } from '../api.ts';
import { hashNodeData } from '../hashes.ts';
import { isSameNodeData, type NodeRecord } from '../record.ts';
import type { TransferJobRun } from '../run.ts';
import { asNodeRecord, isSkippedEntry, type NodeRecordSource, type ZnodeRecordOrSkippedEntry } from '../source.ts';
import { LiveSubtreeWalker } from '../walk/live-walk.ts';
import { NodeReader } from '../walk/node-reader.ts';
import { getZnodeEntryDataSize, type ZnodeEntryPair, type ZnodePairStream } from '../walk/pairs.ts';
import { addsReader, isPrivateAcl, wouldExposeValue } from './acl-rules.ts';

const MAX_SIBLINGS = 100;
/** Further private values are not recognised by their content. */
const MAX_KEYS = 200_000;
const MAX_EXTRA_ACLS = 100;
/** Beyond this size, the rest of a pass is read twice instead of being held in memory. */
const MAX_HELD_BYTES = 64 * 1024 * 1024;
const PAIR_OVERHEAD_BYTES = 512;
/** An edited value is recognised by one of its first lines. A shorter line, such as `port=8080`, could be in any value. */
const MAX_LINES = 64;
const MIN_LINE_LENGTH = 12;
/** Unrelated znodes often share these values. */
const TRIVIAL_VALUE = /^\s*(.{0,3}|true|false|null)\s*$/i;

/** A value that is only overwritten is weaker evidence of a rename, and settings share numbers and short words. */
const COMMON_VALUE = /^\s*(.{0,5}|[\d.]+[a-z]{0,3})\s*$/i;
/** The target is read this far ahead anyway. Beyond it, a preview misses a value that is overwritten after its copy. */
const LOOK_AHEAD = { pairs: 1_000, bytes: 8 * 1024 * 1024 };

/** The extra private znodes with one parent or one name that have the same ACL. Null stands for an unreadable one. */
interface ExtraSiblings {
  readonly acl: readonly Acl[] | null;
  readonly hasFolder: boolean;
}

const toNameKey = (path: string): string => `/${path.slice(path.lastIndexOf('/') + 1)}`;
const toRemovedKey = (hash: string): string => `removed ${hash}`;
const toSiblingKey = (path: string, hash: string): string => `${getRelativeParent(path)}/${hash}`;

export class PrivateValueIndex {
  readonly #run: TransferJobRun;
  readonly #source: NodeRecordSource;
  readonly #to: LiveSubtreeRef;
  /** The ACLs that protect a value or one of its lines, by its hash. */
  readonly #acls = new Map<string, Set<readonly Acl[]>>();
  readonly #distinctAcls = new Map<string, readonly Acl[]>();
  /** The ACLs of the extra private znodes. Null stands for an unreadable one. */
  readonly #extraAcls = new Set<readonly Acl[] | null>();
  /** The extra private znodes by their parent and by `toNameKey`, and then by the key of their ACL. */
  readonly #extraSiblings = new Map<string | null, Map<string, ExtraSiblings>>();
  readonly #checkedParents = new Set<string | null>([null]);
  #sourcePaths: Promise<Map<string | null, Set<string>>> | undefined;
  #knowsExtras: boolean;

  constructor(run: TransferJobRun, source: NodeRecordSource, to: LiveSubtreeRef, deletesExtra: boolean) {
    this.#run = run;
    this.#source = source;
    this.#to = to;
    this.#knowsExtras = !deletesExtra;
  }

  /**
   * Passes the pairs through, each new value only after the znodes that it may have come from are known.
   *
   * @param readAfter Streams the job's pairs again.
   */
  async *observe(pairs: ZnodePairStream, readAfter: (path: string | null) => ZnodePairStream): ZnodePairStream {
    let newRoot: string | null = null;
    const seen = this.#source.acls ? pairs : this.#collectOverwritten(pairs);
    for await (const batch of this.#knowsExtras ? seen : this.#collectExtras(seen, readAfter)) {
      const parents: string[] = [];
      for (const pair of batch) {
        if (pair.b !== null || (newRoot !== null && isInRelativeSubtree(pair.path, newRoot))) continue;
        newRoot = pair.path;
        const parent = getRelativeParent(pair.path);
        if (!this.#isNewValue(pair) || this.#checkedParents.has(parent)) continue;
        this.#checkedParents.add(parent);
        parents.push(parent ?? '');
      }
      if (parents.length > 0) await this.#loadSiblings(parents);
      yield batch;
    }
  }

  /** Whether a new znode with this data and ACL would give a renamed value a new reader. */
  isExposedBy(path: string, data: Uint8Array, acl: readonly Acl[]): boolean {
    if (this.#acls.size === 0) return false;
    return this.#listHashes(data, true)
      .flatMap((hash, at) => [hash, toSiblingKey(path, hash), ...(at === 0 ? [toRemovedKey(hash)] : [])])
      .some((key) => [...(this.#acls.get(key) ?? [])].some((current) => addsReader(current, acl)));
  }

  /** Whether an existing znode with this ACL would give a new reader to a value that the job deletes or overwrites. */
  isExposedByUpdate({ data }: NodeRecord, current: readonly Acl[]): boolean {
    if (this.#acls.size === 0 || this.#source.acls || !data?.length) return false;
    const acls = this.#acls.get(toRemovedKey(hashNodeData(this.#run.deps.tools, data))) ?? [];
    return [...acls].some((acl) => wouldExposeValue({ data, acl }, current));
  }

  /**
   * Whether a new znode with this ACL has a reader that a deleted private sibling or namesake lacks.
   *
   * @param hasValue A znode without a value can only be the successor of a folder, whose ACL its children inherit.
   */
  isWiderThanExtraSibling(path: string, acl: readonly Acl[], hasValue: boolean): boolean {
    const siblings = [getRelativeParent(path), toNameKey(path)].flatMap((group) => [
      ...(this.#extraSiblings.get(group)?.values() ?? []),
    ]);
    return siblings.some((each) => (hasValue || each.hasFolder) && (each.acl === null || addsReader(each.acl, acl)));
  }

  /** Whether an ACL has a reader that one of the extra private znodes lacks. */
  isWiderThanExtra(acl: readonly Acl[]): boolean {
    return [...this.#extraAcls].some((extra) => extra === null || addsReader(extra, acl));
  }

  #isNewWithoutAcl({ a, b }: ZnodeEntryPair): boolean {
    const record = b === null ? asNodeRecord(a) : null;
    return record !== null && (!this.#source.acls || record.defaultAcl === true);
  }

  #isNewValue(pair: ZnodeEntryPair): boolean {
    return this.#isNewWithoutAcl(pair) && Boolean(asNodeRecord(pair.a)?.data?.length);
  }

  async *#collectOverwritten(pairs: ZnodePairStream): ZnodePairStream {
    const held: (readonly ZnodeEntryPair[])[] = [];
    const room = { ...LOOK_AHEAD };
    for await (const batch of pairs) {
      for (const { a, b } of batch) {
        const wanted = asNodeRecord(a);
        const current = asNodeRecord(b);
        if (wanted && current && wanted.implied !== true && !isSameNodeData(wanted.data, current.data))
          this.#add(current, 'overwritten');
        room.pairs--;
        room.bytes -= getZnodeEntryDataSize(a) + getZnodeEntryDataSize(b);
      }
      held.push(batch);
      if (room.pairs <= 0 || room.bytes <= 0) yield* held.splice(0);
    }
    yield* held;
  }

  /** The job reads the extra znodes anyway, but they may follow a new znode. The pairs from that one on wait. */
  async *#collectExtras(pairs: ZnodePairStream, readAfter: (path: string | null) => ZnodePairStream): ZnodePairStream {
    const { resumed } = this.#run;
    const held: (readonly ZnodeEntryPair[])[] = [];
    let bytes = 0;
    for await (const batch of pairs) {
      this.#knowsExtras ||= batch[0]?.path === '' && batch[0].b === null;
      const waits = !this.#knowsExtras && (held.length > 0 || batch.some((pair) => this.#isNewWithoutAcl(pair)));
      if (!this.#knowsExtras) await this.#addExtras(batch, waits);
      held.push(batch);
      if (waits) {
        for (const { a, b } of batch)
          bytes += PAIR_OVERHEAD_BYTES + getZnodeEntryDataSize(a) + getZnodeEntryDataSize(b);
        if (bytes <= MAX_HELD_BYTES && !resumed) continue;
        // The pass of a resumed job starts at its checkpoint.
        for await (const rest of readAfter(resumed ? null : (batch.at(-1)?.path ?? null)))
          await this.#addExtras(rest, true);
        this.#knowsExtras = true;
      }
      yield* held.splice(0);
    }
    this.#knowsExtras ||= !resumed;
    yield* held;
  }

  /** @param isAhead Whether the planner, which otherwise applies the rate limit, is not waiting for these pairs. */
  async #addExtras(batch: readonly ZnodeEntryPair[], isAhead: boolean): Promise<void> {
    for (const { a, b } of batch) {
      if (b === null) continue;
      if (isAhead && !this.#run.canStepImmediately()) await this.#run.step();
      if (a !== null) continue;
      if (isSkippedEntry(b) && b.left === 'unreadable') this.#extraAcls.add(null);
      this.#add(b, 'extra');
      this.#addExtraSibling(b);
    }
  }

  #addExtraSibling(entry: ZnodeRecordOrSkippedEntry): void {
    const record = asNodeRecord(entry);
    const acl = record?.acl ?? null;
    const isPrivate = isSkippedEntry(entry) ? entry.left === 'unreadable' : isPrivateAcl(acl);
    if (!isPrivate || entry.kind === 'ephemeral' || this.#extraSiblings.size >= MAX_KEYS) return;

    const key = acl === null ? '' : toCanonicalAclKey(acl);
    for (const group of [getRelativeParent(entry.path), toNameKey(entry.path)]) {
      const siblings = this.#extraSiblings.get(group) ?? new Map<string, ExtraSiblings>();
      const hasFolder = record?.stat?.numChildren !== 0 || siblings.get(key)?.hasFolder === true;
      if (siblings.size < MAX_EXTRA_ACLS) this.#extraSiblings.set(group, siblings.set(key, { acl, hasFolder }));
    }
  }

  async #loadSiblings(parents: readonly string[]): Promise<void> {
    const endpoint = this.#run.endpoint(this.#to);
    const subtrees = (await Promise.all(parents.map((parent) => this.#listSiblings(parent)))).flat();
    if (subtrees.length === 0) return;
    const walker = new LiveSubtreeWalker(endpoint, this.#to.path, {
      ...{ subtrees, within: null, descends: () => false, ephemerals: false, kinds: null, since: null },
      acl: true,
      data: (_path, { acl }) => isPrivateAcl(acl),
    });
    for await (const batch of walker.read(null))
      for (const entry of batch) {
        if (!this.#run.canStepImmediately()) await this.#run.step();
        this.#add(entry, 'sibling');
      }
  }

  /** Returns the parent's children that the source lacks, or none if they are too many to be evidence. */
  async #listSiblings(parent: string): Promise<string[]> {
    const reader = new NodeReader(this.#run.endpoint(this.#to), false);
    const path = toAbsolutePath(this.#to.path, parent);
    const head = await reader.readMetadata(path);
    if (head.absent !== null || head.stat.numChildren === 0) return [];

    const known = (await (this.#sourcePaths ??= this.#groupSourcePaths())).get(parent) ?? new Set();
    if (head.stat.numChildren > known.size + MAX_SIBLINGS) return [];

    const listed = await reader.readChildren(path, head.stat);
    if (listed.absent !== null) return [];
    const prefix = parent === '' ? '' : `${parent}/`;
    const children = Array.from({ length: listed.names.count }, (_, index) => prefix + listed.names.at(index));
    const siblings = children.filter((child) => !known.has(child));
    return siblings.length > MAX_SIBLINGS ? [] : siblings;
  }

  async #groupSourcePaths(): Promise<Map<string | null, Set<string>>> {
    const byParent = new Map<string | null, Set<string>>();
    for await (const batch of this.#source.read(null))
      for (const { path } of batch) {
        const parent = getRelativeParent(path);
        byParent.set(parent, (byParent.get(parent) ?? new Set<string>()).add(path));
      }
    return byParent;
  }

  /** An extra znode may have been moved and edited, so it matches anywhere, and also by its lines. */
  #add(entry: ZnodeRecordOrSkippedEntry, role: 'extra' | 'sibling' | 'overwritten'): void {
    const isExtra = role === 'extra';
    const { data, acl: entries = null } = asNodeRecord(entry) ?? {};
    if (!data?.length || !isPrivateAcl(entries)) return;
    if (!isExtra && data.length < MIN_LINE_LENGTH && TRIVIAL_VALUE.test(decodeUtf8(data))) return;

    const aclKey = toCanonicalAclKey(entries);
    const acl = this.#distinctAcls.get(aclKey) ?? entries;
    if (isExtra && this.#extraAcls.size < MAX_EXTRA_ACLS) this.#extraAcls.add(acl);
    if (this.#acls.size + this.#distinctAcls.size >= MAX_KEYS) return;
    this.#distinctAcls.set(aclKey, acl);

    const [whole = '', ...lines] = this.#listHashes(data, isExtra);
    const keys = { extra: [whole, ...lines], sibling: [toSiblingKey(entry.path, whole)], overwritten: [] as string[] }[
      role
    ];
    const isCommon = data.length < MIN_LINE_LENGTH && COMMON_VALUE.test(decodeUtf8(data));
    if (role !== 'sibling' && !isCommon) keys.push(toRemovedKey(whole));
    for (const key of keys) this.#acls.set(key, (this.#acls.get(key) ?? new Set<readonly Acl[]>()).add(acl));
  }

  #listHashes(data: Uint8Array, includesLines: boolean): string[] {
    const lines = includesLines ? decodeUtf8(data).split('\n', MAX_LINES) : [];
    const distinctive = lines.map((line) => line.trim()).filter(({ length }) => length >= MIN_LINE_LENGTH);
    const parts = [data, ...distinctive.map((line) => encodeUtf8(line))];
    return parts.map((part) => hashNodeData(this.#run.deps.tools, part));
  }
}
