/** Implements `--archive`: the checks of its file, and the commands that restore from that file. */

import { lstat } from 'node:fs/promises';
import { formatAccessOptions, formatConnectArgument } from '#app/connections/cli/access/access-options.ts';
import { quoteFileArgument, quoteZnodePath } from '#app/shared/cli/shell-quoting.ts';
import { UsageError } from '#core/model/errors.ts';
import type { JobResult } from '#core/transfer/api.ts';
import { MOVE_ARCHIVE_SUBTREES } from '#core/transfer/format/layout.ts';
import type { ExportOutput } from '#core/transfer/ports.ts';
import { createFileExportOutput, getPartialExportPath } from '#platform/transfer/export-output.ts';
import { selectExportCompression } from './arguments.ts';
import type { EnsembleSubtreeArgument, TransferCommand, TransferOperationAndOperands } from './parsed-command.ts';

export interface ArchiveSummary {
  /** An undo is recorded in the journal, so it has neither `file` nor `restore`. */
  readonly file?: string;
  /** The commands that revert the job, in order. They never contain credentials. */
  readonly restore?: readonly string[];
  /** What the user must check between those commands, which lack the checks of `zooscope undo`. */
  readonly restoreWarning?: string;
  /** Whether the job used credentials that the commands need too. */
  readonly needsAuth: boolean;
  /** The argument of `zooscope undo`. It is absent if the job could not be recorded. */
  readonly undoId?: string;
  /** Set if the archive lacks some of the job's changes. */
  readonly isPartial?: true;
}

const MOVE_RESTORE_WARNING =
  'the second command deletes the copy without checking the source. Run it only if the source is complete again';

export function getArchiveFile(task: TransferOperationAndOperands): string | null {
  if (task.verb === 'export' || task.verb === 'diff') return null;
  return task.archive ?? (task.verb === 'delete' ? task.where?.archive : null) ?? null;
}

export const createArchiveOutput = (file: string): ExportOutput =>
  createFileExportOutput({ file, compression: selectExportCompression(file), overwrite: false });

const readStats = (path: string) => lstat(path).catch(() => null);

/**
 * Protects the archive of an earlier command, finished or not, because it may hold the only copy of its znodes.
 *
 * @throws UsageError FileExists
 */
export async function assertArchiveIsNew(file: string): Promise<void> {
  if ((await readStats(file)) !== null)
    throw new UsageError('FileExists', `the archive ${file} already exists. Use another file name`);
  const partial = getPartialExportPath(file);
  if (((await readStats(partial))?.size ?? 0) > 0)
    throw new UsageError(
      'FileExists',
      `${partial} may hold znodes that an interrupted run has deleted or overwritten. Continue that run with --resume, or use another file name`,
    );
}

/** An import that reverts a job, or one side of a move. */
export interface RestoreStep {
  readonly side: 'FROM' | 'TO';
  /** The connection string, unless an option replaces it. */
  readonly connect: string[];
  readonly path: string;
  readonly options: string[];
}

/** After a crash or a failed write, for example to a full disk, the file has no trailer. */
export const mayLackTrailer = ({ hasPartialArchive }: TransferCommand, result: JobResult | undefined): boolean =>
  result === undefined || hasPartialArchive === true || result.failure?.code === 'FileFailed';

export function listRestoreSteps(command: TransferCommand, result?: JobResult): RestoreStep[] {
  const { task, settings, hasPartialArchive: isPartial } = command;
  const { accessFrom, accessTo, juteMaxBuffer } = settings;
  const toStep = (
    { connect, path }: EnsembleSubtreeArgument,
    side: RestoreStep['side'],
    flags: string,
  ): RestoreStep => {
    const access = side === 'FROM' ? accessFrom : accessTo;
    const options = [
      ...flags.split(' '),
      ...(mayLackTrailer(command, result) ? ['--allow-edited'] : []),
      ...(juteMaxBuffer === null ? [] : ['--jute-maxbuffer', `${juteMaxBuffer}`]),
      ...formatAccessOptions(access),
    ];
    return { side, connect: formatConnectArgument(connect, access), path, options };
  };
  const revert = '--policy unchanged --remove-extra';
  if (task.verb === 'move')
    return [
      toStep(task.from, 'FROM', `--subpath /${MOVE_ARCHIVE_SUBTREES.from} --policy unchanged`),
      // The destination has the only copy of the znodes that a partial archive lacks.
      ...(isPartial ? [] : [toStep(task.to, 'TO', `--subpath /${MOVE_ARCHIVE_SUBTREES.to} ${revert}`)]),
    ];
  if (task.verb === 'delete')
    return [toStep(task.at, 'TO', task.where === undefined ? '--policy unchanged' : '--policy skip')];
  return 'to' in task
    ? [toStep(task.to, 'TO', result?.deletedParents === undefined ? revert : `${revert} --parents`)]
    : [];
}

/** Returns null if the job has left no archive. */
export async function summarizeArchive(command: TransferCommand, result: JobResult): Promise<ArchiveSummary | null> {
  const { task, settings } = command;
  const name = getArchiveFile(task);
  if (name === null || settings.dryRun) return null;
  const file = result.state === 'done' ? name : getPartialExportPath(name);
  if (result.state !== 'done' && (await readStats(file)) === null) return null;
  const restore = listRestoreSteps(command, result).map((step) => formatImportCommand(file, step));
  const { auth, authFrom, authTo } = settings;
  const needsAuth = auth.length + authTo.length + (task.verb === 'move' ? authFrom.length : 0) > 0;
  const warning = task.verb === 'move' && restore.length > 1 && { restoreWarning: MOVE_RESTORE_WARNING };
  return { file, restore, ...warning, needsAuth, ...(command.hasPartialArchive && { isPartial: true }) };
}

const formatImportCommand = (file: string, { connect, path, options }: Omit<RestoreStep, 'side'>): string =>
  [
    'zooscope import',
    quoteFileArgument(file),
    ...connect.map(quoteValue),
    quoteZnodePath(path),
    ...options.map(quoteValue),
  ].join(' ');

const quoteValue = (text: string): string => (/^[\w.:/-]+$/.test(text) ? text : quoteFileArgument(text));
