/** Defines the types and helpers that all data directory checks share. */

import type { DataDirFileProblem } from '../../contract.ts';
import { DATA_DIR_PROBLEM_MESSAGES, type DataDirProblemReason } from '../../contract/file-problems.ts';
import type { DataDir } from '../data-dir.ts';
import type { ReplayedTree } from '../replayed-tree.ts';
import type { DataDirReadOptions } from '../ports.ts';

export interface DataDirCheckContext {
  readonly dir: DataDir;
  /** The newest tree that can be rebuilt from the files, or null if there is none. */
  readonly past: ReplayedTree | null;
  /** The zxid of the snapshot that a server would load, or 0 if there is none. */
  readonly baseZxid: bigint;
  readonly readOptions: DataDirReadOptions;
}

export interface DataDirCheckProblem extends DataDirFileProblem {
  /**
   * True if this problem is not fatal, but makes it uncertain that a server can start from these files. The confidence
   * of that verdict is then lowered to `inferred`.
   */
  readonly castsDoubt: boolean;
}

/** Creates a problem. By default it is confirmed and not fatal; `fields` can override both. */
export function createDataDirProblem(
  reason: DataDirProblemReason,
  fields: Partial<Omit<DataDirCheckProblem, 'code' | 'reason'>> = {},
): DataDirCheckProblem {
  const { code } = DATA_DIR_PROBLEM_MESSAGES[reason];
  return { code, fatal: false, file: '', detail: '', reason, confidence: 'confirmed', castsDoubt: false, ...fields };
}
