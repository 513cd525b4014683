/**
 * Lists znodes whose stats are unknown, in batches. Each batch is booked as the whole remainder of a `NameBound`, because
 * one of its znodes may have all those children. No batch is repeated: what it does not list is read with its stat.
 */

import type { MultiReadOp, MultiResult, ZooKeeper } from '../../client/api.ts';
import { CancelledError, ZooError } from '../../model/errors.ts';
import { MAX_UNSIZED_NAMES } from '../../model/read-cost.ts';
import { TransferEnsembleConnection } from '../endpoint.ts';
import { sortChildNames, type SortedChildNames } from './name-list.ts';
import { NameSurvey, type SurveyedWalk } from './name-survey.ts';
import type { WalkSession } from './node-reader.ts';
import type { PrefetchedZnode } from './slots.ts';

/** The batches double in size, so that the first results do not wait behind other requests. */
const FIRST_BATCH_OPS = 16;
const MAX_BATCH_OPS = 512;
const MAX_BATCH_REQUEST_BYTES = 256 * 1024;
const OP_OVERHEAD_BYTES = 24;
/** The scheduler allows only a few batches with a large remainder in flight, so further ones wait until they are full. */
const FLUSH_BELOW_IN_FLIGHT = 4;
/** Until this many results, the survey comes last and gets a small share of the scheduler's window. */
const FIRST_RESULTS = 128;
const FIRST_SURVEY_WINDOW_SHARE = 1 / 4;
/** It then has priority for this share. Otherwise it might never get ahead of the walk. */
const SURVEY_WINDOW_SHARE = 3 / 4;
const GETCHILDREN = 8;
const NO_NAMES = sortChildNames([]);

interface ListedWalk extends SurveyedWalk {
  /** @param names Null if the znode was not listed. */
  readonly onListed: (slot: PrefetchedZnode, names: SortedChildNames | null) => void;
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
  #slots: PrefetchedZnode[] = [];
  #requestBytes = 0;
  #maxOps = FIRST_BATCH_OPS;
  /** The remainder when the batch was started. It still includes the parents that have become known since. */
  #remainder = 0;
  #inFlight = 0;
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
    if (this.survey.finishedZnodes >= FIRST_RESULTS) this.survey.send(SURVEY_WINDOW_SHARE);
    this.#isUsable = this.survey.bound.isUsable;
    return this.survey.readAheadNodes;
  }

  /** Returns false if the walk must read the znode's stat instead. */
  add(slot: PrefetchedZnode): boolean {
    const { relative, path } = slot;
    const { options, endpoint } = this.#walk;
    if (!this.#isUsable || slot.needsStat || slot.silent) return false;
    if (this.survey.knows(relative) || options.needsStat?.(relative) !== false) return false;
    const bytes = path.length * 3 + OP_OVERHEAD_BYTES;
    if (this.#requestBytes + bytes > Math.min(MAX_BATCH_REQUEST_BYTES, endpoint.juteMaxBuffer / 2)) this.#send();
    if (this.#slots.length === 0) this.#remainder = this.survey.bound.remainder;
    this.#requestBytes += bytes;
    if (this.#slots.push(slot) >= this.#maxOps) this.#send();
    return true;
  }

  endPlan(): void {
    if (this.#inFlight < FLUSH_BELOW_IN_FLIGHT) this.#send();
    this.survey.send(this.survey.finishedZnodes >= FIRST_RESULTS ? Infinity : FIRST_SURVEY_WINDOW_SHARE);
  }

  /** Lets the walk read every further stat, and withdraws the batches that have not been sent. */
  stop(): void {
    this.#stopListening();
    this.survey.bound.isAbandoned = true;
  }

  #send(): void {
    const slots = this.#slots;
    if (slots.length === 0) return;
    this.#slots = [];
    this.#requestBytes = 0;
    this.#maxOps = Math.min(2 * this.#maxOps, MAX_BATCH_OPS);
    this.#inFlight++;
    const { bound } = this.survey;
    this.#walk.track(this.#read(slots, Math.max(this.#remainder, bound.remainder)), (results) => {
      this.#inFlight--;
      let total = 0;
      slots.forEach((slot, at) => {
        const result = results[at];
        if (result?.type !== GETCHILDREN) return this.#walk.onListed(slot, null);
        total += result.children.length;
        this.#walk.onListed(slot, result.children.length === 0 ? NO_NAMES : sortChildNames(result.children));
      });
      if (total > MAX_UNSIZED_NAMES) this.stop();
    });
  }

  async #read(slots: readonly PrefetchedZnode[], childCount: number): Promise<readonly MultiResult[]> {
    const { endpoint, options } = this.#walk;
    const { bound } = this.survey;
    const ops = slots.map(({ path }): MultiReadOp => ({ type: GETCHILDREN, request: { path, watch: false } }));
    const callOptions = { signal: options.signal, isWithdrawn: () => !bound.isUsable, replyBytes: 0, childCount };
    try {
      return (await endpoint.sendImmediately((client) => client.multiRead(ops, callOptions))).results;
    } catch (error) {
      if (!(error instanceof ZooError)) throw error;
      if (!(error instanceof CancelledError)) this.stop();
      return [];
    }
  }
}
