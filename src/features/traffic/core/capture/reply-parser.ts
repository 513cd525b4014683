/** Parses the frames that a server sends. It reads no value, password or token. */

import { toDataView } from '#core/base/bytes.ts';
import { ReservedXid } from '#core/wire/records/headers.ts';
import { STAT_BYTES } from '#core/wire/records/shared.ts';
import { Evidence, Frame, FrameParser, MAX_FRAME_BYTES } from './frame-parser.ts';
import { getView, readInt32 } from './integers.ts';
import { MAX_PATH_BYTES } from './limits.ts';
import { readPath } from './read-path.ts';

/** The length, the xid, the zxid and the error code. A ConnectResponse has its session ID within the same length. */
export const REPLY_HEADER_BYTES = 20;
/** The lengths of a ConnectResponse with and without a password, and with and without the read-only flag. */
const CONNECTED_LENGTHS = [20, 21, 36, 37];
const MIN_ERROR_CODE = -255;
/** The type, the state and the length of the path. */
const EVENT_FIELDS_BYTES = 12;
/** The distance from a stat's data version to its end. */
const VERSION_TO_END_BYTES = 36;
/** A failed multi has a MultiHeader and an error code for each operation, and then a last MultiHeader. */
const MULTI_HEADER_BYTES = 9;
const FAILED_PART_BYTES = 13;

export function isPlausibleReplyHeader(bytes: Uint8Array, at: number): boolean {
  const length = readInt32(bytes, at);
  const error = readInt32(bytes, at + 16);
  if (length < 16 || error > 0 || error < MIN_ERROR_CODE) return false;
  const xid = readInt32(bytes, at + 4);
  if (xid >= 0) return readInt32(bytes, at + 8) >= -1;
  if (xid === ReservedXid.NOTIFICATION) return error === 0 && length >= 16 + EVENT_FIELDS_BYTES;
  return length === 16 && (xid === ReservedXid.PING || xid === ReservedXid.AUTH || xid === ReservedXid.SET_WATCHES);
}

export class ReplyParser extends FrameParser {
  #expectsHandshake: boolean;
  #step: 'firstField' | 'version' | 'partError' | 'event' | 'eventPath' | 'passwordLength' = 'firstField';

  constructor(position: number, expectsHandshake: boolean) {
    super(position, REPLY_HEADER_BYTES, REPLY_HEADER_BYTES);
    this.#expectsHandshake = expectsHandshake;
  }

  protected readCommonFrame(bytes: Uint8Array, at: number, end: number): Frame | null {
    const bodyStart = at + REPLY_HEADER_BYTES;
    if (this.#expectsHandshake || bodyStart + 4 > end) return null;

    const view = getView(bytes);
    const frameEnd = at + 4 + view.getInt32(at);
    const xid = view.getInt32(at + 4);
    const firstField = view.getInt32(bodyStart);
    const isSuccess = view.getInt32(at + 16) === 0 && firstField >= 0;
    if (frameEnd > end || frameEnd < bodyStart + 4 || xid < 0 || !isSuccess) return null;

    const frame = new Frame('reply', xid, frameEnd - at);
    if (firstField * 4 <= frameEnd - bodyStart - 4) frame.childCount = firstField;
    if (frameEnd - bodyStart >= STAT_BYTES) frame.version = view.getInt32(frameEnd - VERSION_TO_END_BYTES);
    return frame;
  }

  protected readHeader(bytes: Uint8Array, at: number): boolean {
    if (this.#expectsHandshake) return this.#readHandshake(bytes, at);
    const length = readInt32(bytes, at);
    const error = readInt32(bytes, at + 16);
    if (length < 16 || length > MAX_FRAME_BYTES || error > 0 || error < MIN_ERROR_CODE) return false;
    if (!this.isConfirmed && !isPlausibleReplyHeader(bytes, at)) return false;
    const frame = this.beginFrame(new Frame('reply', readInt32(bytes, at + 4), length + 4), REPLY_HEADER_BYTES);
    frame.error = error;
    if (frame.xid === ReservedXid.NOTIFICATION) {
      this.#step = 'event';
      return this.need(EVENT_FIELDS_BYTES);
    }
    this.#step = 'firstField';
    return this.remaining === 0 || this.need(4);
  }

  #readHandshake(bytes: Uint8Array, at: number): boolean {
    this.#expectsHandshake = false;
    const length = readInt32(bytes, at);
    if (!CONNECTED_LENGTHS.includes(length) || readInt32(bytes, at + 4) !== 0) return false;
    const frame = this.beginFrame(new Frame('connected', 0, length + 4), REPLY_HEADER_BYTES);
    // A timeout of 0 means that the server refused the session.
    if (readInt32(bytes, at + 8) > 0) frame.sessionId = toDataView(bytes).getBigInt64(at + 12);
    this.#step = 'passwordLength';
    return this.need(4);
  }

  protected readField(frame: Frame, bytes: Uint8Array, at: number, length: number): boolean {
    switch (this.#step) {
      case 'firstField':
        return this.#readFirstField(frame, readInt32(bytes, at));
      case 'version':
        frame.version = readInt32(bytes, at);
        return true;
      case 'partError':
        // The operations before the one that failed have the code 0.
        frame.multiError = readInt32(bytes, at);
        if (frame.multiError !== 0 || this.remaining < FAILED_PART_BYTES) return true;
        return this.skip(MULTI_HEADER_BYTES) && this.need(4);
      case 'event':
        frame.operation = readInt32(bytes, at);
        if (Math.max(0, readInt32(bytes, at + 8)) !== this.remaining) return false;
        this.#step = 'eventPath';
        return this.remaining === 0 || this.remaining > MAX_PATH_BYTES || this.need(this.remaining);
      case 'eventPath':
        frame.path = readPath(bytes, at, at + length);
        frame.evidence = Evidence.complete;
        this.heldBytes = length;
        return frame.path !== null;
      case 'passwordLength':
        frame.evidence = Evidence.complete;
        return Math.max(0, readInt32(bytes, at)) === (this.remaining & ~1);
    }
  }

  #readFirstField(frame: Frame, value: number): boolean {
    const bodyBytes = this.remaining + 4;
    if (value === -1 && bodyBytes > FAILED_PART_BYTES && bodyBytes % FAILED_PART_BYTES === MULTI_HEADER_BYTES) {
      this.#step = 'partError';
      return this.skip(MULTI_HEADER_BYTES - 4) && this.need(4);
    }
    if (value >= 0 && value * 4 <= this.remaining) frame.childCount = value;
    if (bodyBytes < STAT_BYTES) return true;
    this.#step = 'version';
    return this.skip(this.remaining - VERSION_TO_END_BYTES) && this.need(4);
  }
}
