/** Converts a parsed transfer command to the input of the job engine: sessions, files and options. */

import { createReadStream } from 'node:fs';
import { stat } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { Readable } from 'node:stream';
import { UsageError } from '#core/model/errors.ts';
import type { ConsistencyMode } from '#core/model/export-consistency.ts';
import { listAcceptedHazards, type AcceptingOption, type HazardKind } from '#core/model/hazards.ts';
import { Trash } from '#platform/files/trash.ts';
import { wrapOutputWithDraft } from '#platform/transfer/draft-output.ts';
import { createFolderExportOutput, rejectNonEmptyFolder } from '#platform/transfer/folder-output.ts';
import { createFileExportInput } from '#platform/transfer/export-input.ts';
import { createFileExportOutput } from '#platform/transfer/export-output.ts';
import {
  createPipedExportInput,
  STANDARD_STREAM_ARGUMENT,
  createStreamExportOutput,
} from '#platform/transfer/standard-streams.ts';
import { pickExclusionOptions, pickWriteOptions } from '#core/transfer/options.ts';
import { wrapOutputToIgnorePartialExport } from '#core/transfer/restart-export.ts';
import type { ExportFileSubtreeRef, JobOptions, LiveSubtreeRef, SubtreeRef, JobSpec } from '#core/transfer/api.ts';
import type { OpenDataDirDeps } from '../../data-dir/cli/open-data-dir.ts';
import { checkPipedInput, detectWindowsPipeShell } from '#app/shared/cli/windows-pipes.ts';
import type { DataDirTransferSource } from './read-data-dir-side.ts';
import type {
  ExportFileArgument,
  EnsembleSubtreeArgument,
  MirrorTask,
  SubtreeOrExportFileArgument,
  TransferCommand,
  TransferOperationAndOperands,
} from './parsed-command.ts';
import type { ExportInput, ExportOutput } from '#core/transfer/ports.ts';
import type { RedactionRules } from '#core/transfer/redaction/rules.ts';
import { createWriteArchiveOutput } from './automatic-archive.ts';
import { isSavingUndecided } from './saving-choice.ts';
import { createMatchDeletionSpec } from './filtered-delete.ts';
import { readNodeKindsFromDataDir } from './node-kinds-from-data-dir.ts';
import type { TransferSourceAndTarget } from './transfer-sides.ts';

/** Converts the command-line settings to the options that apply to every kind of job. */
export function toTransferJobOptions(command: TransferCommand): JobOptions {
  const { task, settings } = command;
  const { dryRun, ephemerals, acl, inheritAcl, rate } = settings;
  return {
    dryRun,
    ephemerals,
    acl,
    nodesPerSecondMax: rate,
    ...(settings.keepsUsedCounters && { keepsUsedCounters: true }),
    // A dry run has no automatic archive.
    ...(dryRun && !settings.noArchive && { isUndoable: true }),
    ...(command.isTargetReadOnly && { isTargetReadOnly: true }),
    accepts: listCommandAcceptances(command),
    ...((task.verb === 'import' || task.verb === 'copy') && toMirrorOptions(task, dryRun)),
    ...(task.verb !== 'move' && task.verb !== 'delete' && pickExclusionOptions(task)),
    ...(acl || inheritAcl ? {} : { openAcl: true }),
  };
}

function toMirrorOptions({ newAcl, savePlan }: MirrorTask, dryRun: boolean): Partial<JobOptions> {
  if (savePlan !== undefined) return { newAcl, plannedLogin: 'other' };
  return { newAcl, plannedLogin: dryRun ? 'unknown' : 'same', plansFirst: true };
}

/** Returns the hazards that the command's options accept. */
export function listCommandAcceptances(command: TransferCommand): HazardKind[] {
  const { task, settings } = command;
  const options: AcceptingOption[] = [...(settings.hazardOptions ?? [])];
  if ('yes' in task && task.yes === true) options.push('--yes');
  if ('skipIgnored' in task && task.skipIgnored === false) options.push('--no-skip-ignored');
  if (!isSavingUndecided(command)) options.push('--save-large');
  return listAcceptedHazards(options);
}

/**
 * Opens the sources and targets of a CLI command, and returns the specification of its transfer job.
 *
 * @param isResuming Whether an interrupted run is being resumed. If so, the job continues the partial export file
 *   instead of discarding it.
 */
export async function prepareTransferJobSpec(
  sides: TransferSourceAndTarget,
  isResuming: boolean,
  deps: OpenDataDirDeps & { readonly dataDirectory: string },
): Promise<JobSpec> {
  const { task, settings } = sides.command;
  const { readDataDirSide, openSource, openTarget } = await createLiveSideOpeners(sides, deps);
  const openSide = (
    side: SubtreeOrExportFileArgument,
    openLive: (side: EnsembleSubtreeArgument) => Promise<LiveSubtreeRef>,
  ): Promise<SubtreeRef> => (side.kind === 'file' ? openFileSide(side) : openLive(side));
  const archive = createWriteArchiveOutput(sides.command, deps.stderr);
  switch (task.verb) {
    case 'export': {
      const output = await createExportOutput(task, settings.dryRun, new Trash(deps.dataDirectory));
      return {
        kind: 'export',
        from: await openSource(task.from),
        to: isResuming ? output : wrapOutputToIgnorePartialExport(output),
        format: task.format,
        redaction: task.redact && (await loadRedactionRules(deps.dataDirectory)),
        consistency: toConsistencyMode(task.consistent),
      };
    }
    case 'import':
    case 'copy': {
      const past = task.verb === 'copy' ? await readDataDirSide(task.from) : null;
      return {
        kind: 'write',
        from: past?.side ?? (await openSide(task.from, openSource)),
        to: await openTarget(task.to),
        only: past?.only ?? null,
        undoesSession: task.verb === 'copy' && task.from.past?.undoSession !== undefined,
        ...pickWriteOptions(task),
        ...(await loadValueOptions(task, sides.command, deps.dataDirectory)),
        archive,
      };
    }
    case 'move':
      return {
        kind: 'move',
        from: await openSource(task.from),
        to: await openTarget(task.to),
        policy: task.policy,
        keepCounters: task.keepCounters,
        archive,
      };
    case 'delete':
      return task.where === undefined
        ? {
            kind: 'delete',
            at: await openTarget(task.at),
            isLeaf: task.isLeaf,
            archive,
          }
        : createMatchDeletionSpec(await openTarget(task.at), task.where, {
            archive: archive ?? null,
            dataDirectory: deps.dataDirectory,
          });
    case 'diff':
      return {
        kind: 'compare',
        a: await openSide(task.a, openSource),
        b: await openSide(task.b, openTarget),
        counters: task.counters,
        compareValues: await loadValueComparer(task, deps.dataDirectory),
      };
  }
}

async function loadValueComparer(task: Extract<TransferOperationAndOperands, { verb: 'diff' }>, dataDirectory: string) {
  if (task.patch === undefined && task.ignoredFields === undefined) return undefined;
  return (await import('./patch-comparer.ts')).loadPatchComparer(task, dataDirectory);
}

async function loadValueOptions(task: MirrorTask, { savedPlan }: TransferCommand, dataDirectory: string) {
  if (task.patch === undefined && task.ignoredFields === undefined && savedPlan === undefined) return {};
  return (await import('./patch-comparer.ts')).loadWriteValueOptions(task, savedPlan, dataDirectory);
}

async function loadRedactionRules(dataDirectory: string): Promise<RedactionRules> {
  const { loadSecretPathTest } = await import('../../lenses/node/secret-paths.ts');
  return { isSecretZnode: await loadSecretPathTest(dataDirectory) };
}

function toConsistencyMode(consistent: boolean | undefined): ConsistencyMode {
  if (consistent === undefined) return 'try';
  return consistent ? 'require' : 'off';
}

async function createExportOutput(
  task: Extract<TransferOperationAndOperands, { verb: 'export' }>,
  dryRun: boolean,
  trash: Trash,
): Promise<ExportOutput> {
  const { file, compression, overwriteFile, removeExtra = false } = task;
  if (file === STANDARD_STREAM_ARGUMENT) {
    const prefersAscii = detectWindowsPipeShell(process.stdout) !== null;
    const output = { ...createStreamExportOutput(process.stdout, compression), prefersAscii };
    return task.consistent && !task.redact ? wrapOutputWithDraft(output, tmpdir()) : output;
  }
  if (task.format === 'dir') {
    if (dryRun && !overwriteFile) await rejectNonEmptyFolder(file);
    return createFolderExportOutput({
      file,
      overwrite: overwriteFile,
      removeExtra,
      trash,
      isRewritable: task.consistent !== false,
    });
  }
  if (dryRun && !overwriteFile) await rejectExistingFile(file);
  return createFileExportOutput({ file, compression, overwrite: overwriteFile, trash });
}

/**
 * Creates the functions that open the source or the target of a transfer, if it is an ensemble or a server's data
 * directory.
 */
async function createLiveSideOpeners(sides: TransferSourceAndTarget, deps: OpenDataDirDeps) {
  const { task, settings } = sides.command;
  const kinds = settings.dataDir === null ? null : await readNodeKindsFromDataDir(settings.dataDir);
  const readDataDirSide = async (side: EnsembleSubtreeArgument): Promise<DataDirTransferSource | null> =>
    side.past === undefined
      ? null
      : (await import('./read-data-dir-side.ts')).readDataDirAsTransferSource(side, task.verb !== 'diff', deps);
  const openSource = async (side: EnsembleSubtreeArgument): Promise<LiveSubtreeRef> =>
    (await readDataDirSide(side))?.side ?? {
      kind: 'live',
      path: side.path,
      source: await sides.createSource(side, 'FROM'),
      kinds,
    };
  const openTarget = async (side: EnsembleSubtreeArgument): Promise<LiveSubtreeRef> =>
    (await readDataDirSide(side))?.side ?? {
      kind: 'live',
      path: side.path,
      source: await sides.createSource(side, 'TO'),
    };
  return { readDataDirSide, openSource, openTarget };
}

/**
 * Throws if the output file already exists. A dry run never opens that file, so it needs this check to report that the
 * real run would fail.
 */
async function rejectExistingFile(file: string): Promise<void> {
  if ((await stat(file).catch(() => null))?.isFile() !== true) return;
  throw new UsageError('FileExists', `${file} already exists. Use --overwrite-file to overwrite it`);
}

/** A command may run a second job to check the first, but a pipe can be read only once. */
const openedInputs = new WeakMap<ExportFileArgument, ExportInput>();

async function openFileSide(side: ExportFileArgument): Promise<ExportFileSubtreeRef> {
  const { file, part, edited, config } = side;
  const input = openedInputs.get(side) ?? (await openInput(file));
  openedInputs.set(side, input);
  return { kind: 'file', input: { ...input, ...(edited && { edited }), ...(config && { config }) }, below: part };
}

/** Opens an export for reading. The path may be a named pipe, as in `import <(ssh host cat app.jsonl)`. */
async function openInput(file: string): Promise<ExportInput> {
  if (file === STANDARD_STREAM_ARGUMENT)
    return createPipedExportInput(Readable.from(checkPipedInput(process.stdin, 'text')));
  const stats = await stat(file).catch(() => null);
  return stats?.isFIFO() === true || stats?.isCharacterDevice() === true
    ? createPipedExportInput(createReadStream(file))
    : createFileExportInput(file);
}
