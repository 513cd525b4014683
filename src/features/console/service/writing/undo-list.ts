/** Lists the history for the console's `undo`, and finds a change by its ID. */

import { isOtherTarget } from '#app/connections/contract/target.ts';
import { getUndoId, operationAffectsPath, type HistoryOperation, type MoveEnd } from '#app/history/contract/history.ts';
import {
  describeOutcome,
  formatChangeState,
  getChangeState,
  groupChanges,
  isOnConnection,
  isSameEnd,
  listPendingSides,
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
  const isListed = (side: HistoryOperation): boolean =>
    isOnConnection(side, call.session) && operationAffectsPath(side, filterPath, true);
  const changes = groupChanges(await call.host.journal.listAll());
  const all = [...changes.values()].filter((sides) => sides.some(isListed));

  const shown = filterPath !== null || call.output.piped ? all : all.slice(0, MAX_LISTED_CHANGES);
  for (const sides of shown) {
    const listed = sides.find(isListed) ?? sides[0];
    const { atMs, kind, path, origin = 'window' } = listed;
    // Only its archive knows the size of a command's job.
    const nodes = listed.archive === undefined ? listed.nodes : null;
    const state = getChangeState(sides);
    const id = getUndoId(sides[0]);
    const summary = `${id}  ${call.host.machine.timeText(atMs)}  ${origin.padEnd(7)}  ${kind.padEnd(8)} ${String(nodes ?? '-').padStart(6)}  ${formatChangeState(sides).padEnd(6)}  `;
    call.printResult([summary, toZnodeLinkSegment(path)], {
      id,
      atMs,
      kind,
      path,
      nodes,
      state,
      origin,
      ...describeOutcome(sides),
    });
  }
  if (shown.length < all.length) call.note('moreOperations', { count: all.length - shown.length });
}

/**
 * Returns the sides of a change that are left to undo, in order.
 *
 * @throws ConsoleError unless this console can undo all of them, or its host undoes the rest.
 */
export async function findOperationsToUndo(call: CommandInvocation, id: string): Promise<HistoryOperation[]> {
  const { journal, undoSide } = call.host;
  const change = (await journal.findChange(id)) ?? [];
  const sides = undoSide === undefined ? change : change.filter((side) => getUndoId(side) === id);
  if (!sides.some((side) => isOnConnection(side, call.session)))
    throw createTargetError(call, 'unknownOperation', { id });

  const pending = listPendingSides(sides);
  if (pending.length === 0) throw createCommandError('alreadyUndone', { id });
  const ends = [...sides, ...pending.flatMap(listOriginalsEnd)];
  if (undoSide === undefined && !ends.every((end) => isOnConnection(end, call.session)))
    throw createCommandError('undoSeveralEnsembles', { id });

  const running = await journal.listRunning();
  for (const side of pending) if (running.has(getUndoId(side))) throw createRunningError(side);
  return pending;
}

/** The undo of a move's copies must read their originals, even if the move has not written there. */
function listOriginalsEnd(side: HistoryOperation): MoveEnd[] {
  const ends = side.route?.ends;
  return ends !== undefined && isSameEnd(ends.to, side) ? [ends.from] : [];
}

/** Returns what the undo of a side needs to know about the others, if the console undoes them all in its own session. */
export function describeOwnSide(call: CommandInvocation, jobId: string | undefined, earlierSide?: HistoryOperation) {
  const { client } = call.session;
  const isOwnEnd = (end: MoveEnd): boolean =>
    isOnConnection(end, call.session) && end.target !== undefined && !isOtherTarget(end.target, call.session.target);
  const moves: MoveLookup = {
    findJobRoute: () => Promise.resolve(undefined),
    findClient: (end) => Promise.resolve(earlierSide !== undefined || isOwnEnd(end) ? client.bulk : null),
  };
  return { jobId, moves, earlierSide };
}
