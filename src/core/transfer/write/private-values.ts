/**
 * Recognises a private value under a new name. A folder has no ACLs, so a renamed file looks like a new znode, and
 * would inherit the ACL of its parent.
 */

import { decodeUtf8, encodeUtf8 } from '../../base/utf8.ts';
import { toCanonicalAclKey } from '../../model/acl-change.ts';
import { getGrantedPerms } from '../../model/acl-comparison.ts';
import { Perms, WORLD_ANYONE_ID, type Acl } from '../../model/acl.ts';
import type { LiveSubtreeRef } from '../api.ts';
import { hashNodeData } from '../hashes.ts';
import type { TransferJobRun } from '../run.ts';
import { asNodeRecord, type NodeRecordSource } from '../source.ts';
import { LiveSubtreeWalker } from '../walk/live-walk.ts';
import { pairZnodeEntriesByPath, type ZnodePairStream } from '../walk/pairs.ts';
import { addsReader } from './acl-rules.ts';

/** A job that deletes nothing may have a small source and a huge target, of which it reads this many other znodes. */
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

export class PrivateValueIndex {
  readonly #run: TransferJobRun;
  readonly #source: NodeRecordSource;
  readonly #to: LiveSubtreeRef;
  readonly #deletesExtra: boolean;
  /** The ACLs that protect a value or one of its lines, by its hash. */
  readonly #acls = new Map<string, (readonly Acl[])[]>();
  readonly #distinctAcls = new Map<string, readonly Acl[]>();
  readonly #unindexed = new Map<string, readonly Acl[]>();
  #keys = 0;
  #isLoaded = false;

  constructor(run: TransferJobRun, source: NodeRecordSource, to: LiveSubtreeRef, deletesExtra: boolean) {
    this.#run = run;
    this.#source = source;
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

  async #load(): Promise<void> {
    this.#isLoaded = true;
    const run = this.#run;
    const excluded = { room: MAX_EXCLUDED_DESCENDANTS, parents: new Set<string>() };
    const walker = new LiveSubtreeWalker(run.endpoint(this.#to), this.#to.path, {
      acl: true,
      data: (_path, { acl }) => isPrivate(acl),
      ephemerals: false,
      within: null,
      descends(path, { numChildren }) {
        if (numChildren === 0 || !run.exclusions.has(path) || excluded.parents.has(path)) return true;
        if (numChildren > excluded.room) return false;
        excluded.room -= numChildren;
        excluded.parents.add(path);
        return true;
      },
      kinds: null,
      since: null,
    });
    let unrelated = 0;
    for await (const batch of pairZnodeEntriesByPath(this.#source.read(null), walker.read(null))) {
      for (const { path, a, b } of batch) {
        if (b !== null && !run.canStepImmediately()) await run.step();
        const { data = null, acl = null } = asNodeRecord(b) ?? {};
        if (data?.length && isPrivate(acl))
          this.#add(data, acl, a === null && this.#deletesExtra && !run.exclusions.has(path));
        if (a === null && !this.#deletesExtra && ++unrelated > MAX_UNRELATED_ZNODES) return;
      }
    }
  }

  /** A deleted znode may have been renamed and edited, so each of its lines identifies it too. */
  #add(data: Uint8Array, entries: readonly Acl[], isDeleted: boolean): void {
    if (!isDeleted && data.length < MIN_LINE_LENGTH && TRIVIAL_VALUE.test(decodeUtf8(data))) return;
    const aclKey = toCanonicalAclKey(entries);
    if (this.#keys >= MAX_KEYS) {
      if (this.#unindexed.size < MAX_UNINDEXED_ACLS) this.#unindexed.set(aclKey, entries);
      return;
    }
    const acl = this.#distinctAcls.get(aclKey) ?? entries;
    this.#distinctAcls.set(aclKey, acl);
    for (const key of this.#listKeys(data, isDeleted)) {
      const acls = this.#acls.get(key) ?? [];
      if (acls.includes(acl)) continue;
      acls.push(acl);
      this.#acls.set(key, acls);
      this.#keys++;
    }
  }

  #listKeys(data: Uint8Array, includesLines: boolean): string[] {
    const lines = includesLines ? decodeUtf8(data).split('\n', MAX_LINES) : [];
    const distinctive = lines.map((line) => line.trim()).filter(({ length }) => length >= MIN_LINE_LENGTH);
    const parts = [data, ...distinctive.map((line) => encodeUtf8(line))];
    return parts.map((part) => hashNodeData(this.#run.deps.tools, part));
  }
}
