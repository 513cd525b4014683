/** Implements `--archive`: the checks of its file, and the commands that restore from that file. */

import { lstat } from 'node:fs/promises';
import { getServersOption, type ConnectionAccessArguments } from '#app/connections/cli/access/access-options.ts';
import { quoteFileArgument, quoteZnodePath } from '#app/shared/cli/shell-quoting.ts';
import { UsageError } from '#core/model/errors.ts';
import { formatProxyUrl } from '#core/model/proxy-url.ts';
import type { JobResult } from '#core/transfer/api.ts';
import { MOVE_ARCHIVE_SUBTREES } from '#core/transfer/format/layout.ts';
import type { ExportOutput } from '#core/transfer/ports.ts';
import { createFileExportOutput, getPartialExportPath } from '#platform/transfer/export-output.ts';
import { selectExportCompression } from './arguments.ts';
import type { EnsembleSubtreeArgument, TransferCommand, TransferOperationAndOperands } from './parsed-command.ts';

export interface ArchiveSummary {
  readonly file: string;
  /** The commands that revert the job, in order. They never contain credentials. */
  readonly restore: readonly string[];
  /** Whether the job used credentials that the commands need too. */
  readonly needsAuth: boolean;
}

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

/** Returns null if the job has left no archive. */
export async function summarizeArchive(
  { task, settings }: TransferCommand,
  { state, failure, deletedParents }: JobResult,
): Promise<ArchiveSummary | null> {
  const name = getArchiveFile(task);
  if (name === null || settings.dryRun || task.verb === 'export' || task.verb === 'diff') return null;
  const file = state === 'done' ? name : getPartialExportPath(name);
  if (state !== 'done' && (await readStats(file)) === null) return null;
  const { accessFrom, accessTo, requestBytesMax, auth, authFrom, authTo } = settings;
  const format = (at: EnsembleSubtreeArgument, access: ConnectionAccessArguments | undefined, flags: string): string =>
    [
      `zooscope import ${quoteFileArgument(file)}`,
      ...(getServersOption(access) !== null ? [] : [quoteValue(at.connect)]),
      quoteZnodePath(at.path),
      flags,
      // After a failed write, for example to a full disk, the file has no trailer.
      ...(failure?.code === 'FileFailed' ? ['--allow-edited'] : []),
      ...(requestBytesMax === null ? [] : [`--jute-maxbuffer ${requestBytesMax}`]),
      ...formatAccessOptions(access),
    ].join(' ');
  const revert = '--policy unchanged --remove-extra';
  const restore =
    task.verb === 'move'
      ? [
          format(task.from, accessFrom, `--subpath /${MOVE_ARCHIVE_SUBTREES.from} --policy unchanged`),
          format(task.to, accessTo, `--subpath /${MOVE_ARCHIVE_SUBTREES.to} ${revert}`),
        ]
      : task.verb === 'delete'
        ? [format(task.at, accessTo, task.where === undefined ? '--policy unchanged' : '--policy skip')]
        : [format(task.to, accessTo, deletedParents === undefined ? revert : `${revert} --parents`)];
  return { file, restore, needsAuth: auth.length + authTo.length + (task.verb === 'move' ? authFrom.length : 0) > 0 };
}

const quoteValue = (text: string): string => (/^[\w.:/-]+$/.test(text) ? text : quoteFileArgument(text));

/** Without these options, the same connection string could lead to another ensemble. */
function formatAccessOptions(access: ConnectionAccessArguments | undefined): string[] {
  if (access === undefined) return [];
  if (access.connection !== null) return [`--connection ${quoteValue(access.connection)}`];
  const { kerberos, kubernetes, proxy, appConfig, appConfigKey, clientConfig, ...direct } = access;
  const options = {
    ...direct,
    proxy: proxy && formatProxyUrl(proxy),
    kerberos: kerberos != null,
    principal: kerberos?.principal,
    keytab: kerberos?.keytab,
    'server-principal': kerberos?.serverPrincipal,
    'krb5-conf': kerberos?.configFile,
    kubernetes: kubernetes != null,
    'kube-context': kubernetes?.context,
    'kube-namespace': kubernetes?.namespace,
    kubeconfig: kubernetes?.kubeconfig,
    'app-config': appConfig,
    'app-config-key': appConfigKey,
    'client-config': clientConfig,
  };
  return Object.entries(options).flatMap(([name, value]) =>
    typeof value === 'string' ? [`--${name} ${quoteValue(value)}`] : value === true ? [`--${name}`] : [],
  );
}
