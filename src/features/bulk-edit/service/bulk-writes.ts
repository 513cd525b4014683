/** Writes the previewed ACL of many znodes as one undoable change. */

import type { CancelSignal } from '#core/base/signal.ts';
import type { SessionIdentities } from '#core/model/acl-rights.ts';
import { KeeperError } from '#core/model/errors.ts';
import type { ActiveEnsembleConnection } from '#app/connections/service/open-connection.ts';
import type { CommandParams, CommandResult } from '#app/shared/contract/contract.ts';
import { toFailure } from '#app/shared/service/failure.ts';
import type { ChangeWriter } from '#app/writes/service/change-writer.ts';
import { toWriteSession } from '#app/writes/service/session.ts';

/**
 * History lists exactly the znodes that were or may have been written, even if an error ends the change.
 *
 * @throws UsageError MaskedAcl or FileFailed, a transient error, or CancelledError, but only if no write was confirmed.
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
  if (fatal !== undefined && written === 0) throw fatal;
  return {
    path,
    written,
    changed: unexpected,
    refused: failures.flatMap(({ paths, error }) =>
      error instanceof KeeperError && error.retrySafe ? toFailure(error, paths[0]) : [],
    ),
    unconfirmed: errors.filter((error) => !error.retrySafe).length,
    ...(fatal && { stopped: toFailure(fatal) }),
  };
}
