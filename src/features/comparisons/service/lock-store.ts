/** A place where a lock is one entry that only one can make: a row with a primary key, or Redis' `SET NX PX`. */

import type { Clock } from '../../../core/base/clock.ts';
import type { LockKind } from '../contract.ts';

export interface LockStore {
  /** Name and version; null for a model. */
  readonly program: string | null;
  /** @returns whether the lock is the owner's now. A row has no lease. */
  tryTake(owner: string, leaseMs: number): Promise<boolean>;
  /** Only where it is still the owner's. */
  release(owner: string): Promise<void>;
  close(): Promise<void>;
}

export type LockStoreKind = Exclude<LockKind, 'zookeeper'>;

/** The real program, on data of its own. @returns null where it is not installed, or does not start */
export type OpenLockStore = (kind: LockStoreKind) => Promise<LockStore | null>;

/** What the real one does, in memory. */
export function modelStore(kind: LockStoreKind, clock: Clock): LockStore {
  let entry: { readonly owner: string; readonly untilMs: number } | null = null;
  return {
    program: null,
    tryTake(owner, leaseMs) {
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
