/**
 * The undo of a move is two imports, one on each side, and each has its own archive and record. So are its redo, and
 * every undo after that. This file finds the place of such a record in its move, and links the two halves.
 */

import type { MoveHalf, RecordedStep } from './recorded-step.ts';
import { findArchivedJob, listArchivedJobs, updateRecord, type ArchivedJob, type UndoRecord } from './undo-records.ts';

/** Returns what the record of an undo stores, after that undo has reverted `half`. */
export const reverseMoveHalf = (half: MoveHalf): MoveHalf => ({ ...half, hasCopies: !half.hasCopies });

/** Returns undefined if the step does not belong to a move. */
export async function findMoveHalf({ id, home, record }: ArchivedJob, step: number): Promise<MoveHalf | undefined> {
  if (record.kind === 'move') return describeMoveStep(record, step);
  if (record.kind !== 'undo' || record.moveHalf !== undefined) return record.moveHalf;

  // Without `moveHalf`, the half follows from the step that the undo reverts, which a record may also lack.
  const undoes = record.undoes ?? inferUndoneStep(await listArchivedJobs(home), id);
  if (undoes === undefined) return undefined;

  const undone = await findArchivedJob(home, undoes.id);
  const half = undone && (await findMoveHalf(undone, undoes.step));
  return half && reverseMoveHalf(half);
}

/**
 * Replays the records, and gives each undo the latest undone step at its path that no earlier undo has reverted.
 *
 * @param jobs Newest first.
 */
function inferUndoneStep(jobs: readonly ArchivedJob[], undoId: string): UndoRecord['undoes'] {
  const toPlace = ({ connect, path, network }: RecordedStep): string => JSON.stringify([connect, path, network]);
  const stepsByPlace = new Map<string, NonNullable<UndoRecord['undoes']>[]>();

  for (const { id, record } of jobs.toReversed()) {
    for (const [step, recorded] of record.steps.entries()) {
      const place = toPlace(recorded);
      const steps = stepsByPlace.get(place) ?? [];
      stepsByPlace.set(place, steps);

      const reverted = record.kind === 'undo' ? steps.pop() : undefined;
      if (id === undoId) return reverted;
      if (record.state === 'undone' || record.state === 'partly') steps.push({ id, step });
    }
  }
  return undefined;
}

function describeMoveStep(record: UndoRecord, step: number): MoveHalf | undefined {
  const [source, target] = record.steps;
  if (source === undefined) return undefined;
  if (step > 0) return { side: 'TO', hasCopies: true, otherSide: source };
  return { side: 'FROM', hasCopies: false, otherSide: target ?? record.moveTarget ?? guessTarget(record, source) };
}

/** A move with a partial archive has no step for its target. Without `moveTarget`, its options are unknown. */
function guessTarget({ ensemble, path }: UndoRecord, source: RecordedStep): RecordedStep {
  const isSameEnsemble = source.connect[0] === ensemble;
  return { ...source, side: 'TO', connect: [ensemble], path, options: isSameEnsemble ? source.options : [] };
}

/**
 * Makes each of these IDs undo all of them. It never rejects, because each half can also be undone safely on its own.
 *
 * @param ids In the order in which they must be undone.
 * @returns Whether all records have been linked.
 */
export async function linkHalves(homes: readonly string[], ids: readonly string[]): Promise<boolean> {
  let linked = 0;
  for (const home of homes)
    for (const id of ids) if (await updateRecord(home, id, () => ({ together: [...ids] })).catch(() => null)) linked++;
  return linked === ids.length;
}

/** Returns the jobs that the ID of this one undoes, in order. A half whose record has expired is omitted. */
export async function listLinkedHalves(job: ArchivedJob): Promise<ArchivedJob[]> {
  const halves: ArchivedJob[] = [];
  for (const id of job.record.together ?? [job.id]) {
    const half = id === job.id ? job : await findArchivedJob(job.home, id);
    if (half !== undefined) halves.push(half);
  }
  return halves;
}

/** Records that the ID of another half has undone this one, so that a script may still run its own ID. */
export async function markUndoneBy({ home, id }: ArchivedJob, undoneBy: string): Promise<void> {
  await updateRecord(home, id, () => ({ undoneBy })).catch(() => undefined);
}
