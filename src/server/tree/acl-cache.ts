/**
 * Stores each distinct ACL once, with a reference count (Apache's ReferenceCountedACLCache). Each ACL has two
 * identifiers:
 * - The slot is a small index, by which a znode in memory refers to the ACL. Slots are reused.
 * - The key is the number by which a znode in a snapshot refers to the ACL. As in Apache's server, keys are never
 *   reused.
 */

import { invariant } from '../../core/base/invariant.ts';
import { WORLD_ANYONE_ID, equalAcls, OPEN_ACL, type Acl } from '../../core/model/acl.ts';
import type { SnapshotAcl } from '../txn/snapshot-content.ts';

/** The slot of the open ACL (world:anyone with all permissions), which is not reference counted. */
export const OPEN_ACL_CACHE_INDEX = -1;
const OPEN_KEY = -1n;

/**
 * A placeholder ACL that grants no permissions. A fuzzy snapshot can contain a znode but not its ACL. Such a znode has
 * this placeholder until the replay of the transaction log sets the real ACL.
 */
const DENY_ALL_ACL: readonly Acl[] = [{ perms: 0, id: WORLD_ANYONE_ID }];

interface Entry {
  readonly key: bigint;
  readonly acl: readonly Acl[];
  users: number;
}

export class AclCache {
  readonly #entries: (Entry | undefined)[] = [];
  readonly #free: number[] = [];
  readonly #slots = new Map<string, number>();
  readonly #keys = new Map<bigint, number>();
  #lastKey = 0n;
  /** The most recently acquired slot. It is checked first, because consecutive creates usually share an ACL. */
  #recent = OPEN_ACL_CACHE_INDEX;

  /** The highest key assigned so far. */
  get lastKey(): bigint {
    return this.#lastKey;
  }

  get size(): number {
    return this.#keys.size;
  }

  /** Returns the slot of an ACL and increments its reference count. */
  acquire(acl: readonly Acl[]): number {
    const recent = this.#entries[this.#recent];
    if (recent !== undefined && equalAcls(recent.acl, acl)) {
      recent.users++;
      return this.#recent;
    }
    const slot = this.#slots.get(toLookupKey(acl)) ?? this.#add(++this.#lastKey, acl);
    this.#entry(slot).users++;
    this.#recent = slot;
    return slot;
  }

  /** Decrements the slot's reference count, and removes the ACL if it reaches 0. */
  release(slot: number): void {
    if (slot === OPEN_ACL_CACHE_INDEX) return;
    const entry = this.#entry(slot);
    entry.users--;
    if (entry.users <= 0) this.#drop(slot, entry);
  }

  acl(slot: number): readonly Acl[] {
    return slot === OPEN_ACL_CACHE_INDEX ? OPEN_ACL : this.#entry(slot).acl;
  }

  key(slot: number): bigint {
    return slot === OPEN_ACL_CACHE_INDEX ? OPEN_KEY : this.#entry(slot).key;
  }

  /** Returns all current ACLs with their keys. */
  all(): SnapshotAcl[] {
    const out: SnapshotAcl[] = [];
    for (const slot of this.#keys.values()) {
      const { key, acl } = this.#entry(slot);
      out.push({ key, acl });
    }
    return out;
  }

  /** Adds an ACL from a snapshot, with a reference count of 0. */
  load(snapshotAcl: SnapshotAcl): void {
    if (snapshotAcl.key > this.#lastKey) this.#lastKey = snapshotAcl.key;
    if (this.#keys.has(snapshotAcl.key)) return;
    this.#add(snapshotAcl.key, snapshotAcl.acl);
  }

  /**
   * Looks up an ACL by the numeric key that a snapshot uses for it. Increments the ACL's reference count and returns
   * its index (slot) in the cache.
   */
  acquireByKey(key: bigint): number {
    if (key === OPEN_KEY) return OPEN_ACL_CACHE_INDEX;
    const slot = this.#keys.get(key) ?? this.#add(key, DENY_ALL_ACL);
    this.#entry(slot).users++;
    return slot;
  }

  /** Removes the ACLs that no znode references. Call this method after loading a snapshot. */
  purgeUnused(): void {
    for (const slot of [...this.#keys.values()]) {
      const entry = this.#entry(slot);
      if (entry.users <= 0) this.#drop(slot, entry);
    }
  }

  clear(): void {
    this.#entries.length = 0;
    this.#free.length = 0;
    this.#slots.clear();
    this.#keys.clear();
    this.#lastKey = 0n;
    this.#recent = OPEN_ACL_CACHE_INDEX;
  }

  #add(key: bigint, acl: readonly Acl[]): number {
    const slot = this.#free.pop() ?? this.#entries.length;
    this.#entries[slot] = { key, acl, users: 0 };
    this.#keys.set(key, slot);
    // Do not add the DENY_ALL_ACL placeholder to the lookup by content. A real ACL with the same entries must get its
    // own cache entry.
    if (acl !== DENY_ALL_ACL) this.#slots.set(toLookupKey(acl), slot);
    return slot;
  }

  #drop(slot: number, entry: Entry): void {
    this.#entries[slot] = undefined;
    this.#free.push(slot);
    this.#keys.delete(entry.key);
    const text = toLookupKey(entry.acl);
    if (this.#slots.get(text) === slot) this.#slots.delete(text);
    if (this.#recent === slot) this.#recent = OPEN_ACL_CACHE_INDEX;
  }

  #entry(slot: number): Entry {
    const entry = this.#entries[slot];
    invariant(entry !== undefined, `no ACL in slot ${slot} of ${this.#entries.length}`);
    return entry;
  }
}

/** Returns a unique string for an ACL. The length prefixes keep schemes and ids unambiguous. */
function toLookupKey(acl: readonly Acl[]): string {
  let out = '';
  for (const { perms, id } of acl) out += `${perms}:${id.scheme.length}:${id.scheme}:${id.id.length}:${id.id};`;
  return out;
}
