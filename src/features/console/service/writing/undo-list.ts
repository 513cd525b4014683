/** Lists the history for the console's `undo`, and finds a change by its ID. */

import { getUndoId, operationAffectsPath, type HistoryOperation } from '#app/history/contract/history.ts';
import {
  findChange,
  getChangeState,
  groupChanges,
  isOnConnection,
  listPendingParts,
} from '#app/history/core/changes.ts';
import { createRunningError } from '#app/history/service/journal.ts';
import { listHistory } from '#app/history/service/list-history.ts';
import { ConsoleError, createCommandError } from '../console-error.ts';
import { toZnodeLinkSegment } from '../formats.ts';
import type { CommandInvocation } from '../invocation.ts';
import type { ConsoleTextKey, ConsoleTextParams } from '../texts/texts.ts';

/** It applies only if no path is given and the output is not piped. */
const MAX_LISTED_CHANGES = 20;

/** `zooscope undo` exits with 2 if it refuses an ensemble. Released scripts expect 1 from the console. */
export const createTargetError = (
  call: CommandInvocation,
  key: ConsoleTextKey,
  params: ConsoleTextParams,
): ConsoleError => new ConsoleError(call.state.isSingleCommand ? 'usage' : 'failed', key, params);

/** Lists the changes on this ensemble that are in the journal, from which the console can undo them. */
export async function listChanges(call: CommandInvocation): Promise<void> {
  const filterPath = call.args.has('id|path') ? call.path(call.args.text('id|path')) : null;
  const isListed = (part: HistoryOperation): boolean =>
    isOnConnection(part, call.session) && operationAffectsPath(part, filterPath, true);
  const changes = groupChanges(await listHistory(call.host.journal, undefined));
  const all = [...changes.values()].filter((parts) => parts.some(isListed));

  const shown = filterPath !== null || call.output.piped ? all : all.slice(0, MAX_LISTED_CHANGES);
  for (const parts of shown) {
    const { atMs, kind, path, nodes, origin = 'window' } = parts.find(isListed) ?? parts[0];
    const state = getChangeState(parts);
    const id = getUndoId(parts[0]);
    const summary = `${id}  ${call.host.machine.timeText(atMs)}  ${origin.padEnd(7)}  ${kind.padEnd(8)} ${String(nodes).padStart(6)}  ${state.padEnd(6)}  `;
    call.printResult([summary, toZnodeLinkSegment(path)], { id, atMs, kind, path, nodes, state, origin });
  }
  if (shown.length < all.length) call.note('moreOperations', { count: all.length - shown.length });
}

/** @throws ConsoleError unless this console can undo all that is left of the change, or its host undoes the rest. */
export async function findOperationToUndo(call: CommandInvocation, id: string): Promise<HistoryOperation> {
  const { journal, undoPart } = call.host;
  const change = findChange(await listHistory(journal, undefined), id) ?? [];
  const parts = undoPart === undefined ? change : change.filter((part) => getUndoId(part) === id);
  if (!parts.some((part) => isOnConnection(part, call.session)))
    throw createTargetError(call, 'unknownOperation', { id });

  const [operation, ...later] = listPendingParts(parts);
  if (operation === undefined) throw createCommandError('alreadyUndone', { id });
  const needsOtherConnection = later.length > 0 || (parts.length > 1 && operation.route?.ends !== undefined);
  if (needsOtherConnection) throw createCommandError('undoSeveralEnsembles', { id });
  if ((await journal.listRunning()).has(getUndoId(operation))) throw createRunningError(operation);
  return operation;
}
