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
    const last = list.blocks.at(-1);
    const block = last !== undefined && last.end + size <= last.start + BLOCK_BYTES ? last : this.#addBlock(list);
    this.#bytes.copyWithin(block.end, 0, size);
    block.lastAt = block.end;
    block.end += size;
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
