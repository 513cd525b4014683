/** Tracks the console's writes, so that `undo` can find the most recent one. */

import { escapeForDisplay } from '#core/model/display-escape.ts';
import { getUndoId } from '#app/history/contract/history.ts';
import { findUndoObstacle } from '#app/history/service/read-before-image.ts';
import type { CommandInvocation } from '../invocation.ts';
import type { ConsoleSession } from '../ports.ts';
import type { ConsoleUndoRecord } from '../shell-state.ts';
import type { WriteSession } from '#app/writes/service/session.ts';

const MAX_UNDO_STACK_SIZE = 100;

export const toConsoleWriteSession = ({
  client,
  connection,
  name,
  profileId,
  target,
  connectOptions,
}: ConsoleSession): WriteSession => ({
  client,
  connection,
  origin: { ensemble: name, profileId, target, ...(connectOptions && { connectOptions }) },
});

/**
 * Pushes a write onto the console's undo stack. A write that cannot be undone is pushed too. Otherwise `undo` would
 * skip it and revert an older write by mistake.
 */
export function pushUndoEntry(
  call: CommandInvocation,
  path: string,
  { operationId = null, created = [], profileId = call.session.profileId }: Partial<ConsoleUndoRecord>,
): void {
  const { writes } = call.state;
  if (
    writes.push({ profileId, command: `${call.name} ${escapeForDisplay(path)}`, operationId, created }) >
    MAX_UNDO_STACK_SIZE
  )
    writes.shift();
}

/** Returns the ID of the console's last write, if that has anything to undo after the session has ended. */
export async function findLastUndoId({ host, writes }: CommandInvocation['state']): Promise<string | undefined> {
  const operationId = writes.at(-1)?.operationId;
  if (operationId == null) return undefined;
  try {
    for await (const entry of host.journal.entries(operationId))
      if (findUndoObstacle(entry) === null && (entry.action !== 'create' || entry.kind !== 'ephemeral'))
        return getUndoId({ operationId });
  } catch {
    // The write has been made, so an unreadable record must not fail the command.
  }
  return undefined;
}

/** Returns the field that replaces the undo hint in the JSON result of the last write. */
export async function getUndoIdField({ scope, state }: CommandInvocation): Promise<{ undoId?: string }> {
  const undoId = scope.flags.json ? await findLastUndoId(state) : undefined;
  return undoId === undefined ? {} : { undoId };
}

/**
 * Prints how to undo a write of many znodes. For a script, the hint includes the operation id, because a later `undo`
 * runs in a new console with an empty undo stack.
 */
export function printUndoHint(call: CommandInvocation): void {
  const operationId = call.state.writes.at(-1)?.operationId;
  const id = operationId == null ? undefined : getUndoId({ operationId });
  if (!call.scope.flags.json && (call.output.canAsk || id !== undefined))
    call.note('undoable', { command: call.output.canAsk ? 'undo' : `undo ${id}` });
}

/** A script cannot stop at a warning, so whoever reads its log needs the command that brings the old data back. */
export async function printUndoHintAfterWarning(call: CommandInvocation): Promise<void> {
  if (!call.hasWarned || call.output.canAsk) return;

  const id = await findLastUndoId(call.state);
  if (id !== undefined) call.note('undoable', { command: `zooscope undo ${id}` });
}
