/**
 * For each znode in a stream of source znodes, looks up the corresponding znode in the destination. Lookups are sent
 * ahead of the consumer. If a znode is missing in the destination, its descendants are not requested.
 *
 * The number of requests depends only on the size of the source, not on the size of the destination.
 */

import { getKindFromStat, isEphemeralStat } from '../../model/stat.ts';
import type { TransferEnsembleConnection } from '../endpoint.ts';
import { toAbsolutePath, isInRelativeSubtree } from '../../model/relative-path.ts';
import type { NodeRecord } from '../record.ts';
import { isSystemPath } from '../path-guards.ts';
import { isSkippedEntry, type SkippedNodeEntry, type ZnodeRecordOrSkippedEntry } from '../source.ts';
import {
  getReadAheadNodes,
  isPlanDue,
  NodeReadBatcher,
  toSkippedNodeMetadata,
  NodeReader,
  type UnavailableNode,
  type ZnodeDataReadResult,
  type NodeMetadataResult,
  type NodeReadRequest,
} from './node-reader.ts';
import { getZnodeEntryDataSize, type ZnodeEntryStream, type ZnodeEntryPair } from './pairs.ts';

const READ_AHEAD_BYTES = 8 * 1024 * 1024;
const BATCH_NODES = 256;
const FLUSH_BELOW_IN_FLIGHT = 16;

/** Records whether a target znode exists, so that the lookups of its descendants can be skipped if it does not. */
interface NodeExistence {
  readonly relative: string;
  exists: 'unknown' | 'yes' | 'no';
  /** The children that wait until that is known. */
  waiting: Query[] | null;
}

/** The progress of looking up one source znode (`a`) in the destination, and the result (`b`). */
interface Query {
  /** The position in the source. */
  readonly index: number;
  readonly a: ZnodeRecordOrSkippedEntry;
  readonly path: string;
  readonly existence: NodeExistence;
  readonly parent: NodeExistence | null;
  isDone: boolean;
  head: NodeMetadataResult | null;
  b: ZnodeRecordOrSkippedEntry | null;
}

interface DataRead extends NodeReadRequest {
  readonly query: Query;
}

export interface DestinationZnodeLookupOptions {
  readonly acl: boolean;
  /** Whether to read the data of the target znodes. */
  readonly data: boolean;
}

export class DestinationZnodeLookup {
  readonly #endpoint: TransferEnsembleConnection;
  readonly #root: string;
  readonly #reader: NodeReader;
  readonly #options: DestinationZnodeLookupOptions;
  readonly #batch: NodeReadBatcher<DataRead>;
  #chroot = '';
  readonly #queue: Query[] = [];
  /** The queries that can be sent, and those whose data can be read. Both lists are in the order of the source. */
  readonly #sendable: Query[] = [];
  #needingData: Query[] = [];
  #added = 0;
  /** The most recently added znode and its ancestors. */
  readonly #ancestors: NodeExistence[] = [];
  #bytes = 0;
  #inFlight = 0;
  #newReplies = 0;
  #pulling = false;
  #ended = false;
  #finished = false;
  #planScheduled = false;
  #failure: { readonly error: unknown } | null = null;
  #wake: (() => void) | null = null;

  /**
   * Creates the lookup. The caller must have awaited `endpoint.prepare()`.
   *
   * @param root The absolute path of the destination subtree, without the chroot.
   */
  constructor(endpoint: TransferEnsembleConnection, root: string, options: DestinationZnodeLookupOptions) {
    this.#endpoint = endpoint;
    this.#root = root;
    this.#options = options;
    this.#reader = new NodeReader(endpoint, options.acl);
    this.#batch = new NodeReadBatcher(endpoint, (reads) => this.#requestData(reads));
  }

  /** Pairs each source znode with its target znode. Throws the same errors as `NodeRecordSource.read`. */
  async *pairs(entries: ZnodeEntryStream): AsyncGenerator<readonly ZnodeEntryPair[]> {
    this.#chroot = (await this.#endpoint.client()).chroot;
    const source = entries[Symbol.asyncIterator]();
    try {
      for (;;) {
        this.#pull(source);
        this.#plan();
        const batch = this.#takeCompleted();
        if (batch.length > 0) yield batch;
        else if (this.#failure !== null) throw this.#failure.error;
        else if (this.#ended && this.#queue.length === 0) return;
        else await new Promise<void>((resolve) => (this.#wake = resolve));
      }
    } finally {
      this.#finished = true;
      await source.return?.();
    }
  }

  /** Pulls more batches from the source while the read-ahead limits allow it. */
  #pull(source: AsyncIterator<readonly ZnodeRecordOrSkippedEntry[]>): void {
    if (
      this.#pulling ||
      this.#ended ||
      this.#queue.length >= getReadAheadNodes(this.#endpoint) ||
      this.#bytes >= READ_AHEAD_BYTES
    )
      return;
    this.#pulling = true;
    source
      .next()
      .then((next) => {
        this.#pulling = false;
        if (next.done === true) this.#ended = true;
        else for (const entry of next.value) this.#add(entry);
        this.#planSoon();
        if (!this.#finished) this.#pull(source);
      })
      .catch((error: unknown) => this.#fail(error));
  }

  #add(a: ZnodeRecordOrSkippedEntry): void {
    const ancestors = this.#ancestors;
    while (
      ancestors.length > 0 &&
      !isInRelativeSubtree(a.path, (ancestors[ancestors.length - 1] as NodeExistence).relative)
    )
      ancestors.pop();
    const existence: NodeExistence = { relative: a.path, exists: 'unknown', waiting: null };
    const path = toAbsolutePath(this.#root, a.path);
    const parent = ancestors.at(-1) ?? null;
    const query: Query = { index: this.#added++, a, path, existence, parent, isDone: false, head: null, b: null };
    ancestors.push(existence);
    this.#queue.push(query);
    this.#bytes += getZnodeEntryDataSize(a);
    if (isSkippedEntry(a) && a.left !== 'vanished') this.#finish(query, null);
    else if (this.#isSystem(path)) this.#finish(query, createSkippedEntry(query, 'system', null));
    else if (parent?.exists === 'no') this.#finish(query, null);
    else if (parent?.exists === 'unknown') (parent.waiting ??= []).push(query);
    else this.#sendable.push(query);
  }

  #takeCompleted(): ZnodeEntryPair[] {
    let count = 0;
    while (count < BATCH_NODES && this.#queue[count]?.isDone === true) count++;
    if (count === 0) return [];
    return this.#queue.splice(0, count).map(({ a, b }) => {
      this.#bytes -= getZnodeEntryDataSize(a) + getZnodeEntryDataSize(b);
      return { path: a.path, a, b };
    });
  }

  #planSoon(): void {
    this.#wake?.();
    this.#wake = null;
    if (this.#planScheduled) return;
    this.#planScheduled = true;
    void Promise.resolve().then(() => {
      this.#planScheduled = false;
      this.#newReplies = 0;
      this.#plan();
    });
  }

  #plan(): void {
    if (this.#finished || this.#failure !== null) return;
    const { scheduler } = this.#endpoint;
    for (let query; (query = this.#sendable[0]) !== undefined;) {
      const isParentMissing = query.parent?.exists === 'no';
      if (!isParentMissing && !scheduler.hasRoom) break;
      this.#sendable.shift();
      if (isParentMissing) this.#finish(query, null);
      else this.#requestMetadata(query);
    }
    this.#needingData = this.#needingData.filter((query) => !this.#queueDataRead(query));
    if (this.#inFlight < FLUSH_BELOW_IN_FLIGHT) this.#batch.flush();
    if (this.#inFlight === 0 && !scheduler.hasRoom) void scheduler.waitForRoom().then(() => this.#planSoon());
  }

  /** Returns false if the data must wait for memory. The next znode in order never does. */
  #queueDataRead(query: Query): boolean {
    const { stat } = query.head as NodeMetadataResult;
    if (query !== this.#queue[0] && this.#bytes + stat.dataLength > READ_AHEAD_BYTES * 2) return false;
    this.#bytes += stat.dataLength;
    this.#batch.add({ query, path: query.path, part: 'data', stat });
    return true;
  }

  #requestMetadata(query: Query): void {
    this.#track(this.#reader.readMetadata(query.path), (head) => {
      if (head.absent !== null) this.#onUnavailable(query, head);
      else {
        query.head = head;
        this.#setExistence(query.existence, 'yes');
        if (isEphemeralStat(head.stat) || !this.#options.data) this.#finish(query, this.#toRecord(query, null));
        else insertInOrder(this.#needingData, query);
      }
    });
  }

  #requestData(reads: readonly DataRead[]): void {
    this.#track(this.#reader.readMany(reads), (results) => {
      reads.forEach(({ query }, i) => this.#onData(query, results[i] as ZnodeDataReadResult | UnavailableNode));
    });
  }

  #onData(query: Query, result: ZnodeDataReadResult | UnavailableNode): void {
    this.#bytes -= (query.head as NodeMetadataResult).stat.dataLength;
    if (result.absent !== null) {
      this.#onUnavailable(query, result);
      return;
    }
    query.head = { ...(query.head as NodeMetadataResult), stat: result.stat };
    this.#finish(query, this.#toRecord(query, result.data));
    this.#bytes += getZnodeEntryDataSize(query.b);
  }

  #toRecord(query: Query, data: Uint8Array | null): NodeRecord {
    const { stat, acl, masked } = query.head as NodeMetadataResult;
    const kind = getKindFromStat(stat);
    return { path: query.a.path, kind, ttlMs: null, data, acl, aclMasked: masked, stat, changed: false };
  }

  #onUnavailable(query: Query, { absent, message }: UnavailableNode): void {
    this.#finish(
      query,
      absent === 'vanished'
        ? null
        : { ...createSkippedEntry(query, absent, message), ...toSkippedNodeMetadata(query.head) },
    );
  }

  #isSystem(path: string): boolean {
    return isSystemPath({ chroot: this.#chroot, capabilities: this.#endpoint.capabilities }, path);
  }

  #finish(query: Query, b: ZnodeRecordOrSkippedEntry | null): void {
    query.b = b;
    query.isDone = true;
    this.#setExistence(query.existence, b === null || (isSkippedEntry(b) && b.left !== 'unreadable') ? 'no' : 'yes');
  }

  #setExistence(existence: NodeExistence, exists: 'yes' | 'no'): void {
    existence.exists = exists;
    for (const child of existence.waiting ?? []) insertInOrder(this.#sendable, child);
    existence.waiting = null;
  }

  #track<T>(request: Promise<T>, onReply: (reply: T) => void): void {
    this.#inFlight++;
    request
      .then((reply) => {
        this.#inFlight--;
        onReply(reply);
        if (isPlanDue(++this.#newReplies, this.#inFlight)) this.#planSoon();
      })
      .catch((error: unknown) => this.#fail(error));
  }

  #fail(error: unknown): void {
    this.#failure ??= { error };
    this.#planSoon();
  }
}

function insertInOrder(queries: Query[], query: Query): void {
  let low = 0;
  for (let high = queries.length; low < high;) {
    const middle = (low + high) >>> 1;
    if ((queries[middle] as Query).index < query.index) low = middle + 1;
    else high = middle;
  }
  queries.splice(low, 0, query);
}

function createSkippedEntry(query: Query, left: SkippedNodeEntry['left'], message: string | null): SkippedNodeEntry {
  return { path: query.a.path, left, kind: 'persistent', message };
}
