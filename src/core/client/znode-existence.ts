/**
 * Checks whether a znode exists, even if the session is not allowed to read it. Since ZooKeeper 3.8.4 and 3.9.2,
 * `exists` requires READ permission on an existing znode, but needs no permission for a missing znode
 * (FinalRequestProcessor). So a NoAuth error proves that the znode exists.
 */

import { ErrorCode } from '../model/error-code.ts';
import { KeeperError } from '../model/errors.ts';
import type { Stat } from '../model/stat.ts';
import type { CallOptions, ReplyInfo, ZooKeeper } from './api.ts';

type ExistsClient = Pick<ZooKeeper, 'exists'>;

/**
 * Reads a znode's stat without failing on NoAuth.
 *
 * @returns The stat, null if the znode does not exist, or undefined if it exists but the session may not read it.
 */
export async function getStatIfReadable(
  client: ExistsClient,
  path: string,
  options?: CallOptions,
): Promise<Stat | null | undefined> {
  try {
    return (await client.exists(path, options)).stat;
  } catch (error) {
    if (isNoAuthError(error)) return undefined;
    throw error;
  }
}

/** Returns whether a znode exists, even if the session may not read it. */
export async function znodeExists(client: ExistsClient, path: string, options?: CallOptions): Promise<boolean> {
  return (await getStatIfReadable(client, path, options)) !== null;
}

/** Returns whether the connection string has a chroot that does not exist. Without a chroot, it sends no request. */
export async function isChrootMissing(
  client: Pick<ZooKeeper, 'exists' | 'chroot'>,
  options?: CallOptions,
): Promise<boolean> {
  return client.chroot !== '' && !(await znodeExists(client, '/', options));
}

/**
 * Reads a znode's stat with `exists`, and falls back to `getACL`, which requires either READ or ADMIN permission.
 *
 * @throws KeeperError (NoAuth) if the znode exists but the session has neither permission.
 */
export async function getStatWithAclFallback(
  client: Pick<ZooKeeper, 'exists' | 'getACL'>,
  path: string,
  options?: CallOptions,
): Promise<{ readonly stat: Stat | null; readonly reply: ReplyInfo }> {
  try {
    return await client.exists(path, options);
  } catch (error) {
    if (!isNoAuthError(error)) throw error;
  }
  try {
    return await client.getACL(path, options);
  } catch (error) {
    if (error instanceof KeeperError && error.number === ErrorCode.NoNode) return client.exists(path, options);
    throw error;
  }
}

/** Returns whether the server replied that the session lacks a permission on the znode. */
export function isNoAuthError(error: unknown): error is KeeperError {
  return error instanceof KeeperError && error.number === ErrorCode.NoAuth;
}
