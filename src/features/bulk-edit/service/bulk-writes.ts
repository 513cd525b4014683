/** Writes the previewed values or ACL of many znodes as one undoable change. */

import type { CancelSignal } from '#core/base/signal.ts';
import type { SessionIdentities } from '#core/model/acl-rights.ts';
import { isKeeperError, KeeperError } from '#core/model/errors.ts';
import type { ActiveEnsembleConnection } from '#app/connections/service/open-connection.ts';
import type { CommandParams, CommandResult } from '#app/shared/contract/contract.ts';
import { toFailure } from '#app/shared/service/failure.ts';
import type { ChangeWriter } from '#app/writes/service/change-writer.ts';
import { toWriteSession } from '#app/writes/service/session.ts';
import { readNodeValue } from '#app/znodes/service/read-write.ts';
import type { BulkValueChange, BulkWriteOutcome } from '../contract.ts';

/** @throws UsageError FileFailed, KeeperError or a transient error, but only if no znode was written. */
export async function writeValues(
  writer: ChangeWriter,
  connection: ActiveEnsembleConnection,
  changes: readonly BulkValueChange[],
  signal: CancelSignal,
): Promise<BulkWriteOutcome> {
  const operations = changes.map(
    ({ path, data, version, shown }) => ({ action: 'setData', path, data, expected: { ...shown, version } }) as const,
  );
  const { path, written, unexpected, failures } = await writer.applyInParts(
    toWriteSession(connection),
    { operations },
    { signal },
  );
  const { paths = unexpected, error } = failures[0] ?? {};
  const outcome = { written, path, changed: [] };
  if (error === undefined || isKeeperError(error, 'BadVersion', 'NoNode')) {
    const suspects = new Set(paths);
    return {
      ...outcome,
      changed: await readChanged(
        connection,
        changes.filter((each) => suspects.has(each.path)),
        signal,
      ),
    };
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

/**
 * History lists exactly the znodes that were or may have been written, even if an error ends the change.
 *
 * @throws UsageError MaskedAcl or FileFailed, a transient error, or CancelledError.
 */
export async function writeAcls(
  writer: ChangeWriter,
  connection: ActiveEnsembleConnection,
  { acl, nodes }: CommandParams<'bulkEdit.writeAcl'>,
  options: { readonly signal: CancelSignal; readonly identities: SessionIdentities },
): Promise<CommandResult<'bulkEdit.writeAcl'>> {
  const operations = nodes.map(
    ({ path, aversion, czxid }) => ({ action: 'setAcl', path, acl, expected: { czxid, version: aversion } }) as const,
  );
  const { path, written, unexpected, failures } = await writer.applyInParts(
    toWriteSession(connection),
    { operations },
    options,
  );
  const errors = failures.map(({ error }) => error);
  const fatal = errors.find((error) => !error.retrySafe) ?? errors.find((error) => !(error instanceof KeeperError));
  if (fatal !== undefined) throw fatal;
  return {
    path,
    written,
    changed: unexpected,
    refused: failures.map(({ paths, error }) => toFailure(error, paths[0])),
  };
}
