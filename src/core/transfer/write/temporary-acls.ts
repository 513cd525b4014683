/** Tracks the znodes that have a temporary ACL, so that a job that ends early can replace it or report it. */

import { hasMaskedDigest, type Acl } from '../../model/acl.ts';
import { ZooError } from '../../model/errors.ts';
import type { TransferEndpoint } from '../endpoint.ts';
import type { DeferredNodeAction } from '../job-log.ts';
import { toAbsolutePath, splitRelativePath } from '../relative-path.ts';
import { matchesWrittenAcl } from './acl-rules.ts';
import type { VersionedAclWrite } from './perform-write.ts';

interface PendingAcl {
  readonly final: VersionedAclWrite;
  /** The temporary ACL. Null if an earlier run wrote it. */
  readonly written: readonly Acl[] | null;
}

export class TemporaryAclTracker {
  /** The znodes that still have a temporary ACL, by absolute path. */
  readonly #pending = new Map<string, PendingAcl>();

  /**
   * Takes over the temporary ACLs of an interrupted job.
   *
   * @param at The relative path of that job's checkpoint.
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

  /** Tries once to set every final ACL. A znode for which that fails stays in `paths`. */
  async finalize(endpoint: TransferEndpoint): Promise<void> {
    const writes = [...this.#pending].map(async ([path, pending]) => {
      if (await replaceTemporaryAcl(endpoint, path, pending)) this.#pending.delete(path);
    });
    await Promise.all(writes);
  }
}

/** Sets a znode's final ACL. Returns whether the znode certainly no longer has a temporary ACL. */
async function replaceTemporaryAcl(
  endpoint: TransferEndpoint,
  path: string,
  { final, written }: PendingAcl,
): Promise<boolean> {
  try {
    // Check the current ACL first. If the reply to the create was lost, another client may have created this znode.
    const { acl } = await endpoint.sendImmediately('read', (client) => client.getACL(path));
    if (written !== null && !matchesWrittenAcl({ acl, aclMasked: hasMaskedDigest(acl) }, written)) return true;
    await endpoint.sendImmediately('write', (client) => client.setACL(path, final.value, final.aversion));
    return true;
  } catch (error) {
    if (!(error instanceof ZooError)) throw error;
    // NoAuth also means that the temporary ACL is gone, because that ACL grants this session ADMIN.
    return ['NoNode', 'BadVersion', 'NoAuth'].includes(error.code);
  }
}
