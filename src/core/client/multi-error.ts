/** The error of a failed multi. None of its operations were applied. */

import { clientMessages } from '../messages/client.ts';
import { KeeperError, describeKeeperError } from '../model/errors.ts';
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
    const cause = describeKeeperError(number, path);
    super(number, path, clientMessages.multiFailed({ index: failedIndex + 1, count: results.length, cause }));
    this.results = results;
    this.failedIndex = failedIndex;
  }
}
