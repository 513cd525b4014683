/**
 * Looks at a node that one may not be allowed to read. Since 3.8.4 and 3.9.2 exists needs READ where a node is, and
 * still answers everybody where none is (FinalRequestProcessor): being refused says that it is there.
 */

import { ErrorCode } from '../model/error-code.ts';
import { KeeperError } from '../model/errors.ts';
import type { Stat } from '../model/stat.ts';
import type { CallOptions, ReplyInfo, ZooKeeper } from './api.ts';

type Asked = Pick<ZooKeeper, 'exists'>;

/** @returns undefined for a node that is there, and does not show its Stat */
export async function statIfShown(
  client: Asked,
  path: string,
  options?: CallOptions,
): Promise<Stat | null | undefined> {
  try {
    return (await client.exists(path, options)).stat;
  } catch (error) {
    if (isRefused(error)) return undefined;
    throw error;
  }
}

/** Whether a node is there, readable or not. */
export async function isThere(client: Asked, path: string, options?: CallOptions): Promise<boolean> {
  return (await statIfShown(client, path, options)) !== null;
}

/**
 * A node's Stat for everybody who can have it: who may set the ACL sees it there (getACL needs READ or ADMIN).
 *
 * @throws KeeperError NoAuth for a node that is there, and does not show its Stat
 */
export async function findStat(
  client: Pick<ZooKeeper, 'exists' | 'getACL'>,
  path: string,
  options?: CallOptions,
): Promise<{ readonly stat: Stat | null; readonly reply: ReplyInfo }> {
  try {
    return await client.exists(path, options);
  } catch (error) {
    if (!isRefused(error)) throw error;
  }
  try {
    return await client.getACL(path, options);
  } catch (error) {
    if (error instanceof KeeperError && error.number === ErrorCode.NoNode) return client.exists(path, options);
    throw error;
  }
}

/** Whether the server answered that the session lacks a right on the node. */
export function isRefused(error: unknown): error is KeeperError {
  return error instanceof KeeperError && error.number === ErrorCode.NoAuth;
}
