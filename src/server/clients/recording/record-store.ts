/**
 * Keeps the records of all sessions in one buffer of a fixed size, so that recording creates no garbage. The buffer is
 * divided into blocks, each of which belongs to one session. When none is free, the session with the most blocks loses
 * its oldest, so a busy client cannot evict the events of a quiet one.
 */

import type { SessionEventBody } from '#core/model/session-timeline.ts';
import {
  decodeRecord,
  MAX_RECORD_BYTES,
  readRecordSeq,
  readRecordSize,
  readRecordTime,
  RecordWriter,
} from './record-format.ts';

const BLOCK_BYTES = MAX_RECORD_BYTES;
/** These make 5 MiB for a server, and 1 MiB for a session. */
const BLOCK_COUNT = 640;
const MAX_BLOCKS_PER_SESSION = 128;

/** An event's number among all events of this server, and its time. */
export interface EventStamp {
  readonly seq: number;
  readonly atMs: number;
}

interface Block {
  readonly start: number;
  end: number;
  /** The offset of the latest record. */
  lastAt: number;
}

/** The records of one session. */
export class RecordList {
  /** The oldest block comes first. */
  readonly blocks: Block[] = [];
  /** The latest record that was evicted. */
  evicted: EventStamp | null = null;
}

export class RecordStore {
  /** The writer's record is in an additional first block. */
  readonly #buffer = new ArrayBuffer((BLOCK_COUNT + 1) * BLOCK_BYTES);
  readonly #bytes = new Uint8Array(this.#buffer);
  readonly #view = new DataView(this.#buffer);
  readonly writer = new RecordWriter(this.#buffer);
  readonly #freeBlocks = Array.from({ length: BLOCK_COUNT }, (_, at): Block => {
    const start = (BLOCK_COUNT - at) * BLOCK_BYTES;
    return { start, end: start, lastAt: start };
  });
  readonly #owners = new Set<RecordList>();

  /** Completes the writer's record, and appends it to the list. */
  append(list: RecordList, seq: number, atMs: number): void {
    const size = this.writer.finish(seq, atMs);
    this.#bytes.copyWithin(this.#allocate(list, size), 0, size);
  }

  /** Returns the bytes of the records that follow `afterSeq`. They are valid until the next `append`. */
  sliceRecords(list: RecordList, afterSeq: number): Uint8Array[] {
    const view = this.#view;
    return list.blocks
      .filter(({ lastAt }) => readRecordSeq(view, lastAt) > afterSeq)
      .map(({ start, end }) => {
        let from = start;
        while (readRecordSeq(view, from) <= afterSeq) from += readRecordSize(view, from);
        return this.#bytes.subarray(from, end);
      });
  }

  /**
   * Appends what `sliceRecords` has returned.
   *
   * @throws RangeError if the bytes are damaged.
   */
  restoreRecords(list: RecordList, bytes: Uint8Array, evicted: EventStamp | null): void {
    const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
    for (let at = 0; at < bytes.length;) {
      const size = readRecordSize(view, at);
      if (size === 0 || size > MAX_RECORD_BYTES) throw new RangeError('invalid record size');
      this.#bytes.set(bytes.subarray(at, at + size), this.#allocate(list, size));
      at += size;
    }
    if (evicted !== null && evicted.seq > (list.evicted?.seq ?? 0)) list.evicted = evicted;
  }

  /** Frees all records of the list. */
  release(list: RecordList): void {
    this.#freeBlocks.push(...list.blocks.splice(0));
    this.#owners.delete(list);
  }

  /** Yields the records that follow `afterSeq`. Each offset is valid until the next `append`. */
  *listRecords(list: RecordList, afterSeq: number): Generator<EventStamp & { readonly offset: number }> {
    const view = this.#view;
    for (const { start, end, lastAt } of list.blocks) {
      if (readRecordSeq(view, lastAt) <= afterSeq) continue;
      for (let offset = start; offset < end; offset += readRecordSize(view, offset)) {
        const seq = readRecordSeq(view, offset);
        if (seq > afterSeq) yield { seq, atMs: readRecordTime(view, offset), offset };
      }
    }
  }

  decode(offset: number): SessionEventBody {
    return decodeRecord(this.#view, offset);
  }

  /** Returns the offset of a new record. */
  #allocate(list: RecordList, size: number): number {
    const last = list.blocks.at(-1);
    const block = last !== undefined && last.end + size <= last.start + BLOCK_BYTES ? last : this.#addBlock(list);
    block.lastAt = block.end;
    block.end += size;
    return block.lastAt;
  }

  #addBlock(list: RecordList): Block {
    const block =
      list.blocks.length >= MAX_BLOCKS_PER_SESSION
        ? this.#evictOldestBlock(list)
        : (this.#freeBlocks.pop() ?? this.#evictOldestBlock(this.#findLargestOwner(list)));
    block.end = block.start;
    list.blocks.push(block);
    this.#owners.add(list);
    return block;
  }

  /** Of several equal owners, the one that needs the block gives it up. Otherwise the oldest does. */
  #findLargestOwner(requester: RecordList): RecordList {
    let largest = requester;
    for (const owner of this.#owners) if (owner.blocks.length > largest.blocks.length) largest = owner;
    return largest;
  }

  #evictOldestBlock(list: RecordList): Block {
    const block = list.blocks.shift() as Block;
    list.evicted = { seq: readRecordSeq(this.#view, block.lastAt), atMs: readRecordTime(this.#view, block.lastAt) };
    if (list.blocks.length === 0) this.#owners.delete(list);
    return block;
  }
}
