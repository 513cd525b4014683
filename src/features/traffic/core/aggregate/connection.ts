/** Passes the traffic of one connection to the tallies and to the detectors. */

import { OpCode } from '#core/wire/op-code.ts';
import type { Burst, HerdDetector } from '../findings/herd.ts';
import { Reader, type ReadHistory, type RepeatedReadDetector } from '../findings/repeated-reads.ts';
import type { SessionUsage, ShortSessionDetector } from '../findings/short-sessions.ts';
import type { ClientCount, SeriesRecorder } from '../series.ts';
import type { ConnectionSink, PendingRequest } from '../sink.ts';
import type { ClientIdentity } from './client-identity.ts';
import { toLatencyBucket, type Figures } from './figures.ts';
import { getAccessKind, normaliseOperation, UNKNOWN_CODE } from './operations.ts';
import { MAX_PATH_LENGTH, toPathPattern } from './path-patterns.ts';
import type { ReplyRows, Tally } from './tally.ts';

/** The parts of a multi beyond this number are counted, but get no latency or error. */
const MAX_MULTI_ROWS = 2_000;
const LOWEST_ERROR_CODE = -128;

/** The state that all connections share. */
export interface AggregatorState {
  /** Notes the time, and returns the tallies that count what happens at that time. */
  advance(timeMs: number): readonly Tally[];
  readonly series: SeriesRecorder;
  readonly reads: RepeatedReadDetector;
  readonly herds: HerdDetector;
  readonly shortSessions: ShortSessionDetector;
  readonly seesReads: boolean;
  handshakes: number;
}

interface CountedRequest extends PendingRequest {
  readonly timeMs: number;
  readonly rows: ReplyRows;
  partRows: Figures[] | null;
  readonly history: ReadHistory | null;
}

export class AggregatedConnection implements ConnectionSink {
  readonly #state: AggregatorState;
  readonly #client: ClientIdentity;
  readonly #reader: Reader;
  /** It is null unless the session was seen to begin. */
  #session: SessionUsage | null = null;
  /** The last watch event, until the client reacts to it. */
  #burst: Burst | null = null;
  #seriesCount: ClientCount | null = null;

  constructor(state: AggregatorState, client: ClientIdentity) {
    this.#state = state;
    this.#client = client;
    this.#reader = new Reader(client);
  }

  connect(timeMs: number, isNewSession: boolean): void {
    // A host may use the same port again for another session.
    if (this.#client.address !== null) this.#client.id += `#${++this.#state.handshakes}`;
    this.#client.cachedRow = this.#seriesCount = null;
    this.#state.advance(timeMs);
    if (isNewSession) this.#session = { startMs: timeMs, requests: 0, lastPattern: null };
  }

  setSession(sessionId: bigint): void {
    this.#client.sessionId = sessionId;
  }

  ping(timeMs: number): void {
    for (const tally of this.#state.advance(timeMs)) tally.addPing(this.#client);
  }

  request(timeMs: number, code: number, path: string | null, watch: boolean, bytes: number): PendingRequest {
    const operation = normaliseOperation(code);
    const client = this.#client;
    const pattern = path === null ? null : this.#notePath(timeMs, operation, path);

    const tallies = this.#state.advance(timeMs);
    let rows = (tallies[0] as Tally).addRequest(client, operation, pattern, bytes);
    for (let index = 1; index < tallies.length; index++)
      rows = [...rows, ...(tallies[index] as Tally).addRequest(client, operation, pattern, bytes)];

    this.#seriesCount = this.#state.series.addRequest(timeMs, client.id, this.#seriesCount);
    const history = path === null ? null : this.#state.reads.track(this.#reader, operation, path, watch);
    history?.addRead(timeMs, watch);

    if (path === null && operation === OpCode.closeSession) this.close(timeMs);
    const request: CountedRequest = { operation: code, timeMs, rows, partRows: null, history };
    return request;
  }

  multiPart(multi: PendingRequest, code: number, path: string, bytes: number): void {
    const request = multi as CountedRequest;
    const operation = normaliseOperation(code);
    const pattern = this.#notePath(request.timeMs, operation, path);
    request.partRows ??= [];
    const rows = request.partRows.length < MAX_MULTI_ROWS ? request.partRows : [];
    for (const tally of this.#state.advance(request.timeMs))
      tally.addMultiPart(this.#client, operation, pattern, bytes, rows);
  }

  reply(request: PendingRequest, timeMs: number, code: number, bytes: number, detail: number): void {
    const { timeMs: requestMs, rows, partRows, history } = request as CountedRequest;
    this.#state.advance(timeMs);
    const latencyMs = this.#state.seesReads ? timeMs - requestMs : -1;
    const bucket = toLatencyBucket(latencyMs);
    const error = code > 0 || code < LOWEST_ERROR_CODE ? UNKNOWN_CODE : code;
    for (const row of rows) row?.addReply(latencyMs, bucket, error, bytes);
    if (partRows !== null) for (const row of partRows) row.addReply(latencyMs, bucket, error, 0);
    history?.addReply(error, bytes, detail);
  }

  watchEvent(timeMs: number, type: number, path: string): void {
    // An event of type None reports the state of the session.
    if (type < 0) return;
    for (const tally of this.#state.advance(timeMs)) tally.watchEvents++;
    this.#reader.addWatchEvent(path);
    this.#burst = this.#state.herds.addEvent(timeMs, this.#client.id, path);
  }

  close(timeMs: number): void {
    // A connection that ends without a session was refused, for example during an election.
    if (this.#session !== null && (this.#client.sessionId !== null || this.#session.requests > 0))
      this.#state.shortSessions.addClosedSession(timeMs, this.#client.host, this.#session);
    this.#session = null;
  }

  /** Updates what the detectors know about the connection, and returns the pattern of the path. */
  #notePath(timeMs: number, operation: number, path: string): string {
    const pattern = toPathPattern(path);
    if (getAccessKind(operation) === 'write') {
      this.#reader.writes++;
      this.#reader.lastWritePath = path.length > MAX_PATH_LENGTH ? '' : path;
    }
    if (this.#session !== null) {
      this.#session.requests++;
      this.#session.lastPattern = pattern;
    }
    if (this.#burst !== null && this.#state.herds.addRequest(this.#burst, timeMs, path)) this.#burst = null;
    return pattern;
  }
}
