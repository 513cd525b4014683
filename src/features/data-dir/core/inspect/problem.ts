/** Defines the types and helpers that all data directory checks share. */

import type { FileProblem } from '../../contract.ts';
import { FILE_PROBLEMS, type FileProblemReason } from '../../contract/file-problems.ts';
import type { DataDir } from '../data-dir.ts';
import type { PastTree } from '../past-tree.ts';
import type { ReadWatch } from '../ports.ts';

export interface CheckContext {
  readonly dir: DataDir;
  /** The newest tree that can be rebuilt from the files, or null if there is none. */
  readonly past: PastTree | null;
  /** The zxid of the snapshot that a server would load, or 0 if there is none. */
  readonly baseZxid: bigint;
  readonly watch: ReadWatch;
}

export interface CheckedProblem extends FileProblem {
  /** Whether this non-fatal problem lowers the confidence of the verdict "a server starts" to `inferred`. */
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
