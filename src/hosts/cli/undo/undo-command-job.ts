/**
 * Undoes the job of a command, or an undo of one, with the reports and exit codes of a transfer. A move has two sides,
 * of which the first restores the originals.
 */

import type { EnsembleTarget } from '#app/connections/contract/target.ts';
import { getUndoId, type HistoryOperation } from '#app/history/contract/history.ts';
import { listPendingSides, type HistoryChange } from '#app/history/core/changes.ts';
import { JOB_UNDO_HISTORY_FOLDER } from '#app/history/node/history-folders.ts';
import type { UndoJournal } from '#app/history/service/journal.ts';
import { assertSidesDiffer } from '#app/history/service/move-route.ts';
import { toJsonOutputLine } from '#app/shared/cli/json.ts';
import type { CliRunContext } from '#app/shared/cli/run-context.ts';
import { EXIT_USAGE } from '#app/shared/node/exit-codes.ts';
import { TaskManager } from '#app/shared/service/shell/tasks.ts';
import { createRandomId } from '#app/shared/service/util/ids.ts';
import { ChangeWriter } from '#app/writes/service/change-writer.ts';
import { storedFileMessages } from '#core/messages/stored-files.ts';
import { UsageError } from '#core/model/errors.ts';
import { openCommandLineJournal } from '#features/console/cli/journal.ts';
import { EXIT_TRANSFER_INCOMPLETE } from '#features/transfer/cli/exit-code.ts';
import { createProcessHooks } from '#features/transfer/cli/process-hooks.ts';
import { chooseWritableDirectory } from '#platform/files/writable-directory.ts';
import { nodeJsClock } from '#platform/runtime/node-clock.ts';
import { cryptoRandomGenerator } from '#platform/runtime/node-random.ts';
import { nodeJsTransferPlatformUtils as tools } from '#platform/transfer/tools.ts';
import { SideConnections } from './side-connections.ts';
import type { ParsedUndoCommand } from './parsed-command.ts';
import { SideUndo, type JobUndo } from './undo-job-side.ts';

export async function undoCommandJob(
  sides: HistoryChange,
  command: ParsedUndoCommand,
  context: CliRunContext,
): Promise<number> {
  const [first] = sides;
  const id = getUndoId(first);
  const name = `${first.job ?? first.kind} ${id}`;
  const pending = listPendingSides(sides);
  if (pending.length === 0) return reportAlreadyUndone(sides, name, command, context);
  for (const { archive } of pending)
    if (archive?.isLost === true)
      throw new UsageError('FileFailed', storedFileMessages.archiveGone({ id, file: archive.file }));

  const hooks = createProcessHooks();
  const stop = new AbortController();
  const journal = openJournal(context);
  const undo: JobUndo = {
    command,
    deps: context.deps,
    hooks,
    stop,
    name,
    title: first.kind === 'undo' ? `redo what ${id} undid` : `undo ${name}`,
    jobId: sides.length > 1 ? createRandomId(cryptoRandomGenerator) : undefined,
    journal,
    writer: new ChangeWriter({ journal, tools, clock: nodeJsClock, tasks: new TaskManager() }),
    connections: new SideConnections(command, {
      ...context.deps,
      env: context.env,
      terminal: hooks.terminal,
      signal: stop.signal,
    }),
    undoIds: [],
  };
  try {
    return await undoSides(undo, pending);
  } catch (error) {
    return reportRefusal(undo, error);
  } finally {
    await undo.connections.close();
    printRedoCommand(undo);
  }
}

/** The undos of jobs have their own store, so that they and small edits never push each other out. */
function openJournal({ deps: { dataDirectory, logger, stderr } }: CliRunContext): UndoJournal {
  return openCommandLineJournal(dataDirectory, {
    logger,
    origin: 'command',
    store: JOB_UNDO_HISTORY_FOLDER,
    onEvicted: ({ text }) => stderr(`zooscope: ${text}\n`),
    async chooseHome() {
      const { directory, warning } = await chooseWritableDirectory(dataDirectory, JOB_UNDO_HISTORY_FOLDER);
      if (warning !== undefined) stderr(`zooscope: warning: ${warning}\n`);
      return directory;
    },
  });
}

async function undoSides(undo: JobUndo, pending: readonly HistoryOperation[]): Promise<number> {
  const open = (side: HistoryOperation) => undo.connections.open(side, side.path, undo.command.dryRun === true);
  if (undo.command.confirmTarget === true) {
    const targets: (EnsembleTarget | undefined)[] = [];
    for (const side of pending) targets.push((await open(side)).target);
    assertSidesDiffer(pending[0]?.route, targets);
  }

  for (const [at, side] of pending.entries()) {
    const exitCode = await new SideUndo(undo, side, pending[at - 1], await open(side)).run();
    // The copy that a move has made stays unless its source is restored in full.
    if (exitCode !== 0) return exitCode;
  }
  return 0;
}

function reportRefusal({ command, deps }: JobUndo, error: unknown): number {
  if (!(error instanceof UsageError) || error.code === 'AlreadyRunning') throw error;
  const failure = { code: error.code, message: error.message };
  deps.reportError(error, { type: 'end', state: 'refused', resumable: false, failure });
  const isPredicted = command.dryRun === true && error.code === 'NotConfirmed';
  return error.code === 'OnlyCopy' || isPredicted ? EXIT_TRANSFER_INCOMPLETE : EXIT_USAGE;
}

/** Each side of a move's undo reports its own ID. A script may run both, of which the first has done all the work. */
function reportAlreadyUndone(sides: HistoryChange, name: string, { json }: ParsedUndoCommand, { deps }: CliRunContext) {
  const message = `the ${name} has already been undone`;
  if (sides.length === 1 || sides[0].kind !== 'undo') throw new UsageError('BadOptions', message);

  deps.stderr(`zooscope: ${message}\n`);
  if (json === true) deps.stdout(toJsonOutputLine({ type: 'end', state: 'done', resumable: false }));
  return 0;
}

/** The history lists a move's undo under the ID of its last side, which a redo reverts first. */
function printRedoCommand({ undoIds, command, deps }: JobUndo): void {
  const undoId = undoIds.at(-1);
  if (undoId === undefined || command.json === true) return;

  const credentials = command.auth.length > 0 ? ' with the same credentials' : '';
  deps.stdout(`  to undo this, run${credentials}:\n    zooscope undo ${undoId}\n`);
}
