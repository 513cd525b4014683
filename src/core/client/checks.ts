/**
 * Validates arguments before a request is sent. It rejects paths, versions and sizes that no server accepts, and
 * wrongly typed values from plain JavaScript that would be encoded incorrectly.
 */

import type { Acl } from '../model/acl.ts';
import { createPathProblem, pathProblem } from '../model/zpath.ts';
import { isSequential, isTtl, TTL_MS_MAX, type CreateMode } from '../model/create-mode.ts';
import { KeeperError, UsageError } from '../model/errors.ts';
import { ErrorCode } from '../model/error-code.ts';
import { Op } from '../wire/operations.ts';
import type { AuthInfo, MultiOp } from './api.ts';

const NO_TEXT = 'a path is a string';

/** @throws UsageError (BadPath) if the path is invalid. */
export function checkPath(path: string): void {
  const problem = typeof path === 'string' ? pathProblem(path) : NO_TEXT;
  if (problem !== null) throw new UsageError('BadPath', `${problem}: '${path}'`);
}

/**
 * Validates the path and the mode of a create request.
 *
 * @throws UsageError with the code BadPath or BadArguments.
 */
export function checkCreatePath(path: string, mode: CreateMode): void {
  const problem = typeof path === 'string' ? createPathProblem(path, isSequential(mode)) : NO_TEXT;
  if (problem !== null) throw new UsageError('BadPath', `${problem}: '${path}'`);
  if (!Number.isInteger(mode)) throw misfit('a mode is one of CreateMode', mode);
}

/**
 * Requires bytes or null, because a string would be encoded as zeros.
 *
 * @throws UsageError (BadArguments) for any other value.
 */
export function checkData(data: Uint8Array | null): void {
  if (data !== null && !isBytes(data)) throw misfit('data is a Uint8Array, such as Buffer.from(text), or null', data);
}

/** @throws UsageError (BadArguments) if the credential is not a byte array. */
export function checkAuth({ auth }: AuthInfo): void {
  if (!isBytes(auth)) throw misfit("credentials are a Uint8Array, such as Buffer.from('user:password')", auth);
}

/**
 * Requires numeric permissions, because a string such as 'cdrwa' would be encoded as no permissions.
 *
 * @throws UsageError (BadArguments) for any other value.
 */
export function checkAcl(acl: readonly Acl[]): void {
  for (const { perms } of acl)
    if (!Number.isInteger(perms)) throw misfit('the perms of an ACL are a sum of Perms', perms);
}

/** @throws UsageError (BadArguments) if the watcher is not a function. */
export function checkWatcher(watcher: unknown): void {
  if (typeof watcher !== 'function') throw misfit('a watch is a function', watcher);
}

/**
 * Requires an options object. Other clients take a mode, an ACL or a watcher in this position, and such a value would
 * be silently ignored.
 *
 * @throws UsageError (BadArguments) for any other value.
 */
export function checkOptions(options: object): void {
  if (typeof options !== 'object' || Array.isArray(options))
    throw misfit('options are an object, such as { mode }, { acl } or { watch }', options);
}

/** Also accepts a Uint8Array from another realm, such as Jest's sandbox, where `instanceof` fails. */
function isBytes(value: unknown): boolean {
  return value instanceof Uint8Array || Object.prototype.toString.call(value) === '[object Uint8Array]';
}

/** The message includes only the type of the value, because the value may be a secret. */
function misfit(rule: string, value: unknown): UsageError {
  return new UsageError('BadArguments', `${rule}; given: ${Array.isArray(value) ? 'array' : typeof value}`);
}

/**
 * Requires a signed 32-bit integer, where -1 matches any version.
 *
 * @throws UsageError (BadArguments) for any other value.
 */
export function checkVersion(version: number): void {
  if (Number.isInteger(version) && version >= -0x8000_0000 && version <= 0x7fff_ffff) return;
  throw new UsageError('BadArguments', `a version is a whole 32-bit number, or -1 for any: ${version}`);
}

/**
 * Returns the validated time to live, or 0 for a mode without one.
 *
 * @throws UsageError (BadTtl) if a TTL mode has no valid TTL, or if another mode has a TTL.
 */
export function checkTtl(mode: CreateMode, ttlMs: bigint | undefined): bigint {
  if (!isTtl(mode)) {
    if (ttlMs !== undefined) throw new UsageError('BadTtl', 'only a node of a TTL mode has a time to live');
    return 0n;
  }
  if (ttlMs === undefined || ttlMs < 1n || ttlMs > TTL_MS_MAX) {
    throw new UsageError('BadTtl', `a time to live is 1 to ${TTL_MS_MAX} ms`);
  }
  return ttlMs;
}

/**
 * Validates every operation of a multi.
 *
 * @throws UsageError with the code BadPath or BadArguments.
 */
export function checkParts(ops: readonly MultiOp[]): void {
  for (const op of ops) {
    if (op.type === Op.delete || op.type === Op.setData || op.type === Op.check) {
      checkPath(op.request.path);
      checkVersion(op.request.version);
    } else {
      checkCreatePath(op.request.path, op.request.flags as CreateMode);
      checkAcl(op.request.acl ?? []);
    }
    if ('data' in op.request) checkData(op.request.data);
  }
}

/** Creates the error that the server would return for a watch that this client has not registered. */
export function noWatcher(path: string): KeeperError {
  return new KeeperError(ErrorCode.NoWatcher, path);
}
