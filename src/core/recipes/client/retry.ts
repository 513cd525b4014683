/**
 * Retries requests after a connection loss, until they succeed or the session ends. A write is never applied twice. If
 * its reply is lost, the code calls `sync`, so that the server has applied all earlier requests. It then checks whether
 * the write took effect, and retries only if it did not.
 */

import type { Logger } from '../../base/logger.ts';
import type { Random } from '../../base/random.ts';
import type { CancelSignal } from '../../base/signal.ts';
import type { MultiOp, ZooKeeper } from '../../client/api.ts';
import { Op } from '../../client/op.ts';
import type { Acl } from '../../model/acl.ts';
import { CreateMode } from '../../model/create-mode.ts';
import { ConnectionLostError, UsageError, isKeeperError } from '../../model/errors.ts';
import { joinPath, getParentPath } from '../../model/znode-path.ts';

/** The dependencies of the client recipes. */
export interface RecipeDeps {
  readonly client: ZooKeeper;
  readonly random: Random;
  /** The ACL of all znodes that a recipe creates. The default is the open ACL, as usual in ZooKeeper. */
  readonly acl?: readonly Acl[] | undefined;
  /** Receives the errors that listeners throw. */
  readonly logger?: Logger;
}

export const toRecipeAclOption = ({ acl }: RecipeDeps): { acl?: readonly Acl[] } => (acl === undefined ? {} : { acl });

/** Returns a `multi` operation that creates an ephemeral znode. */
export const createEphemeralOp = (deps: RecipeDeps, path: string, data: Uint8Array | null): MultiOp =>
  Op.create(path, data, { mode: CreateMode.EPHEMERAL, ...toRecipeAclOption(deps) });

/** Retries an idempotent request after each connection loss. Any other error is rethrown. */
export async function retryOnConnectionLoss<T>(
  { client }: RecipeDeps,
  signal: CancelSignal | undefined,
  read: () => Promise<T>,
): Promise<T> {
  for (;;) {
    try {
      return await read();
    } catch (error) {
      if (!(error instanceof ConnectionLostError)) throw error;
      await client.ready({ signal });
    }
  }
}

/**
 * Retries a write after each connection loss until it has taken effect exactly once. Any other error is rethrown.
 *
 * @param path The path to pass to `sync`.
 * @param find Called after a lost reply. Returns the result if the write took effect, and null otherwise.
 */
export async function writeExactlyOnce<T>(
  deps: RecipeDeps,
  path: string,
  signal: CancelSignal | undefined,
  write: () => Promise<T>,
  find: () => Promise<T | null>,
): Promise<T> {
  for (;;) {
    try {
      return await write();
    } catch (error) {
      if (!(error instanceof ConnectionLostError)) throw error;
      await deps.client.ready({ signal });
      if (error.retrySafe) continue;
      const found = await retryOnConnectionLoss(deps, signal, async () => {
        await deps.client.sync(path, { signal });
        return find();
      });
      if (found !== null) return found;
    }
  }
}

/** Returns a random id in UUID format. */
export function createRandomUuid(random: Random): string {
  const hex = Array.from({ length: 4 }, () => random.uint32().toString(16).padStart(8, '0')).join('');
  return [hex.slice(0, 8), hex.slice(8, 12), hex.slice(12, 16), hex.slice(16, 20), hex.slice(20)].join('-');
}

export interface CreatedZnodePathAndCzxid {
  readonly path: string;
  /** The zxid of the transaction that created the znode. It is larger for znodes created later. */
  readonly czxid: bigint;
}

/**
 * Creates a znode whose name starts with a unique id (Curator's protected mode). If the reply is lost, the client can
 * find the znode by this id. Missing parents are created.
 *
 * @param namePrefix The part of the name that follows the id.
 */
export async function createProtectedNode(
  deps: RecipeDeps,
  folder: string,
  id: string,
  namePrefix: string,
  data: Uint8Array | null,
  mode: CreateMode,
  signal?: CancelSignal,
): Promise<CreatedZnodePathAndCzxid> {
  const { client } = deps;
  const write = async (): Promise<CreatedZnodePathAndCzxid> => {
    const { path, stat } = await client.create(joinPath(folder, `_c_${id}-${namePrefix}`), data, {
      mode,
      signal,
      ...toRecipeAclOption(deps),
    });
    return { path, czxid: stat.czxid };
  };
  for (;;) {
    try {
      return await writeExactlyOnce(deps, folder, signal, write, () => findProtectedNode(deps, folder, id, signal));
    } catch (error) {
      if (!isKeeperError(error, 'NoNode')) throw error;
      await ensureRecipePath(deps, folder, signal);
    }
  }
}

/** Returns the child whose name starts with the protection prefix for `id`, or null if there is none. */
export async function findProtectedNode(
  { client }: RecipeDeps,
  folder: string,
  id: string,
  signal?: CancelSignal,
): Promise<CreatedZnodePathAndCzxid | null> {
  try {
    const name = (await client.getChildren(folder, { signal })).children.find((each) => each.startsWith(`_c_${id}-`));
    if (name === undefined) return null;
    const path = joinPath(folder, name);
    const { stat } = await client.exists(path, { signal });
    return stat === null ? null : { path, czxid: stat.czxid };
  } catch (error) {
    if (isKeeperError(error, 'NoNode')) return null;
    throw error;
  }
}

/**
 * Creates a recipe's parent znode and its missing ancestors. By default they are container znodes, which the server
 * deletes when they become empty. A missing chroot znode is created as persistent, because other clients share the
 * chroot.
 *
 * @throws UsageError BadConnectString if the parent of the chroot is missing. A session cannot create znodes outside
 *   its chroot.
 */
export async function ensureRecipePath(
  deps: RecipeDeps,
  path: string,
  signal?: CancelSignal,
  mode: CreateMode = CreateMode.CONTAINER,
): Promise<void> {
  const { client } = deps;
  const parent = getParentPath(path);
  try {
    await retryOnConnectionLoss(deps, signal, () =>
      client.create(path, null, {
        mode: parent === null ? CreateMode.PERSISTENT : mode,
        signal,
        ...toRecipeAclOption(deps),
      }),
    );
  } catch (error) {
    if (isKeeperError(error, 'NodeExists')) return;
    // The server checks the parent's ACL before it checks whether the znode exists. After NoAuth, the znode may
    // therefore exist already, which counts as success.
    if (
      isKeeperError(error, 'NoAuth') &&
      (await retryOnConnectionLoss(deps, signal, () => client.exists(path, { signal }))).stat !== null
    )
      return;
    // Servers before 3.5.3 do not support containers.
    if (isKeeperError(error, 'Unimplemented') && mode === CreateMode.CONTAINER)
      return ensureRecipePath(deps, path, signal, CreateMode.PERSISTENT);
    if (!isKeeperError(error, 'NoNode')) throw error;
    if (parent === null)
      throw new UsageError(
        'BadConnectString',
        `the chroot ${client.chroot} and its parent do not exist (NoNode). Connect without the chroot and create the parent first`,
      );
    await ensureRecipePath(deps, parent, signal, mode);
    await ensureRecipePath(deps, path, signal, mode);
  }
}

/**
 * Deletes a znode, and succeeds if the znode is already gone. Use this function only for paths that no other client
 * recreates, because a retry could delete the recreated znode.
 */
export async function deleteNodeWithRetry(deps: RecipeDeps, path: string, signal?: CancelSignal): Promise<void> {
  try {
    await retryOnConnectionLoss(deps, signal, () => deps.client.delete(path, -1, { signal }));
  } catch (error) {
    if (!isKeeperError(error, 'NoNode')) throw error;
  }
}

/**
 * Deletes the ephemeral znode that a cancelled create request may have left behind. The promise never rejects. If the
 * deletion fails, the server removes the znode when the session ends.
 */
export async function deleteOrphanInBackground(deps: RecipeDeps, folder: string, id: string): Promise<void> {
  try {
    const orphan = await retryOnConnectionLoss(deps, undefined, async () => {
      await deps.client.sync(folder);
      return findProtectedNode(deps, folder, id);
    });
    if (orphan !== null) await deleteNodeWithRetry(deps, orphan.path);
  } catch {
    // The session has ended, so the server deletes the ephemeral znode.
  }
}
