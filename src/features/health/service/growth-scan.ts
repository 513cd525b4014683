/**
 * Finds the znodes that are closest to a limit, with a bounded walk of the tree. It reads stats and child names, but no
 * values and no long child lists. In a large tree, it samples the children of each znode, so that it also reaches the
 * deeper levels.
 */

import type { Clock } from '#core/base/clock.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import { getStatIfReadable, isNoAuthError } from '#core/client/znode-existence.ts';
import {
  reportDenied,
  type IncompleteReason,
  type IncompleteReasons,
  type LimitUnit,
} from '#core/model/completeness.ts';
import { isKeeperError } from '#core/model/errors.ts';
import { estimateListBytes } from '#core/model/read-cost.ts';
import { joinPath } from '#core/model/znode-path.ts';
import { cancellableSleep } from '#core/tasks/cancel.ts';
import { RawChildNameList } from '#core/transfer/walk/name-list.ts';
import {
  ASSUMED_BYTES_PER_CHILD,
  buildZnodeSeries,
  listTransactionTimes,
  measureZnode,
  type GrowthSeries,
  type SampledZnode,
  type TimedStat,
  type TransactionTime,
  type ZnodeForecastKind,
} from '../core/forecasts/growth-series.ts';

const MAX_FORECAST_ZNODES = 2_000;
const MAX_LISTED_NAMES = 50_000;
/**
 * A server sends a child list whole, and reports its largest response until it restarts. So a list is read only if it
 * is short, and if it would fit in jute.maxbuffer even with long names.
 */
const MAX_LISTED_CHILDREN = 4_000;
const MAX_WALK_MS = 5_000;
/** The walk decides after each step which znodes are worth reading next. Steps grow with the scheduler's window. */
const MIN_ZNODES_PER_STEP = 128;
const CANDIDATES_PER_KIND = 10;
const SAMPLED_CHILDREN = 24;
const SAMPLE_GAP_MS = 2_000;
/** Smaller counters, and sizes below this share of jute.maxbuffer, get no forecast. */
const MIN_SEQUENCE_COUNTER = 100;
const MIN_SIZE_SHARE = 0.01;
const KINDS: readonly ZnodeForecastKind[] = ['sequence', 'value', 'childList'];

export interface GrowthScanDeps {
  readonly client: ZooKeeper;
  readonly clock: Clock;
  readonly juteMaxBuffer: number;
  /** The znodes to read first, because earlier scans found them close to a limit. */
  readonly knownPaths: readonly string[];
}

export interface GrowthScanResult {
  readonly series: readonly GrowthSeries[];
  readonly transactions: readonly TransactionTime[];
  readonly incomplete: IncompleteReasons;
}

interface VisitedZnode extends TimedStat {
  readonly path: string;
  readonly bytesPerChild: number | null;
  readonly sampledNames: readonly string[];
}

/** Returns up to `count` names at even intervals, including the first and the last. */
function sampleEvenly(names: RawChildNameList, count: number): string[] {
  const length = Math.min(count, names.count);
  return Array.from({ length }, (_, index) => names.at(Math.round((index * (names.count - 1)) / (length - 1 || 1))));
}

class GrowthScan {
  readonly transactions: TransactionTime[] = [];
  /** The first occurrence of each limit. */
  readonly #limits = new Map<LimitUnit | 'timeout', IncompleteReason>();
  readonly #denied = new Set<string>();
  readonly #deps: GrowthScanDeps;
  readonly #signal: CancelSignal;
  /** The znodes that remain to be read. Those with the lowest cost are read first. */
  readonly #queue: { readonly path: string; readonly cost: number }[];
  readonly #seen = new Set<string>();
  #listedNames = 0;

  constructor(deps: GrowthScanDeps, signal: CancelSignal) {
    this.#deps = deps;
    this.#signal = signal;
    this.#queue = ['/', ...deps.knownPaths].map((path) => ({ path, cost: 0 }));
  }

  get incomplete(): IncompleteReasons {
    return [...this.#limits.values(), ...reportDenied([...this.#denied])];
  }

  async walk(): Promise<VisitedZnode[]> {
    const { clock, client } = this.#deps;
    const deadlineMs = clock.monotonicMs() + MAX_WALK_MS;
    const visited: VisitedZnode[] = [];
    while (this.#queue.length > 0) {
      if (clock.monotonicMs() >= deadlineMs) {
        this.#limits.set('timeout', { kind: 'timeout', ms: MAX_WALK_MS });
        break;
      }
      const budget = MAX_FORECAST_ZNODES - this.#seen.size;
      if (this.#queue.sort((a, b) => a.cost - b.cost).splice(budget).length > 0)
        this.#reachLimit('znodes', MAX_FORECAST_ZNODES);
      const step = this.#queue.splice(0, Math.max(MIN_ZNODES_PER_STEP, client.scheduler.window));
      await client.scheduler.map(step, this.#signal, async (entry) => {
        const znode = await this.#visit(entry.path, entry.cost);
        if (znode !== null) visited.push(znode);
      });
    }
    return visited;
  }

  /** Reads the sampled children of the znodes, and then each znode again. A deleted or recreated znode is dropped. */
  async sample(znodes: readonly VisitedZnode[]): Promise<SampledZnode[]> {
    const { scheduler } = this.#deps.client;
    const wanted = znodes.flatMap((parent) => parent.sampledNames.map((name) => ({ parent, name })));
    const children = await scheduler.map(wanted, this.#signal, async ({ parent, name }) => {
      const child = await this.#readStat(joinPath(parent.path, name));
      return child === null ? [] : [{ name, stat: child.stat }];
    });
    const listChildren = (znode: VisitedZnode): SampledZnode['children'] =>
      children.flatMap((child, index) => (wanted[index]?.parent === znode ? child : []));
    if (znodes.length > 0) await cancellableSleep(this.#deps.clock, SAMPLE_GAP_MS, this.#signal);
    const stats = await scheduler.map(znodes, this.#signal, ({ path }) => this.#readStat(path));
    return znodes.flatMap((first, index) => {
      const { path, bytesPerChild } = first;
      const second = stats[index];
      return second?.stat.czxid === first.stat.czxid
        ? [{ path, first, second, bytesPerChild, children: listChildren(first) }]
        : [];
    });
  }

  #reachLimit(unit: LimitUnit, max: number, path?: string): void {
    if (!this.#limits.has(unit)) this.#limits.set(unit, { kind: 'limit', unit, max, path });
  }

  async #readStat(path: string): Promise<TimedStat | null> {
    const stat = await getStatIfReadable(this.#deps.client.bulk, path, { signal: this.#signal });
    if (stat === undefined) this.#denied.add(path);
    if (stat == null) return null;
    this.transactions.push(...listTransactionTimes(stat));
    return { atMs: this.#deps.clock.wallMs(), stat };
  }

  async #visit(path: string, cost: number): Promise<VisitedZnode | null> {
    const { client, juteMaxBuffer } = this.#deps;
    if (this.#seen.has(path) || (client.chroot.length <= 1 && path === client.capabilities.systemPath)) return null;
    this.#seen.add(path);

    const read = await this.#readStat(path);
    if (read === null) return null;

    const unlisted = { ...read, path, bytesPerChild: null, sampledNames: [] };
    const { numChildren } = read.stat;
    if (numChildren === 0) return unlisted;

    const maxChildren = Math.min(MAX_LISTED_CHILDREN, Math.floor(juteMaxBuffer / estimateListBytes(1)));
    if (numChildren > maxChildren || this.#listedNames + numChildren > MAX_LISTED_NAMES) {
      if (numChildren > maxChildren) this.#reachLimit('children', maxChildren, path);
      else this.#reachLimit('znodes', MAX_FORECAST_ZNODES);
      return unlisted;
    }

    this.#listedNames += numChildren;
    try {
      const { names: bytes, count } = await client.bulk.getChildrenRaw(path, {
        signal: this.#signal,
        stat: read.stat,
      });
      if (count === 0) return unlisted;
      const names = new RawChildNameList(bytes, count);
      if (count > MAX_FORECAST_ZNODES) this.#reachLimit('znodes', MAX_FORECAST_ZNODES);
      // The many children of one znode are usually alike, so each further sibling is less worth reading.
      sampleEvenly(names, MAX_FORECAST_ZNODES).forEach((name, index) =>
        this.#queue.push({ path: joinPath(path, name), cost: cost + Math.log2(2 + index) }),
      );
      return { ...unlisted, bytesPerChild: bytes.length / count, sampledNames: sampleEvenly(names, SAMPLED_CHILDREN) };
    } catch (error) {
      if (isNoAuthError(error)) this.#denied.add(path);
      else if (!isKeeperError(error, 'NoNode')) throw error;
      return unlisted;
    }
  }
}

function selectCandidates(kind: ZnodeForecastKind, visited: VisitedZnode[], juteMaxBuffer: number): VisitedZnode[] {
  const getUsage = ({ path, stat, bytesPerChild }: VisitedZnode): number =>
    measureZnode(kind, path, stat).value * (kind === 'childList' ? (bytesPerChild ?? ASSUMED_BYTES_PER_CHILD) : 1);
  const minimum = kind === 'sequence' ? MIN_SEQUENCE_COUNTER : juteMaxBuffer * MIN_SIZE_SHARE;
  return visited
    .filter((znode) => getUsage(znode) >= minimum)
    .sort((a, b) => getUsage(b) - getUsage(a))
    .slice(0, CANDIDATES_PER_KIND);
}

/**
 * Walks the tree, and measures the largest counters, values and child lists twice.
 *
 * @throws CancelledError if `signal` aborts, and ZooError if the connection is lost.
 */
export async function scanForGrowth(deps: GrowthScanDeps, signal: CancelSignal): Promise<GrowthScanResult> {
  const scan = new GrowthScan(deps, signal);
  const visited = await scan.walk();
  const candidates = KINDS.map((kind) => ({ kind, znodes: selectCandidates(kind, visited, deps.juteMaxBuffer) }));
  const sampled = await scan.sample([...new Set(candidates.flatMap(({ znodes }) => znodes))]);
  const series = candidates.flatMap(({ kind, znodes }) =>
    sampled
      .filter((znode) => znodes.some(({ path }) => path === znode.path))
      .map((znode) => buildZnodeSeries(kind, znode, scan.transactions, deps.juteMaxBuffer)),
  );
  return { series, transactions: scan.transactions, incomplete: scan.incomplete };
}
