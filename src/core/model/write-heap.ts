/**
 * Estimates the heap that a job's writes need on an Apache server. Besides the tree, a server keeps its last 500
 * transactions, whatever their size (ZKDatabase.committedLog). On the leader and on the server that received them, those
 * hold a second copy of the data. The sizes were measured on Apache 3.9.7 and Java 17.
 */

import type { MessageText } from '../base/keyed-message.ts';
import { formatByteSize } from '../base/units.ts';
import { jobMessages } from '../messages/jobs.ts';

const RETAINED_TRANSACTIONS = 500;
const ZNODE_OVERHEAD_BYTES = 300;
/** In a heap of up to 2 GB, G1 gives whole regions of this size to an array that is larger than half of one. */
const G1_REGION_BYTES = 1024 * 1024;
const MIN_WARNING_BYTES = 16_000_000;

interface PlannedWrite {
  readonly action: 'create' | 'change' | 'remove' | 'same' | 'leave' | 'fail';
  readonly differences: readonly string[];
  readonly dataLength: number;
}

const roundToHeapBytes = (bytes: number): number =>
  bytes > G1_REGION_BYTES / 2 ? Math.ceil(bytes / G1_REGION_BYTES) * G1_REGION_BYTES : bytes;

/** Follows writes in their order. It assumes that a new value replaces one of its size, and that deletes free nothing. */
export class WriteHeapEstimate {
  /** The most that the writes so far have added to the heap at any time. */
  peakBytes = 0;
  #bytes = 0;
  #writes = 0;
  readonly #retainedBytes: number[] = [];

  constructor(writes: Iterable<PlannedWrite> = []) {
    for (const write of writes) this.add(write);
  }

  add({ action, differences, dataLength }: PlannedWrite): void {
    if (action !== 'create' && !(action === 'change' && differences.includes('data'))) return;
    const bytes = roundToHeapBytes(dataLength);
    const slot = this.#writes++ % RETAINED_TRANSACTIONS;
    this.#bytes += bytes - (this.#retainedBytes[slot] ?? 0);
    this.#retainedBytes[slot] = bytes;
    if (action === 'create') this.#bytes += bytes + ZNODE_OVERHEAD_BYTES;
    this.peakBytes = Math.max(this.peakBytes, this.#bytes);
  }
}

/** Returns the warning for a preview, or null if the writes need too little heap to mention. */
export function describeWriteHeap(peakBytes = 0): MessageText | null {
  if (peakBytes < MIN_WARNING_BYTES) return null;
  return jobMessages.serverHeap({ size: formatByteSize(peakBytes, { digits: 2 }) });
}
