/**
 * Lists znodes whose stats are unknown, in batches. A `NameBound` limits the names in all batches, and `ListSizes` the
 * bytes in each. No batch is repeated: what it does not list is read with its stat.
 */

import type { MultiReadOp, MultiResult, ZooKeeper } from '../../client/api.ts';
import { CancelledError, ZooError } from '../../model/errors.ts';
import { MAX_UNSIZED_NAMES } from '../../model/read-cost.ts';
import { TransferEnsembleConnection } from '../endpoint.ts';
import { sortChildNames, type SortedChildNames } from './name-list.ts';
import { NameSurvey, type SurveyedWalk } from './name-survey.ts';
import type { WalkSession } from './node-reader.ts';
import type { PrefetchedZnode } from './slots.ts';

const MAX_BATCH_OPS = 512;
const MAX_BATCH_REQUEST_BYTES = 256 * 1024;
const OP_OVERHEAD_BYTES = 24;
/** Until this many results, the walk sends before the survey, so that the first hits come no later. */
const FIRST_RESULTS = 128;
/** A walk with a limit may end within those results, which would waste the survey's stats. */
const EARLY_SURVEY_WINDOW_SHARE = 1 / 4;
const GETCHILDREN = 8;
const NO_NAMES = sortChildNames([]);

interface ListedWalk extends SurveyedWalk {
  /** @param names Null if the znode was not listed. */
  readonly onListed: (slot: PrefetchedZnode, names: SortedChildNames | null) => void;
}

interface ListBatch {
  readonly slots: PrefetchedZnode[];
  /** The remainder when the batch was started. It still includes the parents that have become known since. */
  readonly remainder: number;
  /** The sum of `ListSizes.getBatchShare`. The batch is full at 1. */
  share: number;
  requestBytes: number;
}

/** Returns null if the walk needs every stat, or if the server cannot count or cannot read in batches. */
export function createUnsizedLister(
  endpoint: WalkSession,
  client: ZooKeeper,
  after: string | null,
  walk: Omit<ListedWalk, 'endpoint'>,
): UnsizedLister | null {
  const { needsStat, ephemerals, watch, subtrees, candidates } = walk.options;
  if (needsStat === undefined || !ephemerals || (watch ?? subtrees ?? candidates) !== undefined) return null;

  if (!(endpoint instanceof TransferEnsembleConnection) || !endpoint.multiRead) return null;
  if (endpoint.capabilities.features.getAllChildrenNumber !== 'yes') return null;

  return new UnsizedLister({ ...walk, endpoint }, client, after);
}

export class UnsizedLister {
  readonly survey: NameSurvey;
  readonly #walk: ListedWalk;
  readonly #chroot: string;
  readonly #stopListening: () => void;
  #batch: ListBatch | null = null;
  #isUsable = false;

  constructor(walk: ListedWalk, client: ZooKeeper, after: string | null) {
    this.#walk = walk;
    this.#chroot = client.chroot;
    this.survey = new NameSurvey(walk, after);
    this.#stopListening = client.stateChanges.on(() => this.stop());
  }

  /** Checks the bound once for all the znodes that the walk is about to add, and returns how far it may read ahead. */
  beginPlan(): number {
    this.survey.plan(this.#chroot);
    // Without this priority, the survey might never get ahead of the walk.
    if (this.survey.finishedZnodes >= FIRST_RESULTS) this.survey.send();

    this.#isUsable = this.survey.bound.isUsable;
    return this.survey.readAheadNodes;
  }

  /** Returns false if the walk must read the znode's stat instead. */
  add(slot: PrefetchedZnode): boolean {
    const { relative, path } = slot;
    const { options } = this.#walk;
    if (!this.#isUsable || slot.needsStat || slot.silent) return false;
    if (this.survey.knows(relative) || options.needsStat?.(relative) !== false) return false;

    const { bound, listSizes } = this.survey;
    const share = listSizes.getBatchShare(relative, Math.max(bound.remainder, this.#batch?.remainder ?? 0));
    const requestBytes = path.length * 3 + OP_OVERHEAD_BYTES;
    if (!this.#hasRoomFor(share, requestBytes)) this.#flush();

    this.#batch ??= { slots: [], remainder: bound.remainder, share: 0, requestBytes: 0 };
    this.#batch.slots.push(slot);
    this.#batch.share += share;
    this.#batch.requestBytes += requestBytes;
    return true;
  }

  endPlan(): void {
    this.#flush();

    const mayEndSoon = this.#walk.options.mayStopEarly === true && this.survey.finishedZnodes < FIRST_RESULTS;
    this.survey.send(mayEndSoon ? EARLY_SURVEY_WINDOW_SHARE : Infinity);
  }

  /** Lets the walk read every further stat, and withdraws the batches that have not been sent. */
  stop(): void {
    this.#stopListening();
    this.survey.bound.isAbandoned = true;
  }

  #hasRoomFor(share: number, requestBytes: number): boolean {
    const batch = this.#batch;
    if (batch === null) return true;

    const maxRequestBytes = Math.min(MAX_BATCH_REQUEST_BYTES, this.#walk.endpoint.juteMaxBuffer / 2);
    const fitsRequest = batch.slots.length < MAX_BATCH_OPS && batch.requestBytes + requestBytes <= maxRequestBytes;
    return fitsRequest && batch.share + share <= 1;
  }

  #flush(): void {
    const batch = this.#batch;
    if (batch === null) return;

    this.#batch = null;
    this.#walk.track(this.#read(batch.slots), (results) => this.#onResults(batch.slots, results));
  }

  #onResults(slots: readonly PrefetchedZnode[], results: readonly MultiResult[]): void {
    let totalNames = 0;
    slots.forEach((slot, at) => {
      const result = results[at];
      if (result?.type !== GETCHILDREN) return this.#walk.onListed(slot, null);
      totalNames += result.children.length;
      this.#walk.onListed(slot, result.children.length === 0 ? NO_NAMES : sortChildNames(result.children));
    });

    // The subtree has grown since it was counted.
    if (totalNames > MAX_UNSIZED_NAMES) this.stop();
  }

  async #read(slots: readonly PrefetchedZnode[]): Promise<readonly MultiResult[]> {
    const { endpoint, options } = this.#walk;
    const { bound } = this.survey;
    const ops = slots.map(({ path }): MultiReadOp => ({ type: GETCHILDREN, request: { path, watch: false } }));
    // The bound covers all batches together. Booking it for each would allow only a few small ones per round trip.
    const size = { replyBytes: 0, childCount: 0 };
    const callOptions = { ...size, signal: options.signal, isWithdrawn: () => !bound.isUsable };

    try {
      return (await endpoint.sendImmediately((client) => client.multiRead(ops, callOptions))).results;
    } catch (error) {
      if (!(error instanceof ZooError)) throw error;
      if (!(error instanceof CancelledError)) this.stop();
      return [];
    }
  }
}
