/** Undoes a job by importing its archive. A move takes two imports, of which the first restores the originals. */

import { listRecreations } from '#app/history/service/journal-recreations.ts';
import { toJsonOutputLine } from '#app/shared/cli/json.ts';
import type { CliRunContext, EnvironmentVariables } from '#app/shared/cli/run-context.ts';
import { invariant } from '#core/base/invariant.ts';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import { UsageError } from '#core/model/errors.ts';
import { RecreatedZnodes, type RecreationScope } from '#core/transfer/archive/recreated-znodes.ts';
import { openCommandLineJournal } from '#features/console/cli/journal.ts';
import {
  findMoveHalf,
  linkHalves,
  listLinkedHalves,
  markUndoneBy,
  reverseMoveHalf,
} from '#features/transfer/cli/move-halves.ts';
import type { ExportFileArgument, ImportCommand, MoveOriginals } from '#features/transfer/cli/parsed-command.ts';
import type { RecordedStep } from '#features/transfer/cli/recorded-step.ts';
import { transferCli } from '#features/transfer/cli/register.ts';
import { findArchivedJob, trackUndo, type ArchivedJob, type UndoTracker } from '#features/transfer/cli/undo-records.ts';
import { parseRecorded, toCounterFlags, toFlags } from './recorded-command.ts';
import type { ParsedUndoCommand } from './parsed-command.ts';

/** The state that the imports of one `zooscope undo` share. */
interface UndoRun {
  /** The job whose ID the user gave. The IDs of its other half and of its redo may never have been shown. */
  readonly requested: ArchivedJob;
  readonly command: ParsedUndoCommand;
  readonly context: CliRunContext;
  readonly homes: readonly string[];
  /** Whether there are several imports. One undo command is then printed for all of them. */
  readonly hasOtherSteps: boolean;
  /** The IDs that the imports have recorded, last first. That is the order in which they are undone. */
  readonly undoIds: string[];
  /** The archives from which originals have been restored in full. */
  readonly restored: ExportFileArgument[];
}

/** @param homes The folders in which the undo may write its own records. */
export async function undoArchivedJob(
  job: ArchivedJob,
  homes: readonly string[],
  command: ParsedUndoCommand,
  context: CliRunContext,
): Promise<number> {
  const halves = await listLinkedHalves(job);
  const pending = halves.filter(({ record }) => record.state !== 'undone');
  if (pending.length === 0) return reportAlreadyUndone(job, command, context);

  // A job that was redone after an incomplete undo takes an import of each archive.
  const { steps, redoneBy } = job.record;
  const hasOtherSteps = halves.length > 1 || steps.length > 1 || redoneBy !== undefined;
  const run: UndoRun = { requested: job, command, context, homes, hasOtherSteps, undoIds: [], restored: [] };
  try {
    for (const half of pending) {
      const exitCode = await undoJob(run, half);
      if (exitCode !== 0) return exitCode;
      if (half !== job && command.dryRun !== true) await markUndoneBy(half, job.id);
    }
    return 0;
  } finally {
    await printRedoCommand(run);
  }
}

const formatName = ({ id, record }: ArchivedJob): string => `${record.kind} ${id}`;

const formatTitle = (job: ArchivedJob): string =>
  job.record.kind === 'undo' ? `redo what ${job.id} undid` : `undo ${formatName(job)}`;

/** A script may run the ID of each half of a move, of which the first has done all the work. */
function reportAlreadyUndone(job: ArchivedJob, { json }: ParsedUndoCommand, { deps }: CliRunContext): number {
  const { undoneBy } = job.record;
  const message = `the ${formatName(job)} has already been undone`;
  if (undoneBy === undefined) throw new UsageError('BadOptions', message);

  deps.stderr(`zooscope: ${message}, together with ${undoneBy}\n`);
  if (json === true) deps.stdout(toJsonOutputLine({ type: 'end', state: 'done', resumable: false, undoneBy }));
  return 0;
}

async function printRedoCommand({ undoIds, command, context, homes }: UndoRun): Promise<void> {
  const isLinked = undoIds.length > 1 && (await linkHalves(homes, undoIds));
  if (undoIds.length === 0 || command.json === true) return;

  const printedIds = isLinked ? undoIds.slice(0, 1) : undoIds;
  const commands = printedIds.map((undoId) => `    zooscope undo ${undoId}\n`).join('');
  const order = printedIds.length > 1 ? ' these in this order' : '';
  const credentials = command.auth.length > 0 ? ' with the same credentials' : '';
  context.deps.stdout(`  to undo this, run${order}${credentials}:\n${commands}`);
}

function undoJob(run: UndoRun, job: ArchivedJob): Promise<number> {
  const { record, file } = job;
  if (file === null)
    throw new UsageError(
      'FileFailed',
      `cannot undo the ${formatName(job)}, because ${record.archive} has been deleted or replaced`,
    );

  return trackUndo(job, async (tracker) => {
    for (const step of record.steps.keys()) {
      const exitCode = await undoStep(run, { ...job, file }, step, tracker);
      // The copy that a move has made stays unless its source is restored in full.
      if (exitCode !== 0) return exitCode;
    }
    return 0;
  });
}

type AvailableJob = ArchivedJob & { readonly file: string };

/** After a redo, only the archive of that redo knows the new znodes. */
async function undoStep(run: UndoRun, job: AvailableJob, step: number, tracker: UndoTracker): Promise<number> {
  const redoId = job.record.redoneBy?.[step];
  const redo = redoId === undefined ? undefined : await findArchivedJob(job.home, redoId);
  if (redo !== undefined && redo.record.state !== 'undone') {
    const exitCode = await undoJob(run, redo);
    if (exitCode !== 0 || job.record.wasPartlyUndone !== true) return exitCode;
  }

  return importArchive(run, job, step, tracker);
}

async function importArchive(run: UndoRun, job: AvailableJob, step: number, tracker: UndoTracker): Promise<number> {
  const { id, record, file } = job;
  const recorded = record.steps[step];
  invariant(recorded !== undefined, `the ${formatName(job)} has no step ${step}`);

  const half = await findMoveHalf(job, step);
  const env = selectSide(run.context.env, half?.side ?? 'TO');
  const command = parseImport(run, file, recorded, env);
  const undoes = {
    name: formatName(run.requested),
    title: formatTitle(run.requested),
    id,
    step,
    network: recorded.network,
    fingerprint: record.kind === 'delete' ? tracker.fingerprint : undefined,
    isPartial: record.isPartial,
    hasOtherSteps: run.hasOtherSteps,
    isLaterStep: step > 0 || run.undoIds.length > 0,
    moveHalf: half && reverseMoveHalf(half),
    originals: half?.hasCopies === true ? locateOriginals(run, file, half.otherSide) : undefined,
    recreated: findRecreatedZnodes(run, { root: recorded.path, sinceMs: record.atMs }),
    begin: tracker.begin,
    onRecorded(undoId: string | undefined): void {
      if (run.hasOtherSteps && undoId !== undefined) run.undoIds.unshift(undoId);
      tracker.onRecorded(undoId);
    },
  };

  const exitCode = await transferCli.run({ ...command, undoes }, { ...run.context, env });
  if (exitCode === 0 && half?.hasCopies === false) run.restored.push(command.task.from);
  return exitCode;
}

function findRecreatedZnodes({ context: { deps } }: UndoRun, scope: RecreationScope): RecreatedZnodes {
  const { dataDirectory, logger } = deps;
  return new RecreatedZnodes(() => listRecreations(openCommandLineJournal(dataDirectory, { logger }), scope));
}

function locateOriginals(run: UndoRun, file: string, otherSide: RecordedStep): MoveOriginals {
  const env = selectSide(run.context.env, otherSide.side);
  const command = parseImport(run, file, otherSide, env);
  return { command, env, network: otherSide.network, restored: [...run.restored] };
}

function parseImport(
  { command }: UndoRun,
  file: string,
  { connect, path, options }: RecordedStep,
  env: EnvironmentVariables,
): ImportCommand {
  // This replaces the recorded policy, which is `skip` for a filtered deletion.
  const policy = `--policy=${command.overwrite === true ? 'overwrite' : 'unchanged'}`;
  const flags = toFlags({
    '--restart': true,
    [policy]: true,
    '--accept-acl': command.acceptAcl,
    ...toCounterFlags(command),
  });
  const argv = ['import', file, ...connect, escapeForDisplay(path), ...options, ...flags];
  const { task, settings, ...parsed } = parseRecorded(transferCli, argv, command, env);
  invariant(task.verb === 'import', 'the recorded command is not an import');

  const juteMaxBuffer = command.juteMaxbuffer ?? settings.juteMaxBuffer;
  return { ...parsed, task, settings: { ...settings, auth: command.auth, juteMaxBuffer } };
}

/** Matches the side in a name such as `ZOOSCOPE_AUTH_FROM_FILE`. */
const SIDE_IN_VARIABLE = /(?<=^ZOOSCOPE_\w+_)(?:FROM|TO)(?=(?:_FILE)?$)/;

/** The source of a move is the target of an import. It must get its own credentials, and never those of the other side. */
function selectSide(env: EnvironmentVariables, side: RecordedStep['side']): EnvironmentVariables {
  if (side === 'TO') return env;
  const swap = (name: string): string => name.replace(SIDE_IN_VARIABLE, (found) => (found === 'TO' ? 'FROM' : 'TO'));
  return Object.fromEntries(Object.entries(env).map(([name, value]) => [swap(name), value]));
}
