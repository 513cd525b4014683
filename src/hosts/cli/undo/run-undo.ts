/** Runs `zooscope undo`. It finds the change, and chooses the output that belongs to the command that made it. */

import { getUndoId } from '#app/history/contract/history.ts';
import { listHistoryHomes } from '#app/history/node/history-folders.ts';
import { createRunningError } from '#app/history/service/journal.ts';
import type { CliRunContext } from '#app/shared/cli/run-context.ts';
import { EXIT_USAGE } from '#app/shared/node/exit-codes.ts';
import { UsageError } from '#core/model/errors.ts';
import { openCommandLineJournal } from '#features/console/cli/journal.ts';
import { printChanges, printChangesAsJson } from './list-changes.ts';
import type { ParsedUndoCommand } from './parsed-command.ts';

export async function runUndo(command: ParsedUndoCommand, context: CliRunContext): Promise<number> {
  const { id } = command;
  if (id === undefined) return listChanges(command, context);

  // A change in the substitute must be found even if the data directory cannot be read.
  const { dataDirectory, logger, reportError } = context.deps;
  const [home = dataDirectory] = await listHistoryHomes(dataDirectory);
  const journal = openCommandLineJournal(dataDirectory, { logger, chooseHome: () => Promise.resolve(home) });
  const change = await journal.findChange(id);
  if (change === undefined) {
    const [problem] = journal.problems;
    if (problem !== undefined) throw problem;
    const message = `no recorded change has the ID '${id}'. Run "zooscope undo" to list the changes`;
    reportError({ code: 'UnknownOperation', message });
    return EXIT_USAGE;
  }

  // The lock of an archive is tested when its undo begins, so that no journal need be read for it.
  const running = change[0].archive === undefined ? await journal.listRunning() : new Set();
  if (change.some((side) => running.has(getUndoId(side)))) throw createRunningError(change[0]);

  if (change[0].jobSide !== undefined)
    return (await import('./undo-command-job.ts')).undoCommandJob(change, command, context);

  const { undoJournalChange } = await import('./undo-journal-change.ts');
  return undoJournalChange(change, command, context).catch((error: unknown) => {
    if (!(error instanceof UsageError) || error.code !== 'OtherEnsemble') throw error;
    reportError(error);
    return EXIT_USAGE;
  });
}

async function listChanges({ json }: ParsedUndoCommand, context: CliRunContext): Promise<number> {
  const { dataDirectory, logger, stderr } = context.deps;
  const journal = openCommandLineJournal(dataDirectory, { logger });
  const operations = await journal.listAll();
  for (const { message } of journal.problems) stderr(`zooscope: warning: the history is incomplete: ${message}\n`);
  (json === true ? printChangesAsJson : printChanges)(operations, context);
  return 0;
}
