/**
 * Runs a server's periodic tasks: expiring sessions, closing idle connections, deleting empty containers and expired
 * TTL znodes, and purging old files.
 */

import type { CancelTimer, Clock } from '../core/base/clock.ts';
import type { Logger } from '../core/base/logger.ts';
import type { ClientConnections } from './clients/client-connections.ts';
import type { ClientRequests } from './clients/client-requests.ts';
import { purge } from './log/purge.ts';
import { expiredNodes, type ContainerRules } from './processors/containers.ts';
import type { Expiring } from './processors/sessions.ts';
import type { ServerStats } from './processors/stats.ts';
import type { Storage } from './log/storage.ts';
import type { TreeReader } from './tree/tree-reader.ts';

export interface HousekeepingOptions {
  readonly sessionlessTimeoutMs: number;
  readonly containerCheckMs: number;
  readonly containerDeletesPerMinute: number;
  readonly containers: ContainerRules;
  readonly snapRetainCount: number;
  /** The interval between purges of old files, or 0 to disable purging. */
  readonly purgeIntervalMs: number;
}

export interface HousekeepingParts {
  readonly clock: Clock;
  readonly logger: Logger;
  /**
   * The tracker of global sessions. It is null on a learner, because the leader expires sessions and deletes
   * containers.
   */
  readonly sessions: Expiring | null;
  /** The tracker of local sessions, or null if local sessions are disabled. */
  readonly localSessions: Expiring | null;
  readonly connections: ClientConnections;
  readonly requests: ClientRequests;
  readonly tree: TreeReader;
  /** Returns the ids that own ephemeral znodes but do not belong to any known session. */
  readonly ownersWithoutSession: () => readonly bigint[];
  readonly stats: ServerStats;
  readonly snapshots: Storage;
  readonly logs: Storage;
}

const SOCKET_SWEEP_MS = 500;
const MINUTE_MS = 60_000;

export class Housekeeping {
  readonly #parts: HousekeepingParts;
  readonly #options: HousekeepingOptions;
  readonly #timers = new Map<string, CancelTimer>();
  #stopped = false;

  constructor(parts: HousekeepingParts, options: HousekeepingOptions) {
    this.#parts = parts;
    this.#options = options;
  }

  start(): void {
    const { containerCheckMs, purgeIntervalMs } = this.#options;
    const { sessions, localSessions } = this.#parts;
    this.#every('sockets', SOCKET_SWEEP_MS, () => this.#sweepSockets());
    if (sessions !== null) {
      // Close these sessions, because nothing else would delete their ephemeral znodes (ZooKeeperServer.loadData).
      for (const owner of this.#parts.ownersWithoutSession()) this.#parts.requests.expire(owner);
      this.#armExpiry('expiry', sessions);
      this.#every('containers', containerCheckMs, () => this.#deleteExpiredNodes());
    }
    if (localSessions !== null) this.#armExpiry('local expiry', localSessions);
    if (purgeIntervalMs === 0) return;
    void this.#purge();
    this.#every('purge', purgeIntervalMs, () => void this.#purge());
  }

  stop(): void {
    this.#stopped = true;
    for (const cancel of this.#timers.values()) cancel();
    this.#timers.clear();
  }

  #every(name: string, periodMs: number, fn: () => void): void {
    this.#timers.set(
      name,
      this.#parts.clock.after(periodMs, () => {
        if (this.#stopped) return;
        fn();
        this.#every(name, periodMs, fn);
      }),
    );
  }

  #armExpiry(name: string, sessions: Expiring): void {
    const { clock, requests } = this.#parts;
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

  /** Closes connections that have been idle for longer than their timeout. */
  #sweepSockets(): void {
    const { clock, connections, stats } = this.#parts;
    const nowMs = clock.monotonicMs();
    for (const connection of [...connections.all()]) {
      const sessionless = connection.sessionId === 0n;
      const limitMs = sessionless ? this.#options.sessionlessTimeoutMs : connection.timeoutMs;
      if (nowMs - connection.lastActivityMs <= limitMs) continue;
      stats.count(sessionless ? 'sessionless_connections_expired' : 'connection_drop_count');
      connection.destroy();
    }
  }

  #deleteExpiredNodes(): void {
    const { clock, tree, requests } = this.#parts;
    const { containerCheckMs, containerDeletesPerMinute, containers } = this.#options;
    const most = Math.max(1, Math.floor((containerDeletesPerMinute * containerCheckMs) / MINUTE_MS));
    for (const path of expiredNodes(tree, clock.wallMs(), containers).slice(0, most)) requests.deleteContainer(path);
  }

  async #purge(): Promise<void> {
    const { snapshots, logs, logger } = this.#parts;
    try {
      const removed = await purge(snapshots, this.#options.snapRetainCount, logs);
      if (removed.length > 0) logger.log('info', 'old files purged', { removed });
    } catch (error) {
      logger.log('error', 'old files could not be purged', { error });
    }
  }
}
