/**
 * Stores in which a lock is a single entry that only one client can create: a table row with a primary key, or a Redis
 * key set with `SET NX PX`.
 */

import type { Clock } from '../../../core/base/clock.ts';
import type { LockBackend } from '../contract.ts';

export interface DatabaseLockStore {
  /** The name and version of the database program, or null for the in-memory model. */
  readonly program: string | null;
  /**
   * Tries to acquire the lock. A table row ignores `leaseMs`, because it never expires.
   *
   * @returns Whether `owner` now holds the lock.
   */
  tryAcquire(owner: string, leaseMs: number): Promise<boolean>;
  /** Releases the lock if `owner` still holds it. */
  release(owner: string): Promise<void>;
  close(): Promise<void>;
}

export type DatabaseLockStoreKind = Exclude<LockBackend, 'zookeeper'>;

/**
 * Starts the real database program with its own temporary data.
 *
 * @returns Null if the program is not installed or fails to start.
 */
export type DatabaseLockStoreFactory = (kind: DatabaseLockStoreKind) => Promise<DatabaseLockStore | null>;

/** Creates an in-memory store that behaves like the real database program. */
export function createInMemoryLockStore(kind: DatabaseLockStoreKind, clock: Clock): DatabaseLockStore {
  let entry: { readonly owner: string; readonly untilMs: number } | null = null;
  return {
    program: null,
    tryAcquire(owner, leaseMs) {
      const nowMs = clock.monotonicMs();
      if (entry === null || nowMs > entry.untilMs)
        entry = { owner, untilMs: kind === 'redis' ? nowMs + leaseMs : Infinity };
      return Promise.resolve(entry.owner === owner);
    },
    release(owner) {
      if (entry?.owner === owner) entry = null;
      return Promise.resolve();
    },
    close: () => Promise.resolve(),
  };
}
