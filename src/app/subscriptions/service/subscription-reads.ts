/** Holds the reads of one subscription with their results, so that a repeated call reads only what has changed. */

import type { Clock } from '#core/base/clock.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import { createReadAccount, ReadWithheldError, type ReadAccount } from '#core/client/read-policy.ts';
import { isKeeperError } from '#core/model/errors.ts';
import type { Stat } from '#core/model/stat.ts';
import type { ZnodeAspect } from '#core/model/znode-aspect.ts';
import { cancellableSleep } from '#core/tasks/cancel.ts';
import type { SubscriptionParam } from '../contract/subscriptions.ts';
import type { ObservedState, ObservedVersions } from './observed-versions.ts';
import {
  getAutomaticPurpose,
  type SubscriptionPolicy,
  type TrackedRead,
  type TrackedZnode,
  type ZnodeObservation,
} from './tracked-read.ts';

/** A larger result is not kept, so a repeated call reads it again. */
const MAX_KEPT_BYTES = 2 * 1_024 * 1_024;
/** A subscription's further znodes are only polled. */
export const MAX_WATCHED_ZNODES = 2_000;
/** The budget in bytes alone would allow hundreds of tiny reads per second, so each automatic one also takes this long. */
const MS_PER_READ = 50;
const BURST_MS = 250 * MS_PER_READ;
const MAX_RATE_WAIT_MS = 10_000;
const MIN_REFILL_WAIT_MS = 500;

export interface ReadRequest<T> {
  /** Tells this request from the other requests for the same znode. */
  readonly name: string;
  readonly path: string;
  readonly aspect: ZnodeAspect;
  /**
   * @param outdated The earlier result of this request, if it was kept.
   * @param lastStat The znode's latest stat that any subscription has seen.
   */
  readonly send: (outdated?: Promise<T>, lastStat?: Stat) => Promise<T>;
  readonly observe: (result: T) => ZnodeObservation;
  /** Returns the data or the ACL in a result, for the znode's timeline. */
  readonly getContent?: (result: T) => Omit<ObservedState, 'stat'>;
  readonly countBytes?: (result: T) => number;
}

export interface SubscriptionReadsDeps {
  readonly clock: Clock;
  readonly policy: SubscriptionPolicy;
  readonly observed: ObservedVersions;
  readonly getClient: () => ZooKeeper;
  readonly getZnode: (path: string) => TrackedZnode;
  readonly onObserved: (znode: TrackedZnode, observation: ZnodeObservation) => void;
  readonly onDropped: (read: TrackedRead) => void;
  readonly onOutdated: () => void;
}

interface KeptRead extends TrackedRead {
  result: Promise<unknown> | null;
  /** The number of the latest call that used this read. */
  call: number;
  bytes: number;
}

export class SubscriptionReads {
  /** Pays for the automatic calls. */
  readonly account: ReadAccount;
  readonly #deps: SubscriptionReadsDeps;
  readonly #reads = new Map<string, KeptRead>();
  readonly #watchedPaths = new Set<string>();
  /** The monotonic time from which the request rate allows the next automatic call. */
  #nextCallAtMs = -Infinity;
  #sentReads = 0;
  #call = 0;
  #phase: 'calling' | 'current' | 'notified' | 'ended' = 'current';

  constructor(deps: SubscriptionReadsDeps) {
    this.#deps = deps;
    this.account = createReadAccount(getAutomaticPurpose(deps.policy));
  }

  /**
   * Runs one call of the subscription, which afterwards depends on exactly the reads of that call. An automatic call
   * waits for the budget, and the UI marks its result as stale meanwhile.
   *
   * @throws ReadWithheldError if waiting cannot help.
   */
  async runCall<T>(
    { readsAll, writtenPaths, isAutomatic = false }: NonNullable<SubscriptionParam>,
    signal: CancelSignal,
    call: () => Promise<T>,
  ): Promise<T> {
    const written = new Set(writtenPaths);
    const waitMs = isAutomatic && !readsAll ? this.#getWaitMs() : 0;
    if (waitMs > 0) await cancellableSleep(this.#deps.clock, waitMs, signal);
    for (const read of this.#reads.values()) if (readsAll || written.has(read.znode.path)) read.result = null;
    // Reading everything once, as after a reconnect, must not delay the next change.
    const limitsRate = isAutomatic && [...this.#reads.values()].some(({ result }) => result !== null);
    const bytesBefore = this.account.bytes;
    let attempt = this.#call;
    try {
      for (;;) {
        if (this.#phase === 'ended') return await call();
        attempt = this.#startAttempt();
        try {
          return await call();
        } catch (error) {
          if (!isAutomatic) throw error;
          await this.#waitForRefill(error, this.account.bytes - bytesBefore, signal);
        }
      }
    } finally {
      // A cancelled call can outlast the start of the next one.
      if (attempt === this.#call) this.#finishCall(limitsRate);
    }
  }

  #getWaitMs(): number {
    const { readPolicy } = this.#deps.getClient();
    let bytes = 0;
    for (const read of this.#reads.values()) if (read.isOutdated) bytes += read.bytes;
    const budgetMs = readPolicy.getWaitMs(this.account, bytes);
    // The znodes may have shrunk, so only the call itself can show that they never fit.
    const waitMs = budgetMs === Infinity ? readPolicy.getWaitMs(this.account) : budgetMs;
    return Math.max(waitMs, this.#nextCallAtMs - this.#deps.clock.monotonicMs());
  }

  /** Rethrows the error, unless it is a lack of budget and all attempts of the call together fit into a full budget. */
  async #waitForRefill(error: unknown, spentBytes: number, signal: CancelSignal): Promise<void> {
    const { readPolicy } = this.#deps.getClient();
    if (!(error instanceof ReadWithheldError) || error.rule !== 'budget') throw error;
    if (readPolicy.getWaitMs(this.account, spentBytes + error.bytes) === Infinity) throw error;
    const waitMs = Math.max(MIN_REFILL_WAIT_MS, readPolicy.getWaitMs(this.account, error.bytes));
    await cancellableSleep(this.#deps.clock, waitMs, signal);
  }

  #startAttempt(): number {
    this.#phase = 'calling';
    // A read without a reply belongs to an attempt that has failed or was cancelled.
    for (const read of this.#reads.values()) if (read.observed === null) read.result = null;
    return ++this.#call;
  }

  #finishCall(limitsRate: boolean): void {
    const nowMs = this.#deps.clock.monotonicMs();
    const nextMs = Math.max(this.#nextCallAtMs, nowMs - BURST_MS) + this.#sentReads * MS_PER_READ;
    if (limitsRate) this.#nextCallAtMs = Math.min(nextMs, nowMs + MAX_RATE_WAIT_MS);
    this.#sentReads = 0;
    this.#dropWhere((read) => read.call !== this.#call);
    if (this.#phase === 'calling') this.#phase = 'current';
    if (this.hasOutdatedRead()) this.#onOutdated();
  }

  /** Returns the earlier result of a request if it is still current, and otherwise sends the request. */
  read<T>(request: ReadRequest<T>): Promise<T> {
    if (this.#phase !== 'calling') return request.send();

    const key = `${request.name} ${request.path}`;
    const earlier = this.#reads.get(key);
    if (earlier?.result && !earlier.isOutdated) {
      earlier.call = this.#call;
      return earlier.result as Promise<T>;
    }

    const znode = this.#deps.getZnode(request.path);
    // The read is registered before it is sent, because its watch can fire before its result has been processed.
    const read: KeptRead = {
      znode,
      aspect: request.aspect,
      policy: this.#deps.policy,
      statBefore: znode.lastStat,
      onOutdated: this.#onOutdated,
      observed: null,
      // If this call has already used the outdated result, it must still be repeated.
      isOutdated: earlier?.call === this.#call && earlier.isOutdated,
      result: null,
      call: this.#call,
      bytes: 0,
    };

    if (earlier !== undefined) znode.reads.delete(earlier);
    znode.reads.add(read);
    this.#reads.set(key, read);
    this.#sentReads++;

    const outdated = (earlier?.result ?? undefined) as Promise<T> | undefined;
    return (read.result = this.#send(read, {
      ...request,
      send: () => request.send(outdated, znode.lastStat ?? undefined),
    }));
  }

  /** Returns whether a read of the path may set a watch. */
  reserveWatch(path: string): boolean {
    if (this.#deps.policy.setsWatches && this.#watchedPaths.size < MAX_WATCHED_ZNODES) this.#watchedPaths.add(path);
    return this.#watchedPaths.has(path);
  }

  /** Makes the next call read everything again. */
  discardResults(): void {
    this.#nextCallAtMs = -Infinity;
    for (const read of this.#reads.values()) Object.assign(read, { isOutdated: true, result: null });
  }

  /** Returns whether a read that counts as current was last confirmed at or before a monotonic time. */
  hasUnconfirmedRead(sinceMs: number, trustsWatches: boolean): boolean {
    return [...this.#reads.values()].some(
      ({ isOutdated, observed, znode }) =>
        !isOutdated &&
        observed !== null &&
        znode.observedAtMs <= sinceMs &&
        !(trustsWatches && this.#watchedPaths.has(znode.path)),
    );
  }

  hasOutdatedRead(isRelevant: (path: string) => boolean = () => true): boolean {
    return [...this.#reads.values()].some(({ isOutdated, znode }) => isOutdated && isRelevant(znode.path));
  }

  end(): void {
    this.#phase = 'ended';
    this.#dropWhere(() => true);
  }

  async #send<T>(read: KeptRead, { send, observe, getContent, countBytes }: ReadRequest<T>): Promise<T> {
    const zxidBefore = this.#deps.getClient().lastZxid;
    let content: Omit<ObservedState, 'stat'> | undefined;
    try {
      const result = await send();
      read.observed = observe(result);
      content = getContent?.(result);
      read.bytes = countBytes?.(result) ?? 0;
      if (read.bytes > MAX_KEPT_BYTES) read.result = null;
      return result;
    } catch (error) {
      if (isKeeperError(error, 'NoNode', 'NoAuth')) read.observed = error.code === 'NoNode' ? 'missing' : 'denied';
      throw error;
    } finally {
      // A denial says nothing about the znode's other reads, which may need another permission.
      if (read.observed !== null && read.observed !== 'denied') this.#deps.onObserved(read.znode, read.observed);
      this.#keepVersion(read, content, zxidBefore);
    }
  }

  /** A scan, or the stats of rows that were never opened, would only displace useful versions. */
  #keepVersion(
    { znode, observed, aspect }: KeptRead,
    content: Omit<ObservedState, 'stat'> | undefined,
    zxid: bigint,
  ): void {
    const { policy, observed: versions } = this.#deps;
    if (observed === null || policy.priority === 'background') return;
    if (observed === 'denied') {
      if (aspect === 'stat') versions.addDenial(znode.path);
    } else if (observed !== 'missing') {
      if (content !== undefined || versions.has(znode.path))
        versions.addState(znode.path, 'window', { stat: observed, ...content });
    } else if (policy.priority === 'openZnode') versions.addAbsence(znode.path, 'window', zxid);
  }

  readonly #onOutdated = (): void => {
    if (this.#phase !== 'current') return;
    this.#phase = 'notified';
    this.#deps.onOutdated();
  };

  #dropWhere(isUnused: (read: KeptRead) => boolean): void {
    for (const [key, read] of this.#reads) {
      if (!isUnused(read)) continue;
      this.#reads.delete(key);
      this.#watchedPaths.delete(read.znode.path);
      this.#deps.onDropped(read);
    }
  }
}
