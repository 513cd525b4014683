/** Writes the reviewed values of many znodes as one undoable change. */

import type { CancelSignal } from '#core/base/signal.ts';
import { isKeeperError } from '#core/model/errors.ts';
import type { ActiveEnsembleConnection } from '../../connections/service/open-connection.ts';
import { toFailure } from '../../shared/service/failure.ts';
import type { ChangeWriter, WriteOptions } from '../../writes/service/change-writer.ts';
import { toWriteSession } from '../../writes/service/session.ts';
import type { BulkValueChange, BulkWriteOutcome } from '../contract/value-writes.ts';
import { readNodeValue } from './read-write.ts';

/** @throws UsageError FileFailed, KeeperError or a transient error, but only if no znode was written. */
export async function writeValues(
  writer: ChangeWriter,
  connection: ActiveEnsembleConnection,
  changes: readonly BulkValueChange[],
  options: WriteOptions,
): Promise<BulkWriteOutcome> {
  const operations = changes.map(
    ({ path, data, version, shown }) => ({ action: 'setData', path, data, expected: { ...shown, version } }) as const,
  );
  const { path, written, unexpected, failures } = await writer.applyInParts(
    toWriteSession(connection),
    { operations },
    options,
  );
  const { paths = unexpected, error } = failures[0] ?? {};
  const outcome = { written, path, changed: [] };
  if (written === changes.length) return outcome;
  if (error === undefined || isKeeperError(error, 'BadVersion', 'NoNode')) {
    const suspects = new Set(paths);
    const suspected = changes.filter((each) => suspects.has(each.path));
    try {
      return { ...outcome, changed: await readChanged(connection, suspected, options.signal) };
    } catch (readError) {
      if (written === 0) throw readError;
      return { ...outcome, stopped: toFailure(error) };
    }
  }
  if (isKeeperError(error, 'NoAuth', 'QuotaExceeded')) return { ...outcome, refused: toFailure(error) };
  if (written === 0 && error.retrySafe) throw error;
  return { ...outcome, stopped: toFailure(error), ...(!error.retrySafe && { unconfirmed: paths }) };
}

/** Returns the current state of those znodes that no longer match the preview. */
async function readChanged(
  connection: ActiveEnsembleConnection,
  changes: readonly BulkValueChange[],
  signal: CancelSignal,
): Promise<BulkWriteOutcome['changed']> {
  const { bulk, scheduler } = connection.client;
  const changed = await scheduler.map(changes, signal, async ({ path, version, shown }) => {
    const current = await readNodeValue({ client: bulk }, path, signal).catch((error: unknown) => {
      if (isKeeperError(error, 'NoNode')) return null;
      throw error;
    });
    const isSame =
      current?.stat.version === version && current.stat.czxid === shown.czxid && current.stat.ctime === shown.ctime;
    return isSame ? [] : [{ path, current }];
  });
  return changed.flat();
}
