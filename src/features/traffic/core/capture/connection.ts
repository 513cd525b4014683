/** Decodes one TCP connection, and works out whether it carries ZooKeeper's protocol and which side is the server. */

import { formatAddress } from '#core/model/server-address.ts';
import type { AttemptKind, TrafficSink } from '../sink.ts';
import type { StreamRole } from './candidate.ts';
import { FrameFinder, type FrameListener } from './frame-finder.ts';
import type { Frame } from './frame-parser.ts';
import { readInt32, readUint16 } from './integers.ts';
import { CONNECTION_OVERHEAD_BYTES } from './limits.ts';
import { ReplyMatcher } from './reply-matcher.ts';
import { ENDPOINT_WORDS, readEndpoint, TcpFlag, type Segment } from './segment.ts';
import type { CaptureStatistics } from './statistics.ts';
import { TcpStream, type StreamReceiver } from './tcp-stream.ts';

export interface CaptureContext {
  readonly sink: TrafficSink;
  readonly statistics: CaptureStatistics;
  /** The ports on which servers are accepted, or null for any port. */
  readonly ports: ReadonlySet<number> | null;
  /** The `HOST:PORT` of the servers that were recognised so far. */
  readonly servers: Set<string>;
}

const MAX_REMEMBERED_SERVERS = 1024;
/** A client that sent more than this did not send a four-letter command. */
const MAX_COMMAND_BYTES = 16;
const MAX_TLS_RECORD_BYTES = 18_432;
const DEFAULT_CLIENT_PORT = 2181;
const FOUR_LETTER_COMMAND = /^(?:con[fs]|crst|dirs|dump|envi|[gs]tmk|hash|isro|mntr|ruok|srst|srvr|stat|wch[cps])$/;

/** The bytes that one endpoint sends. */
class Direction implements StreamReceiver, FrameListener {
  readonly #connection: Connection;
  /** The index of the sender in the connection's endpoints. */
  readonly side: number;
  readonly stream = new TcpStream(this);
  readonly finder: FrameFinder;

  constructor(connection: Connection, side: number, roles: readonly StreamRole[]) {
    this.#connection = connection;
    this.side = side;
    this.finder = new FrameFinder(roles, this);
  }

  receive(bytes: Uint8Array, start: number, end: number, cutBytes: number, timeMs: number): void {
    if (this.finder.position === 0) this.#connection.checkCommand(this, bytes, start, end, timeMs);
    if (!this.#connection.checkReadable(bytes, start, end, this.finder.position === 0)) return;
    this.finder.push(bytes, start, end, cutBytes, timeMs);
    if (cutBytes > 0) this.#connection.countMissing(this, cutBytes, false);
  }

  lose(count: number): void {
    this.finder.skipMissing(count);
    this.#connection.countMissing(this, count, true);
  }

  onFrame(frame: Frame): void {
    this.#connection.addFrame(this, frame);
  }

  onInvalidFrame(): void {
    this.#connection.countInvalidFrame();
  }

  hasCounterpart(frame: Frame): boolean {
    const { finder } = this.#connection.getDirection(1 - this.side);
    return this.#connection.matcher.hasCounterpart(frame) || finder.findCounterpart(frame) !== undefined;
  }

  findKnownRole(): StreamRole | null {
    const server = this.#connection.findServer();
    if (server === undefined) return null;
    return server === this ? 'replies' : 'requests';
  }

  get isOneWay(): boolean {
    return this.#connection.matcher.isOneWay;
  }
}

export class Connection {
  readonly #context: CaptureContext;
  readonly #endpoints: Int32Array;
  readonly #directions: readonly [Direction, Direction];
  readonly matcher: ReplyMatcher;
  #client: Direction | null = null;
  #isUnreadable = false;
  /** The losses that are not in the statistics yet, because they count only if the protocol is ZooKeeper's. */
  #gaps = 0;
  #lostBytes = 0;
  #isReset = false;
  #frames = 0;
  #hasHandshake = false;
  /** The side that sent the SYN or the handshake, or -1. */
  #opener = -1;
  /** The side that sent the first FIN or RST, or -1. */
  #closer = -1;
  #countedAs: AttemptKind | null = null;
  #isAnswered = false;
  /** The time of the first FIN or RST. */
  closedAtMs: number | null = null;
  lastActiveMs = 0;
  isFinished = false;

  /** @param endpoints The source and the destination of the first segment, which are the sides 0 and 1. */
  constructor(context: CaptureContext, endpoints: Int32Array) {
    this.#context = context;
    this.#endpoints = endpoints;
    this.matcher = new ReplyMatcher(context.statistics);
    const mayBeServer = (side: number): boolean =>
      context.ports?.has(endpoints[(side + 1) * ENDPOINT_WORDS - 1] as number) ?? true;
    const createDirection = (side: number): Direction => {
      const roles: StreamRole[] = mayBeServer(1 - side) ? ['requests'] : [];
      return new Direction(this, side, mayBeServer(side) ? [...roles, 'replies'] : roles);
    };
    this.#directions = [createDirection(0), createDirection(1)];
  }

  get heldBytes(): number {
    let sum = CONNECTION_OVERHEAD_BYTES + this.matcher.heldBytes;
    for (const { stream, finder } of this.#directions) sum += stream.heldBytes + finder.heldBytes;
    return sum;
  }

  /** Whether one request and its reply are all that was seen, so that no session ID or partial frame depends on it. */
  get hasSingleExchange(): boolean {
    if (this.#hasHandshake || this.#frames !== 2 || !this.matcher.isIdle || this.closedAtMs !== null) return false;
    return this.#directions.every(({ stream, finder }) => finder.isAtBoundary && !stream.hasGap);
  }

  /** Whether a segment with a SYN or with data belongs to this connection, and not to a later one on the same ports. */
  accepts(side: number, segment: Segment): boolean {
    const { stream } = this.getDirection(side);
    if (!stream.accepts(segment)) return false;
    if ((segment.flags & TcpFlag.syn) === 0) return !this.isFinished || stream.isRepeat(segment);
    return this.closedAtMs === null && (stream.hasData || !this.getDirection(1 - side).stream.hasData);
  }

  add(side: number, segment: Segment): void {
    this.lastActiveMs = segment.timeMs;
    if (this.isFinished) return;
    if (side === 1) this.matcher.isOneWay = false;
    // The payload of a reset is not part of the stream.
    if ((segment.flags & TcpFlag.rst) !== 0) this.#isReset = true;
    else this.getDirection(side).stream.add(segment);
    if ((segment.flags & (TcpFlag.syn | TcpFlag.ack)) === TcpFlag.syn) this.#opener = side;
    if ((segment.flags & (TcpFlag.fin | TcpFlag.rst)) !== 0 && this.closedAtMs === null) {
      this.closedAtMs = segment.timeMs;
      this.#closer = side;
    }
    if (this.closedAtMs === null) return;
    if (this.#directions.every(({ stream }) => (this.#isReset || stream.hasFin) && !stream.hasGap)) this.finish();
  }

  /** Stops waiting for what is overdue at that time. With `Infinity`, it releases nearly all memory. */
  expire(nowMs: number): void {
    for (const { stream } of this.#directions) stream.expire(nowMs);
    for (const { finder } of this.#directions) finder.expire(nowMs);
    this.matcher.expire(nowMs);
  }

  finish(): void {
    if (this.isFinished) return;
    this.isFinished = true;

    for (const { stream } of this.#directions) stream.flush();
    const lengths = this.#directions.map(({ finder }) => finder.position);
    for (const { finder } of this.#directions) finder.end();

    this.matcher.expire(Infinity);
    if (this.closedAtMs !== null) this.matcher.sink?.close(this.closedAtMs);
    this.#countUnansweredAttempt();
    if (this.#client?.stream.isMostlyRepeats === true) this.#context.statistics.repeatingConnections++;

    if (this.#client !== null || this.#isUnreadable) return;
    const server = this.findServer();
    if (server !== undefined && (lengths[1 - server.side] as number) > MAX_COMMAND_BYTES)
      this.#context.statistics.unrecognizedConnections++;
  }

  /** Counts a four-letter command, if these first bytes of a direction are one. */
  checkCommand({ side }: Direction, bytes: Uint8Array, start: number, end: number, timeMs: number): void {
    if (side !== this.#opener || this.#countedAs !== null || end - start < 4 || end - start > MAX_COMMAND_BYTES) return;
    const text = String.fromCharCode(...bytes.subarray(start, end));
    // ZooKeeper ignores what follows the four letters, but on another port `stats` is memcached's command.
    if (FOUR_LETTER_COMMAND.test(text.slice(0, 4)) && (text.trimEnd().length === 4 || this.#isMeantForZooKeeper()))
      this.#countAttempt(timeMs, 'fourLetterCommands');
  }

  /** Without a handshake, only the port shows that a connection was meant for ZooKeeper. */
  #isMeantForZooKeeper(): boolean {
    const serverSide = 1 - this.#opener;
    const { port } = readEndpoint(this.#endpoints, serverSide);
    return (this.#context.ports?.has(port) ?? port === DEFAULT_CLIENT_PORT) || this.findServer()?.side === serverSide;
  }

  #countUnansweredAttempt(): void {
    if (this.#opener < 0 || this.#isAnswered || this.#countedAs === 'fourLetterCommands') return;
    const serverSide = 1 - this.#opener;
    if (this.#countedAs === null) {
      if (!this.#isMeantForZooKeeper()) return;
      this.#countAttempt(this.lastActiveMs, 'connects');
    }
    if (this.#closer === serverSide && !this.getDirection(serverSide).stream.hasData)
      this.#countAttempt(this.lastActiveMs, 'refused');
  }

  #countHandshake(direction: Direction, { kind, timeMs, sessionId }: Frame): void {
    this.#hasHandshake = true;
    this.#opener = kind === 'connect' ? direction.side : 1 - direction.side;
    if (this.#countedAs === null) this.#countAttempt(timeMs, 'connects');
    this.#isAnswered ||= kind === 'connected';
    // The server replies with the session ID 0 if the client's session has expired.
    if (kind === 'connected' && sessionId === 0n) this.#countAttempt(timeMs, 'refused');
  }

  #countAttempt(timeMs: number, kind: AttemptKind): void {
    this.#countedAs = kind;
    this.#context.statistics.attempts++;
    this.#context.sink.countAttempt(timeMs, readEndpoint(this.#endpoints, this.#opener).host, kind);
  }

  /** Returns false if these or earlier bytes show that the connection is encrypted or compressed. */
  checkReadable(bytes: Uint8Array, start: number, end: number, isFirstSegment: boolean): boolean {
    if (this.#client !== null || this.#isUnreadable) return !this.#isUnreadable;
    if (end - start >= 5 && isTlsRecordHeader(bytes, start)) this.#context.statistics.tlsConnections++;
    else if (isFirstSegment && end - start >= 12 && isKeeperExtensionHandshake(bytes, start))
      this.#context.statistics.undecodedConnections++;
    else return true;
    this.#isUnreadable = true;
    return false;
  }

  addFrame(direction: Direction, frame: Frame): void {
    const other = this.getDirection(1 - direction.side);
    if (this.#client === null) this.#identify(frame.kind === 'request' || frame.kind === 'connect' ? direction : other);
    this.#frames++;
    if (frame.kind === 'connect' || frame.kind === 'connected') this.#countHandshake(direction, frame);
    this.matcher.add(frame);
    if (other.finder.isSearching) other.finder.confirm(frame);
  }

  countMissing(direction: Direction, bytes: number, isGap: boolean): void {
    if (direction === this.#client) this.matcher.missingRequestBytes += bytes;
    if (!isGap) return;
    this.#gaps++;
    this.#lostBytes += bytes;
    if (this.#client !== null) this.#reportGaps();
  }

  countInvalidFrame(): void {
    if (this.#client !== null) this.#context.statistics.invalidFrames++;
  }

  /** Returns the direction whose sender this or another connection has shown to be a server. */
  findServer(): Direction | undefined {
    if (this.#client !== null) return this.getDirection(1 - this.#client.side);
    const { servers } = this.#context;
    return this.#directions.find(({ side }) => servers.has(formatAddress(readEndpoint(this.#endpoints, side))));
  }

  #identify(client: Direction): void {
    const { sink, servers, statistics } = this.#context;
    const server = formatAddress(readEndpoint(this.#endpoints, 1 - client.side));
    this.#client = client;
    client.finder.setRole('requests');
    this.getDirection(1 - client.side).finder.setRole('replies');
    if (servers.size < MAX_REMEMBERED_SERVERS) servers.add(server);
    statistics.connections++;
    this.#reportGaps();
    const { host, port } = readEndpoint(this.#endpoints, client.side);
    this.matcher.sink = sink.openConnection({ host, port, server });
  }

  #reportGaps(): void {
    this.#context.statistics.gaps += this.#gaps;
    this.#context.statistics.lostBytes += this.#lostBytes;
    this.#gaps = this.#lostBytes = 0;
  }

  getDirection(side: number): Direction {
    return this.#directions[side] as Direction;
  }
}

/** A record has a content type from 20 to 23, a version from 3.0 to 3.4, and a length (RFC 8446, section 5.1). */
function isTlsRecordHeader(bytes: Uint8Array, at: number): boolean {
  const version = readUint16(bytes, at + 1);
  const isKnownVersion = version >= 0x0300 && version <= 0x0304;
  return (bytes[at] as number) >> 2 === 5 && isKnownVersion && readUint16(bytes, at + 3) <= MAX_TLS_RECORD_BYTES;
}

/** ClickHouse announces compression with the protocol version 10, and 64-bit xids with 11. */
function isKeeperExtensionHandshake(bytes: Uint8Array, at: number): boolean {
  const version = readInt32(bytes, at + 4);
  // A request with the same length and xid would have an opcode in the third word.
  return (
    readInt32(bytes, at) === 45 && (version === 10 || version === 11) && (readInt32(bytes, at + 8) & 0xffffff) === 0
  );
}
