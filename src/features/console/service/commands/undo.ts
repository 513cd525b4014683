/**
 * The `undo` command. Without an operation id it undoes only a write of this console, never a write that was made
 * elsewhere.
 */

import type { HistoryOperation } from '../../../../app/contract/history.ts';
import { visible } from '../../../../core/model/visible-text.ts';
import { topOf } from '../../../../core/model/zpath.ts';
import { onCancel } from '../../../../core/base/signal.ts';
import { throwIfCancelled } from '../../../../core/tasks/cancel.ts';
import type { JobItem } from '../../../../core/transfer/api.ts';
import { absolutePath } from '../../../../core/transfer/order.ts';
import { touches } from '../../../../app/service/history/history-handlers.ts';
import { UNKNOWN_SEQUENCE } from '../../../../app/service/history/record-creates.ts';
import { createUndoJob, findUndoRoot } from '../../../../app/service/history/undo-job.ts';
import { isRestored } from '../../../../app/service/history/undo-rules.ts';
import { refusal, type ConsoleError } from '../console-error.ts';
import { pathPart } from '../formats.ts';
import type { CommandGroup, Invocation } from '../invocation.ts';
import type { OwnWrite } from '../shell-state.ts';
import { isTextKey } from '../texts/texts.ts';
import { consent } from '../writing/consent.ts';
import { deleteMany, liveSide } from '../writing/many-nodes.ts';
import { factsOf, UNDO_ID_LENGTH } from '../writing/record.ts';
import { UndoResults, type NotRestored } from '../writing/undo-results.ts';

/** The limit for `undo --list` when no path is given and the output is not piped. */
const LISTED_MAX = 20;
/** The skip reasons that mean that the znode was written again after the operation. */
const CONFLICT_REASONS = ['changed', 'exists'];

const operationsOf = async (call: Invocation): Promise<HistoryOperation[]> =>
  (await call.host.journal.operations()).filter(({ profileId }) => profileId === call.session.profileId);

async function list(call: Invocation): Promise<void> {
  const at = call.args.has('id|path') ? call.path(call.args.text('id|path')) : null;
  const all = (await operationsOf(call)).filter((operation) => touches(operation, at, true));
  const shown = at !== null || call.output.piped ? all : all.slice(0, LISTED_MAX);
  for (const { operationId, atMs, kind, path, nodes, state } of shown) {
    const id = operationId.slice(0, UNDO_ID_LENGTH);
    const facts = `${id}  ${call.host.machine.timeText(atMs)}  ${kind.padEnd(8)} ${String(nodes).padStart(6)}  ${state.padEnd(6)}  `;
    call.result([facts, pathPart(path)], { id, atMs, kind, path, nodes, state });
  }
  if (shown.length < all.length) call.note('moreOperations', { count: all.length - shown.length });
}

async function chosenWrite(call: Invocation): Promise<OwnWrite> {
  const { profileId } = call.session;
  if (!call.args.has('id|path')) {
    const last = call.state.writes.at(-1);
    if (last === undefined) throw refusal('nothingToUndo');
    if (last.profileId !== profileId) throw refusal('undoElsewhere', { command: last.command });
    return last;
  }
  const id = call.args.text('id|path');
  const found = (await operationsOf(call)).find(({ operationId }) => operationId.slice(0, UNDO_ID_LENGTH) === id);
  if (found === undefined) throw refusal('unknownOperation', { id });
  if (found.state === 'undone') throw refusal('alreadyUndone', { id });
  const { operationId, kind, path } = found;
  return (
    call.state.writes.find((write) => write.operationId === operationId) ?? {
      profileId,
      operationId,
      command: `${kind} ${visible(path)}`,
      created: [],
    }
  );
}

/**
 * Undoes an operation and prints every znode that could not be restored.
 *
 * @param isOwnWrite Whether this console ran the operation.
 * @throws ConsoleError unless all znodes were restored.
 */
async function restoreOperation(call: Invocation, operation: HistoryOperation, isOwnWrite: boolean): Promise<void> {
  const { journal, clock, tools } = call.host;
  const { operationId } = operation;
  const path = findUndoRoot(operation);
  const own = await journal.begin(factsOf(call.session, 'undo', path));
  const conflicts = call.args.on('--overwrite') ? 'overwrite' : 'leave';
  const { source } = liveSide(call, path);
  const notRestored: NotRestored[] = [];
  const onItems = (items: readonly JobItem[]): void => {
    for (const item of items) {
      const itemPath = item.path.startsWith('/') ? item.path : absolutePath(path, item.path);
      call.state.seen.delete(itemPath);
      if (isRestored(item)) continue;
      notRestored.push({ path: itemPath, reason: item.reason });
      call.note('notRestored', { path: itemPath, reason: explainReason(call, item) });
    }
  };
  const results = new UndoResults();
  const job = createUndoJob(
    { journal, operationId, path, indexes: null, conflicts, own, source },
    {
      clock,
      tools,
      onItems,
      onProgress: ({ nodes }) => call.progress(nodes),
      ...(isOwnWrite && { observer: results }),
    },
  );
  const stop = onCancel(call.signal, () => job.cancel());
  const {
    failure,
    state,
    progress: { counts },
  } = await job.run().finally(stop);
  for (const fields of results.toObjects(path, counts, notRestored)) call.result(null, fields);
  const restored = counts.create + counts.change;
  if (restored > 0 || counts.remove === 0) call.note('putBack', { nodes: restored });
  if (counts.remove > 0) call.note('deletedMany', { nodes: counts.remove });
  const id = operationId.slice(0, UNDO_ID_LENGTH);
  if (state !== 'done') call.note('undoInterrupted', { id });
  throwIfCancelled(call.signal);
  if (failure !== null) throw failure;
  if (notRestored.length > 0) throw explainIncompleteUndo(notRestored, id);
}

function explainIncompleteUndo(notRestored: readonly NotRestored[], id: string): ConsoleError {
  const conflicting = notRestored.filter(({ reason }) => CONFLICT_REASONS.includes(reason ?? '')).length;
  if (conflicting > 0) return refusal('undoConflict', { nodes: conflicting, id });
  const unconfirmed = notRestored.filter(({ reason }) => reason === 'unconfirmed');
  if (unconfirmed.length === 0) return refusal('notAll', { nodes: notRestored.length });
  // Even `--overwrite` cannot delete a sequential znode whose name is unknown.
  const hasUnnamed = unconfirmed.some(({ path }) => path.endsWith(UNKNOWN_SEQUENCE));
  return refusal(hasUnnamed ? 'undoUnnamed' : 'undoUnconfirmed', { nodes: unconfirmed.length, id });
}

function explainReason(call: Invocation, { reason, message }: JobItem): string {
  const key = `undoReason.${reason ?? ''}`;
  return isTextKey(key) ? call.text(key) : (message ?? reason ?? '');
}

async function undo(call: Invocation): Promise<void> {
  if (call.args.on('--list')) return list(call);
  const write = await chosenWrite(call);
  const { command, operationId } = write;
  const created = operationId === null ? write.created : [];
  const operation = operationId === null ? null : (await call.host.journal.get(operationId)).operation;
  const nodes = (operation?.nodes ?? 0) + created.length;
  await consent(call, { weight: nodes > 1 ? 'risky' : 'one', what: call.text('willUndo', { command, nodes }) });
  const { writes } = call.state;
  const isOwnWrite = writes.includes(write);
  if (isOwnWrite) writes.splice(writes.indexOf(write), 1);
  if (nodes === 0) throw refusal('notUndoable', { command });
  call.note('undoing', { command });
  if (operation !== null) return restoreOperation(call, operation, isOwnWrite);
  // These znodes were created without being recorded in History. Each is deleted only if its czxid and version are
  // unchanged.
  const facts = factsOf(call.session, 'undo', topOf(created.map(({ path }) => path)));
  (await deleteMany(call, facts, created)).check();
}

export const undoCommands: CommandGroup = { undo: { usage: '[--list] [--overwrite] [id|path]', run: undo } };
