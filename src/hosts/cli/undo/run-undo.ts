/** Runs `zooscope undo`. It finds the change, and leaves the writes to the console's `undo` or to `import`. */

import type { HistoryOperation } from '#app/history/contract/history.ts';
import { toJsonOutputLine } from '#app/shared/cli/json.ts';
import { createClientCommandDeps, type CliRunContext } from '#app/shared/cli/run-context.ts';
import { formatTextTable } from '#app/shared/cli/table.ts';
import { EXIT_USAGE } from '#app/shared/node/exit-codes.ts';
import { formatCount } from '#core/base/units.ts';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import { getUndoId, openCommandLineJournal } from '#features/console/cli/journal.ts';
import { consoleCli } from '#features/console/cli/register.ts';
import { findArchivedJob, listArchivedJobs, type ArchivedJob } from '#features/transfer/cli/undo-records.ts';
import { findSubstituteDirectory } from '#platform/files/writable-directory.ts';
import { formatLocalDateTime } from '#platform/runtime/local-time.ts';
import { parseRecorded, toCounterFlags, toFlags } from './recorded-command.ts';
import type { ParsedUndoCommand } from './parsed-command.ts';
import { undoArchivedJob } from './undo-archived-job.ts';

const MAX_LISTED = 20;

export async function runUndo(command: ParsedUndoCommand, context: CliRunContext): Promise<number> {
  const { id } = command;
  const { dataDirectory, logger, reportError } = context.deps;
  const substitute = await findSubstituteDirectory(dataDirectory);
  const homes = substitute === null ? [dataDirectory] : [substitute, dataDirectory];
  const listOperations = (home: string) => openCommandLineJournal(home, { logger }).operations();

  if (id === undefined) {
    const [jobs, operations] = await Promise.all([
      Promise.all(homes.map(listArchivedJobs)),
      Promise.all(homes.map(listOperations)),
    ]);
    return printChanges(jobs.flat(), operations.flat(), command, context);
  }

  let operation: HistoryOperation | undefined;
  for (const home of homes) {
    const job = await findArchivedJob(home, id);
    if (job !== undefined) return undoArchivedJob(job, homes, command, context);
    operation ??= (await listOperations(home)).find((each) => getUndoId(each) === id);
    if (operation?.connectArguments !== undefined)
      return undoOperation(id, home, operation.connectArguments, command, context);
  }

  const message =
    operation === undefined
      ? `no recorded change has the ID '${id}'. Run "zooscope undo" to list the changes`
      : `${id} was recorded without its connection options. Run "undo ${id}" in "zooscope sh" on ${operation.ensemble}`;
  reportError({ code: 'UnknownOperation', message });
  return EXIT_USAGE;
}

function printChanges(
  jobs: readonly ArchivedJob[],
  operations: readonly HistoryOperation[],
  { json }: ParsedUndoCommand,
  { deps: { stdout, stderr } }: CliRunContext,
): number {
  const changes = [
    ...jobs.flatMap(({ id, record, file }) => (file === null ? [] : { ...record, id, archive: file })),
    ...operations.map((each) => ({
      ...each,
      id: getUndoId(each),
      kind: getCommandName(each),
      state: each.state === 'kept' ? 'unfinished' : each.state,
      archive: undefined,
      isPartial: undefined,
      together: undefined,
    })),
  ].sort((a, b) => b.atMs - a.atMs);

  if (json === true) {
    for (const { id, atMs, kind, state, ensemble, path, archive, isPartial, together } of changes)
      stdout(toJsonOutputLine({ id, atMs, kind, state, ensemble, path, archive, isPartial, together }));
    return 0;
  }

  const listed = mergeHalves(changes);
  const rows = listed
    .slice(0, MAX_LISTED)
    .map(({ id, atMs, kind, state, ensemble, path, isPartial }) => [
      id,
      formatLocalDateTime(atMs),
      kind,
      isPartial ? `${state} (partial archive)` : state,
      ensemble,
      escapeForDisplay(path),
    ]);
  if (rows.length === 0) stderr('zooscope: no command has recorded a change\n');
  else stdout(formatTextTable(['ID', 'TIME', 'COMMAND', 'STATE', 'ENSEMBLE', 'PATH'], rows));
  if (listed.length > rows.length) stderr(`and ${formatCount(listed.length - rows.length)} more (--json lists all)\n`);
  return 0;
}

function getCommandName({ kind, job }: HistoryOperation): string {
  if (kind === 'setData') return 'set';
  return job === 'move' ? job : kind;
}

interface ListedChange {
  readonly id: string;
  readonly state: string;
  readonly together?: readonly string[] | undefined;
}

/** Shows the halves of a move's undo as one change, because one ID undoes them all. */
function mergeHalves<Change extends ListedChange>(changes: readonly Change[]): Change[] {
  const states = new Map(changes.map(({ id, state }) => [id, state]));
  return changes.flatMap((change) => {
    const ids = change.together?.filter((id) => states.has(id)) ?? [change.id];
    if (ids[0] !== change.id) return [];

    const hasOneState = ids.every((id) => states.get(id) === change.state);
    return [hasOneState ? change : { ...change, state: 'partly' }];
  });
}

async function undoOperation(
  id: string,
  journalDirectory: string,
  connectArguments: readonly string[],
  command: ParsedUndoCommand,
  context: CliRunContext,
): Promise<number> {
  const { overwrite, partial, confirmTarget, acceptAcl, auth } = command;
  const sh = parseRecorded(consoleCli, ['sh', ...connectArguments], command, context.env);
  const flags = toFlags({
    '--overwrite': overwrite,
    '--partial': partial,
    '--confirm-target': confirmTarget,
    '--accept-acl': acceptAcl,
    ...toCounterFlags(command),
  });
  const { runShCommand } = await import('#features/console/cli/run-sh.ts');
  return runShCommand({
    ...createClientCommandDeps(context),
    version: context.files.version,
    journalDirectory,
    command: {
      ...sh,
      kind: 'basic',
      at: { ...sh.at, auth, juteMaxBuffer: command.juteMaxbuffer },
      words: ['undo', ...flags, id],
    },
  });
}
