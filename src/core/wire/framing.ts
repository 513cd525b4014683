/**
 * Encodes and decodes the frames of the client protocol. A frame is a 4-byte payload length followed by the payload.
 */

import { EMPTY_BYTES } from '../base/bytes.ts';
import { WireError } from '../model/errors.ts';
import type { JuteCodec } from './jute/codec.ts';
import { JuteWriter } from './jute/jute-writer.ts';

/** The default value of jute.maxbuffer, which is the largest payload that Apache's server accepts. */
export const DEFAULT_JUTE_MAX_BUFFER = 0xfffff;
/** The largest value that the length prefix can hold. */
const MAX_FRAME_BYTES = 0x7fff_ffff;

/**
 * The initial buffer size for an incomplete frame. The buffer grows only as data arrives, because the declared length
 * is untrusted.
 */
const GROWTH_BYTES = 64 * 1024;
/** A peer that has sent this much of one frame is likely to send the rest, so the buffer then grows in larger steps. */
const LARGE_FRAME_BYTES = 1024 * 1024;
const LARGE_FRAME_GROWTH_FACTOR = 32;

export class FrameDecoder {
  #limit: number;
  readonly #canAccept: ((bytes: number) => boolean) | null;
  #headLength = 0;
  #head = 0;
  /** The payload length of the current frame, or -1 while its length prefix is being read. */
  #payloadLength = -1;
  #body: Uint8Array = EMPTY_BYTES;
  #receivedBytes = 0;

  /**
   * @param limit The maximum payload size in bytes.
   * @param canAccept Called with each payload's length. Returning false rejects the frame as if it exceeded the limit.
   */
  constructor(limit: number = MAX_FRAME_BYTES, canAccept: ((bytes: number) => boolean) | null = null) {
    this.#limit = limit;
    this.#canAccept = canAccept;
  }

  /** Changes the limit for all frames whose length has not been read yet. */
  set limit(bytes: number) {
    this.#limit = bytes;
  }

  /** The number of received bytes that belong to an incomplete frame. */
  get pendingBytes(): number {
    return this.#headLength + this.#receivedBytes;
  }

  /**
   * Processes a chunk and calls `onFrame` for each payload that it completes, in order. A payload may be a view into
   * the chunk, so it must be read or copied before the chunk is reused. `onFrame` must not call `push`. If it throws,
   * the rest of the chunk is lost.
   *
   * @throws WireError if a length is negative, exceeds the limit or is rejected.
   */
  push(chunk: Uint8Array, onFrame: (payload: Uint8Array) => void): void {
    // Convert a Node Buffer to a plain Uint8Array. Callers use `slice()` to copy bytes, but Buffer's `slice()` does not
    // copy.
    const bytes = new Uint8Array(chunk.buffer, chunk.byteOffset, chunk.length);
    let at = 0;
    while (at < bytes.length) {
      if (this.#payloadLength < 0) {
        at = this.#takeHead(bytes, at);
        if (this.#payloadLength < 0) return;
      }
      const take = Math.min(this.#payloadLength - this.#receivedBytes, bytes.length - at);
      if (take === this.#payloadLength) {
        this.#startFrame();
        onFrame(bytes.subarray(at, at + take));
      } else if (take > 0) {
        this.#appendToBody(bytes.subarray(at, at + take));
        if (this.#receivedBytes === this.#payloadLength) onFrame(this.#takeBody());
      }
      at += take;
    }
  }

  #takeHead(bytes: Uint8Array, start: number): number {
    let at = start;
    while (this.#headLength < 4) {
      if (at === bytes.length) return at;
      this.#head = (this.#head << 8) | (bytes[at++] as number);
      this.#headLength++;
    }
    if (this.#head < 0 || this.#head > this.#limit) {
      throw new WireError(`packet length ${this.#head} is out of range (0 to ${this.#limit} bytes)`);
    }
    if (this.#canAccept?.(this.#head) === false)
      throw new WireError(`not enough buffer space for a packet of ${this.#head} bytes`);
    this.#payloadLength = this.#head;
    return at;
  }

  #appendToBody(chunk: Uint8Array): void {
    const length = this.#receivedBytes + chunk.length;
    if (length > this.#body.length) {
      const factor = length > LARGE_FRAME_BYTES ? LARGE_FRAME_GROWTH_FACTOR : 2;
      const capacity = Math.min(this.#payloadLength, Math.max(length, this.#body.length * factor, GROWTH_BYTES));
      const body = new Uint8Array(capacity);
      body.set(this.#body.subarray(0, this.#receivedBytes));
      this.#body = body;
    }
    this.#body.set(chunk, this.#receivedBytes);
    this.#receivedBytes = length;
  }

  #takeBody(): Uint8Array {
    const body = this.#body;
    this.#startFrame();
    return body;
  }

  #startFrame(): void {
    this.#headLength = 0;
    this.#head = 0;
    this.#payloadLength = -1;
    this.#body = EMPTY_BYTES;
    this.#receivedBytes = 0;
  }
}

/** Encodes the parts in order and prefixes them with their total length. */
export function encodeFrame(...parts: readonly FramePart[]): Uint8Array {
  const writer = new JuteWriter();
  writer.int(0);
  for (const writePart of parts) writePart(writer);
  writer.intAt(0, writer.length - 4);
  return writer.finish();
}

/** A function that writes one value into a frame. */
export type FramePart = (writer: JuteWriter) => void;

/** Returns a frame part that encodes the value with the codec. */
export function toFramePart<T>(codec: JuteCodec<T>, value: T): FramePart {
  return (writer) => codec.write(writer, value);
}

/** Returns a frame part that writes the bytes unchanged. */
export function createRawFramePart(bytes: Uint8Array): FramePart {
  return (writer) => writer.raw(bytes);
}
