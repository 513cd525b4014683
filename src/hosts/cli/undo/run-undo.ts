/** Runs `zooscope undo`. It finds the change, and leaves the writes to the console's `undo` or to `import`. */

import { findChange } from '#app/history/core/changes.ts';
import { createArchivedChanges } from '#app/history/node/archive-records.ts';
import { createHistoryLocks, listHistoryHomes } from '#app/history/node/history-folders.ts';
import { createRunningError } from '#app/history/service/journal.ts';
import { listHistory } from '#app/history/service/list-history.ts';
import type { HistoryLock } from '#app/shared/service/ports.ts';
import type { CliRunContext } from '#app/shared/cli/run-context.ts';
import { EXIT_USAGE } from '#app/shared/node/exit-codes.ts';
import { openCommandLineJournal } from '#features/console/cli/journal.ts';
import { findArchivedJob, type ArchivedJob } from '#features/transfer/cli/undo-records.ts';
import { printChanges, printChangesAsJson } from './list-changes.ts';
import type { ParsedUndoCommand } from './parsed-command.ts';
import { undoArchivedJob } from './undo-archived-job.ts';
import { undoJournalChange } from './undo-journal-change.ts';

export async function runUndo(command: ParsedUndoCommand, context: CliRunContext): Promise<number> {
  const { id } = command;
  const { dataDirectory, logger, reportError, stderr } = context.deps;
  const homes = await listHistoryHomes(dataDirectory);
  if (id !== undefined) {
    for (const home of homes) {
      const job = await findArchivedJob(home, id);
      if (job !== undefined) return withJobLocked(job, () => undoArchivedJob(job, homes, command, context));
    }
  }

  // A change in the substitute must be found even if the data directory cannot be read.
  const home = (id === undefined ? undefined : homes[0]) ?? dataDirectory;
  const journal = openCommandLineJournal(dataDirectory, { logger, chooseHome: () => Promise.resolve(home) });
  const operations = await listHistory(journal, id === undefined ? createArchivedChanges(dataDirectory) : undefined);
  const change = id === undefined ? undefined : findChange(operations, id);
  if (change !== undefined) return undoJournalChange(change, await journal.listRunning(), command, context);

  if (id === undefined) {
    for (const { message } of journal.problems) stderr(`zooscope: warning: the history is incomplete: ${message}\n`);
    (command.json === true ? printChangesAsJson : printChanges)(operations, context);
    return 0;
  }

  const [problem] = journal.problems;
  if (problem !== undefined) throw problem;
  const message = `no recorded change has the ID '${id}'. Run "zooscope undo" to list the changes`;
  reportError({ code: 'UnknownOperation', message });
  return EXIT_USAGE;
}

/** Keeps other processes from undoing or clearing the job. */
async function withJobLocked({ id, home, record }: ArchivedJob, undo: () => Promise<number>): Promise<number> {
  const locks: HistoryLock[] = [];
  try {
    for (const operationId of record.together ?? [id]) {
      const lock = await createHistoryLocks(home).acquire(operationId);
      if (lock === null) throw createRunningError({ operationId: id });
      locks.push(lock);
    }
    return await undo();
  } finally {
    for (const lock of locks) await lock.release();
  }
}
