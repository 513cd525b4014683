/**
 * Reads the data and stats of many znodes in one multiRead. A request costs a server several times as much as a read
 * inside it, and getData is the only operation of a multiRead that returns a stat.
 */

import type { Stat } from '../model/stat.ts';
import type { CallOptions, MultiReadOp, ZooKeeper } from './api.ts';

const GETDATA = 4;

export interface DataAndStat {
  readonly data: Uint8Array | null;
  readonly stat: Stat;
}

/**
 * Reads znodes in one request. The caller must limit the sizes of the request and of the reply.
 *
 * @returns The znode or the error code for each path, in the same order.
 */
export async function multiReadData(
  client: Pick<ZooKeeper, 'multiRead'>,
  paths: readonly string[],
  options?: CallOptions,
): Promise<(DataAndStat | number | undefined)[]> {
  const ops = paths.map((path): MultiReadOp => ({ type: GETDATA, request: { path, watch: false } }));
  const { results } = await client.multiRead(ops, options);
  return results.map((result) => (result.type === GETDATA ? result : 'err' in result ? result.err : undefined));
}

/** Like `multiReadData`, but returns the znodes by path. A znode that is missing or unreadable has no entry. */
export async function readDataInBatch(
  client: Pick<ZooKeeper, 'multiRead'>,
  paths: readonly string[],
  options?: CallOptions,
): Promise<Map<string, DataAndStat>> {
  const results = await multiReadData(client, paths, options);
  const found = new Map<string, DataAndStat>();
  paths.forEach((path, index) => {
    const result = results[index];
    if (typeof result === 'object') found.set(path, result);
  });
  return found;
}
