/**
 * Commits a write exactly once, even if other clients may overwrite or delete its result. The same transaction also
 * creates an ephemeral "receipt" znode. After a lost reply, the existence of the receipt shows whether the transaction
 * was committed.
 */

import type { CancelSignal } from '../../base/signal.ts';
import type { MultiOp, ZooKeeper } from '../../client/api.ts';
import { ConnectionLostError, KeeperError, isKeeperError } from '../../model/errors.ts';
import { joinPath } from '../../model/znode-path.ts';
import {
  createEphemeralOp,
  createRandomUuid,
  deleteNodeWithRetry,
  writeExactlyOnce,
  type RecipeDeps,
} from './retry.ts';

export interface WriteReceiptOptions {
  /** The znode under which the receipt is created. */
  readonly parent: string;
  /**
   * The suffix for the name of the receipt znode. It tells a user who browses the tree which recipe created that znode.
   */
  readonly suffix: string;
  readonly signal?: CancelSignal | undefined;
}

/**
 * For each session, the parent znodes under which it lacks the permission to delete its receipt znodes. The session
 * creates no more receipts under these parents, because they would accumulate.
 */
const undeletableParents = new WeakMap<ZooKeeper, Set<string>>();

/**
 * Commits an operation exactly once. The same multi creates a "receipt" znode, whose existence shows after a lost reply
 * that the operation was committed. If the parent's ACL does not allow that znode, the operation is committed at most
 * once.
 *
 * @throws KeeperError if the operation fails.
 * @throws ConnectionLostError if a reply was lost and no receipt znode was allowed.
 */
export async function commitOperationExactlyOnce(
  deps: RecipeDeps,
  operation: MultiOp,
  options: WriteReceiptOptions,
): Promise<void> {
  if (undeletableParents.get(deps.client)?.has(options.parent) !== true) {
    try {
      return await commitWithReceipt(deps, operation, options);
    } catch (error) {
      if (!isKeeperError(error, 'NoAuth')) throw error;
    }
  }
  await commitWithoutReceipt(deps, operation, options.signal);
}

async function commitWithReceipt(deps: RecipeDeps, operation: MultiOp, options: WriteReceiptOptions): Promise<void> {
  const { client } = deps;
  const { parent, suffix, signal } = options;
  const receipt = joinPath(parent, `_c_${createRandomUuid(deps.random)}-${suffix}`);
  const commit = async (): Promise<true> => {
    await client.multi([operation, createEphemeralOp(deps, receipt, null)], { signal });
    return true;
  };
  const findReceipt = async (): Promise<true | null> => {
    try {
      return (await client.exists(receipt, { signal })).stat === null ? null : true;
    } catch (error) {
      // Newer servers require READ permission for `exists`, but check it only if the znode exists. NoAuth therefore
      // proves that the receipt znode exists.
      if (isKeeperError(error, 'NoAuth')) return true;
      throw error;
    }
  };
  let mayExist = true;
  try {
    await writeExactlyOnce(deps, parent, signal, commit, findReceipt);
  } catch (error) {
    mayExist = !(error instanceof KeeperError);
    throw error;
  } finally {
    if (mayExist) void deleteReceipt(deps, parent, receipt);
  }
}

/**
 * Deletes a receipt znode, and ignores any error. The write that the receipt confirmed is already finished. The receipt
 * is ephemeral, so the server deletes it at the latest when the session ends.
 */
async function deleteReceipt(deps: RecipeDeps, parent: string, receipt: string): Promise<void> {
  try {
    await deleteNodeWithRetry(deps, receipt);
  } catch (error) {
    if (!isKeeperError(error, 'NoAuth')) return;
    const parents = undeletableParents.get(deps.client) ?? new Set<string>();
    undeletableParents.set(deps.client, parents.add(parent));
  }
}

async function commitWithoutReceipt({ client }: RecipeDeps, operation: MultiOp, signal?: CancelSignal): Promise<void> {
  for (;;) {
    try {
      await client.multi([operation], { signal });
      return;
    } catch (error) {
      if (!(error instanceof ConnectionLostError && error.retrySafe)) throw error;
      await client.ready({ signal });
    }
  }
}
