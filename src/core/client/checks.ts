/**
 * What is refused before anything is sent: paths, versions, sizes that no server would take, and what plain JavaScript
 * may pass that would be written as something else.
 */

import type { Acl } from '../model/acl.ts';
import { createPathProblem, pathProblem } from '../model/zpath.ts';
import { isSequential, isTtl, TTL_MS_MAX, type CreateMode } from '../model/create-mode.ts';
import { KeeperError, UsageError } from '../model/errors.ts';
import { ErrorCode } from '../model/error-code.ts';
import { Op } from '../wire/operations.ts';
import type { AuthInfo, MultiOp } from './api.ts';

const NO_TEXT = 'a path is a string';

/** @throws UsageError BadPath */
export function checkPath(path: string): void {
  const problem = typeof path === 'string' ? pathProblem(path) : NO_TEXT;
  if (problem !== null) throw new UsageError('BadPath', `${problem}: '${path}'`);
}

/** The same for a path to be created. @throws UsageError BadPath, or BadArguments for the mode */
export function checkCreatePath(path: string, mode: CreateMode): void {
  const problem = typeof path === 'string' ? createPathProblem(path, isSequential(mode)) : NO_TEXT;
  if (problem !== null) throw new UsageError('BadPath', `${problem}: '${path}'`);
  if (!Number.isInteger(mode)) throw misfit('a mode is one of CreateMode', mode);
}

/** Text in the place of bytes would be written as zeros. @throws UsageError BadArguments */
export function checkData(data: Uint8Array | null): void {
  if (data !== null && !isBytes(data)) throw misfit('data is a Uint8Array, such as Buffer.from(text), or null', data);
}

/** @throws UsageError BadArguments */
export function checkAuth({ auth }: AuthInfo): void {
  if (!isBytes(auth)) throw misfit("credentials are a Uint8Array, such as Buffer.from('user:password')", auth);
}

/** Letters in the place of the number would be written as no permission at all. @throws UsageError BadArguments */
export function checkAcl(acl: readonly Acl[]): void {
  for (const { perms } of acl)
    if (!Number.isInteger(perms)) throw misfit('the perms of an ACL are a sum of Perms', perms);
}

/** @throws UsageError BadArguments */
export function checkWatcher(watcher: unknown): void {
  if (typeof watcher !== 'function') throw misfit('a watch is a function', watcher);
}

/** Other clients take a mode, an ACL or a watcher in this place, which would go unheeded. @throws UsageError BadArguments */
export function checkOptions(options: object): void {
  if (typeof options !== 'object' || Array.isArray(options))
    throw misfit('options are an object, such as { mode }, { acl } or { watch }', options);
}

/** Also those of another realm, as in Jest's sandbox, where `instanceof` fails. */
function isBytes(value: unknown): boolean {
  return value instanceof Uint8Array || Object.prototype.toString.call(value) === '[object Uint8Array]';
}

/** Names the type alone: the value may be a secret. */
function misfit(rule: string, value: unknown): UsageError {
  return new UsageError('BadArguments', `${rule}; given: ${Array.isArray(value) ? 'array' : typeof value}`);
}

/** A version is a signed 32-bit number; -1 stands for any. @throws UsageError BadArguments */
export function checkVersion(version: number): void {
  if (Number.isInteger(version) && version >= -0x8000_0000 && version <= 0x7fff_ffff) return;
  throw new UsageError('BadArguments', `a version is a whole 32-bit number, or -1 for any: ${version}`);
}

/** The time to live that a mode takes, and no other does. @throws UsageError BadTtl */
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

/** The same for a multi's parts. @throws UsageError BadPath or BadArguments */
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

/** What the server would answer to a watch that this client does not hold. */
export function noWatcher(path: string): KeeperError {
  return new KeeperError(ErrorCode.NoWatcher, path);
}
