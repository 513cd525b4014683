/**
 * Rejects a request by throwing. The error code becomes the reply and, for a write, an error transaction. The exception
 * never propagates beyond the request processors.
 */

import { KeeperError } from '../../core/model/errors.ts';

/**
 * Errors are cached by code, because recipes cause constant rejections and capturing a stack trace costs more than the
 * request.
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
