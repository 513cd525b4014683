/** Derives the kind, locations and counts of a job for display. */

import { toAbsolutePath } from '#core/model/relative-path.ts';
import { escapeControlCharacters, escapeForDisplay } from '#core/model/display-escape.ts';
import { formatHexId } from '#core/model/zxid.ts';
import {
  getTransferJobKind,
  countWrittenNodes,
  type TransferJobKind,
  type TransferJob,
  type TransferSourceOrTarget,
} from './stores/jobs.ts';

/** Returns true if the job restores znodes from a data directory or a snapshot. */
export const isRestoreJobSpec = (work: TransferJob['work']): boolean => getTransferJobKind(work) === 'putBack';

export const getJobKind = ({ work }: TransferJob): TransferJobKind => getTransferJobKind(work);

/**
 * Returns the number of znodes written if the job is a finished write job, and otherwise the number of znodes visited.
 */
export const getDisplayedJobNodeCount = (job: TransferJob): number =>
  job.endedAtMs === null || job.work.kind === 'export' || job.work.kind === 'compare'
    ? job.nodes
    : countWrittenNodes(job);

/**
 * Returns true if a job finished without doing all its work. For an undo, a skipped znode counts as unfinished work.
 */
export function isJobIncomplete({ state, counts, work }: TransferJob): boolean {
  return state === 'done' && (counts.fail > 0 || (work.kind === 'undo' && counts.leave > 0));
}

/** Returns the number of missing or different znodes that were not selected in the job's review. */
export const countUnselected = ({ work }: TransferJob): number => (work.kind === 'write' ? (work.unselected ?? 0) : 0);

/** Returns the last name in the path of a file or a folder. */
export const getBaseName = (file: string): string => file.split(/[\\/]/).findLast((name) => name !== '') ?? '';

/** Formats the source or target of a job: a znode path, or a file name for an export file. */
export function formatTransferSide(side: TransferSourceOrTarget): string {
  if (side.kind === 'live') return side.path;
  if (side.at === undefined) return side.snapshot ?? getBaseName(side.file);
  return `/${side.below}${typeof side.at === 'bigint' ? ` @ ${formatHexId(side.at)}` : ''}`;
}

/** Returns the subtree that a side selects in an export, or undefined for the whole file and for any other side. */
export function getExportSubpath(side: TransferSourceOrTarget): string | undefined {
  const isPlainFile = side.kind === 'file' && side.at === undefined && side.snapshot === undefined;
  return isPlainFile && side.below !== '' ? `/${side.below}` : undefined;
}

/** Like `formatTransferSide`, but also names the subtree of an export, as in `all.jsonl:/app`. */
export const formatTransferSideInFull = (side: TransferSourceOrTarget): string =>
  [formatTransferSide(side), getExportSubpath(side)].filter((part) => part !== undefined).join(':');

/** Formats a job's source and target for display, as paths or file names. */
export function formatJobPaths(job: TransferJob): string {
  const locations = listJobSourceAndTarget(job).map(({ location }) => escapeForDisplay(location));
  if (job.work.kind === 'deleteMatches') return `${locations.join()} (${escapeControlCharacters(job.work.filter)})`;
  return (isRestoreJobSpec(job.work) ? [...new Set(locations)] : locations).join(
    job.work.kind === 'compare' ? ' ↔ ' : ' → ',
  );
}

/** Names the first subtrees of a job that has several, because their common parent may be just the root. */
function formatRoots(parent: string, roots: readonly string[] = ['']): string {
  return [...roots.slice(0, 2).map((root) => toAbsolutePath(parent, root)), ...(roots.length > 2 ? ['…'] : [])].join(
    ', ',
  );
}

/** Returns the source and target of a job. Each has an ensemble name, if known, and a path or file name. */
export function listJobSourceAndTarget({
  work,
  fromName,
  toName,
}: TransferJob): { readonly name: string | null; readonly location: string }[] {
  switch (work.kind) {
    case 'write':
    case 'move':
      return [
        {
          name: work.from.kind === 'file' && work.from.at === undefined ? null : fromName,
          location:
            work.from.kind === 'live'
              ? formatRoots(
                  work.from.path,
                  work.mappings?.map(({ from }) => from),
                )
              : formatTransferSideInFull(work.from),
        },
        {
          name: toName,
          location: formatRoots(
            work.path,
            work.mappings?.map(({ to }) => to),
          ),
        },
      ];
    case 'export':
      return [
        { name: fromName, location: work.path },
        { name: null, location: getBaseName(work.file) },
      ];
    case 'compare':
      return [
        { name: fromName, location: formatTransferSideInFull(work.a) },
        { name: toName, location: formatTransferSideInFull(work.b) },
      ];
    case 'delete':
    case 'deleteMatches':
    case 'setAcl':
    case 'undo':
      return [{ name: toName ?? fromName, location: work.path }];
  }
}

/**
 * Returns true if a job failed because the target has conflicting znodes, or if its preview predicts that failure. A
 * retry with the same options would fail again.
 */
export const hasFailedOnConflict = ({ failure }: TransferJob): boolean =>
  failure?.code === 'Exists' || failure?.code === 'MoveIncomplete' || failure?.code === 'NothingWritten';

/** Returns the connection and path of the job's root in a live ensemble, or null if the job compares two files. */
export function getJobRootZnode({
  work,
}: TransferJob): { readonly connectionId: string; readonly path: string } | null {
  if (work.kind !== 'compare') return { connectionId: work.connectionId, path: work.path };
  const live = [work.a, work.b].find((side) => side.kind === 'live');
  return live === undefined ? null : { connectionId: live.connectionId, path: live.path };
}

/** Resolves a path that is relative to the job's root to an absolute path. */
export function resolveJobItemPath(root: string, relative: string): string {
  if (relative === '') return root;
  return root === '/' ? `/${relative}` : `${root}/${relative}`;
}
