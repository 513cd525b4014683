/** What the checks of a data directory share. */

import type { FileProblem } from '../../contract.ts';
import { FILE_PROBLEMS, type FileProblemReason } from '../../contract/file-problems.ts';
import type { DataDir } from '../data-dir.ts';
import type { PastTree } from '../past-tree.ts';
import type { ReadWatch } from '../ports.ts';

export interface CheckContext {
  readonly dir: DataDir;
  /** The newest tree that the files give; null if they give none. */
  readonly past: PastTree | null;
  /** The zxid of the snapshot that a server would load; 0 without one. */
  readonly baseZxid: bigint;
  readonly watch: ReadWatch;
}

export interface CheckedProblem extends FileProblem {
  /** Although it is not fatal, it makes the verdict "a server starts" an inference. */
  readonly castsDoubt: boolean;
}

/** A problem is confirmed and not fatal, unless `fields` says otherwise. */
export function createProblem(
  reason: FileProblemReason,
  fields: Partial<Omit<CheckedProblem, 'code' | 'reason'>> = {},
): CheckedProblem {
  const { code } = FILE_PROBLEMS[reason];
  return { code, fatal: false, file: '', detail: '', reason, confidence: 'confirmed', castsDoubt: false, ...fields };
}
