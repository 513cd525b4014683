/** A distributed counter. The value is stored as decimal text in a znode, like kazoo's Counter. */

import type { CancelSignal } from '../../base/signal.ts';
import { Op } from '../../client/op.ts';
import { decodeUtf8, encodeUtf8 } from '../../base/utf8.ts';
import { CreateMode } from '../../model/create-mode.ts';
import { UsageError, isKeeperError } from '../../model/errors.ts';
import { commitOperationExactlyOnce } from './receipt.ts';
import { ensureRecipePath, retryOnConnectionLoss, type RecipeDeps } from './retry.ts';

/**
 * Adds to a counter exactly once and returns the new value.
 *
 * @throws UsageError NotANumber if the znode does not hold an integer.
 */
export async function addToCounter(
  deps: RecipeDeps,
  path: string,
  by: bigint,
  { signal }: { readonly signal?: CancelSignal | undefined } = {},
): Promise<bigint> {
  const { client } = deps;
  for (;;) {
    try {
      const { data, stat } = await retryOnConnectionLoss(deps, signal, () => client.getData(path, { signal }));
      const newValue = parseCounterValue(path, data) + by;
      const update = Op.setData(path, encodeUtf8(newValue.toString()), stat.version);
      await commitOperationExactlyOnce(deps, update, { parent: path, suffix: 'add', signal });
      return newValue;
    } catch (error) {
      if (isKeeperError(error, 'NoNode')) await ensureRecipePath(deps, path, signal, CreateMode.PERSISTENT);
      else if (!isKeeperError(error, 'BadVersion')) throw error;
    }
  }
}

function parseCounterValue(path: string, data: Uint8Array | null): bigint {
  const text = data === null ? '' : decodeUtf8(data).trim();
  if (text === '') return 0n;
  if (!/^[-+]?\d{1,40}$/.test(text))
    throw new UsageError('NotANumber', `the data of counter ${path} is not an integer`);
  return BigInt(text);
}
