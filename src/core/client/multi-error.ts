/** The error of a failed multi. None of its operations were applied. */

import { KeeperError } from '../model/errors.ts';
import type { MultiResult } from './api.ts';

/**
 * Reports a failed multi, with the error code of the operation that failed. In `results`, the operations before it have
 * code 0 (Ok), and the operations after it have code -2 (RuntimeInconsistency).
 */
export class MultiError extends KeeperError {
  readonly results: readonly MultiResult[];
  /** The zero-based index of the operation that failed. */
  readonly failedIndex: number;

  constructor(number: number, path: string | null, results: readonly MultiResult[], failedIndex: number) {
    super(number, path);
    this.results = results;
    this.failedIndex = failedIndex;
    this.message = `part ${failedIndex + 1} of ${results.length} failed: ${this.message}`;
  }
}
