/** Parses the frames that a client sends. It reads no value, password or token. */

import { toDataView } from '#core/base/bytes.ts';
import { OpCode } from '#core/wire/op-code.ts';
import { ReservedXid } from '#core/wire/records/headers.ts';
import { Evidence, Frame, FrameParser, MAX_FRAME_BYTES, type MultiPart } from './frame-parser.ts';
import { getView, readInt32 } from './integers.ts';
import { MAX_MULTI_PARTS, MAX_PATH_BYTES, OBJECT_OVERHEAD_BYTES } from './limits.ts';
import { readPath } from './read-path.ts';
import { REQUEST_LAYOUTS, type Field } from './request-layouts.ts';

/** The length, the xid and the opcode. */
export const REQUEST_HEADER_BYTES = 12;
/** A ConnectRequest up to the length of its password. */
const CONNECT_HEADER_BYTES = 28;
/** The lengths of a ConnectRequest with and without a password, and with and without the read-only flag. */
const CONNECT_LENGTHS = [28, 29, 44, 45];
const MULTI_HEADER_BYTES = 9;
/** PERSISTENT_SEQUENTIAL, EPHEMERAL_SEQUENTIAL and PERSISTENT_SEQUENTIAL_WITH_TTL. */
const SEQUENTIAL_MODES = [2, 3, 6];
const MAX_OPCODE = 1000;

export function isPlausibleRequestHeader(bytes: Uint8Array, at: number): boolean {
  const operation = readInt32(bytes, at + 8);
  if (
    operation === OpCode.notification ||
    operation > MAX_OPCODE ||
    readInt32(bytes, at) < 8 ||
    !REQUEST_LAYOUTS.has(operation)
  )
    return false;
  const xid = readInt32(bytes, at + 4);
  if (operation === OpCode.ping) return xid >= 0 || xid === ReservedXid.PING;
  return xid >= 0 || xid === ReservedXid.AUTH || xid === ReservedXid.SET_WATCHES;
}

export class RequestParser extends FrameParser {
  #expectsHandshake: boolean;
  #step: 'pathLength' | 'path' | 'bufferLength' | 'count' | 'createMode' | 'partHeader' | 'passwordLength' =
    'pathLength';
  #fields: readonly Field[] = [];
  #fieldIndex = 0;
  #field: Field = 0;
  /** The buffers that are left in the current vector. An ACL has two, after four bytes of permissions. */
  #buffersLeft = 0;
  #isMulti = false;
  #part: MultiPart | null = null;
  #partOperation = 0;
  #remainingAtPart = 0;

  constructor(position: number, expectsHandshake: boolean) {
    super(position, REQUEST_HEADER_BYTES, expectsHandshake ? CONNECT_HEADER_BYTES : REQUEST_HEADER_BYTES);
    this.#expectsHandshake = expectsHandshake;
  }

  protected readCommonFrame(bytes: Uint8Array, at: number, end: number): Frame | null {
    const pathStart = at + REQUEST_HEADER_BYTES + 4;
    if (this.#expectsHandshake || pathStart > end) return null;

    const view = getView(bytes);
    const frameEnd = at + 4 + view.getInt32(at);
    const operation = view.getInt32(at + 8);
    const pathLength = view.getInt32(pathStart - 4);
    const pathEnd = pathStart + pathLength;
    if (frameEnd > end || pathLength < 1 || pathLength > MAX_PATH_BYTES || pathEnd >= frameEnd) return null;

    const isRead = pathEnd + 1 === frameEnd && REQUEST_LAYOUTS.get(operation)?.[0] === 'pathAndWatch';
    if (!isRead && operation !== OpCode.setData && operation !== OpCode.delete) return null;
    const path = readPath(bytes, pathStart, pathEnd);
    if (path === null) return null;

    const frame = new Frame('request', view.getInt32(at + 4), frameEnd - at);
    frame.operation = operation;
    frame.path = path;
    frame.watch = isRead && bytes[pathEnd] !== 0;
    return frame;
  }

  protected readHeader(bytes: Uint8Array, at: number): boolean {
    if (this.#expectsHandshake) return this.#readHandshake(bytes, at);

    const length = readInt32(bytes, at);
    const operation = readInt32(bytes, at + 8);
    const fields = REQUEST_LAYOUTS.get(operation);
    if (length < 8 || length > MAX_FRAME_BYTES) return false;
    if (!this.isConfirmed && !isPlausibleRequestHeader(bytes, at)) return false;
    if (fields === undefined && (operation < 1 || operation > MAX_OPCODE)) return false;

    const frame = this.beginFrame(new Frame('request', readInt32(bytes, at + 4), length + 4), REQUEST_HEADER_BYTES);
    frame.operation = operation;
    this.#isMulti = false;
    this.#part = null;
    return this.#beginFields(frame, fields ?? []);
  }

  #readHandshake(bytes: Uint8Array, at: number): boolean {
    this.#expectsHandshake = false;
    const length = readInt32(bytes, at);
    // The high byte of the timeout tells a handshake from a request with the xid 0, which has a slash there.
    if (!CONNECT_LENGTHS.includes(length) || readInt32(bytes, at + 4) !== 0 || bytes[at + 16] === 0x2f) return false;
    const frame = this.beginFrame(new Frame('connect', 0, length + 4), CONNECT_HEADER_BYTES);
    frame.sessionId = toDataView(bytes).getBigInt64(at + 20);
    this.#step = 'passwordLength';
    return this.need(4);
  }

  protected readField(frame: Frame, bytes: Uint8Array, at: number, length: number): boolean {
    if (this.#step === 'path') return this.#readPath(frame, bytes, at, length);
    const value = readInt32(bytes, at);
    switch (this.#step) {
      case 'pathLength':
        return this.#readPathLength(frame, value);
      case 'bufferLength':
        return this.skip(value === -1 ? 0 : value) && this.#nextField(frame);
      case 'count':
        this.#buffersLeft = Math.max(0, value) * (this.#field === 'acls' ? 2 : 1);
        return value >= -1 && this.#buffersLeft * 4 <= this.remaining && this.#nextField(frame);
      case 'createMode':
        this.#addSequenceNumber(frame, value);
        return this.#nextField(frame);
      case 'partHeader':
        return this.#readPartHeader(frame, value, bytes[at + 4] as number);
      case 'passwordLength':
        frame.evidence = Evidence.complete;
        return Math.max(0, value) === (this.remaining & ~1);
    }
  }

  #beginFields(frame: Frame, fields: readonly Field[]): boolean {
    this.#fields = fields;
    this.#fieldIndex = this.#buffersLeft = 0;
    return this.#nextField(frame);
  }

  #nextField(frame: Frame): boolean {
    if (this.#buffersLeft > 0) {
      if (this.#buffersLeft-- % 2 === 0 && this.#field === 'acls' && !this.skip(4)) return false;
      this.#step = 'bufferLength';
      return this.need(4);
    }
    while (this.#fieldIndex < this.#fields.length) {
      const field = (this.#field = this.#fields[this.#fieldIndex++] as Field);
      if (typeof field === 'number') {
        if (!this.skip(field)) return false;
      } else if (field === 'parts') {
        this.#isMulti = true;
      } else if (field === 'rest') {
        // The next operation of a multi cannot be found after an unknown one.
        return true;
      } else {
        if (field === 'path' || field === 'pathAndWatch') this.#step = 'pathLength';
        else if (field === 'createMode') this.#step = field;
        else this.#step = field === 'buffer' ? 'bufferLength' : 'count';
        return this.need(4);
      }
    }
    if (!this.#isMulti) return this.#checkEnd(frame);
    if (this.#part !== null) this.#part.bytes = this.#remainingAtPart - this.remaining;
    this.#part = null;
    this.#remainingAtPart = this.remaining;
    this.#step = 'partHeader';
    return this.need(MULTI_HEADER_BYTES);
  }

  /** Completes the name of a sequential znode, so that it has the same pattern as the requests that follow for it. */
  #addSequenceNumber(frame: Frame, createMode: number): void {
    const target = this.#part ?? frame;
    if (target.path !== null && SEQUENTIAL_MODES.includes(createMode)) target.path += '0000000000';
  }

  #checkEnd(frame: Frame): boolean {
    if (this.remaining === 0) frame.evidence = Evidence.complete;
    return this.remaining === 0;
  }

  #readPartHeader(frame: Frame, operation: number, done: number): boolean {
    if (done === 1) return this.#checkEnd(frame);
    const fields = REQUEST_LAYOUTS.get(operation);
    if (done !== 0 || (fields?.[0] !== 'path' && fields?.[0] !== 'pathAndWatch')) return false;
    this.#partOperation = operation;
    return this.#beginFields(frame, fields);
  }

  #readPathLength(frame: Frame, length: number): boolean {
    // The flag is read together with the path, so that a path is never reported with a flag that was not captured.
    const total = length + (this.#field === 'pathAndWatch' ? 1 : 0);
    if (length < 1 || total > this.remaining) return false;
    frame.evidence = Evidence.pathLength;
    if (length > MAX_PATH_BYTES) return this.skip(total) && this.#nextField(frame);
    this.#step = 'path';
    return this.need(total);
  }

  #readPath(frame: Frame, bytes: Uint8Array, at: number, length: number): boolean {
    const hasFlag = this.#field === 'pathAndWatch';
    const end = at + length - (hasFlag ? 1 : 0);
    const path = readPath(bytes, at, end);
    if (path === null) return false;
    if (!this.#isMulti) {
      frame.path = path;
      frame.watch = hasFlag ? bytes[end] !== 0 : frame.operation === OpCode.addWatch;
      this.heldBytes = length;
    } else if ((frame.parts ??= []).length < MAX_MULTI_PARTS) {
      this.#part = { operation: this.#partOperation, path, bytes: this.#remainingAtPart - this.remaining };
      frame.parts.push(this.#part);
      this.heldBytes += length + OBJECT_OVERHEAD_BYTES;
    }
    return this.#nextField(frame);
  }
}
