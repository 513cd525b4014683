/**
 * Reads and writes the data of a znode. A write is conditional on the version that the user saw, and a conflict returns
 * the current value.
 */

import type { CancelSignal } from '../../../core/base/signal.ts';
import { findStat } from '../../../core/client/presence.ts';
import type { Params } from '../../contract/contract.ts';
import type { NodeValue, WriteOutcome } from '../../contract/nodes.ts';
import { asCommand } from '../../../core/model/as-command.ts';
import { isAnswer } from '../../../core/model/errors.ts';
import type { OpenConnection } from '../connections/open-connection.ts';
import { OtherNode, type Kept } from '../history/keep.ts';
import { readInfoOf } from '../connections/read-info.ts';
import { plainData } from '../util/plain-bytes.ts';

/**
 * Reads the data and stat of a znode.
 *
 * @param watch Whether to notify the UI when the znode changes.
 */
export async function readNode(
  connection: OpenConnection,
  path: string,
  watch: boolean,
  signal: CancelSignal,
): Promise<NodeValue> {
  const { data, stat, reply } = await connection.client.getData(path, {
    signal,
    watch: connection.stale.watcherFor(path, watch),
  });
  return { path, data: plainData(data), stat, read: readInfoOf(reply) };
}

/**
 * Reads a znode after a `sync`, so the result is at least as new as the leader's state at that time. This holds even
 * after a reconnect, because a server never accepts a session that has seen a newer zxid than its own.
 *
 * @throws KeeperError NotReadOnly if the server has lost its quorum.
 */
export async function readNewest(
  connection: OpenConnection,
  path: string,
  watch: boolean,
  signal: CancelSignal,
): Promise<NodeValue> {
  await connection.client.sync(path, { signal });
  return { ...(await readNode(connection, path, watch, signal)), newest: true };
}

/** Reads only the stat of a znode. Returns null if the znode does not exist. */
export async function readStat(
  connection: OpenConnection,
  path: string,
  signal: CancelSignal,
): Promise<Pick<NodeValue, 'stat' | 'read'> | null> {
  const { stat, reply } = await findStat(connection.client, path, { signal });
  return stat === null ? null : { stat, read: readInfoOf(reply) };
}

/**
 * Sets the data of a znode if it is still the same znode and version that the user saw. The old value is recorded in
 * the journal first, and nothing is written if that fails.
 *
 * @throws KeeperError other than BadVersion and NoNode.
 * @throws ConnectionLostError. Unless its `retrySafe` is true, the data may have been set.
 */
export async function writeNode(
  connection: OpenConnection,
  kept: Kept,
  { path, data, version, shown }: Params<'node.write'>,
  signal: CancelSignal,
): Promise<WriteOutcome> {
  try {
    const { stat, reply } = await kept.whileKept(
      connection,
      path,
      { action: 'setData', version, data, shown },
      signal,
      () => connection.client.setData(path, data, version, { signal }),
    );
    connection.feed.addWrite(
      'setData',
      path,
      reply,
      `version ${stat.version}, ${stat.dataLength} bytes`,
      asCommand.set(path, data),
    );
    return { kind: 'written', stat, read: readInfoOf(reply) };
  } catch (error) {
    if (isAnswer(error, 'NoNode')) return { kind: 'gone' };
    if (!isConflict(error)) throw error;
  }
  try {
    return { kind: 'conflict', current: await readNode(connection, path, false, signal) };
  } catch (error) {
    if (isAnswer(error, 'NoNode')) return { kind: 'gone' };
    throw error;
  }
}

/** Whether a write failed because the znode had changed since the user saw it. */
export const isConflict = (error: unknown): boolean => error instanceof OtherNode || isAnswer(error, 'BadVersion');
