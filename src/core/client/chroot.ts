/** Converts between client paths and server paths. A server path has the chroot as its prefix. */

import { OpCode } from '../wire/op-code.ts';
import type { MultiOp, MultiReadOp, MultiResult } from '../wire/operations/multi.ts';

/**
 * Converts a client path to a server path.
 *
 * @param chroot The chroot path, or an empty string if there is none.
 */
export function toServerPathWithChroot(chroot: string, path: string): string {
  if (chroot === '') return path;
  return path === '/' ? chroot : chroot + path;
}

/**
 * Converts a server path to a client path. A path outside the chroot, such as the config znode, is returned unchanged.
 */
export function toClientPathWithoutChroot(chroot: string, path: string): string {
  if (chroot === '' || !path.startsWith(chroot)) return path;
  if (path.length === chroot.length) return '/';
  return path[chroot.length] === '/' ? path.slice(chroot.length) : path;
}

/** Adds the chroot to the path of every operation in a multi. */
export function addChrootToOps<Op extends MultiOp | MultiReadOp>(chroot: string, ops: readonly Op[]): readonly Op[] {
  if (chroot === '') return ops;
  return ops.map((op) => ({
    ...op,
    request: { ...op.request, path: toServerPathWithChroot(chroot, op.request.path) },
  }));
}

/** Removes the chroot from the paths in the results of a multi. */
export function removeChrootFromResults(chroot: string, results: readonly MultiResult[]): readonly MultiResult[] {
  if (chroot === '') return results;
  return results.map((result) =>
    result.type === OpCode.create || result.type === OpCode.create2
      ? { ...result, path: toClientPathWithoutChroot(chroot, result.path) }
      : result,
  );
}
