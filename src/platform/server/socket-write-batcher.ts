/**
 * Combines the writes to a socket that occur within one event loop iteration. The bytes are copied into buffers from a
 * pool that all sockets share. A busy connection therefore allocates no new buffers, and an idle connection holds none.
 * A buffer returns to the pool only after the operating system has finished reading it.
 */

import type { Writable } from 'node:stream';

/**
 * The pool of small blocks. It keeps many blocks, because one change can trigger watch notifications on thousands of
 * connections at once.
 */
const SMALL_POOL = { bytes: 2 * 1024, maxFree: 1024, free: [] as Uint8Array[] };
const LARGE_POOL = { bytes: 64 * 1024, maxFree: 64, free: [] as Uint8Array[] };
const NO_BLOCK = new Uint8Array(0);

function acquireBlock(bytes: number): Uint8Array {
  if (bytes > LARGE_POOL.bytes) return new Uint8Array(bytes);
  const pool = bytes > SMALL_POOL.bytes ? LARGE_POOL : SMALL_POOL;
  return pool.free.pop() ?? new Uint8Array(pool.bytes);
}

function releaseBlock(block: Uint8Array): void {
  const pool = block.length > SMALL_POOL.bytes ? LARGE_POOL : SMALL_POOL;
  if (block.length === pool.bytes && pool.free.length < pool.maxFree) pool.free.push(block);
}

export class SocketWriteBatcher {
  readonly #socket: Writable;
  #block: Uint8Array = NO_BLOCK;
  #length = 0;

  constructor(socket: Writable) {
    this.#socket = socket;
  }

  /** The number of batched bytes that have not been passed to the socket yet. */
  get length(): number {
    return this.#length;
  }

  /** Copies the bytes into the batch. */
  add(bytes: Uint8Array): void {
    if (this.#length + bytes.length > LARGE_POOL.bytes) this.flush();
    const length = this.#length + bytes.length;
    if (length > this.#block.length) {
      const outgrown = this.#block;
      this.#block = acquireBlock(length);
      if (this.#length > 0) this.#block.set(outgrown);
      releaseBlock(outgrown);
    }
    this.#block.set(bytes, this.#length);
    this.#length = length;
  }

  flush(): void {
    const socket = this.#socket;
    const block = this.#block;
    const length = this.#length;
    this.#block = NO_BLOCK;
    this.#length = 0;
    if (length === 0 || socket.destroyed) return;
    // If earlier data is still waiting in the socket, the client is reading slowly. Write an exact-size copy then, so
    // that each small waiting write does not occupy a whole pooled buffer.
    const copied = socket.writableLength > 0 && length < block.length;
    socket.write(copied ? block.slice(0, length) : block.subarray(0, length));
    if (copied || socket.writableLength === 0) releaseBlock(block);
  }
}
