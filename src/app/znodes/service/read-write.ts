/**
 * Reads and writes the data of a znode. A write is conditional on the version that the user saw, and a conflict returns
 * the current value.
 */

import type { CancelSignal } from '#core/base/signal.ts';
import { getStatWithAclFallback } from '#core/client/znode-existence.ts';
import type { CommandParams } from '../../shared/contract/contract.ts';
import type { NodeReadResult, NodeWriteOutcome } from '../contract/nodes.ts';
import { isKeeperError } from '#core/model/errors.ts';
import type { Stat } from '#core/model/stat.ts';
import type { ActiveEnsembleConnection } from '../../connections/service/open-connection.ts';
import { getServerZxidAndTimeOfReply } from '../../connections/service/read-info.ts';
import { asArrayBufferBytesOrNull } from '../../shared/service/util/plain-bytes.ts';
import { toReadOptions, type WatcherProvider } from '../../subscriptions/service/subscription-watches.ts';
import type { ChangeWriter, WriteOptions } from '../../writes/service/change-writer.ts';
import { getWrittenState } from '../../writes/service/change.ts';
import { toWriteSession } from '../../writes/service/session.ts';
import type { ServiceEventEmitFn } from '../../shared/service/context.ts';

/** Reads the data and stat of a znode. */
export async function readNodeValue(
  connection: Pick<ActiveEnsembleConnection, 'client'>,
  path: string,
  signal: CancelSignal,
  getWatcher?: WatcherProvider,
  knownStat?: Stat,
): Promise<NodeReadResult> {
  const options = { ...toReadOptions(getWatcher?.(path), signal), replyBytes: knownStat?.dataLength };
  const { data, stat, reply } = await connection.client.getData(path, options);
  return { path, data: asArrayBufferBytesOrNull(data), stat, read: getServerZxidAndTimeOfReply(reply) };
}

/**
 * Sends `sync` and then reads the znode. The result is at least as new as the leader's state at the time of the sync.
 * This is true even if the client reconnects between the two requests, because a server rejects a client that has seen
 * a newer zxid than the server has.
 *
 * @throws KeeperError NotReadOnly if the server has lost its quorum.
 */
export async function readNodeValueAfterSync(
  connection: ActiveEnsembleConnection,
  path: string,
  signal: CancelSignal,
  getWatcher?: WatcherProvider,
  knownStat?: Stat,
): Promise<NodeReadResult> {
  await connection.client.sync(path, { signal });
  return { ...(await readNodeValue(connection, path, signal, getWatcher, knownStat)), newest: true };
}

/** Reads only the stat of a znode. Returns null if the znode does not exist. */
export async function readNodeStat(
  connection: Pick<ActiveEnsembleConnection, 'client'>,
  path: string,
  signal: CancelSignal,
  getWatcher?: WatcherProvider,
): Promise<Pick<NodeReadResult, 'stat' | 'read'> | null> {
  const options = toReadOptions(getWatcher?.(path), signal);
  const { stat, reply } = await getStatWithAclFallback(connection.client, path, options);
  return stat === null ? null : { stat, read: getServerZxidAndTimeOfReply(reply) };
}

/**
 * Sets the data of a znode, but only if the znode has not been changed or recreated since the user saw it. The old
 * value is first recorded in the undo journal. If recording fails, nothing is written.
 *
 * @throws KeeperError other than BadVersion and NoNode.
 * @throws ConnectionLostError. If its `retrySafe` is false, the data may have been set.
 */
export function writeNodeValue(
  connection: ActiveEnsembleConnection,
  writer: ChangeWriter,
  { path, data, version, shown }: CommandParams<'node.write'>,
  options: WriteOptions,
): Promise<NodeWriteOutcome> {
  const operations = [{ action: 'setData', path, data, expected: { ...shown, version } }] as const;
  const write = async (): Promise<NodeWriteOutcome> => {
    const { stat, reply } = getWrittenState(await writer.apply(toWriteSession(connection), { operations }, options));
    return { kind: 'written', stat, read: getServerZxidAndTimeOfReply(reply) };
  };
  return catchConflict(write(), () => readNodeValue(connection, path, options.signal));
}

/** Returns the options of a write that tells the window when it is sent. */
export const toSaveOptions = (
  emit: ServiceEventEmitFn,
  { saveId }: { readonly saveId?: string | undefined },
  signal: CancelSignal,
): WriteOptions => ({ signal, ...(saveId !== undefined && { onSend: () => emit('node.saveSent', { saveId }) }) });

/** Converts the failure of a save to its result, if the znode was changed or deleted after the user saw it. */
export async function catchConflict<Written, Current>(
  write: Promise<Written>,
  readCurrent: () => Promise<Current>,
): Promise<Written | { kind: 'gone' } | { kind: 'conflict'; current: Current }> {
  try {
    return await write.catch(async (error: unknown) => {
      if (!isKeeperError(error, 'BadVersion')) throw error;
      return { kind: 'conflict' as const, current: await readCurrent() };
    });
  } catch (error) {
    if (isKeeperError(error, 'NoNode')) return { kind: 'gone' };
    throw error;
  }
}
