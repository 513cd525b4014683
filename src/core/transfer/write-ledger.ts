/**
 * The part of a job's log that says what its runs have written. A checkpoint counts the writes before it, and the ledger
 * lists those after it, so that a resumed job can tell its own results from znodes that were always identical.
 */

import { compareInTraversalOrder } from '../model/relative-path.ts';

export type WriteAction = 'create' | 'change' | 'remove';
export type WriteCounts = Readonly<Record<WriteAction, number>>;

/** The path is relative to the job's root. */
export type LedgerWrite = readonly [action: WriteAction, path: string];

/** One line of the log. */
export interface LedgerEntry {
  /** Writes that the job is about to make. */
  readonly planned?: readonly LedgerWrite[];
  /** The writes of earlier runs that are in no checkpoint, and are no longer listed. */
  readonly carried?: WriteCounts;
  /** Whether the job makes all of its writes in one transaction. */
  readonly isTransaction?: boolean;
}

interface CheckpointPosition {
  readonly phase: string;
  readonly at: string | null;
}

const NO_WRITES: WriteCounts = { create: 0, change: 0, remove: 0 };

/** Whether a checkpoint has counted a write, or has postponed it. */
function isCovered([action, path]: LedgerWrite, { phase, at }: CheckpointPosition): boolean {
  const isPhaseOver = action === 'remove' ? phase === 'counters' : phase !== 'running';
  return isPhaseOver || (at !== null && compareInTraversalOrder(path, at) <= 0);
}

export class WriteLedger {
  #planned: LedgerWrite[] = [];
  #carried = NO_WRITES;
  #isTransaction = false;

  /** The writes after the last checkpoint. Any of them may have been made. */
  get planned(): readonly LedgerWrite[] {
    return this.#planned;
  }

  get carried(): WriteCounts {
    return this.#carried;
  }

  get isTransaction(): boolean {
    return this.#isTransaction;
  }

  /** The entries that restore this state. There are none for a job that has recorded nothing. */
  get entries(): LedgerEntry[] {
    const entry = {
      ...(this.#planned.length > 0 && { planned: this.#planned }),
      ...(this.#carried !== NO_WRITES && { carried: this.#carried }),
      ...(this.#isTransaction && { isTransaction: true }),
    };
    return Object.keys(entry).length === 0 ? [] : [entry];
  }

  add({ planned = [], carried, isTransaction }: LedgerEntry): void {
    for (const write of planned) this.#planned.push(write);
    this.#isTransaction = isTransaction ?? this.#isTransaction;
    if (carried === undefined) return;

    const { create, change, remove } = this.#carried;
    this.#carried = {
      create: create + carried.create,
      change: change + carried.change,
      remove: remove + carried.remove,
    };
  }

  applyCheckpoint(checkpoint: CheckpointPosition): void {
    this.#planned = this.#planned.filter((write) => !isCovered(write, checkpoint));
  }

  /** Replaces the listed deletions with the number of those that were made. */
  settleDeletions(made: number): void {
    this.#planned = this.#planned.filter(([action]) => action !== 'remove');
    this.add({ carried: { ...NO_WRITES, remove: made } });
  }
}
