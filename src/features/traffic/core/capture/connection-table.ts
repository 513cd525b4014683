/** Finds the connection of each segment, and keeps the memory of all connections within its limit. */

import { AdmissionSampler } from '../aggregate/bounded-table.ts';
import { Connection, type CaptureContext } from './connection.ts';
import { CONNECTION_OVERHEAD_BYTES, MAX_CONNECTION_MEMORY_BYTES, OBJECT_OVERHEAD_BYTES } from './limits.ts';
import { ENDPOINT_WORDS, TcpFlag, type Segment } from './segment.ts';

/** The endpoints under which a connection appears. A connection has several if the host translates addresses. */
interface Flow {
  readonly hash: number;
  /** The endpoint of the connection's side 0, followed by that of its side 1. */
  readonly endpoints: Int32Array;
  readonly connection: Connection;
  readonly isAlias: boolean;
  /** The next flow with the same hash. */
  next: Flow | undefined;
  /** The connection's memory when it was last measured, and its input since then. */
  heldBytes: number;
  unmeasuredBytes: number;
}

/** Identifies a segment independently of its addresses. */
interface RecentSegment {
  sequence: number;
  acknowledgement: number;
  timestamp: number;
  side: number;
  connection: Connection | null;
}

const RECENT_SEGMENTS = 64;
/** While the table is full, a new connection is on probation until this many others have been opened. */
const PROBATION_FLOWS = 256;
const EXPIRY_INTERVAL_MS = 500;
/** A closed connection is remembered for this long, so that a retransmission is not counted again. */
const CLOSED_RETENTION_MS = 10_000;
const IDLE_RETENTION_MS = 3_600_000;
/** A connection's memory is measured after this much input, counting each segment with the overhead of one object. */
const MEASUREMENT_INTERVAL_BYTES = 2048;

export class ConnectionTable {
  readonly #context: CaptureContext;
  readonly #flowsByHash = new Map<number, Flow>();
  readonly #flows = new Set<Flow>();
  readonly #recent: RecentSegment[] = Array.from({ length: RECENT_SEGMENTS }, () => ({
    sequence: 0,
    acknowledgement: 0,
    timestamp: 0,
    side: 0,
    connection: null,
  }));
  /** Consecutive segments often belong to one connection. */
  #lastFlow: Flow | undefined;
  readonly #probation: Flow[] = [];
  readonly #sampler = new AdmissionSampler();
  #recentIndex = 0;
  #expiredAtMs = 0;
  #segmentsSinceExpiry = 0;
  #heldBytes = 0;

  constructor(context: CaptureContext) {
    this.#context = context;
  }

  add(segment: Segment): void {
    const { endpoints } = segment;
    const { ports, statistics } = this.#context;
    const sourcePort = endpoints[ENDPOINT_WORDS - 1] as number;
    const destinationPort = endpoints[2 * ENDPOINT_WORDS - 1] as number;
    if (ports !== null && !ports.has(sourcePort) && !ports.has(destinationPort)) return;

    if (segment.end - segment.start < segment.length) statistics.truncatedSegments++;
    let flow = this.#lastFlow;
    let side = flow === undefined ? -1 : findSide(flow, endpoints);
    if (side < 0) {
      flow = this.#flowsByHash.get(hashEndpoints(endpoints));
      while (flow !== undefined && (side = findSide(flow, endpoints)) < 0) flow = flow.next;
      this.#lastFlow = flow;
    }

    const canOpen = (segment.length > 0 || (segment.flags & TcpFlag.syn) !== 0) && (segment.flags & TcpFlag.rst) === 0;
    if (flow !== undefined && canOpen && !flow.connection.accepts(side, segment)) {
      flow.connection.finish();
      this.#remove(flow);
      flow = undefined;
    }
    if (flow === undefined) {
      if (!canOpen) return;
      flow = this.#open(segment);
      side = findSide(flow, endpoints);
    }

    if (canOpen && segment.timestamp !== 0) this.#remember(segment, flow.connection, side);
    flow.connection.add(side, segment);
    this.#maintain(flow, segment);
  }

  end(): void {
    for (const flow of this.#flows) flow.connection.finish();
    this.#lastFlow = undefined;
    this.#probation.length = 0;
    this.#flows.clear();
    this.#flowsByHash.clear();
  }

  /**
   * On a host with containers, `tcpdump -i any` records a segment before and after its addresses are translated. The
   * second copy joins the connection of the first, where it is dropped like a retransmission.
   */
  #open(segment: Segment): Flow {
    const hash = hashEndpoints(segment.endpoints);
    const original = segment.timestamp === 0 ? undefined : this.#recent.find((each) => isSameSegment(each, segment));
    const shared = original?.connection?.isFinished === false ? original.connection : null;

    const endpoints = segment.endpoints.slice();
    if (shared !== null && original?.side === 1) {
      endpoints.copyWithin(0, ENDPOINT_WORDS);
      endpoints.set(segment.endpoints.subarray(0, ENDPOINT_WORDS), ENDPOINT_WORDS);
    }

    const connection = shared ?? new Connection(this.#context, endpoints);
    const next = this.#flowsByHash.get(hash);
    const flow = { hash, endpoints, connection, isAlias: shared !== null, next, heldBytes: 0, unmeasuredBytes: 0 };

    this.#flows.add(flow);
    this.#flowsByHash.set(hash, flow);
    this.#measure(flow);
    if (this.#context.statistics.connectionLimitHits > 0) this.#putOnProbation(flow);
    return flow;
  }

  /**
   * If more clients take turns than the table holds, each would displace the one that is needed next, and would live just
   * long enough to be expensive for the garbage collector. Most connections that return for a single request are
   * therefore forgotten early. A sample stays, so the table follows a change of clients.
   */
  #putOnProbation(flow: Flow): void {
    if (this.#heldBytes < MAX_CONNECTION_MEMORY_BYTES * 0.7 || this.#sampler.admits()) return;
    if (this.#probation.push(flow) <= PROBATION_FLOWS) return;
    const oldest = this.#probation.shift() as Flow;
    if (oldest.connection.hasSingleExchange && this.#flows.has(oldest)) this.#remove(oldest);
  }

  #remember(segment: Segment, connection: Connection, side: number): void {
    const entry = this.#recent[(this.#recentIndex = (this.#recentIndex + 1) % RECENT_SEGMENTS)] as RecentSegment;
    entry.sequence = segment.sequence;
    entry.acknowledgement = segment.acknowledgement;
    entry.timestamp = segment.timestamp;
    entry.side = side;
    entry.connection = connection;
  }

  #remove(flow: Flow): void {
    if (!flow.isAlias) flow.connection.finish();
    this.#lastFlow = undefined;
    this.#flows.delete(flow);
    this.#heldBytes -= flow.heldBytes;
    for (let each = this.#flowsByHash.get(flow.hash); each !== undefined; each = each.next) {
      if (each.next !== flow) continue;
      each.next = flow.next;
      return;
    }
    if (flow.next === undefined) this.#flowsByHash.delete(flow.hash);
    else this.#flowsByHash.set(flow.hash, flow.next);
  }

  #measure(flow: Flow): void {
    const { heldBytes } = flow.connection;
    this.#heldBytes += heldBytes - flow.heldBytes;
    flow.heldBytes = heldBytes;
    flow.unmeasuredBytes = 0;
  }

  #maintain(flow: Flow, { timeMs, start, end }: Segment): void {
    flow.unmeasuredBytes += end - start + OBJECT_OVERHEAD_BYTES;
    if (flow.unmeasuredBytes >= MEASUREMENT_INTERVAL_BYTES) this.#measure(flow);
    if (this.#heldBytes > MAX_CONNECTION_MEMORY_BYTES) this.#limitMemory();
    // The second condition bounds the work for each segment, however the timestamps jump.
    this.#segmentsSinceExpiry++;
    if (Math.abs(timeMs - this.#expiredAtMs) >= EXPIRY_INTERVAL_MS && this.#segmentsSinceExpiry * 8 >= this.#flows.size)
      this.#expire(timeMs);
  }

  #expire(nowMs: number): void {
    this.#expiredAtMs = nowMs;
    this.#segmentsSinceExpiry = 0;
    for (const flow of this.#flows) {
      const { connection } = flow;
      const retentionMs = connection.closedAtMs === null ? IDLE_RETENTION_MS : CLOSED_RETENTION_MS;
      if (nowMs - connection.lastActiveMs > retentionMs) this.#remove(flow);
      else if (!connection.isFinished) connection.expire(nowMs);
    }
  }

  /** Frees a quarter of the limit: first closed connections, then what busy ones hold, then the least active ones. */
  #limitMemory(): void {
    const isEnough = (): boolean => this.#heldBytes <= MAX_CONNECTION_MEMORY_BYTES * 0.75;
    const flows = [...this.#flows].sort((a, b) => a.connection.lastActiveMs - b.connection.lastActiveMs);
    // The list must not keep removed connections in memory.
    this.#probation.length = 0;
    for (const flow of flows) this.#measure(flow);
    for (const flow of flows) if (!isEnough() && flow.connection.closedAtMs !== null) this.#remove(flow);
    for (const flow of this.#flows) {
      if (isEnough() || flow.heldBytes < 8 * CONNECTION_OVERHEAD_BYTES) continue;
      flow.connection.expire(Infinity);
      this.#measure(flow);
    }
    if (this.#heldBytes <= MAX_CONNECTION_MEMORY_BYTES * 0.9) return;
    this.#context.statistics.connectionLimitHits++;
    for (const flow of flows) if (!isEnough() && this.#flows.has(flow)) this.#remove(flow);
  }
}

/** Both directions have the same hash. */
const hashEndpoints = (endpoints: Int32Array): number =>
  (hashEndpoint(endpoints, 0) + hashEndpoint(endpoints, ENDPOINT_WORDS)) & 0x3fffffff;

function hashEndpoint(endpoints: Int32Array, start: number): number {
  let hash = 0;
  for (let i = start; i < start + ENDPOINT_WORDS; i++) {
    hash = Math.imul(hash ^ (endpoints[i] as number), 0x9e3779b1);
    hash ^= hash >>> 15;
  }
  return hash;
}

/** Returns the side of the flow that sent a segment with these endpoints, or -1 if it belongs to another flow. */
function findSide(flow: Flow, endpoints: Int32Array): number {
  if (isSameEndpoint(flow.endpoints, 0, endpoints, 0))
    return isSameEndpoint(flow.endpoints, ENDPOINT_WORDS, endpoints, ENDPOINT_WORDS) ? 0 : -1;
  const isBackward =
    isSameEndpoint(flow.endpoints, 0, endpoints, ENDPOINT_WORDS) &&
    isSameEndpoint(flow.endpoints, ENDPOINT_WORDS, endpoints, 0);
  return isBackward ? 1 : -1;
}

/** Compares the port first, because it differs most often. */
function isSameEndpoint(a: Int32Array, aStart: number, b: Int32Array, bStart: number): boolean {
  return (
    a[aStart + 4] === b[bStart + 4] &&
    a[aStart + 3] === b[bStart + 3] &&
    a[aStart + 2] === b[bStart + 2] &&
    a[aStart + 1] === b[bStart + 1] &&
    a[aStart] === b[bStart]
  );
}

const isSameSegment = (recent: RecentSegment, segment: Segment): boolean =>
  recent.sequence === segment.sequence &&
  recent.acknowledgement === segment.acknowledgement &&
  recent.timestamp === segment.timestamp;
