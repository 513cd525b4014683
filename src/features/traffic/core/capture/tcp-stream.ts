/** Puts the segments of one direction of a TCP connection in order, and drops the bytes that were already delivered. */

import { readInt32 } from './integers.ts';
import { MAX_REORDER_BYTES, MAX_REORDER_MS, OBJECT_OVERHEAD_BYTES } from './limits.ts';
import { TcpFlag, type Segment } from './segment.ts';

export interface StreamReceiver {
  /** Receives the new bytes of one segment. `cutBytes` more followed them on the wire, but were not captured. */
  receive(bytes: Uint8Array, start: number, end: number, cutBytes: number, timeMs: number): void;
  /** Reports bytes whose segments are not in the capture. */
  lose(count: number): void;
}

type Payload = Pick<Segment, 'bytes' | 'start' | 'end' | 'length' | 'timeMs'>;
type QueuedSegment = Payload & { readonly sequence: number };

/** A segment that is further away than this belongs to another connection between the same ports. */
const MAX_SEQUENCE_DISTANCE = 2 ** 27;
/** The position of the xid in a frame. These four bytes differ between segments that begin with different frames. */
const XID_OFFSET = 4;
const XID_END = XID_OFFSET + 4;
/** A network that works does not repeat this many segments for each new one. */
const SUSPICIOUS_REPEATS_PER_SEGMENT = 5;

export class TcpStream {
  readonly #receiver: StreamReceiver;
  #isStarted = false;
  #first = 0;
  #next = 0;
  /** The highest sequence number that the sender has reached. */
  #sent = 0;
  #hasFin = false;
  /** The segments after a gap, in sequence order. */
  readonly #queue: QueuedSegment[] = [];
  /** The sequence number of the last segment that arrived in order, and its bytes at `XID_OFFSET`. */
  #lastSequence: number | null = null;
  #lastXid = 0;
  #newSegments = 0;
  #repeatedSegments = 0;
  heldBytes = 0;

  constructor(receiver: StreamReceiver) {
    this.#receiver = receiver;
  }

  get hasData(): boolean {
    return this.#next !== this.#first;
  }

  get hasGap(): boolean {
    // A FIN uses one sequence number, so the acknowledgements after it are one ahead of the data.
    return this.#queue.length > 0 || ((this.#sent - this.#next) | 0) > 1;
  }

  get hasFin(): boolean {
    return this.#hasFin;
  }

  get isMostlyRepeats(): boolean {
    return this.#repeatedSegments > SUSPICIOUS_REPEATS_PER_SEGMENT * this.#newSegments;
  }

  /** Whether a segment with a SYN or with data can be part of this stream. */
  accepts({ flags, sequence }: Segment): boolean {
    if (!this.#isStarted) return true;
    if ((flags & TcpFlag.syn) !== 0) return ((sequence + 1) | 0) === this.#first;
    return Math.abs((sequence - this.#next) | 0) < MAX_SEQUENCE_DISTANCE;
  }

  /** Whether the segment repeats bytes from before the current position. */
  isRepeat({ sequence }: Segment): boolean {
    return this.#isStarted && ((sequence - this.#next) | 0) < 0;
  }

  add(segment: Segment): void {
    const isSyn = (segment.flags & TcpFlag.syn) !== 0;
    const sequence = isSyn ? (segment.sequence + 1) | 0 : segment.sequence;
    if ((segment.flags & TcpFlag.fin) !== 0) this.#hasFin = true;

    if (!this.#isStarted) {
      if (!isSyn && segment.length === 0) return;
      this.#isStarted = true;
      this.#first = this.#next = this.#sent = sequence;
    }
    if (this.#contradictsLastSegment(sequence, segment)) this.#next = this.#sent = sequence;

    const advance = (sequence + segment.length - this.#sent) | 0;
    if (advance > 0 && advance < MAX_SEQUENCE_DISTANCE) this.#sent = (this.#sent + advance) | 0;
    if (segment.length === 0) return;

    if (((sequence - this.#next) | 0) > 0) return this.#enqueue(sequence, segment);
    if (sequence === this.#next && segment.end - segment.start >= XID_END) {
      this.#lastSequence = sequence;
      this.#lastXid = readInt32(segment.bytes, segment.start + XID_OFFSET);
    }
    this.#deliver(sequence, segment);
    if (this.#queue.length > 0) this.#drain();
  }

  /** Stops waiting for the segments that have been missing for too long. */
  expire(nowMs: number): void {
    while (nowMs - (this.#queue[0]?.timeMs ?? Infinity) > MAX_REORDER_MS) this.#skipGap();
  }

  /** Stops waiting for any missing segment. */
  flush(): void {
    while (this.#queue.length > 0) this.#skipGap();
    if (this.hasGap) this.#skipTo(this.#sent);
  }

  /**
   * Whether a segment has other bytes than the last one at the same position, so that it cannot be a retransmission.
   * Programs that generate captures often leave the sequence number constant, or add one for each segment.
   */
  #contradictsLastSegment(sequence: number, { bytes, start, end }: Segment): boolean {
    if (this.#lastSequence === null || this.#queue.length > 0 || end - start < XID_END) return false;
    const shift = (sequence - this.#lastSequence) | 0;
    return shift >= 0 && shift <= XID_OFFSET && readInt32(bytes, start + XID_OFFSET - shift) !== this.#lastXid;
  }

  #deliver(sequence: number, { bytes, start, end, length, timeMs }: Payload): void {
    const overlap = (this.#next - sequence) | 0;
    // A keep-alive probe repeats one byte.
    if (overlap === 0) this.#newSegments++;
    else if (length > 1) this.#repeatedSegments++;
    if (overlap >= length) return;
    this.#next = (sequence + length) | 0;
    const from = Math.min(start + overlap, end);
    this.#receiver.receive(bytes, from, end, length - overlap - (end - from), timeMs);
  }

  #enqueue(sequence: number, { bytes, start, end, length, timeMs }: Payload): void {
    const queue = this.#queue;
    let index = queue.length;
    while (index > 0 && (((queue[index - 1] as QueuedSegment).sequence - sequence) | 0) > 0) index--;
    const previous = queue[index - 1];
    if (previous?.sequence === sequence && previous.length >= length) return;
    queue.splice(index, 0, { sequence, bytes: bytes.slice(start, end), start: 0, end: end - start, length, timeMs });
    this.heldBytes += end - start + 2 * OBJECT_OVERHEAD_BYTES;
    while (this.heldBytes > MAX_REORDER_BYTES) this.#skipGap();
  }

  #drain(): void {
    for (let head = this.#queue[0]; head !== undefined; head = this.#queue[0]) {
      if (((head.sequence - this.#next) | 0) > 0) return;
      this.#queue.shift();
      this.heldBytes -= head.end + 2 * OBJECT_OVERHEAD_BYTES;
      this.#deliver(head.sequence, head);
    }
  }

  #skipGap(): void {
    this.#skipTo((this.#queue[0] as QueuedSegment).sequence);
    this.#drain();
  }

  #skipTo(sequence: number): void {
    this.#receiver.lose((sequence - this.#next) | 0);
    this.#next = sequence;
  }
}
