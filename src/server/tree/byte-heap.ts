/**
 * Stores short byte strings in large shared arrays. A separate Uint8Array for each string would have about 200 bytes of
 * overhead, far more than a typical znode name or value. Block sizes are rounded up to size classes, and each size
 * class has a free list. A long string gets its own array.
 */

import { EMPTY_BYTES } from '../../core/base/bytes.ts';
import { invariant } from '../../core/base/invariant.ts';

/**
 * A reference to a byte string that the allocator stores. 0 is the empty string. A negative value refers to a long
 * string, which has its own array.
 */
export type ByteBlockRef = number;

const UNIT_SHIFT = 3;
const CHUNK_SHIFT = 18;
const CHUNK_UNITS_SHIFT = CHUNK_SHIFT - UNIT_SHIFT;
const CHUNK_UNITS_MASK = (1 << CHUNK_UNITS_SHIFT) - 1;
const CHUNK_BYTES = 1 << CHUNK_SHIFT;
/** Strings longer than this get their own array. */
const MAX_SHORT_BYTES = 1024;
const CLASS_BYTES = computeSizeClasses();
const CLASS_OF_UNITS = buildSizeClassLookup();

/**
 * Returns the block sizes that the allocator uses. Up to 128 bytes, the sizes grow in steps of 8 bytes. Above that,
 * there are eight sizes between each power of two and the next. So at most an eighth of such a block is wasted.
 */
function computeSizeClasses(): number[] {
  const sizes: number[] = [];
  for (let bytes = 8; bytes <= MAX_SHORT_BYTES; bytes += Math.max(8, 2 ** (Math.floor(Math.log2(bytes)) - 3))) {
    sizes.push(bytes);
  }
  return sizes;
}

function buildSizeClassLookup(): Uint8Array {
  const classes = new Uint8Array((MAX_SHORT_BYTES >> UNIT_SHIFT) + 1);
  for (let units = 0, at = 0; units < classes.length; units++) {
    if (units << UNIT_SHIFT > (CLASS_BYTES[at] as number)) at++;
    classes[units] = at;
  }
  return classes;
}

export class ByteBlockAllocator {
  readonly #chunks: Uint8Array[] = [];
  readonly #long: (Uint8Array | undefined)[] = [];
  readonly #longFree: number[] = [];
  /**
   * The head of each size class's free list, or 0 if it is empty. The first four bytes of a free block point to the
   * next one.
   */
  readonly #free = new Int32Array(CLASS_BYTES.length);
  /** The start of the free space in the last chunk, in units of 8 bytes. */
  #top = 0;

  /** The total size of the allocated buffers, including free blocks. */
  get heldBytes(): number {
    let bytes = this.#chunks.length * CHUNK_BYTES;
    for (const long of this.#long) bytes += long?.length ?? 0;
    return bytes;
  }

  /** Stores a copy of bytes[from, to). */
  put(bytes: Uint8Array, from = 0, to = bytes.length): ByteBlockRef {
    const length = to - from;
    if (length === 0) return 0;
    if (length > MAX_SHORT_BYTES) return this.#putLong(bytes.slice(from, to));
    const ref = this.#allocate(CLASS_OF_UNITS[(length + 7) >> UNIT_SHIFT] as number);
    const chunk = this.chunkOf(ref);
    const at = this.offsetOf(ref);
    if (length === bytes.length) chunk.set(bytes, at);
    else for (let i = 0; i < length; i++) chunk[at + i] = bytes[from + i] as number;
    return ref;
  }

  /**
   * Returns the stored bytes in an array that stays valid after later allocations and frees.
   *
   * @param length The length of the stored string.
   */
  copy(ref: ByteBlockRef, length: number): Uint8Array {
    if (length === 0) return EMPTY_BYTES;
    // A negative ref denotes a long byte string, which has its own array. That array is never modified, so no copy is
    // needed.
    if (ref < 0) return this.#longOf(ref);
    const at = this.offsetOf(ref);
    return this.chunkOf(ref).slice(at, at + length);
  }

  /** Returns a view of the stored bytes, which is valid until the string is freed. */
  view(ref: ByteBlockRef, length: number): Uint8Array {
    if (length === 0) return EMPTY_BYTES;
    const at = this.offsetOf(ref);
    return this.chunkOf(ref).subarray(at, at + length);
  }

  /**
   * Returns the underlying array that contains the byte string. With this array, a caller can compare the string
   * without copying it.
   */
  chunkOf(ref: ByteBlockRef): Uint8Array {
    return ref < 0 ? this.#longOf(ref) : (this.#chunks[ref >>> CHUNK_UNITS_SHIFT] ?? EMPTY_BYTES);
  }

  /** Returns the string's offset in the array that `chunkOf` returns. */
  offsetOf(ref: ByteBlockRef): number {
    return ref < 0 ? 0 : (ref & CHUNK_UNITS_MASK) << UNIT_SHIFT;
  }

  /**
   * Frees the memory of a stored byte string.
   *
   * @param length The length of the stored string.
   */
  free(ref: ByteBlockRef, length: number): void {
    if (length === 0) return;
    if (ref < 0) {
      this.#long[-ref - 1] = undefined;
      this.#longFree.push(-ref - 1);
      return;
    }
    const sizeClass = CLASS_OF_UNITS[(length + 7) >> UNIT_SHIFT] as number;
    writeRef(this.chunkOf(ref), this.offsetOf(ref), this.#free[sizeClass] as number);
    this.#free[sizeClass] = ref;
  }

  #putLong(copy: Uint8Array): ByteBlockRef {
    const at = this.#longFree.pop() ?? this.#long.length;
    this.#long[at] = copy;
    return -at - 1;
  }

  #longOf(ref: ByteBlockRef): Uint8Array {
    const bytes = this.#long[-ref - 1];
    invariant(bytes !== undefined, `long string ${ref} was freed`);
    return bytes;
  }

  #allocate(sizeClass: number): ByteBlockRef {
    const free = this.#free[sizeClass] as number;
    if (free !== 0) {
      this.#free[sizeClass] = readRef(this.chunkOf(free), this.offsetOf(free));
      return free;
    }
    const units = (CLASS_BYTES[sizeClass] as number) >> UNIT_SHIFT;
    const hasRoom = this.#chunks.length > 0 && (this.#top & CHUNK_UNITS_MASK) + units <= CHUNK_UNITS_MASK;
    if (!hasRoom) {
      // Start a new chunk, and leave its first 8-byte unit unused. As a result, no block has the reference 0, which
      // means the empty string. The last block of a chunk also needs no special handling.
      this.#top = (this.#chunks.length << CHUNK_UNITS_SHIFT) + 1;
      invariant(this.#top > 0, `names and data exceed the limit of ${this.#chunks.length} chunks`);
      this.#chunks.push(new Uint8Array(CHUNK_BYTES));
    }
    const ref = this.#top;
    this.#top += units;
    return ref;
  }
}

function writeRef(chunk: Uint8Array, at: number, ref: number): void {
  chunk[at] = ref;
  chunk[at + 1] = ref >>> 8;
  chunk[at + 2] = ref >>> 16;
  chunk[at + 3] = ref >>> 24;
}

function readRef(chunk: Uint8Array, at: number): number {
  return (
    (chunk[at] as number) |
    ((chunk[at + 1] as number) << 8) |
    ((chunk[at + 2] as number) << 16) |
    ((chunk[at + 3] as number) << 24)
  );
}
