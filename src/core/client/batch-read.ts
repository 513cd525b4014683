/**
 * Reads the data and stats of many znodes in one multiRead. A request costs a server several times as much as a read
 * inside it, and getData is the only operation of a multiRead that returns a stat.
 */

import type { Stat } from '../model/stat.ts';
import type { CallOptions, MultiReadOp, ZooKeeper } from './api.ts';

const GETDATA = 4;

/**
 * Reads znodes in one request. The caller must limit the sizes of the request and of the reply.
 *
 * @returns The znodes by path. A znode that is missing or unreadable has no entry.
 */
export async function readDataInBatch(
  client: Pick<ZooKeeper, 'multiRead'>,
  paths: readonly string[],
  options?: CallOptions,
): Promise<Map<string, { readonly data: Uint8Array | null; readonly stat: Stat }>> {
  const ops = paths.map((path): MultiReadOp => ({ type: GETDATA, request: { path, watch: false } }));
  const { results } = await client.multiRead(ops, options);
  const found = new Map<string, { readonly data: Uint8Array | null; readonly stat: Stat }>();
  paths.forEach((path, index) => {
    const result = results[index];
    if (result?.type === GETDATA) found.set(path, result);
  });
  return found;
}
