/**
 * Reads ahead of a walk that needs few stats, until a `NameBound` covers the rest of the subtree. The walk continues
 * meanwhile, and the two share their replies. If the survey gives up, the walk reads every stat, as any other does.
 */

import { MAX_UNSIZED_NAMES } from '../../model/read-cost.ts';
import { isInRelativeSubtree, toAbsolutePath } from '../../model/relative-path.ts';
import type { TransferEnsembleConnection } from '../endpoint.ts';
import { FIRST_BATCH_LISTS, fitsWithAnyNames, ListSizes } from './list-sizes.ts';
import type { LiveWalkOptions } from './live-walk-options.ts';
import { getAgeMs, getReadTime, NameBound, type ReadTime } from './name-bound.ts';
import {
  getReadAheadNodes,
  NodeReadBatcher,
  type ChildNamesResult,
  type NodeMetadataResult,
  type NodeReader,
  type NodeReadRequest,
  type UnavailableNode,
} from './node-reader.ts';
import { ParentFinder, type SiblingGroup } from './parent-finder.ts';

/** The survey keeps its replies until the walk reaches them, so this limits its memory. */
const MAX_SURVEY_STATS = 16_384;
const MAX_REPLY_AGE_MS = 10_000;
/**
 * The walk's read-ahead during a count or a survey. Less would delay the first hits on a distant link. More would waste
 * stats, and leave the survey no room in the scheduler's window.
 */
const MIN_SURVEY_READ_AHEAD_NODES = 64;
const MAX_SURVEY_READ_AHEAD_NODES = 512;
const SURVEY_READ_AHEAD_NODES_PER_MS = 6;
/** A znode without a stat needs less memory and a small part of a request. */
const UNSIZED_READ_AHEAD_FACTOR = 3;

type MetadataReply = Promise<NodeMetadataResult | UnavailableNode>;
type ListResult = ChildNamesResult | UnavailableNode;

interface SharedReplies {
  readonly time: ReadTime;
  readonly metadata: MetadataReply;
  names?: Promise<ListResult>;
}

interface SurveyList extends NodeReadRequest {
  readonly resolve: (result: Promise<ListResult>) => void;
}

export interface SurveyedWalk {
  readonly endpoint: TransferEnsembleConnection;
  readonly root: string;
  readonly options: LiveWalkOptions;
  readonly reader: NodeReader;
  /** Whether the walk reads a znode at all. */
  readonly isIncluded: (relative: string) => boolean;
  /** Makes the walk plan again after the reply, or fail with the error. */
  readonly track: <T>(pending: Promise<T>, onReply: (reply: T) => void) => void;
}

export class NameSurvey {
  readonly bound: NameBound;
  readonly listSizes = new ListSizes();
  finishedZnodes = 0;
  readonly #walk: SurveyedWalk;
  readonly #replies = new Map<string, SharedReplies>();
  /** Null once the survey has ended. */
  #finder: ParentFinder | null = new ParentFinder();
  /** The stats of the current round that have not been sent, the next one last. */
  #queue: string[] = [];
  #outstanding = 0;
  #hasNewReplies = false;
  #now: ReadTime;

  constructor(walk: SurveyedWalk, after: string | null) {
    const { endpoint, root, reader, options } = walk;
    this.#walk = walk;
    this.#now = getReadTime(endpoint);
    this.bound = new NameBound(endpoint, root, reader, options.knownRoot);
    this.bound.position = after;

    if (options.knownRoot?.stat === undefined || options.acl !== false) return;
    const { stat, time } = options.knownRoot;
    const metadata = Promise.resolve(this.#recordMetadata('', { absent: null, stat, acl: null, masked: false }));
    this.#replies.set('', { time, metadata });
  }

  /** The most that the walk ever reads ahead. */
  get maxReadAheadNodes(): number {
    const { endpoint } = this.#walk;
    return getReadAheadNodes(endpoint) * (endpoint.control?.nodesPerSecondMax ? 1 : UNSIZED_READ_AHEAD_FACTOR);
  }

  get readAheadNodes(): number {
    const { endpoint } = this.#walk;
    const isSurveying = this.#finder !== null && this.#isInRound;
    if (this.bound.isUsable && !isSurveying) return this.maxReadAheadNodes;
    if (!this.bound.isCounting && !isSurveying) return getReadAheadNodes(endpoint);

    const wanted = Math.ceil(SURVEY_READ_AHEAD_NODES_PER_MS * (endpoint.scheduler.latencyMs ?? 0));
    const nodes = Math.max(MIN_SURVEY_READ_AHEAD_NODES, Math.min(wanted, MAX_SURVEY_READ_AHEAD_NODES));
    return this.bound.isUsable ? nodes * UNSIZED_READ_AHEAD_FACTOR : nodes;
  }

  get #isInRound(): boolean {
    return this.#outstanding > 0 || this.#queue.length > 0;
  }

  /**
   * Leaves are listed only a few at a time, until the remainder fits into any reply. In a large tree, those batches cost
   * more than the rest of the survey, which needs about one stat for each name.
   */
  get #isWorthContinuing(): boolean {
    const { remainder, total } = this.bound;
    if (remainder > MAX_UNSIZED_NAMES) return true;

    const smallBatches = (total - this.finishedZnodes) / FIRST_BATCH_LISTS;
    return !fitsWithAnyNames(remainder) && remainder < smallBatches;
  }

  /** Reads a znode's metadata, unless the walk or the survey has just done so. */
  readMetadata(relative: string): MetadataReply {
    const shared = this.#findReplies(relative);
    if (shared !== undefined) return shared.metadata;

    const { reader, root } = this.#walk;
    const metadata = reader
      .readMetadata(toAbsolutePath(root, relative))
      .then((head) => this.#recordMetadata(relative, head));
    if (this.#finder !== null) this.#replies.set(relative, { time: this.#now, metadata });
    return metadata;
  }

  /** Whether the walk must use `readMetadata`, because the reply is there or the bound does not cover the list. */
  knows(relative: string): boolean {
    return this.bound.isKnownParent(relative) || this.#findReplies(relative) !== undefined;
  }

  /** Returns the survey's read of a list. If there is none, the walk must read it and call `recordNames`. */
  claimList(relative: string): Promise<ListResult> | undefined {
    const group = this.#finder?.groups.get(relative);
    if (group !== undefined) group.isListRequested = true;
    return this.#findReplies(relative)?.names;
  }

  recordNames(relative: string, result: ListResult): void {
    if (result.absent === null) {
      this.bound.record(relative, result.names.count);
      if (!this.bound.isAbandoned) this.listSizes.record(relative, result.names);
    }
    this.#finder?.recordNames(relative, result.absent === null ? result.names : null);
    this.#hasNewReplies = true;
  }

  /** Records that the walk has finished a znode. */
  finish(relative: string): void {
    this.bound.finish(relative);
    this.#replies.delete(relative);
    this.finishedZnodes++;
  }

  /** Counts and chooses the next reads, if either is due. The walk calls it before it plans its own requests. */
  plan(chroot: string): void {
    const { endpoint, track } = this.#walk;
    const { bound } = this;
    this.#now = getReadTime(endpoint);
    if (endpoint.ready?.readPolicy.backoff.loss) bound.isAbandoned = true;

    const count = bound.countIfDue(chroot);
    if (count !== null) track(count, () => (this.#hasNewReplies = true));
    if (bound.isAbandoned || !this.#isWorthContinuing) return this.#end();

    const isRoundDue = !this.#isInRound && this.#hasNewReplies && bound.remainder !== Infinity;
    if (this.#finder !== null && isRoundDue && endpoint.control?.paused !== true) this.#beginRound(this.#finder);
  }

  /** Sends the chosen stats that the scheduler has room for, up to a share of its window. */
  send(windowShare = Infinity): void {
    const { scheduler, control } = this.#walk.endpoint;
    if (control?.paused === true) return;

    while (this.#queue.length > 0 && scheduler.hasRoom && this.#outstanding < windowShare * scheduler.window) {
      const relative = this.#queue.pop() as string;
      if (!this.bound.isFinished(relative)) this.#trackInRound(this.readMetadata(relative));
    }
  }

  #beginRound(finder: ParentFinder): void {
    const { endpoint, isIncluded } = this.#walk;
    const { bound } = this;
    // Reading ahead is not rate-limited, so a job with a limit surveys only as much as it reads ahead.
    const maxStats = endpoint.control?.nodesPerSecondMax ? getReadAheadNodes(endpoint) : MAX_SURVEY_STATS;

    this.#hasNewReplies = false;
    for (const relative of finder.groups.keys()) if (this.#isBehind(relative)) finder.groups.delete(relative);

    // The walk may have finished or excluded every znode of a round.
    do {
      if (finder.chosen >= maxStats) return this.#end();
      const { stats, lists } = finder.chooseRound(maxStats - finder.chosen);
      this.#queue = stats.filter((each) => !bound.isFinished(each) && isIncluded(each)).reverse();
      this.#sendLists(lists.filter(({ isListRequested }) => !isListRequested));
      if (stats.length === 0) return;
    } while (!this.#isInRound);
  }

  #end(): void {
    this.#finder = null;
    this.#queue = [];
  }

  /** Whether the walk has finished a znode and all its descendants. */
  #isBehind(relative: string): boolean {
    return this.bound.isFinished(relative) && !isInRelativeSubtree(this.bound.position as string, relative);
  }

  #findReplies(relative: string): SharedReplies | undefined {
    const shared = this.#replies.get(relative);
    return shared && getAgeMs(shared.time, this.#now) < MAX_REPLY_AGE_MS ? shared : undefined;
  }

  #recordMetadata(relative: string, head: Awaited<MetadataReply>): Awaited<MetadataReply> {
    this.#hasNewReplies = true;
    if (head.absent !== null) return head;
    const { stat } = head;
    this.bound.record(relative, stat.numChildren);
    const isListed = stat.numChildren > 0 && this.#walk.options.descends?.(relative, stat) !== false;
    if (isListed) this.#finder?.recordStat(relative, stat);
    return head;
  }

  #sendLists(groups: readonly SiblingGroup[]): void {
    const { endpoint, reader, root } = this.#walk;
    const batcher = new NodeReadBatcher<SurveyList>(endpoint, (lists) => {
      const results = reader.readMany(lists);
      lists.forEach(({ resolve }, at) => resolve(results.then((all) => all[at] as ListResult)));
    });

    for (const group of groups) {
      const { relative, stat } = group;
      const shared = this.#findReplies(relative);
      // An old stat does not size a list, so the walk reads this one when it gets there.
      if (shared === undefined) {
        this.recordNames(relative, { absent: 'vanished', message: null });
        continue;
      }

      group.isListRequested = true;
      const path = toAbsolutePath(root, relative);
      shared.names = new Promise((resolve) => batcher.add({ path, part: 'names', stat, resolve }));
      this.#trackInRound(shared.names.then((result) => this.recordNames(relative, result)));
    }
    batcher.flush();
  }

  #trackInRound(reply: Promise<unknown>): void {
    this.#outstanding++;
    this.#walk.track(reply, () => {
      this.#outstanding--;
      this.#hasNewReplies = true;
    });
  }
}
