/**
 * Encodes and decodes the frames of the client protocol. A frame is a 4-byte payload length followed by the payload.
 */

import { NO_BYTES } from '../base/bytes.ts';
import { WireError } from '../model/errors.ts';
import type { Codec } from './jute/codec.ts';
import { JuteWriter } from './jute/jute-writer.ts';

/** The default value of jute.maxbuffer, which is the largest payload that Apache's server accepts. */
export const JUTE_MAX_BUFFER_DEFAULT = 0xfffff;
/** The largest value that the length prefix can hold. */
const FRAME_BYTES_MAX = 0x7fff_ffff;

/**
 * The buffer of a partial frame starts at no more than this size and grows as data arrives, because the declared length
 * is untrusted.
 */
const GROWTH_BYTES = 64 * 1024;

export class FrameDecoder {
  #limit: number;
  readonly #mayCome: ((bytes: number) => boolean) | null;
  #headLength = 0;
  #head = 0;
  /** The payload length of the current frame, or -1 while its length prefix is being read. */
  #need = -1;
  #body: Uint8Array = NO_BYTES;
  #have = 0;

  /**
   * @param limit The maximum payload size in bytes.
   * @param canAccept Called with each payload's length. Returning false rejects the frame as if it exceeded the limit.
   */
  constructor(limit: number = FRAME_BYTES_MAX, mayCome: ((bytes: number) => boolean) | null = null) {
    this.#limit = limit;
    this.#mayCome = mayCome;
  }

  /** Changes the limit for all frames whose length has not been read yet. */
  set limit(bytes: number) {
    this.#limit = bytes;
  }

  /** The number of received bytes that belong to an incomplete frame. */
  get pendingBytes(): number {
    return this.#headLength + this.#have;
  }

  /**
   * Processes a chunk and calls `onFrame` for each payload that it completes, in order. A payload may be a view into
   * the chunk, so it must be read or copied before the chunk is reused. `onFrame` must not call `push`. If it throws,
   * the rest of the chunk is lost.
   *
   * @throws WireError if a length is negative, exceeds the limit or is rejected.
   */
  push(chunk: Uint8Array, onFrame: (payload: Uint8Array) => void): void {
    // Convert to a plain Uint8Array, because Buffer.slice() does not copy and every decoded value would inherit it.
    const bytes = new Uint8Array(chunk.buffer, chunk.byteOffset, chunk.length);
    let at = 0;
    while (at < bytes.length) {
      if (this.#need < 0) {
        at = this.#takeHead(bytes, at);
        if (this.#need < 0) return;
      }
      const take = Math.min(this.#need - this.#have, bytes.length - at);
      if (take === this.#need) {
        this.#startFrame();
        onFrame(bytes.subarray(at, at + take));
      } else if (take > 0) {
        this.#keep(bytes.subarray(at, at + take));
        if (this.#have === this.#need) onFrame(this.#takeBody());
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
      throw new WireError(`a frame of ${this.#head} bytes; the limit is ${this.#limit}`);
    }
    if (this.#mayCome?.(this.#head) === false)
      throw new WireError(`a frame of ${this.#head} bytes, and no room for it now`);
    this.#need = this.#head;
    return at;
  }

  #keep(part: Uint8Array): void {
    const length = this.#have + part.length;
    if (length > this.#body.length) {
      const room = Math.min(this.#need, Math.max(length, this.#body.length * 2, GROWTH_BYTES));
      const body = new Uint8Array(room);
      body.set(this.#body.subarray(0, this.#have));
      this.#body = body;
    }
    this.#body.set(part, this.#have);
    this.#have = length;
  }

  #takeBody(): Uint8Array {
    const body = this.#body;
    this.#startFrame();
    return body;
  }

  #startFrame(): void {
    this.#headLength = 0;
    this.#head = 0;
    this.#need = -1;
    this.#body = NO_BYTES;
    this.#have = 0;
  }
}

/** Encodes the parts in order and prefixes them with their total length. */
export function encodeFrame(...parts: readonly FramePart[]): Uint8Array {
  const writer = new JuteWriter();
  writer.int(0);
  for (const part of parts) part(writer);
  writer.intAt(0, writer.length - 4);
  return writer.finish();
}

/** A function that writes one value into a frame. */
export type FramePart = (writer: JuteWriter) => void;

/** Returns a frame part that encodes the value with the codec. */
export function part<T>(codec: Codec<T>, value: T): FramePart {
  return (writer) => codec.write(writer, value);
}

/** Returns a frame part that writes the bytes unchanged. */
export function rawPart(bytes: Uint8Array): FramePart {
  return (writer) => writer.raw(bytes);
}
