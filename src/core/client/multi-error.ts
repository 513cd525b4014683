/** The error of a failed multi. None of its operations were applied. */

import { KeeperError } from '../model/errors.ts';
import type { MultiResult } from './api.ts';

/** The error code is that of the failed operation. In `results`, earlier operations have code 0 and later ones -2. */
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
