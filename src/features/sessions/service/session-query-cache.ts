/** Reuses the replies to four-letter commands, so that a live view does not send them again with every change. */

import type { ServerQueryDeps } from '#app/ensemble/service/queries/server-queries.ts';
import { MS_PER_MINUTE } from '#core/base/units.ts';
import { AUTOMATIC_BYTES_PER_MINUTE, LARGE_REPLY_BYTES } from '#core/model/read-cost.ts';
import { listEphemeralPaths } from './client-registry.ts';
import { findSessionsInSnapshot, type SessionLookupResult } from './find-sessions.ts';
import { queryEnsembleClients, type EnsembleClientsSnapshot } from './query-clients.ts';

export interface CachedQueryDeps extends ServerQueryDeps {
  /** Returns how long a result is reused, given the number of commands that it took. */
  readonly getMaxAgeMs: (commands: number) => number;
}

interface QueryCost {
  commands: number;
  bytes: number;
}

/** Large replies are reused even after Refresh, so that a query takes at most a fifth of the budget. */
const getReuseMs = (deps: CachedQueryDeps, { commands, bytes }: QueryCost): number =>
  Math.max(
    deps.getMaxAgeMs(commands),
    bytes < LARGE_REPLY_BYTES ? 0 : (5 * bytes * MS_PER_MINUTE) / AUTOMATIC_BYTES_PER_MINUTE,
  );

/** Calls share a running query, so none of them can cancel it. Each command has its own timeout. */
class CachedQuery<T> {
  #latest: { readonly result: Promise<T>; readonly atMs: number; readonly cost: QueryCost } | null = null;

  get(deps: CachedQueryDeps, query: (deps: ServerQueryDeps) => Promise<T>): Promise<T> {
    const atMs = deps.clock.monotonicMs();
    const latest = this.#latest;
    if (latest !== null && atMs - latest.atMs < getReuseMs(deps, latest.cost)) return latest.result;
    const cost = { commands: 0, bytes: 0 };
    const countBytes = (reply: string): string => {
      cost.bytes += reply.length;
      return reply;
    };
    const ask: ServerQueryDeps['ask'] = (...args) => {
      cost.commands++;
      return deps.ask(...args).then(countBytes);
    };
    const result = query({ ...deps, ask });
    this.#latest = { result, atMs, cost };
    result.catch(() => (this.#latest = null));
    return result;
  }
}

export class SessionQueryCache {
  readonly #ephemerals = new CachedQuery<string[] | null>();
  readonly #clients = new CachedQuery<{ snapshot: EnsembleClientsSnapshot; olderSessions: ReadonlySet<bigint> }>();
  #seenSessions = new Set<bigint>();

  listEphemerals(deps: CachedQueryDeps, chroot: string): Promise<string[] | null> {
    return this.#ephemerals.get(deps, (counted) => listEphemeralPaths(counted, chroot, undefined, 'automatic'));
  }

  async lookUpSessions(deps: CachedQueryDeps, sessions: readonly bigint[]): Promise<SessionLookupResult> {
    if (sessions.length === 0) return { at: new Map(), setting: null };
    for (const session of sessions) this.#seenSessions.add(session);
    const { snapshot, olderSessions } = await this.#clients.get(deps, async (counted) => {
      const seen = this.#seenSessions;
      this.#seenSessions = new Set(sessions);
      return { olderSessions: seen, snapshot: await queryEnsembleClients(counted, 'automatic') };
    });
    const found = findSessionsInSnapshot(snapshot, sessions);
    // A session that may have started after the snapshot is unknown, not disconnected.
    const known = [...found.at].filter(([session, { connected }]) => connected === true || olderSessions.has(session));
    return { ...found, at: new Map(known) };
  }
}
