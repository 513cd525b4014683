/**
 * Validates arguments before a request is sent. It rejects paths, versions and sizes that no server accepts, and
 * wrongly typed values from plain JavaScript that would be encoded incorrectly.
 */

import { joinMessages } from '../base/keyed-message.ts';
import { clientMessages } from '../messages/client.ts';
import type { Acl } from '../model/acl.ts';
import { describeInvalidCreatePath, getInvalidPathText } from '../model/znode-path.ts';
import { isSequentialMode, isTtlMode, MAX_TTL_MS, type CreateMode } from '../model/create-mode.ts';
import { KeeperError, UsageError } from '../model/errors.ts';
import { ErrorCode } from '../model/error-code.ts';
import { OpCode } from '../wire/op-code.ts';
import type { AuthInfo, MultiOp } from './api.ts';

const PATH_NOT_A_STRING = 'path must be a string';

/** @throws UsageError (BadPath) if the path is invalid. */
export function checkPath(path: string): void {
  const problem = typeof path === 'string' ? getInvalidPathText(path) : PATH_NOT_A_STRING;
  if (problem !== null) throw new UsageError('BadPath', joinMessages('colon', [problem, `'${path}'`]));
}

/**
 * Validates the path and the mode of a create request.
 *
 * @throws UsageError with the code BadPath or BadArguments.
 */
export function checkCreatePath(path: string, mode: CreateMode): void {
  const problem =
    typeof path === 'string' ? describeInvalidCreatePath(path, isSequentialMode(mode)) : PATH_NOT_A_STRING;
  if (problem !== null) throw new UsageError('BadPath', `${problem}: '${path}'`);
  if (!Number.isInteger(mode)) throw badArgumentError('mode must be a CreateMode value', mode);
}

/**
 * Checks that znode data must be a Uint8Array or null. Without this check, a string would be silently encoded as zeros.
 *
 * @throws UsageError (BadArguments) for any other value.
 */
export function checkDataArgument(data: Uint8Array | null): void {
  if (data !== null && !isBytes(data))
    throw badArgumentError('data must be a Uint8Array, such as Buffer.from(text), or null', data);
}

/** @throws UsageError (BadArguments) if the credential is not a byte array. */
export function checkAuthArgument({ auth }: AuthInfo): void {
  if (!isBytes(auth))
    throw badArgumentError("credentials must be a Uint8Array, such as Buffer.from('user:password')", auth);
}

/**
 * Requires numeric permissions, because a string such as 'cdrwa' would be encoded as no permissions.
 *
 * @throws UsageError (BadArguments) for any other value.
 */
export function checkAclArgument(acl: readonly Acl[]): void {
  for (const { perms } of acl)
    if (!Number.isInteger(perms))
      throw badArgumentError('perms in an ACL entry must be a combination of Perms flags', perms);
}

/** @throws UsageError (BadArguments) if the watcher is not a function. */
export function checkWatcherArgument(watcher: unknown): void {
  if (typeof watcher !== 'function') throw badArgumentError('watch must be a function', watcher);
}

/**
 * Checks that the argument is an options object. Other ZooKeeper libraries take a mode, an ACL or a watcher in this
 * position. Without this check, such a value would be silently ignored.
 *
 * @throws UsageError (BadArguments) for any other value.
 */
export function checkOptionsArgument(options: object): void {
  if (typeof options !== 'object' || Array.isArray(options))
    throw badArgumentError('options must be an object, such as { mode }, { acl } or { watch }', options);
}

/**
 * Returns whether the value is a Uint8Array. It may come from another realm, such as Jest's sandbox, where `instanceof`
 * fails.
 */
function isBytes(value: unknown): boolean {
  return value instanceof Uint8Array || Object.prototype.toString.call(value) === '[object Uint8Array]';
}

/** Creates a BadArguments error. Its message includes only the type of the value, because the value may be a secret. */
function badArgumentError(rule: string, value: unknown): UsageError {
  return new UsageError('BadArguments', `${rule} (received ${Array.isArray(value) ? 'array' : typeof value})`);
}

/**
 * Requires a signed 32-bit integer, where -1 matches any version.
 *
 * @throws UsageError (BadArguments) for any other value.
 */
export function checkVersionArgument(version: number): void {
  if (Number.isInteger(version) && version >= -0x8000_0000 && version <= 0x7fff_ffff) return;
  throw new UsageError(
    'BadArguments',
    `version must be a 32-bit integer, or -1 to match any version (received ${version})`,
  );
}

/**
 * Returns the validated time to live, or 0 for a mode without one.
 *
 * @throws UsageError (BadTtl) if a TTL mode has no valid TTL, or if another mode has a TTL.
 */
export function checkTtl(mode: CreateMode, ttlMs: bigint | undefined): bigint {
  if (!isTtlMode(mode)) {
    if (ttlMs !== undefined) throw new UsageError('BadTtl', 'ttlMs is allowed only with a TTL create mode');
    return 0n;
  }
  if (ttlMs === undefined || ttlMs < 1n || ttlMs > MAX_TTL_MS) {
    throw new UsageError('BadTtl', clientMessages.ttlOutOfRange({ max: String(MAX_TTL_MS) }));
  }
  return ttlMs;
}

/**
 * Validates every operation of a multi.
 *
 * @throws UsageError with the code BadPath or BadArguments.
 */
export function checkMultiOps(ops: readonly MultiOp[]): void {
  for (const op of ops) {
    if (op.type === OpCode.delete || op.type === OpCode.setData || op.type === OpCode.check) {
      checkPath(op.request.path);
      checkVersionArgument(op.request.version);
    } else {
      checkCreatePath(op.request.path, op.request.flags as CreateMode);
      checkAclArgument(op.request.acl ?? []);
    }
    if ('data' in op.request) checkDataArgument(op.request.data);
  }
}

/** Creates the error that the server would return for a watch that this client has not registered. */
export function createNoWatcherError(path: string): KeeperError {
  return new KeeperError(ErrorCode.NoWatcher, path);
}
