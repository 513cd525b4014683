/**
 * Combines the requests with which an undo removes many znodes. Each znode has the same checks and the same outcome as
 * if it were removed alone. A multiRead cannot return ACLs, so these are still read separately.
 */

import type { DataAndStat } from '#core/client/batch-read.ts';
import type { Stat } from '#core/model/stat.ts';
import { BATCHING_THRESHOLDS } from '#core/transfer/batching-thresholds.ts';
import type { TransferEnsembleConnection } from '#core/transfer/endpoint.ts';
import { NodeReadBatcher, type NodeReadRequest } from '#core/transfer/walk/node-reader.ts';
import { tryReadSmallStats } from '#core/transfer/walk/stat-batcher.ts';
import { getDeleteBatchLimits } from '#core/transfer/write/delete-batcher.ts';
import { DeleteQueue } from '#core/transfer/write/delete-queue.ts';
import { deleteZnodes, type ZnodeToDelete } from '#core/transfer/write/delete-znodes.ts';

interface PendingRead extends NodeReadRequest {
  readonly resolve: (value: Promise<DataAndStat | undefined>) => void;
}

interface PendingDelete extends ZnodeToDelete {
  readonly resolve: () => void;
  readonly reject: (error: unknown) => void;
}

export class RemovalBatcher {
  readonly #endpoint: TransferEnsembleConnection;
  readonly #reads: NodeReadBatcher<PendingRead>;
  readonly #deletes: DeleteQueue<PendingDelete>;
  /** The number of deletes that have succeeded since the last failure. */
  #successes = 0;

  constructor(endpoint: TransferEnsembleConnection) {
    this.#endpoint = endpoint;
    this.#reads = new NodeReadBatcher(endpoint, (batch) => this.#sendReads(batch));
    this.#deletes = new DeleteQueue({
      session: endpoint,
      getLimits: () => getDeleteBatchLimits(endpoint),
      run: (batch) => this.#sendDeletes(batch),
    });
  }

  /** Reads a value with the others that start in the same microtask. Returns undefined if it must be read alone. */
  readValue(path: string, stat: Stat): Promise<DataAndStat | undefined> {
    void Promise.resolve().then(() => this.#reads.flush());
    return new Promise((resolve) => this.#reads.add({ path, part: 'data', stat, resolve }));
  }

  /** Fails as a single delete does. The znodes of concurrent calls must not depend on each other. */
  delete(path: string, version: number): Promise<void> {
    return new Promise((resolve, reject) => {
      const znode = { path, version, resolve, reject };
      if (this.#successes >= BATCHING_THRESHOLDS.deletesBeforeBatching) this.#deletes.add(znode);
      else void this.#sendDeletes([znode]);
    });
  }

  #sendReads(batch: readonly PendingRead[]): void {
    const znodes = batch.map(({ path, stat }) => ({ path, dataLength: stat.dataLength }));
    const reading = tryReadSmallStats(this.#endpoint, znodes);
    for (const { path, resolve } of batch) resolve(reading.then((found) => found.get(path)));
  }

  #sendDeletes(batch: readonly PendingDelete[]): Promise<void> {
    const endpoint = this.#endpoint;
    return deleteZnodes(
      {
        send: (request) => endpoint.sendOnce(request),
        scheduler: endpoint.scheduler,
        isWithdrawn: () => endpoint.signal.aborted,
        select: (znodes) => znodes,
        onDeleted: (znodes) => {
          this.#successes += znodes.length;
          for (const { resolve } of znodes) resolve();
        },
        onFailed: (znodes, error) => {
          this.#successes = 0;
          for (const { reject } of znodes) reject(error);
        },
      },
      batch,
    );
  }
}
