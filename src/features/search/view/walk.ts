/**
 * Controls one search or size analysis and tracks its progress for a view. Starting a new scan stops the previous one.
 */

import { shallowReactive } from 'vue';
import type { EventPayload } from '../../../app/contract/contract.ts';
import type { Hit } from '../contract.ts';
import { noCounts, type WalkCounts } from '../../../app/contract/scan.ts';
import type { Failure } from '../../../app/contract/shapes.ts';
import { randomId } from '../../../app/view/base/random-id.ts';
import { backend, failureOf, isCancelled } from '../../../app/view/stores/backend.ts';

export const GENTLE_RATE = 2_000;
export type WalkPace = 'gentle' | 'quick';

export interface WalkState {
  phase: 'idle' | 'running' | 'paused' | 'stopped' | 'failed' | 'done';
  pace: WalkPace;
  counts: WalkCounts;
  /** The total number of znodes to scan, or null if it is unknown. */
  total: number | null;
  /** The recent scan rate in znodes per second, or 0 before the first measurement. */
  perSecond: number;
  /** Whether the scan is waiting for the connection to be restored. */
  waiting: boolean;
  failure: Failure | null;
  endedAtMs: number;
}

interface Asked {
  readonly connectionId: string;
  readonly walkId: string;
  readonly nodesPerSecondMax: number | null;
}

const COST_KEPT_MS = 60_000;
const RATE_OVER_MS = 1_000;

export class Walk {
  readonly state: WalkState;
  readonly #connectionId: string;
  #current: { readonly walkId: string; readonly abort: AbortController } | null = null;
  #cost: { readonly path: string; readonly atMs: number; readonly nodes: number | null } | null = null;
  #mark = { atMs: 0, nodes: 0 };

  constructor(connectionId: string, pace: WalkPace) {
    this.#connectionId = connectionId;
    this.state = shallowReactive({
      phase: 'idle',
      pace,
      counts: noCounts(),
      total: null,
      perSecond: 0,
      waiting: false,
      failure: null,
      endedAtMs: 0,
    });
  }

  get isUnderWay(): boolean {
    return this.state.phase === 'running' || this.state.phase === 'paused';
  }

  get #rate(): number | null {
    return this.state.pace === 'gentle' ? GENTLE_RATE : null;
  }

  /**
   * Returns the number of znodes in a subtree. The result is cached, because the server iterates over all its paths to
   * compute it.
   *
   * @throws ApiError
   */
  async costOf(path: string): Promise<number | null> {
    if (this.#cost?.path === path && Date.now() - this.#cost.atMs < COST_KEPT_MS) return this.#cost.nodes;
    const { nodes } = await backend().call('tree.countNodes', { connectionId: this.#connectionId, path });
    this.#cost = { path, nodes, atMs: Date.now() };
    return nodes;
  }

  /**
   * Runs a scan.
   *
   * @param root The root of the scan, or null if the scan only takes a sample.
   * @returns The result, or null if the scan was stopped or failed.
   */
  async run<T>(
    root: string | null,
    call: (asked: Asked, signal: AbortSignal) => Promise<T>,
    onHits?: (hits: readonly Hit[]) => void,
  ): Promise<T | null> {
    this.stop();
    const mine = { walkId: randomId(), abort: new AbortController() };
    this.#current = mine;
    const set = (change: Partial<WalkState>): void =>
      void (this.#current === mine && Object.assign(this.state, change));
    set({ phase: 'running', counts: noCounts(), total: null, perSecond: 0, waiting: false, failure: null });
    this.#mark = { atMs: Date.now(), nodes: 0 };
    const stop = backend().on('search.progress', (progress) => {
      if (progress.walkId !== mine.walkId || this.#current !== mine) return;
      this.#follow(progress);
      if (progress.hits.length > 0) onHits?.(progress.hits);
    });
    // Errors of the count are ignored. The same error also fails the scan, which reports it.
    if (root !== null)
      this.costOf(root).then(
        (total) => set({ total }),
        () => undefined,
      );
    try {
      const result = await call(
        { connectionId: this.#connectionId, walkId: mine.walkId, nodesPerSecondMax: this.#rate },
        mine.abort.signal,
      );
      set({ phase: 'done', endedAtMs: Date.now() });
      return this.#current === mine ? result : null;
    } catch (thrown) {
      set(isCancelled(thrown) ? { phase: 'stopped' } : { phase: 'failed', failure: failureOf(thrown) });
      return null;
    } finally {
      stop();
    }
  }

  #follow({ counts, waiting }: EventPayload<'search.progress'>): void {
    Object.assign(this.state, { counts, waiting });
    const sinceMs = Date.now() - this.#mark.atMs;
    if (sinceMs < RATE_OVER_MS) return;
    this.state.perSecond = ((counts.nodes - this.#mark.nodes) * 1_000) / sinceMs;
    this.#mark = { atMs: Date.now(), nodes: counts.nodes };
  }

  /** Stops the scan and clears the cached count. Call it when the tree has been replaced. */
  reset(): void {
    this.stop('idle');
    this.#cost = null;
  }

  steer(pace: WalkPace, paused = this.state.phase === 'paused'): void {
    this.state.pace = pace;
    if (this.#current === null || !this.isUnderWay) return;
    this.state.phase = paused ? 'paused' : 'running';
    this.#mark = { atMs: Date.now(), nodes: this.state.counts.nodes };
    backend()
      .call('search.steer', { walkId: this.#current.walkId, paused, nodesPerSecondMax: this.#rate })
      .catch(() => this.stop());
  }

  stop(phase: 'stopped' | 'idle' = 'stopped'): void {
    if (this.isUnderWay || phase === 'idle') this.state.phase = phase;
    this.#current?.abort.abort();
    this.#current = null;
  }
}
