/** Runs `zooscope undo`. It finds the change, and leaves the writes to the console's `undo` or to `import`. */

import type { HistoryOperation } from '#app/history/contract/history.ts';
import type { AuthArgument } from '#app/shared/cli/arguments.ts';
import { toJsonOutputLine } from '#app/shared/cli/json.ts';
import type { CommandSyntax, ParsedCommand } from '#app/shared/cli/registration.ts';
import { createClientCommandDeps, type CliRunContext, type EnvironmentVariables } from '#app/shared/cli/run-context.ts';
import { formatTextTable } from '#app/shared/cli/table.ts';
import { EXIT_USAGE } from '#app/shared/node/exit-codes.ts';
import { formatCount } from '#core/base/units.ts';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import { UsageError } from '#core/model/errors.ts';
import { getUndoId, openCommandLineJournal } from '#features/console/cli/journal.ts';
import { consoleCli } from '#features/console/cli/register.ts';
import { transferCli } from '#features/transfer/cli/register.ts';
import { findArchivedJob, listArchivedJobs, trackUndo, type ArchivedJob } from '#features/transfer/cli/undo-records.ts';
import { findSubstituteDirectory } from '#platform/files/writable-directory.ts';
import { formatLocalDateTime } from '#platform/runtime/local-time.ts';
import { parseCommandLineArguments } from '../program.ts';

export type UndoFlags = Readonly<
  Partial<Record<'dryRun' | 'yes' | 'json' | 'overwrite' | 'partial' | 'confirmTarget' | 'acceptAcl', boolean>>
>;

export interface ParsedUndoCommand extends UndoFlags {
  readonly kind: 'undo';
  readonly id: string | undefined;
  readonly auth: readonly AuthArgument[];
  /** In milliseconds. */
  readonly timeout?: number;
}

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
    if (job !== undefined) return undoJob(job, command, context);
    operation ??= (await listOperations(home)).find((each) => getUndoId(each) === id);
    if (operation?.connectArguments !== undefined)
      return undoOperation(id, home, operation.connectArguments, command, context);
  }
  const message =
    operation === undefined
      ? `no recorded change has the ID '${id}'. Run "zooscope undo" to list the changes`
      : `an older release recorded ${id} without its connection options. Run "undo ${id}" in "zooscope sh" on ${operation.ensemble}`;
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
      kind: each.kind === 'setData' ? 'set' : (each.job ?? each.kind),
      state: each.state === 'kept' ? 'unfinished' : each.state,
      archive: undefined,
      isPartial: undefined,
    })),
  ].sort((a, b) => b.atMs - a.atMs);
  if (json === true) {
    for (const { id, atMs, kind, state, ensemble, path, archive, isPartial } of changes)
      stdout(toJsonOutputLine({ id, atMs, kind, state, ensemble, path, archive, isPartial }));
    return 0;
  }
  const rows = changes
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
  if (changes.length > rows.length)
    stderr(`and ${formatCount(changes.length - rows.length)} more (--json lists all)\n`);
  return 0;
}

const toFlags = (flags: Readonly<Record<string, boolean | undefined>>): string[] =>
  Object.keys(flags).filter((flag) => flags[flag]);

/** Parses a recorded command line, together with the options that both kinds of undo take. */
function parseRecorded<Parsed extends ParsedCommand>(
  syntax: CommandSyntax<Parsed>,
  recorded: readonly string[],
  { dryRun, yes, json, timeout }: ParsedUndoCommand,
  env: EnvironmentVariables,
): Parsed {
  const argv = [
    ...recorded,
    ...toFlags({ '--dry-run': dryRun, '--yes': yes, '--json': json }),
    ...(timeout === undefined ? [] : ['--timeout', `${timeout}ms`]),
  ];
  // The file has been read already, and may be a pipe.
  const rest = { ...env, ZOOSCOPE_AUTH: undefined, ZOOSCOPE_AUTH_FILE: undefined };
  const parsed = parseCommandLineArguments([{ ...syntax, names: argv.slice(0, 1) }], argv, '', rest);
  if (parsed !== undefined && !('err' in parsed)) return parsed;
  throw new UsageError(
    'BadOptions',
    `cannot use the recorded options: ${parsed?.err.replace('zooscope: ', '').trim()}`,
  );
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
  });
  const { runShCommand } = await import('#features/console/cli/run-sh.ts');
  return runShCommand({
    ...createClientCommandDeps(context),
    version: context.files.version,
    journalDirectory,
    command: { ...sh, kind: 'basic', at: { ...sh.at, auth }, words: ['undo', ...flags, id] },
  });
}

/** The source of a move is the target of its undo. It must get its own credentials, and never those of the other side. */
const swapSides = (env: EnvironmentVariables): EnvironmentVariables =>
  Object.fromEntries(
    Object.entries(env).map(([name, value]) => [
      name.replace(/(?<=^ZOOSCOPE_\w+_)(?:FROM|TO)(?=(?:_FILE)?$)/, (side) => (side === 'TO' ? 'FROM' : 'TO')),
      value,
    ]),
  );

function undoJob(job: ArchivedJob, command: ParsedUndoCommand, context: CliRunContext): Promise<number> {
  const { id, home, record, file } = job;
  const name = `${record.kind} ${id}`;
  if (record.state === 'undone') throw new UsageError('BadOptions', `the ${name} has already been undone`);
  if (file === null)
    throw new UsageError(
      'FileFailed',
      `cannot undo the ${name}, because ${record.archive} has been deleted or replaced`,
    );
  const hasOtherSteps = record.steps.length > 1;
  const undoIds: string[] = [];
  const undoing = trackUndo(job, async ({ fingerprint, begin, onRecorded }) => {
    for (const [step, { side, connect, path, options, network }] of record.steps.entries()) {
      const redoId = record.redoneBy?.[step];
      const redo = redoId === undefined ? undefined : await findArchivedJob(home, redoId);
      const env = side === 'FROM' ? swapSides(context.env) : context.env;
      if (redo !== undefined && redo.record.state !== 'undone') {
        const exitCode = await undoJob(redo, command, { ...context, env });
        if (exitCode !== 0) return exitCode;
        if (record.wasPartlyUndone !== true) continue;
      }
      // This replaces the recorded policy, which is `skip` for a filtered deletion.
      const policy = `--policy=${command.overwrite === true ? 'overwrite' : 'unchanged'}`;
      const flags = toFlags({ '--restart': true, [policy]: true, '--accept-acl': command.acceptAcl });
      const parsed = parseRecorded(
        transferCli,
        ['import', file, ...connect, escapeForDisplay(path), ...options, ...flags],
        command,
        env,
      );
      const undoes = {
        name,
        network,
        begin,
        isPartial: record.isPartial,
        id,
        step,
        hasOtherSteps,
        onRecorded(undoId: string | undefined): void {
          if (hasOtherSteps && undoId !== undefined) undoIds.unshift(undoId);
          onRecorded(undoId);
        },
        fingerprint: record.kind === 'delete' ? fingerprint : undefined,
      };
      const settings = { ...parsed.settings, auth: command.auth };
      const exitCode = await transferCli.run({ ...parsed, settings, undoes }, { ...context, env });
      // The copy that a move has made stays unless its source is restored in full.
      if (exitCode !== 0) return exitCode;
    }
    return 0;
  });
  return undoing.finally(() => {
    if (undoIds.length === 0 || command.json === true) return;
    const commands = undoIds.map((undoId) => `    zooscope undo ${undoId}\n`).join('');
    context.deps.stdout(`  to undo this, run${undoIds.length > 1 ? ' both, in this order' : ''}:\n${commands}`);
  });
}
