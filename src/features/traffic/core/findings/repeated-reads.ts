/** Finds clients that poll a znode, or that read a large child list again and again. */

import { joinMessages } from '#core/base/keyed-message.ts';
import { ErrorCode } from '#core/model/error-code.ts';
import { isInSubtree } from '#core/model/znode-path.ts';
import { OpCode } from '#core/wire/op-code.ts';
import type { TrafficFinding } from '../../contract/report.ts';
import { AdmissionSampler, selectSurvivors } from '../aggregate/bounded-table.ts';
import type { ClientIdentity } from '../aggregate/client-identity.ts';
import { isChildListing, nameOperation } from '../aggregate/operations.ts';
import { MAX_PATH_LENGTH } from '../aggregate/path-patterns.ts';
import { reportMessages } from '../report-messages.ts';
import { MAX_FINDINGS_PER_KIND, measureRate, nameClient, roundRate, toFindingClient } from './finding.ts';

const MAX_TRACKED_READS = 16_384;
/** A client polls if it reads a rarely changing znode without a watch this many times, at `MIN_POLLS_PER_SECOND`. */
const MIN_POLLS = 20;
const MIN_POLLS_PER_SECOND = 0.5;
/** Fewer reads than `MIN_POLLS_IN_BURST` count as polling only if they last for `MIN_POLLING_MS`. */
const MIN_POLLING_MS = 2_000;
const MIN_POLLS_IN_BURST = 100;
/** A client is not reported next to another one that polls this many times as often. */
const MINOR_POLLER_RATIO = 10;
/** After a pause of this length, the reads of a path are counted from zero. */
const MAX_PAUSE_MS = 120_000;
/** A child list is large from this many children, or from `LARGE_LIST_BYTES`. */
const LARGE_LIST_CHILDREN = 500;
const LARGE_LIST_BYTES = 32_000;
/** A client is reported when it has received the large list of one path this many times. */
const MIN_LARGE_LIST_READS = 5;
const ABSENT_ZNODE = -2;

/** What the detector knows about one connection. */
export class Reader {
  /** Watch events and the client's own writes are reasons to read a znode again. */
  watchEvents = 0;
  writes = 0;
  lastWritePath = '';
  /** The histories by operation and path. */
  readonly histories = new Map<number, Map<string, ReadHistory>>();
  readonly client: ClientIdentity;

  constructor(client: ClientIdentity) {
    this.client = client;
  }

  addWatchEvent(path: string): void {
    this.watchEvents++;
    const parent = path.slice(0, Math.max(1, path.lastIndexOf('/')));
    for (const [operation, byPath] of this.histories) {
      // A recursive watch reports a change in a child list with the path of the child.
      for (const history of [byPath.get(path), isChildListing(operation) ? byPath.get(parent) : undefined])
        if (history !== undefined) history.unreadEvents++;
    }
  }
}

/** The reads of one path by one client with one operation. */
export class ReadHistory {
  weight = 0;
  recentWeight = 0;
  firstMs = 0;
  lastMs = -Infinity;
  reads = 0;
  /** The reads without a watch that neither a watch event nor the client's own write explains. */
  polls = 0;
  /** A persistent watch can deliver many events before the client reads once for each of them. */
  unreadEvents = 0;
  comparisons = 0;
  changes = 0;
  largeLists = 0;
  largeListBytes = 0;
  maxChildren = 0;
  readonly reader: Reader;
  readonly operation: number;
  readonly path: string;
  #lastDetail = -1;
  #watchEvents = 0;
  #writes = 0;

  constructor(reader: Reader, operation: number, path: string) {
    this.reader = reader;
    this.operation = operation;
    this.path = path;
  }

  get client(): ClientIdentity {
    return this.reader.client;
  }

  addRead(timeMs: number, watch: boolean): void {
    const { watchEvents, writes, lastWritePath } = this.reader;
    this.weight++;
    this.recentWeight++;
    if (timeMs - this.lastMs > MAX_PAUSE_MS) {
      this.firstMs = timeMs;
      this.reads = this.polls = this.comparisons = this.changes = this.largeLists = this.largeListBytes = 0;
    }
    const hasReason =
      this.unreadEvents > 0 ||
      watchEvents !== this.#watchEvents ||
      (writes !== this.#writes && isInSubtree(lastWritePath, this.path));
    if (!watch && (!hasReason || this.reads === 0)) this.polls++;
    if (this.unreadEvents > 0) this.unreadEvents--;
    this.reads++;
    this.lastMs = timeMs;
    this.#watchEvents = watchEvents;
    this.#writes = writes;
  }

  addReply(error: number, bytes: number, replyDetail: number): void {
    if (isChildListing(this.operation) && (replyDetail >= LARGE_LIST_CHILDREN || bytes >= LARGE_LIST_BYTES)) {
      this.largeLists++;
      this.largeListBytes += bytes;
      this.maxChildren = Math.max(this.maxChildren, replyDetail);
    }
    // Two lists of the same length may differ, so only versions are compared.
    if (isChildListing(this.operation)) return;
    const detail = error === ErrorCode.NoNode ? ABSENT_ZNODE : replyDetail;
    if (detail === -1) return;
    if (this.#lastDetail !== -1) {
      this.comparisons++;
      if (detail !== this.#lastDetail) this.changes++;
    }
    this.#lastDetail = detail;
  }
}

const isLargeList = ({ largeLists }: ReadHistory): boolean => largeLists >= MIN_LARGE_LIST_READS;

function isPolling({ polls, reads, comparisons, changes, firstMs, lastMs }: ReadHistory): boolean {
  const spanMs = lastMs - firstMs;
  return (
    polls >= (spanMs >= MIN_POLLING_MS ? MIN_POLLS : MIN_POLLS_IN_BURST) &&
    polls > reads / 2 &&
    measureRate(polls, spanMs) >= MIN_POLLS_PER_SECOND &&
    // A watch would save nothing if most reads return new data.
    changes <= comparisons / 2
  );
}

function describePolling(history: ReadHistory, otherPaths: number): TrafficFinding {
  const { client, path, polls, comparisons, changes } = history;
  const isCompared = comparisons >= polls / 2;
  const change = changes === 0 ? reportMessages.pollingUnchanged() : reportMessages.pollingChanged({ count: changes });
  return {
    kind: 'polling',
    confidence: isCompared && changes <= comparisons / 10 ? 'confirmed' : 'inferred',
    ...toFindingClient(client),
    path,
    isPattern: false,
    title: reportMessages.pollingTitle(),
    evidence: joinMessages('sentence', [
      reportMessages.polling({
        client: nameClient(client),
        operation: nameOperation(history.operation),
        path,
        count: polls,
        rate: roundRate(measureRate(polls, history.lastMs - history.firstMs)),
      }),
      ...(isCompared ? [change] : []),
      ...(otherPaths > 0 ? [reportMessages.pollingMorePaths({ count: otherPaths })] : []),
    ]),
    advice: reportMessages.pollingAdvice(),
  };
}

const describeLargeList = ({ client, path, largeLists, largeListBytes, maxChildren }: ReadHistory): TrafficFinding => ({
  kind: 'largeChildList',
  confidence: 'confirmed',
  ...toFindingClient(client),
  path,
  isPattern: false,
  title: reportMessages.largeChildListTitle(),
  evidence: joinMessages('sentence', [
    reportMessages.largeChildList({
      client: nameClient(client),
      path,
      count: largeLists,
      kilobytes: Math.round(largeListBytes / 1_000),
    }),
    ...(maxChildren > 0 ? [reportMessages.childCount({ count: maxChildren })] : []),
  ]),
  advice: reportMessages.largeChildListAdvice(),
});

/** Returns one finding for each of the clients that poll most, about the path that it polls most. */
function listPollers(histories: ReadHistory[]): TrafficFinding[] {
  const byClient = new Map<string, { busiest: ReadHistory; paths: Set<string>; polls: number }>();
  for (const history of histories.sort((a, b) => b.polls - a.polls)) {
    const poller = byClient.get(history.client.id) ?? { busiest: history, paths: new Set<string>(), polls: 0 };
    poller.paths.add(history.path);
    poller.polls += history.polls;
    byClient.set(history.client.id, poller);
  }
  const pollers = [...byClient.values()].sort((a, b) => b.polls - a.polls).slice(0, MAX_FINDINGS_PER_KIND);
  return pollers
    .filter(({ polls }) => polls * MINOR_POLLER_RATIO > (pollers[0]?.polls ?? 0))
    .map(({ busiest, paths }) => describePolling(busiest, paths.size - 1));
}

export class RepeatedReadDetector {
  #histories: ReadHistory[] = [];
  /** It is set when the histories first overflow. */
  #sampler: AdmissionSampler | null = null;

  /** Returns the history to which the reply belongs, or null if the request cannot be part of either pattern. */
  track(reader: Reader, operation: number, path: string, watch: boolean): ReadHistory | null {
    const isTracked =
      isChildListing(operation) || (!watch && (operation === OpCode.getData || operation === OpCode.exists));
    if (!isTracked || path.length > MAX_PATH_LENGTH) return null;
    let byPath = reader.histories.get(operation);
    if (byPath === undefined) reader.histories.set(operation, (byPath = new Map<string, ReadHistory>()));
    let history = byPath.get(path);
    if (history !== undefined) return history;
    if (this.#sampler?.admits() === false) return null;
    if (this.#histories.length >= MAX_TRACKED_READS) this.#shrink();
    byPath.set(path, (history = new ReadHistory(reader, operation, path)));
    this.#histories.push(history);
    return history;
  }

  #shrink(): void {
    this.#sampler ??= new AdmissionSampler();
    const before = this.#histories;
    const survives = selectSurvivors(before, MAX_TRACKED_READS);
    this.#histories = [];
    for (const history of before) {
      if (survives(history)) this.#histories.push(history);
      else history.reader.histories.get(history.operation)?.delete(history.path);
    }
  }

  listFindings(sinceMs: number): TrafficFinding[] {
    const histories = this.#histories.filter(({ lastMs }) => lastMs >= sinceMs);
    const largeLists = histories.filter(isLargeList).sort((a, b) => b.largeListBytes - a.largeListBytes);
    return [
      ...listPollers(histories.filter((history) => isPolling(history) && !isLargeList(history))),
      ...largeLists.slice(0, MAX_FINDINGS_PER_KIND).map(describeLargeList),
    ];
  }
}
