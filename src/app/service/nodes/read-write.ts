/** Reading and writing a node's data. A write names the version that was shown; a conflict brings what stands there now. */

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

/** Data and stat. @param watch whether the view wants to be told when it changes */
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
 * The same behind a `sync`. Whichever server answers the read, it has what the leader had then: a session is never let
 * in by a server that has seen less than the session has.
 *
 * @throws KeeperError NotReadOnly from a server that has lost its quorum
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

/** The stat alone; null when there is no such node. */
export async function readStat(
  connection: OpenConnection,
  path: string,
  signal: CancelSignal,
): Promise<Pick<NodeValue, 'stat' | 'read'> | null> {
  const { stat, reply } = await findStat(connection.client, path, { signal });
  return stat === null ? null : { stat, read: readInfoOf(reply) };
}

/**
 * Sets a node's data if it is still the node that was shown, at that version. What stands there goes to the journal first; when
 * the journal's disk refuses, nothing is written.
 *
 * @throws KeeperError other than BadVersion and NoNode; ConnectionLostError, after which it is not known whether
 *   the data was set unless the error says that a retry is safe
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

/** Whether a write found something else than what was shown. */
export const isConflict = (error: unknown): boolean => error instanceof OtherNode || isAnswer(error, 'BadVersion');
