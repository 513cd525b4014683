/**
 * Runs a server's periodic tasks: expiring sessions, closing idle connections, deleting empty containers and expired
 * TTL znodes, and purging old files.
 */

import { MS_PER_MINUTE } from '../core/base/units.ts';
import type { CancelTimerFn, Clock } from '../core/base/clock.ts';
import type { Logger } from '../core/base/logger.ts';
import type { ClientConnectionRegistry } from './clients/connection-registry.ts';
import type { ClientRequestHandler } from './clients/client-request-handler.ts';
import { purgeOldDataFiles } from './log/purge.ts';
import { findExpiredContainersAndTtlNodes, type ContainerExpiryRules } from './processors/containers.ts';
import type { SessionExpiryQueue } from './processors/sessions.ts';
import type { ServerStats } from './processors/server-stats.ts';
import type { DataDirStorage } from './log/storage.ts';
import type { TreeReader } from './tree/tree-reader.ts';

export interface HousekeepingOptions {
  readonly sessionlessTimeoutMs: number;
  readonly minSessionTimeoutMs: number;
  readonly containerCheckMs: number;
  readonly containerDeletesPerMinute: number;
  readonly containers: ContainerExpiryRules;
  readonly snapRetainCount: number;
  /** The interval between purges of old files, or 0 to disable purging. */
  readonly purgeIntervalMs: number;
}

export interface HousekeepingDeps {
  readonly clock: Clock;
  readonly logger: Logger;
  /**
   * The tracker of global sessions. It is null on a learner, because the leader expires sessions and deletes
   * containers.
   */
  readonly sessions: SessionExpiryQueue | null;
  /** The tracker of local sessions, or null if local sessions are disabled. */
  readonly localSessions: SessionExpiryQueue | null;
  readonly connections: ClientConnectionRegistry;
  readonly requests: ClientRequestHandler;
  readonly tree: TreeReader;
  /** Returns the session ids that own ephemeral znodes but are not known as sessions. */
  readonly ownersWithoutSession: () => readonly bigint[];
  /** Reports the delay until the next search for idle connections. */
  readonly onSweep?: (delayMs: number) => void;
  readonly stats: ServerStats;
  readonly snapshots: DataDirStorage;
  readonly logs: DataDirStorage;
}

/** The minimum time between two searches for idle connections, each of which visits every connection. */
const MIN_SWEEP_INTERVAL_MS = 500;

export class ServerHousekeeping {
  readonly #deps: HousekeepingDeps;
  readonly #options: HousekeepingOptions;
  readonly #timers = new Map<string, CancelTimerFn>();
  #stopped = false;

  constructor(deps: HousekeepingDeps, options: HousekeepingOptions) {
    this.#deps = deps;
    this.#options = options;
  }

  start(): void {
    const { containerCheckMs, purgeIntervalMs } = this.#options;
    const { sessions, localSessions } = this.#deps;
    this.#armSweep(0);
    if (sessions !== null) {
      // An ephemeral znode may belong to a session that this server no longer knows. Close such sessions, because
      // nothing else would delete their znodes (ZooKeeperServer.loadData).
      for (const owner of this.#deps.ownersWithoutSession()) this.#deps.requests.expire(owner);
      this.#armExpiry('expiry', sessions);
      this.#repeat('containers', containerCheckMs, () => this.#deleteExpiredNodes());
    }
    if (localSessions !== null) this.#armExpiry('local expiry', localSessions);
    if (purgeIntervalMs === 0) return;
    void this.#purge();
    this.#repeat('purge', purgeIntervalMs, () => void this.#purge());
  }

  stop(): void {
    this.#stopped = true;
    for (const cancel of this.#timers.values()) cancel();
    this.#timers.clear();
  }

  #repeat(name: string, periodMs: number, fn: () => void): void {
    this.#timers.set(
      name,
      this.#deps.clock.after(periodMs, () => {
        if (this.#stopped) return;
        fn();
        this.#repeat(name, periodMs, fn);
      }),
    );
  }

  #armExpiry(name: string, sessions: SessionExpiryQueue): void {
    const { clock, requests } = this.#deps;
    const waitMs = Math.max(1, sessions.nextDeadlineMs - clock.monotonicMs());
    this.#timers.set(
      name,
      clock.after(waitMs, () => {
        if (this.#stopped) return;
        for (const sessionId of sessions.expire(clock.monotonicMs())) requests.expire(sessionId);
        this.#armExpiry(name, sessions);
      }),
    );
  }

  #armSweep(idleMs: number): void {
    const delayMs = Math.max(MIN_SWEEP_INTERVAL_MS, idleMs);
    this.#deps.onSweep?.(delayMs);
    this.#timers.set(
      'sockets',
      this.#deps.clock.after(delayMs, () => {
        if (!this.#stopped) this.#armSweep(this.#closeIdleConnections());
      }),
    );
  }

  /**
   * Closes connections that have been idle for longer than their timeout.
   *
   * @returns The time in milliseconds during which no other connection can time out, including one that is new.
   */
  #closeIdleConnections(): number {
    const { clock, connections, stats } = this.#deps;
    const { sessionlessTimeoutMs, minSessionTimeoutMs } = this.#options;
    const nowMs = clock.monotonicMs();
    let nextTimeoutMs = Math.min(sessionlessTimeoutMs, minSessionTimeoutMs);
    for (const connection of [...connections.all()]) {
      const sessionless = connection.sessionId === 0n;
      const limitMs = sessionless ? sessionlessTimeoutMs : connection.timeoutMs;
      const remainingMs = connection.lastActivityMs + limitMs - nowMs;
      if (remainingMs >= 0) {
        nextTimeoutMs = Math.min(nextTimeoutMs, remainingMs);
        continue;
      }
      stats.count(sessionless ? 'sessionless_connections_expired' : 'connection_drop_count');
      connection.destroy('idle');
    }
    return nextTimeoutMs;
  }

  #deleteExpiredNodes(): void {
    const { clock, tree, requests } = this.#deps;
    const { containerCheckMs, containerDeletesPerMinute, containers } = this.#options;
    const maxDeletes = Math.max(1, Math.floor((containerDeletesPerMinute * containerCheckMs) / MS_PER_MINUTE));
    for (const path of findExpiredContainersAndTtlNodes(tree, clock.wallMs(), containers).slice(0, maxDeletes))
      requests.deleteContainer(path);
  }

  async #purge(): Promise<void> {
    const { snapshots, logs, logger } = this.#deps;
    try {
      const removed = await purgeOldDataFiles(snapshots, this.#options.snapRetainCount, logs);
      if (removed.length > 0) logger.log('info', 'purge task completed', { removed });
    } catch (error) {
      logger.log('error', 'cannot purge old snapshots and transaction logs', { error });
    }
  }
}
