/** Joins the undos of a change's sides into one job and one preview. A move between two ensembles has two sides. */

import { ZooError } from '#core/model/errors.ts';
import type { JobProgress, JobResult } from '#core/transfer/api.ts';
import type { UndoPreview } from '../../history/contract/history.ts';
import type { JournaledJob } from '../../writes/service/journaled-job.ts';

type PreviewItems = UndoPreview['items'];

/** Two runs of a deletion may both have saved a znode, which is recreated only once. */
function omitRepeatedCreates(earlier: PreviewItems, later: PreviewItems): PreviewItems {
  const created = new Set(earlier.filter(({ action }) => action === 'create').map(({ path }) => path));
  return later.filter(({ action, path }) => action !== 'create' || !created.has(path));
}

/** @param isOneConnection Whether equal paths name the same znode. In a move between two ensembles they do not. */
export function joinPreviews(first: UndoPreview, second: UndoPreview, isOneConnection: boolean): UndoPreview {
  const nextIndex = Math.max(-1, ...first.items.map(({ index }) => index)) + 1;
  const parents = [...(first.parents ?? []), ...(second.parents ?? [])];
  const substitutes = [...(first.substitutes ?? []), ...(second.substitutes ?? [])];
  const later = isOneConnection ? omitRepeatedCreates(first.items, second.items) : second.items;
  return {
    ...second,
    ...first,
    items: [...first.items, ...later.map((item) => ({ ...item, index: item.index + nextIndex }))],
    total: first.total + second.total - (second.items.length - later.length),
    ...(first.shown && { shown: [...first.shown, ...(second.shown ?? [])] }),
    ...(parents.length > 0 && { parents }),
    ...(substitutes.length > 0 && { substitutes }),
    undoBytes: first.undoBytes + second.undoBytes,
  };
}

/** Runs jobs in order, until one does not finish. */
export class JobSequence {
  #ended: JobResult | null = null;

  /** Adds the progress of the jobs that have ended to that of the current one. */
  addEarlierProgress(progress: JobProgress): JobProgress {
    const earlier = this.#ended?.progress;
    if (earlier === undefined) return progress;
    return {
      ...progress,
      nodes: earlier.nodes + progress.nodes,
      nodesTotal: progress.nodesTotal === null ? null : earlier.nodes + progress.nodesTotal,
      bytes: earlier.bytes + progress.bytes,
      counts: addCounts(earlier.counts, progress.counts),
      leftOut: addCounts(earlier.leftOut, progress.leftOut),
      elapsedMs: earlier.elapsedMs + progress.elapsedMs,
      requests: earlier.requests + progress.requests,
    };
  }

  join(first: JournaledJob, later: readonly JournaledJob[]): JournaledJob {
    const jobs = [first, ...later];
    let current = first;
    const getProgress = (): JobProgress => this.addEarlierProgress(current.handle.progress);
    return {
      handle: {
        get progress() {
          return getProgress();
        },
        pause: () => jobs.forEach(({ handle }) => handle.pause()),
        resume: () => jobs.forEach(({ handle }) => handle.resume()),
        cancel: () => jobs.forEach(({ handle }) => handle.cancel()),
        setNodesPerSecondMax: (limit) => jobs.forEach(({ handle }) => handle.setNodesPerSecondMax(limit)),
      },
      run: async () => {
        let result = await runSide(first);
        for (const job of later) {
          if (result.state !== 'done') break;
          this.#ended = result;
          current = job;
          result = this.#addEarlierResult(result, await runSide(job));
        }
        return result;
      },
      get operationId() {
        return jobs.find(({ operationId }) => operationId !== null)?.operationId ?? null;
      },
    };
  }

  /** Only the first side recreates znodes, so only it has counters to report. */
  #addEarlierResult(earlier: JobResult, result: JobResult): JobResult {
    const denials = [...(earlier.denials ?? []), ...(result.denials ?? [])];
    return {
      ...result,
      progress: this.addEarlierProgress(result.progress),
      counters: earlier.counters ?? result.counters,
      ...(denials.length > 0 && { denials }),
    };
  }
}

/** An undo rejects if another process has taken its operation since the request was checked. */
const runSide = (job: JournaledJob): Promise<JobResult> =>
  job.run().catch((failure: unknown) => {
    if (!(failure instanceof ZooError)) throw failure;
    const { progress } = job.handle;
    return { state: 'stopped', failure, resumable: false, progress, zxidBefore: null, zxidAfter: null, changed: 0 };
  });

function addCounts<Counts extends Readonly<Record<string, number>>>(first: Counts, second: Counts): Counts {
  const sums = Object.entries(second).map(([key, count]) => [key, count + (first[key] ?? 0)]);
  return { ...first, ...Object.fromEntries(sums) };
}
