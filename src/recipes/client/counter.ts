/** A number that many count up: text in a node, as kazoo's Counter has it. */

import type { CancelSignal } from '../../base/signal.ts';
import { Op } from '../../client/op.ts';
import { decodeUtf8, encodeUtf8 } from '../../base/text.ts';
import { CreateMode } from '../../model/create-mode.ts';
import { UsageError, isAnswer } from '../../model/errors.ts';
import { joinPath } from '../../model/zpath.ts';
import { makeFolder, makesEphemeral, newId, reading, remove, writing, type Parts } from './steady.ts';

/**
 * Adds to a number and returns what it is then. Each addition leaves, for a moment, a node of its own below the number: it
 * tells after a lost answer whether it was made.
 *
 * @throws UsageError NotANumber when the node holds something else
 */
export async function count(parts: Parts, path: string, by: bigint, { signal }: { readonly signal?: CancelSignal | undefined } = {}): Promise<bigint> {
  const { client } = parts;
  for (;;) {
    const mark = joinPath(path, `_c_${newId(parts.random)}-add`);
    try {
      const { data, stat } = await reading(parts, signal, () => client.getData(path, { signal }));
      const now = numberIn(path, data) + by;
      const write = async (): Promise<bigint> => {
        await client.multi([
          Op.setData(path, encodeUtf8(now.toString()), stat.version),
          makesEphemeral(parts, mark, null),
        ], { signal });
        return now;
      };
      const result = await writing(parts, path, signal, write, async () => ((await client.exists(mark, { signal })).stat === null ? null : now));
      await remove(parts, mark);
      return result;
    } catch (error) {
      if (isAnswer(error, 'NoNode')) await makeFolder(parts, path, signal, CreateMode.PERSISTENT);
      else if (!isAnswer(error, 'BadVersion')) throw error;
    }
  }
}

function numberIn(path: string, data: Uint8Array | null): bigint {
  const text = data === null ? '' : decodeUtf8(data).trim();
  if (text === '') return 0n;
  if (!/^[-+]?\d{1,40}$/.test(text)) throw new UsageError('NotANumber', `${path} does not hold a number`);
  return BigInt(text);
}
