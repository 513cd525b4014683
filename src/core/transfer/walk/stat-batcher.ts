/**
 * Reads the stats of small znodes in batches. A batch also transfers the data, so large znodes are left to `exists`.
 * Batches are never retried: the caller reads whatever is missing from a result with single requests.
 */

import { readDataInBatch } from '../../client/batch-read.ts';
import { ZooError } from '../../model/errors.ts';
import type { Stat } from '../../model/stat.ts';
import { BATCHING_THRESHOLDS } from '../batching-thresholds.ts';
import type { TransferEnsembleConnection } from '../endpoint.ts';

const MAX_SMALL_DATA_BYTES = 1_024;
/** A traversal does not know the sizes in advance, so its batches are short. */
const MAX_TRAVERSAL_BATCH_NODES = 32;
const MAX_TRAVERSAL_REQUEST_BYTES = 32 * 1024;
/** The size of one read in a multiRead, without its path. */
const READ_OVERHEAD_BYTES = 14;

type StatsByPath = ReadonlyMap<string, { readonly stat: Stat }>;

/** Reads the stats of those znodes that are known to be small. The paths must fit into one request. */
export async function tryReadSmallStats(
  endpoint: TransferEnsembleConnection,
  znodes: readonly { readonly path: string; readonly dataLength: number }[],
): Promise<StatsByPath> {
  const paths = znodes.filter(({ dataLength }) => dataLength <= MAX_SMALL_DATA_BYTES).map(({ path }) => path);
  if (!endpoint.multiRead || paths.length < BATCHING_THRESHOLDS.minStatBatchNodes) return new Map();
  return (await tryReadStats(endpoint, paths)) ?? new Map();
}

/** Returns null if the request fails. */
async function tryReadStats(endpoint: TransferEnsembleConnection, paths: string[]): Promise<StatsByPath | null> {
  try {
    return await endpoint.sendImmediately('bulk', (client) => readDataInBatch(client, paths));
  } catch (error) {
    if (error instanceof ZooError) return null;
    throw error;
  }
}

interface QueuedRead {
  readonly path: string;
  readonly resolve: (stat: Stat | null) => void;
  readonly reject: (error: unknown) => void;
}

/**
 * Reads stats for a traversal, in batches for as long as the znodes turn out to be small. Each znode in a batch counts
 * toward the job's limit on concurrent requests, which bounds the data in flight if a batch meets large znodes.
 */
export class TraversalStatReader {
  readonly #endpoint: TransferEnsembleConnection;
  readonly #readSingle: (path: string) => Promise<Stat | null>;
  readonly #maxRequestBytes: number;
  #queue: QueuedRead[] = [];
  #requestBytes = 0;
  #smallNodes = 0;
  #requiredSmallNodes = BATCHING_THRESHOLDS.smallNodesBeforeBatching;

  /** @param readSingle Reads one stat, and returns null if the znode does not exist. */
  constructor(endpoint: TransferEnsembleConnection, readSingle: (path: string) => Promise<Stat | null>) {
    this.#endpoint = endpoint;
    this.#readSingle = readSingle;
    this.#maxRequestBytes = Math.min(MAX_TRAVERSAL_REQUEST_BYTES, endpoint.requestBytesMax / 4);
  }

  /** Has the same results and errors as `readSingle`. */
  read(path: string): Promise<Stat | null> {
    if (!this.#endpoint.multiRead || this.#smallNodes < this.#requiredSmallNodes)
      return this.#readSingle(path).then((stat) => this.#recordSize(stat));
    const bytes = path.length * 3 + READ_OVERHEAD_BYTES;
    if (this.#queue.length === MAX_TRAVERSAL_BATCH_NODES || this.#requestBytes + bytes > this.#maxRequestBytes)
      this.#flush();
    if (this.#queue.length === 0) void Promise.resolve().then(() => this.#flush());
    this.#requestBytes += bytes;
    this.#endpoint.pace.beginRequest();
    return new Promise((resolve, reject) => this.#queue.push({ path, resolve, reject }));
  }

  #flush(): void {
    const batch = this.#queue;
    if (batch.length === 0) return;
    this.#queue = [];
    this.#requestBytes = 0;
    this.#send(batch).catch((error: unknown) => batch.forEach(({ reject }) => reject(error)));
  }

  async #send(batch: readonly QueuedRead[]): Promise<void> {
    const paths = batch.map(({ path }) => path);
    const found = await tryReadStats(this.#endpoint, paths);
    if (found === null) this.#stopBatching();
    for (const { path, resolve, reject } of batch) {
      this.#endpoint.pace.endRequest(null, 0);
      const stat = found?.get(path)?.stat;
      if (stat === undefined) this.#readSingle(path).then(resolve, reject);
      else resolve(this.#recordSize(stat));
    }
  }

  #recordSize(stat: Stat | null): Stat | null {
    if (stat !== null && stat.dataLength > MAX_SMALL_DATA_BYTES) this.#stopBatching();
    else this.#smallNodes++;
    return stat;
  }

  #stopBatching(): void {
    if (this.#smallNodes >= this.#requiredSmallNodes) this.#requiredSmallNodes *= 2;
    this.#smallNodes = 0;
  }
}
