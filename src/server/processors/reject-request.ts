/**
 * Lets a request processor reject a request by throwing an error. The request processors always catch this error, and
 * send its code as the reply. For a write, they also create an error transaction with that code.
 */

import { KeeperError } from '../../core/model/errors.ts';

/**
 * One error object is reused for each code. Recipes such as locks cause rejections all the time, and capturing a new
 * stack trace would cost more than handling the request.
 */
const errorsByCode = new Map<number, KeeperError>();

/**
 * Rejects the current request.
 *
 * @throws KeeperError with the given code, always.
 */
export function rejectRequest(code: number): never {
  const error = errorsByCode.get(code) ?? new KeeperError(code);
  errorsByCode.set(code, error);
  throw error;
}
