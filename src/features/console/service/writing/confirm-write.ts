/** The checks and the confirmation prompt that precede every write from the console. */

import { matchesTypedConfirmation } from '#core/model/display-escape.ts';
import { throwIfCancelled } from '#core/tasks/cancel.ts';
import { ConsoleError, createUsageError, createCommandError } from '../console-error.ts';
import type { CommandInvocation } from '../invocation.ts';
import type { ConsoleSession } from '../ports.ts';
import { toBackendMessageSegment } from '../texts/texts.ts';

/**
 * The risk of a write, which decides whether the user must confirm it.
 * - harmless: is never confirmed, because no data is lost.
 * - one: is confirmed only in an interactive console on a production ensemble.
 * - risky: is confirmed in every interactive console. A script continues without confirmation.
 * - many: is confirmed in every interactive console. A script needs `--yes`.
 */
export type WriteRiskLevel = 'harmless' | 'one' | 'risky' | 'many';

const YES_ANSWER = /^(?:y|yes|是)$/i;

interface WriteProposal {
  readonly riskLevel: WriteRiskLevel;
  /** One sentence that describes the write to the user. */
  readonly what: string;
  /** Prints the details of the write. It is not called if the write proceeds without confirmation. */
  readonly preview?: () => void;
  /** On a production connection, the user must type this text to confirm the write, instead of "yes". */
  readonly name?: string | undefined;
  /** The estimated size of the write's record in the undo history, and for an undo the operation that it reverts. */
  readonly record?: { readonly bytes: number; readonly undoes?: string | undefined };
  /** The session to write to, if it is not the console's own. */
  readonly session?: ConsoleSession;
}

/**
 * Rejects a write on a read-only session.
 *
 * @throws ConsoleError if the session is read-only.
 */
export function throwIfSessionReadOnly({ readOnly, name, connection }: ConsoleSession): void {
  if (!readOnly) return;
  throw new ConsoleError('failed', connection === undefined ? 'readOnly' : 'readOnlyInWindow', { name }, 'readOnly');
}

/**
 * Asks the user to confirm a write, if confirmation is required. If this function returns, the write may be sent.
 *
 * @returns True if the user confirmed the write, or false if no confirmation was needed.
 * @throws ConsoleError if the session is read-only, the user declines or cannot be prompted, or this is a dry run.
 * @throws CancelledError if the command is cancelled.
 */
export async function confirmWrite(
  call: CommandInvocation,
  { riskLevel, what, preview, name, record, session = call.session }: WriteProposal,
): Promise<boolean> {
  const { output, flags } = call.scope;
  const { yes, dryRun } = flags;
  const needsConfirmation = !yes && isConfirmationRequired(riskLevel, output.canAsk, session);

  if (record !== undefined && (needsConfirmation || dryRun || riskLevel === 'many')) {
    for (const warning of await call.host.journal.forecast(record.bytes, record.undoes))
      call.print('note', [{ ...toBackendMessageSegment(call.state.translation, warning), strong: true }]);
  }

  throwIfSessionReadOnly(session);
  await session.beforeWrite?.();
  if (!needsConfirmation && !dryRun) {
    call.state.writeStarted = true;
    return false;
  }

  output.progress(null);
  preview?.();
  call.print('note', what);
  if (dryRun) throw new ConsoleError('done', 'dryRun');
  if (!output.canAsk) throw createUsageError('notConfirmed');

  await askForConfirmation(call, session, name);

  // The connection may have been made read-only while the prompt was open.
  throwIfSessionReadOnly(session);
  call.state.writeStarted = true;
  return true;
}

function isConfirmationRequired(riskLevel: WriteRiskLevel, isInteractive: boolean, session: ConsoleSession): boolean {
  switch (riskLevel) {
    case 'harmless':
      return false;
    case 'one':
      return isInteractive && session.production;
    case 'risky':
      return isInteractive;
    case 'many':
      return true;
  }
}

/**
 * Prompts for "yes", or on a production connection for `name` if there is one.
 *
 * @throws ConsoleError if the user declines.
 */
async function askForConfirmation(
  call: CommandInvocation,
  session: ConsoleSession,
  name: string | undefined,
): Promise<void> {
  const { output, signal } = call.scope;
  const requiresTypedName = session.production && name !== undefined;
  const yesNoQuestion = session.production ? 'askProduction' : 'ask';
  const question = call.text(requiresTypedName ? 'askName' : yesNoQuestion, {
    ensemble: session.name,
    path: name ?? '',
  });

  const answer = (await output.ask(question, signal))?.trim() ?? '';
  throwIfCancelled(signal);

  const isConfirmed = requiresTypedName ? matchesTypedConfirmation(answer, name) : YES_ANSWER.test(answer);
  if (!isConfirmed) throw createCommandError('declined');
}
