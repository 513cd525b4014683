/**
 * Exactly-once writes whose own effect cannot be recognised later, because other clients may overwrite or delete it.
 * The write shares a transaction with an ephemeral receipt znode. After a lost reply, the receipt shows whether the
 * transaction was committed.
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

export interface ReceiptOptions {
  /** The znode under which the receipt is created. */
  readonly parent: string;
  /** The end of the receipt's name, which identifies the recipe to anyone who browses the tree. */
  readonly suffix: string;
  readonly signal?: CancelSignal | undefined;
}

/** For each session, the parents whose ACL does not let it delete receipts. They would pile up there. */
const undeletableParents = new WeakMap<ZooKeeper, Set<string>>();

/**
 * Commits an operation exactly once. If the parent's ACL does not allow a receipt, it commits the operation at most
 * once.
 *
 * @throws KeeperError if the operation fails.
 * @throws ConnectionLostError if a reply was lost and no receipt was allowed.
 */
export async function commitOnce(deps: RecipeDeps, operation: MultiOp, options: ReceiptOptions): Promise<void> {
  if (undeletableParents.get(deps.client)?.has(options.parent) !== true) {
    try {
      return await commitWithReceipt(deps, operation, options);
    } catch (error) {
      if (!isKeeperError(error, 'NoAuth')) throw error;
    }
  }
  await commitWithoutReceipt(deps, operation, options.signal);
}

async function commitWithReceipt(deps: RecipeDeps, operation: MultiOp, options: ReceiptOptions): Promise<void> {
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
      // Newer servers check the ACL in `exists`, but only for a znode that exists.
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

/** Never rejects: the write has its outcome already, and the receipt is deleted with the session at the latest. */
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
