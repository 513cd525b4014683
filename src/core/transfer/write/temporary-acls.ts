/**
 * Tracks the znodes that a job has created with a temporary ACL. If the job ends early, it uses this list to set the
 * final ACLs, or to report the znodes that still have a temporary ACL.
 */

import type { Acl } from '../../model/acl.ts';
import { ZooError } from '../../model/errors.ts';
import type { TransferEnsembleConnection } from '../endpoint.ts';
import type { DeferredNodeAction } from '../job-log.ts';
import { toAbsolutePath, splitRelativePath } from '../../model/relative-path.ts';
import { matchesWrittenAcl } from './acl-rules.ts';
import type { VersionedAclWrite } from './perform-write.ts';

interface PendingAcl {
  readonly final: VersionedAclWrite;
  /** The temporary ACL that the job wrote. It is null (unknown) if an earlier, interrupted run of the job wrote it. */
  readonly written: readonly Acl[] | null;
}

export class TemporaryAclTracker {
  /** The znodes that still have a temporary ACL, by absolute path. */
  readonly #pending = new Map<string, PendingAcl>();

  /**
   * Resumes tracking the znodes that an interrupted job left with a temporary ACL.
   *
   * @param at The relative path at which the interrupted job wrote its last checkpoint.
   */
  restore(root: string, at: string | null, postponed: readonly DeferredNodeAction[]): void {
    for (const { act, acl, second, version, depth } of postponed) {
      if (act !== 'setAcl' || acl === null || !second) continue;
      const relative = splitRelativePath(at ?? '')
        .slice(0, depth)
        .join('/');
      this.add(toAbsolutePath(root, relative), { value: acl, aversion: version }, null);
    }
  }

  add(path: string, final: VersionedAclWrite, written: readonly Acl[] | null): void {
    this.#pending.set(path, { final, written });
  }

  delete(path: string): void {
    this.#pending.delete(path);
  }

  get paths(): string[] {
    return [...this.#pending.keys()];
  }

  /**
   * Replaces each temporary ACL with the final ACL, in a single attempt. If that fails for a znode, its path remains in
   * `paths`.
   */
  async finalize(endpoint: TransferEnsembleConnection): Promise<void> {
    const writes = [...this.#pending].map(async ([path, pending]) => {
      if (await replaceTemporaryAcl(endpoint, path, pending)) this.#pending.delete(path);
    });
    await Promise.all(writes);
  }
}

/**
 * Replaces a znode's temporary ACL with its final ACL. Returns true if the temporary ACL is known to be gone, and false
 * if it may still be in place.
 */
export async function replaceTemporaryAcl(
  endpoint: TransferEnsembleConnection,
  path: string,
  { final, written }: PendingAcl,
): Promise<boolean> {
  try {
    // Check that the znode still has the ACL that the job wrote. If the reply to the job's create was lost, this may be
    // another client's znode, which must not be changed.
    const { acl } = await endpoint.sendImmediately((client) => client.getACL(path));
    if (written !== null && !matchesWrittenAcl({ acl }, written)) return true;
    await endpoint.sendImmediately((client) => client.setACL(path, final.value, final.aversion));
    return true;
  } catch (error) {
    if (!(error instanceof ZooError)) throw error;
    // Each of these errors shows that the temporary ACL is gone. NoAuth does too, because the temporary ACL would have
    // granted this session the ADMIN permission.
    return ['NoNode', 'BadVersion', 'NoAuth'].includes(error.code);
  }
}
