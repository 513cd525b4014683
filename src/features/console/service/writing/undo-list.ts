/** Lists the history for the console's `undo`, and finds a change by its ID. */

import { isOtherTarget } from '#app/connections/contract/target.ts';
import { getUndoId, operationAffectsPath, type HistoryOperation, type MoveEnd } from '#app/history/contract/history.ts';
import {
  getChangeState,
  groupChanges,
  isOnConnection,
  isSameEnd,
  listPendingParts,
} from '#app/history/core/changes.ts';
import { createRunningError } from '#app/history/service/journal.ts';
import type { MoveLookup } from '#app/history/service/move-route.ts';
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

/** Lists the changes on this ensemble. */
export async function listChanges(call: CommandInvocation): Promise<void> {
  const filterPath = call.args.has('id|path') ? call.path(call.args.text('id|path')) : null;
  const isListed = (part: HistoryOperation): boolean =>
    isOnConnection(part, call.session) && operationAffectsPath(part, filterPath, true);
  const changes = groupChanges(await call.host.journal.listAll());
  const all = [...changes.values()].filter((parts) => parts.some(isListed));

  const shown = filterPath !== null || call.output.piped ? all : all.slice(0, MAX_LISTED_CHANGES);
  for (const parts of shown) {
    const listed = parts.find(isListed) ?? parts[0];
    const { atMs, kind, path, origin = 'window' } = listed;
    // Only its archive knows the size of a command's job.
    const nodes = listed.archive === undefined ? listed.nodes : null;
    const state = getChangeState(parts);
    const id = getUndoId(parts[0]);
    const summary = `${id}  ${call.host.machine.timeText(atMs)}  ${origin.padEnd(7)}  ${kind.padEnd(8)} ${String(nodes ?? '-').padStart(6)}  ${state.padEnd(6)}  `;
    call.printResult([summary, toZnodeLinkSegment(path)], { id, atMs, kind, path, nodes, state, origin });
  }
  if (shown.length < all.length) call.note('moreOperations', { count: all.length - shown.length });
}

/**
 * Returns the parts of a change that are left to undo, in order.
 *
 * @throws ConsoleError unless this console can undo all of them, or its host undoes the rest.
 */
export async function findOperationsToUndo(call: CommandInvocation, id: string): Promise<HistoryOperation[]> {
  const { journal, undoPart } = call.host;
  const change = (await journal.findChange(id)) ?? [];
  const parts = undoPart === undefined ? change : change.filter((part) => getUndoId(part) === id);
  if (!parts.some((part) => isOnConnection(part, call.session)))
    throw createTargetError(call, 'unknownOperation', { id });

  const pending = listPendingParts(parts);
  if (pending.length === 0) throw createCommandError('alreadyUndone', { id });
  const ends = [...parts, ...pending.flatMap(listOriginalsEnd)];
  if (undoPart === undefined && !ends.every((end) => isOnConnection(end, call.session)))
    throw createCommandError('undoSeveralEnsembles', { id });

  const running = await journal.listRunning();
  for (const part of pending) if (running.has(getUndoId(part))) throw createRunningError(part);
  return pending;
}

/** The undo of a move's copies must read their originals, even if the move has not written there. */
function listOriginalsEnd(part: HistoryOperation): MoveEnd[] {
  const ends = part.route?.ends;
  return ends !== undefined && isSameEnd(ends.to, part) ? [ends.from] : [];
}

/** Returns what the undo of a part needs to know about the others, if the console undoes them all in its own session. */
export function describeOwnPart(call: CommandInvocation, jobId: string | undefined, earlierPart?: HistoryOperation) {
  const { client } = call.session;
  const isOwnEnd = (end: MoveEnd): boolean =>
    isOnConnection(end, call.session) && end.target !== undefined && !isOtherTarget(end.target, call.session.target);
  const moves: MoveLookup = {
    findJobRoute: () => Promise.resolve(undefined),
    findClient: (end) => Promise.resolve(isOwnEnd(end) ? client.bulk : null),
  };
  return { jobId, moves, earlierPart };
}
