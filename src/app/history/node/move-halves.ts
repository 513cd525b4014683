/**
 * Finds the place of a job's step in a move. Up to 1.0.0-rc.8, the undo of a move was two imports, each with its own
 * archive and record. So were its redo, and every undo after that.
 */

import type { MoveHalf, RecordedJob, RecordedStep, UndoRecord } from './recorded-job.ts';

export const needsOtherJobs = ({ record }: RecordedJob): boolean =>
  record.kind === 'undo' && record.moveHalf === undefined;

/**
 * Returns undefined if the step does not belong to a move.
 *
 * @param jobs All jobs, newest first, if `needsOtherJobs` says so.
 */
export function findMoveHalf(job: RecordedJob, step: number, jobs: readonly RecordedJob[]): MoveHalf | undefined {
  const { id, record } = job;
  if (record.kind === 'move') return describeMoveStep(record, step);
  if (!needsOtherJobs(job)) return record.moveHalf;

  // Without `moveHalf`, the half follows from the step that the undo reverts, which a record may also lack.
  const undoes = record.undoes ?? inferUndoneStep(jobs, id);
  const undone = jobs.find((each) => each.id === undoes?.id);
  const half = undoes && undone && findMoveHalf(undone, undoes.step, jobs);
  return half && { ...half, hasCopies: !half.hasCopies };
}

/**
 * Replays the records, and gives each undo the latest undone step at its path that no earlier undo has reverted.
 *
 * @param jobs Newest first.
 */
function inferUndoneStep(jobs: readonly RecordedJob[], undoId: string): UndoRecord['undoes'] {
  const toPlace = ({ connectOptions, path, network }: RecordedStep): string =>
    JSON.stringify([connectOptions['connect'], path, network]);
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
  const isSameEnsemble = source.connectOptions['connect'] === ensemble;
  return {
    ...source,
    side: 'TO',
    connectOptions: isSameEnsemble ? source.connectOptions : { connect: ensemble },
    path,
    target: undefined,
  };
}
