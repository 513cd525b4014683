/** Finds changes that wake many clients, which then all send a request. */

import { isInSubtree } from '#core/model/znode-path.ts';
import type { TrafficFinding } from '../../contract/report.ts';
import { countUse, EvictingTable } from '../aggregate/bounded-table.ts';
import { hasPlaceholder, MAX_PATH_LENGTH, toPathPattern } from '../aggregate/path-patterns.ts';
import { reportMessages } from '../report-messages.ts';
import { MAX_FINDINGS_PER_KIND, NO_CLIENT } from './finding.ts';

const MAX_TRACKED_PATHS = 2_048;
/** In a herd, one change wakes this many clients, and each sends a related request within `MAX_REACTION_MS`. */
const MIN_HERD_CLIENTS = 20;
/** A single burst may be a rare change that every client needs. */
const MIN_CONFIRMED_BURSTS = 3;
const MAX_REACTION_MS = 1_000;
/** A burst remembers this many of its clients. A second event for one of them starts the next burst. */
const MAX_REMEMBERED_CLIENTS = 64;

/** The watch events that one change caused. */
export interface Burst {
  readonly path: string;
  readonly startMs: number;
  readonly clientIds: Set<string>;
  reactions: number;
}

const createWatchedPath = () => ({ weight: 0, recentWeight: 0, burst: null as Burst | null });
const createHerd = (path: string) => ({ weight: 0, recentWeight: 0, path, bursts: 0, maxClients: 0, lastMs: 0 });

export class HerdDetector {
  readonly #watched = new EvictingTable<ReturnType<typeof createWatchedPath>>(MAX_TRACKED_PATHS);
  readonly #herds = new EvictingTable<ReturnType<typeof createHerd>>(MAX_TRACKED_PATHS);

  /** Returns the burst that the event belongs to. */
  addEvent(timeMs: number, clientId: string, path: string): Burst | null {
    if (path.length > MAX_PATH_LENGTH) return null;
    const watched = countUse(this.#watched.rows.get(path) ?? this.#watched.add(path, createWatchedPath()));
    let { burst } = watched;
    if (burst === null || timeMs - burst.startMs > MAX_REACTION_MS || burst.clientIds.has(clientId))
      burst = watched.burst = { path, startMs: timeMs, clientIds: new Set(), reactions: 0 };
    if (burst.clientIds.size < MAX_REMEMBERED_CLIENTS) burst.clientIds.add(clientId);
    return burst;
  }

  /**
   * Examines a request of a client that the burst woke.
   *
   * @returns Whether the client is finished with the burst, because it has reacted or because it is too late.
   */
  addRequest(burst: Burst, timeMs: number, path: string): boolean {
    if (timeMs - burst.startMs > MAX_REACTION_MS) return true;
    if (!isInSubtree(path, burst.path) && !isInSubtree(burst.path, path)) return false;
    if (++burst.reactions < MIN_HERD_CLIENTS) return true;
    const pattern = toPathPattern(burst.path);
    const herd = countUse(this.#herds.rows.get(pattern) ?? this.#herds.add(pattern, createHerd(burst.path)));
    if (burst.reactions === MIN_HERD_CLIENTS) herd.bursts++;
    if (herd.path !== burst.path) herd.path = pattern;
    herd.maxClients = Math.max(herd.maxClients, burst.reactions);
    herd.lastMs = timeMs;
    return true;
  }

  listFindings(sinceMs: number): TrafficFinding[] {
    return [...this.#herds.rows.values()]
      .filter(({ lastMs, bursts }) => lastMs >= sinceMs && bursts > 0)
      .sort((a, b) => b.weight - a.weight)
      .slice(0, MAX_FINDINGS_PER_KIND)
      .map(({ path, bursts, maxClients }) => ({
        kind: 'herd',
        confidence: bursts >= MIN_CONFIRMED_BURSTS ? 'confirmed' : 'inferred',
        ...NO_CLIENT,
        path,
        isPattern: hasPlaceholder(path),
        title: reportMessages.herdTitle(),
        evidence: reportMessages.herd({ path, clients: maxClients, count: bursts }),
        advice: reportMessages.herdAdvice(),
      }));
  }
}
