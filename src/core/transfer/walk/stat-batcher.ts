/**
 * Reads the stats of small znodes in batches. A batch also transfers the data, so a znode whose size is large or unknown
 * is left to `exists`. Batches are never retried: the caller reads whatever is missing with single requests.
 */

import { readDataInBatch, type DataAndStat } from '../../client/batch-read.ts';
import { ZooError } from '../../model/errors.ts';
import { BATCHING_THRESHOLDS } from '../batching-thresholds.ts';
import type { TransferEnsembleConnection } from '../endpoint.ts';

export const MAX_SMALL_DATA_BYTES = 1_024;

/** Reads the stats of those znodes that are known to be small. The paths must fit into one request. */
export async function tryReadSmallStats(
  endpoint: TransferEnsembleConnection,
  znodes: readonly { readonly path: string; readonly dataLength: number }[],
): Promise<ReadonlyMap<string, DataAndStat>> {
  const small = znodes.filter(({ dataLength }) => dataLength <= MAX_SMALL_DATA_BYTES);
  const paths = small.map(({ path }) => path);
  const replyBytes = small.reduce((sum, { dataLength }) => sum + dataLength, 0);
  if (!endpoint.multiRead || paths.length < BATCHING_THRESHOLDS.minStatBatchNodes) return new Map();
  try {
    return await endpoint.sendImmediately((client) => readDataInBatch(client, paths, { replyBytes }));
  } catch (error) {
    if (error instanceof ZooError) return new Map();
    throw error;
  }
}
