/**
 * Lets a job skip the znodes that its plan has just found identical. The plan is only a list of paths: the job reads
 * both sides of those again, and compares them. It reports the identical znodes from the plan, each at its place in the
 * traversal, so that a checkpoint has the same counts as after a full pass.
 */

import { FifoQueue } from '../../client/fifo.ts';
import type { JobWarning } from '../../model/job-warnings.ts';
import { compareInTraversalOrder, isInRelativeSubtree, toAbsolutePath } from '../../model/relative-path.ts';
import { mergeJobWarnings } from '../job-report.ts';
import { createSelectionWalkFilter } from '../read-subtree.ts';
import type { TransferJobRun } from '../run.ts';
import { asNodeRecord } from '../source.ts';
import type { ZnodeEntryPair, ZnodePairStream } from '../walk/pairs.ts';
import { toNodeWriteReport } from './node-reports.ts';
import type { NodeWriteReport } from './plan.ts';
import type { StepReader } from './show-steps.ts';
import { isReported } from './step.ts';

/** With more differences, including their ancestors, the job reads everything again. */
export const MAX_PLANNED_DIFFERENCES = 10_000;

/** Identical znodes that follow each other in the traversal. */
interface IdenticalRange {
  readonly nodes: number;
  readonly bytes: number;
  readonly warnings: readonly JobWarning[];
}

interface PlannedZnode {
  readonly path: string;
  /** The czxids of the source and the target. Null unless both exist and are readable. */
  readonly czxids: readonly (bigint | undefined)[] | null;
  /** Whether the source changed while it was being read. The job reports that only if it reads the znode itself. */
  readonly isChanged: boolean;
}

interface ListedZnode extends PlannedZnode {
  /** The identical znodes between the previous listed znode and this one. */
  readonly before: IdenticalRange;
}

const EMPTY_RANGE: IdenticalRange = { nodes: 0, bytes: 0, warnings: [] };

function joinRanges(a: IdenticalRange, b: IdenticalRange): IdenticalRange {
  if (a.nodes === 0 || b.nodes === 0) return a.nodes === 0 ? b : a;
  return { nodes: a.nodes + b.nodes, bytes: a.bytes + b.bytes, warnings: mergeJobWarnings(a.warnings, b.warnings) };
}

function getCzxids({ a, b }: ZnodeEntryPair): PlannedZnode['czxids'] {
  const source = asNodeRecord(a);
  const target = asNodeRecord(b);
  return source === null || target === null ? null : [source.stat?.czxid, target.stat?.czxid];
}

/** Follows a plan, and lists the root, each znode that is not identical, and its ancestors. */
export class DifferenceRecorder {
  readonly #root: string;
  /** The znodes that the plan has read, but not reported yet. */
  readonly #unreported = new FifoQueue<PlannedZnode>();
  /** The identical ancestors of the current znode that are not listed so far. */
  readonly #ancestors: (ListedZnode & { readonly own: IdenticalRange })[] = [];
  readonly #listed: ListedZnode[] = [];
  #range = EMPTY_RANGE;

  /** @param root The absolute path of the target. */
  constructor(root: string) {
    this.#root = root;
  }

  async *observe(pairs: ZnodePairStream): ZnodePairStream {
    for await (const batch of pairs) {
      for (const pair of this.#isFull ? [] : batch) {
        const isChanged = asNodeRecord(pair.a)?.changed === true;
        this.#unreported.push({ path: pair.path, czxids: getCzxids(pair), isChanged });
      }
      // Extra znodes are reported last, and those below a skipped znode never.
      while (this.#unreported.length > MAX_PLANNED_DIFFERENCES * 2) this.#addNext(null);
      yield batch;
    }
  }

  /** A znode without a step is read again. */
  readonly read: StepReader = (step) => {
    for (let next; (next = this.#unreported.peek()) !== undefined;) {
      if (next.path !== step.path && compareInTraversalOrder(next.path, step.path) > 0) break;
      const isIdentical = next.path === step.path && step.action === 'same';
      this.#addNext(isIdentical && isReported(step) ? toNodeWriteReport(step) : null);
    }
  };

  /** Call this after a complete plan. Returns null if the job should read everything again. */
  finish(): PlannedDifferences | null {
    while (this.#unreported.length > 0) this.#addNext(null);
    this.#leaveSubtrees(null);
    const skipsAny = this.#range.nodes > 0 || this.#listed.some(({ before }) => before.nodes > 0);
    return skipsAny && !this.#isFull ? new PlannedDifferences(this.#listed, this.#range) : null;
  }

  get #isFull(): boolean {
    return this.#listed.length > MAX_PLANNED_DIFFERENCES;
  }

  #addNext(identical: NodeWriteReport | null): void {
    const next = this.#unreported.shift();
    if (next === undefined || this.#isFull) return;
    const { path, czxids, isChanged } = next;
    this.#leaveSubtrees(path);
    const before = this.#range;
    this.#range = EMPTY_RANGE;
    if (identical === null || isChanged || path === '') {
      this.#listed.push(...this.#ancestors.splice(0), { path, czxids, isChanged, before });
      return;
    }
    const { dataLength, warnings: kinds = [] } = identical;
    const warnings = kinds.map((kind) => ({ kind, count: 1, paths: [toAbsolutePath(this.#root, path)] }));
    this.#ancestors.push({ path, czxids, isChanged, before, own: { nodes: 1, bytes: dataLength, warnings } });
  }

  /** An identical znode is skipped once all its descendants have turned out to be identical too. */
  #leaveSubtrees(path: string | null): void {
    for (let last; (last = this.#ancestors.at(-1)) !== undefined; this.#ancestors.pop()) {
      if (path !== null && isInRelativeSubtree(path, last.path)) return;
      this.#range = joinRanges(joinRanges(last.before, last.own), this.#range);
    }
  }
}

type ReadPairsFn = (after: string | null, within: ((path: string) => boolean) | null) => ZnodePairStream;

export class PlannedDifferences {
  #listed: readonly ListedZnode[];
  /** The identical znodes after the last listed one. */
  #rest: IdenticalRange;
  /** The number of listed znodes whose preceding identical znodes have been reported. */
  #reported = 0;

  constructor(listed: readonly ListedZnode[], rest: IdenticalRange) {
    this.#listed = listed;
    this.#rest = rest;
  }

  /**
   * Streams the listed znodes. If one has been deleted or recreated since the plan, the plan says nothing about its
   * descendants any more, and the stream continues with all znodes.
   */
  async *read(readPairs: ReadPairsFn): ZnodePairStream {
    const listed = this.#listed;
    const indexes = new Map(listed.map(({ path }, index) => [path, index]));
    const isReplaced = (pair: ZnodeEntryPair): boolean =>
      listed[indexes.get(pair.path) ?? -1]?.czxids?.some((czxid, side) => {
        const now = getCzxids(pair);
        return now === null || now[side] !== czxid;
      }) === true;
    const within = createSelectionWalkFilter(listed.map(({ path }) => ({ path, below: false })));
    for await (const batch of readPairs(null, within)) {
      const replaced = batch.find(isReplaced);
      yield replaced === undefined ? batch : batch.slice(0, batch.indexOf(replaced));
      if (replaced === undefined) continue;
      this.#listed = listed.slice(0, indexes.get(replaced.path));
      this.#rest = EMPTY_RANGE;
      break;
    }
    if (this.#listed !== listed) yield* readPairs(this.#listed.at(-1)?.path ?? null, null);
  }

  /** Reports the identical znodes that precede a path. Null stands for the end of the traversal. */
  reportBefore(run: TransferJobRun, path: string | null): void {
    for (let next; (next = this.#listed[this.#reported]) !== undefined; this.#reported++) {
      if (path !== null && compareInTraversalOrder(next.path, path) > 0) return;
      reportRange(run, next.before);
    }
    if (path === null) reportRange(run, this.#rest);
  }
}

function reportRange({ report, meter }: TransferJobRun, { nodes, bytes, warnings }: IdenticalRange): void {
  report.addIdentical(nodes, warnings);
  meter.nodes += nodes;
  meter.bytes += bytes;
}
