/** What a job is called, and where it works. */

import { visible } from '../../../../core/model/visible-text.ts';
import { formatId } from '../../../../core/model/zxid.ts';
import { kindOfWork, nodesWritten, type JobKind, type TransferJob, type TransferSide } from '../../stores/jobs.ts';

/** Whether it writes what a data directory had. */
export const isPutBack = (work: TransferJob['work']): boolean => kindOfWork(work) === 'putBack';

export const kindOfJob = ({ work }: TransferJob): JobKind => kindOfWork(work);

/** Of a job that writes and has ended, those that it wrote; else those that it has looked at. */
export const nodesOfJob = (job: TransferJob): number =>
  job.endedAtMs === null || job.work.kind === 'export' || job.work.kind === 'compare' ? job.nodes : nodesWritten(job);

/** Whether a job reached its end without doing all its work. For an undo, a skipped znode is not restored either. */
export function isIncomplete({ state, counts, work }: TransferJob): boolean {
  return state === 'done' && (counts.fail > 0 || (work.kind === 'undo' && counts.leave > 0));
}

const fileName = (file: string): string => file.slice(Math.max(file.lastIndexOf('/'), file.lastIndexOf('\\')) + 1);
/** A path, or the name of a file. */
export function placeOf(side: TransferSide): string {
  if (side.kind === 'live') return side.path;
  if (side.at === undefined) return fileName(side.file);
  return `/${side.below}${typeof side.at === 'bigint' ? ` @ ${formatId(side.at)}` : ''}`;
}

/** The sides by path or file name, source first; for people. */
export function pathsOfJob(job: TransferJob): string {
  const places = routeOfJob(job).map(({ place }) => visible(place));
  return (isPutBack(job.work) ? [...new Set(places)] : places).join(job.work.kind === 'compare' ? ' ↔ ' : ' → ');
}

/** Where a job takes from, and where it writes: the ensemble's name, where one is known, and the path or the file. */
export function routeOfJob({
  work,
  fromName,
  toName,
}: TransferJob): { readonly name: string | null; readonly place: string }[] {
  switch (work.kind) {
    case 'write':
    case 'move':
      return [
        { name: work.from.kind === 'file' && !isPutBack(work) ? null : fromName, place: placeOf(work.from) },
        { name: toName, place: work.path },
      ];
    case 'export':
      return [
        { name: fromName, place: work.path },
        { name: null, place: fileName(work.file) },
      ];
    case 'compare':
      return [
        { name: fromName, place: placeOf(work.a) },
        { name: toName, place: placeOf(work.b) },
      ];
    case 'delete':
    case 'setAcl':
    case 'undo':
      return [{ name: toName ?? fromName, place: work.path }];
  }
}

/** Whether a job ended, or a preview says that it would, at nodes that differ: the same again would end there again. */
export const endsAtOthers = ({ failure }: TransferJob): boolean =>
  failure?.code === 'Exists' || failure?.code === 'MoveIncomplete';

/** Where a node of a job is in an ensemble that is written or read; null where the job has only files there. */
export function nodeOfJob({ work }: TransferJob): { readonly connectionId: string; readonly path: string } | null {
  if (work.kind !== 'compare') return { connectionId: work.connectionId, path: work.path };
  const live = [work.a, work.b].find((side) => side.kind === 'live');
  return live === undefined ? null : { connectionId: live.connectionId, path: live.path };
}

/** The absolute path of a node that a job names below its root. */
export function below(root: string, relative: string): string {
  if (relative === '') return root;
  return root === '/' ? `/${relative}` : `${root}/${relative}`;
}
