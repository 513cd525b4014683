/**
 * Tells whether a copy has read its live source in a state that never existed. It uses the export's watch where that
 * works. Without the watch, only a persistent znode that is newer than the start of the walk is evidence.
 */

import type { HazardFinding } from '../../model/hazards.ts';
import { toAbsolutePath } from '../../model/relative-path.ts';
import type { JobSpec, LiveSubtreeRef } from '../api.ts';
import { openSubtreeForReading, type OpenedSubtree, type SubtreeReadOptions } from '../read-subtree.ts';
import type { TransferJobRun } from '../run.ts';
import { isSkippedEntry, type ZnodeRecordOrSkippedEntry } from '../source.ts';
import { SubtreeWatch } from './subtree-watch.ts';

type Batches = AsyncIterable<readonly ZnodeRecordOrSkippedEntry[]>;

export class CopySourceWatch {
  readonly #run: TransferJobRun;
  readonly #from: LiveSubtreeRef;
  readonly #watch: SubtreeWatch;
  #walks = 0;

  private constructor(run: TransferJobRun, from: LiveSubtreeRef, watch: SubtreeWatch) {
    this.#run = run;
    this.#from = from;
    this.#watch = watch;
  }

  /** Returns null if the source cannot change, if only a part of it is copied, or if the user accepts a mixed state. */
  static async start(
    run: TransferJobRun,
    { from, only, mappings }: Extract<JobSpec, { kind: 'write' }>,
  ): Promise<CopySourceWatch | null> {
    const isWhole = only === null && mappings === undefined;
    if (from.kind !== 'live' || from.source.asOfMs !== undefined || !isWhole) return null;
    if (run.hazards.accepts('sourceChanged')) return null;

    return new CopySourceWatch(run, from, await SubtreeWatch.start(run, from, null));
  }

  /** Opens the source so that the watch sees each of its walks. */
  async open(options: SubtreeReadOptions): Promise<OpenedSubtree> {
    const { syncedZxid, nodesTotal, changes } = this.#watch;
    const opened = await openSubtreeForReading(this.#run, this.#from, { ...options, syncedZxid, nodesTotal });
    changes.startZxid ??= opened.syncedZxid ?? null;

    const { source } = opened;
    return { ...opened, source: { ...source, read: (...range) => this.#observeWalk(source.read(...range)) } };
  }

  /** Forgets the earlier walks. Call it before a pass that uses none of their results. */
  async restart(): Promise<void> {
    if (this.#walks === 0) return;

    this.#walks = 0;
    this.#run.zxidBefore = await this.#watch.restartWalk();
  }

  /** Call this after a pass. A dry run notes the hazard, and a real job reports its result as mixed. */
  async finish(run: TransferJobRun): Promise<void> {
    const change = await this.#findChange();
    if (change === null) return;

    if (run.options.dryRun) run.hazards.add([change]);
    else run.mayMixStates = true;
  }

  stop(): void {
    this.#watch.stop();
  }

  async #findChange(): Promise<HazardFinding | null> {
    if (this.#run.hazards.accepts('sourceChanged') || (await this.#watch.judgeWalk()) !== 'changed') return null;

    // An application that keeps writing one value would otherwise prevent every copy.
    const { changes, problem } = this.#watch;
    if (problem === null && changes.hasOneChangedValue) return null;
    return { kind: 'sourceChanged', count: 1, paths: [toAbsolutePath(this.#from.path, changes.changedPath ?? '')] };
  }

  async *#observeWalk(batches: Batches): Batches {
    const { changes } = this.#watch;
    if (this.#walks++ > 0) changes.beginAnotherWalk();

    for await (const batch of batches) {
      const entries = batch.map((entry) => clearEarlierChange(entry, changes.startZxid ?? 0n));
      for (const entry of entries) this.#watch.observe(entry);
      yield entries;
    }
  }
}

/** The walker marks the changes since the job's start, but those before a restart no longer matter. */
function clearEarlierChange(entry: ZnodeRecordOrSkippedEntry, startZxid: bigint): ZnodeRecordOrSkippedEntry {
  if (isSkippedEntry(entry) || !entry.changed || entry.stat === null) return entry;
  return entry.stat.mzxid > startZxid || entry.stat.pzxid > startZxid ? entry : { ...entry, changed: false };
}
