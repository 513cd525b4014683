/**
 * Controls one search or size analysis and tracks its progress for a view. Starting a new scan stops the previous one.
 */

import { shallowReactive } from 'vue';
import type { EventPayload } from '#app/shared/contract/contract.ts';
import type { SearchHit } from '../contract.ts';
import { estimateScanMs } from '../core/scan-time.ts';
import { createEmptyScanCounts, type SubtreeScanCounters } from '#app/sources/contract/scan.ts';
import type { Failure } from '#app/shared/contract/shapes.ts';
import { randomId } from '#app/shared/view/base/random-id.ts';
import { getBackend, toUiFailure, isCallCancelledError } from '#app/shared/view/stores/backend.ts';
import { isViewer } from '#app/shared/view/base/viewer.ts';

export const THROTTLED_SCAN_NODES_PER_SECOND = 2_000;
export type ScanSpeed = 'gentle' | 'quick';

export interface ScanProgressState {
  phase: 'idle' | 'running' | 'paused' | 'stopped' | 'failed' | 'done';
  pace: ScanSpeed;
  counts: SubtreeScanCounters;
  /** The total number of znodes to scan, or null if it is unknown. */
  total: number | null;
  /** The recent scan rate in znodes per second, or 0 before the first measurement. */
  perSecond: number;
  /** The connection's round-trip time when the znodes were last counted. */
  roundTripMs: number;
  /** Whether the scan is waiting for the connection to be restored. */
  waiting: boolean;
  failure: Failure | null;
  endedAtMs: number;
}

interface ScanParams {
  readonly connectionId: string;
  readonly scanId: string;
  readonly nodesPerSecondMax: number | null;
}

const NODE_COUNT_CACHE_TTL_MS = 60_000;
const RATE_WINDOW_MS = 1_000;
/** A scan first descends level by level. On a distant link, the rate of that part would predict hours. */
const STARTUP_NODES = 500;

export class ScanController {
  readonly state: ScanProgressState;
  readonly #connectionId: string;
  #current: { readonly scanId: string; readonly abort: AbortController } | null = null;
  #cachedCount: { readonly path: string; readonly atMs: number; readonly nodes: number | null } | null = null;
  #rateSample = { atMs: 0, nodes: 0 };

  constructor(connectionId: string, pace: ScanSpeed) {
    this.#connectionId = connectionId;
    this.state = shallowReactive({
      phase: 'idle',
      pace: isViewer() ? 'gentle' : pace,
      counts: createEmptyScanCounts(),
      total: null,
      perSecond: 0,
      roundTripMs: 0,
      waiting: false,
      failure: null,
      endedAtMs: 0,
    });
  }

  get isActive(): boolean {
    return this.state.phase === 'running' || this.state.phase === 'paused';
  }

  get #rate(): number | null {
    return this.state.pace === 'gentle' ? THROTTLED_SCAN_NODES_PER_SECOND : null;
  }

  /**
   * Returns the number of znodes in a subtree. The result is cached, because counting is expensive: the server iterates
   * over every znode that it stores.
   *
   * @throws ApiError
   */
  async countNodes(path: string): Promise<number | null> {
    if (isViewer()) return null;
    if (this.#cachedCount?.path === path && Date.now() - this.#cachedCount.atMs < NODE_COUNT_CACHE_TTL_MS)
      return this.#cachedCount.nodes;
    const connectionId = this.#connectionId;
    const [{ nodes }, roundTripMs] = await Promise.all([
      getBackend().call('tree.countNodes', { connectionId, path }),
      getBackend().call('search.getRoundTripMs', { connectionId }),
    ]);
    this.state.roundTripMs = roundTripMs ?? 0;
    this.#cachedCount = { path, nodes, atMs: Date.now() };
    return nodes;
  }

  /** Returns the expected duration of a throttled scan. */
  estimateThrottledMs(nodes: number): number {
    return estimateScanMs(nodes, THROTTLED_SCAN_NODES_PER_SECOND, this.state.roundTripMs);
  }

  /**
   * Runs a scan.
   *
   * @param root The root of the scan, or null if the scan only takes a sample.
   * @returns The result, or null if the scan was stopped or failed.
   */
  async run<T>(
    root: string | null,
    call: (params: ScanParams, signal: AbortSignal) => Promise<T>,
    onHits?: (hits: readonly SearchHit[]) => void,
  ): Promise<T | null> {
    this.stop();
    const scan = { scanId: randomId(), abort: new AbortController() };
    this.#current = scan;
    const update = (change: Partial<ScanProgressState>): void =>
      void (this.#current === scan && Object.assign(this.state, change));
    update({
      phase: 'running',
      counts: createEmptyScanCounts(),
      total: null,
      perSecond: 0,
      waiting: false,
      failure: null,
    });
    this.#rateSample = { atMs: Date.now(), nodes: 0 };
    const unsubscribe = getBackend().on('search.progress', (progress) => {
      if (progress.scanId !== scan.scanId || this.#current !== scan) return;
      this.#applyProgress(progress);
      if (progress.hits.length > 0) onHits?.(progress.hits);
    });
    // Count the znodes for the progress display. An error is ignored here, because the scan will fail with the same
    // error and report it.
    if (root !== null)
      this.countNodes(root).then(
        (total) => update({ total }),
        () => undefined,
      );
    try {
      const result = await call(
        { connectionId: this.#connectionId, scanId: scan.scanId, nodesPerSecondMax: this.#rate },
        scan.abort.signal,
      );
      update({ phase: 'done', endedAtMs: Date.now() });
      return this.#current === scan ? result : null;
    } catch (thrown) {
      update(isCallCancelledError(thrown) ? { phase: 'stopped' } : { phase: 'failed', failure: toUiFailure(thrown) });
      return null;
    } finally {
      unsubscribe();
    }
  }

  #applyProgress({ counts, waiting }: EventPayload<'search.progress'>): void {
    Object.assign(this.state, { counts, waiting });
    const sinceMs = Date.now() - this.#rateSample.atMs;
    if (sinceMs < RATE_WINDOW_MS) return;
    if (this.#rateSample.nodes >= STARTUP_NODES)
      this.state.perSecond = ((counts.nodes - this.#rateSample.nodes) * 1_000) / sinceMs;
    this.#rateSample = { atMs: Date.now(), nodes: counts.nodes };
  }

  /** Stops the scan and clears the cached count. Call it when the tree has been replaced. */
  reset(): void {
    this.stop('idle');
    this.#cachedCount = null;
  }

  setSpeed(pace: ScanSpeed, paused = this.state.phase === 'paused'): void {
    this.state.pace = pace;
    if (this.#current === null || !this.isActive) return;
    this.state.phase = paused ? 'paused' : 'running';
    this.#rateSample = { atMs: Date.now(), nodes: this.state.counts.nodes };
    getBackend()
      .call('search.control', { scanId: this.#current.scanId, paused, nodesPerSecondMax: this.#rate })
      .catch(() => this.stop());
  }

  stop(phase: 'stopped' | 'idle' = 'stopped'): void {
    if (this.isActive || phase === 'idle') this.state.phase = phase;
    this.#current?.abort.abort();
    this.#current = null;
  }
}
