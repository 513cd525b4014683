/**
 * Collects the notices of a job. A notice tells the user about something important that is not a failure. It names the
 * first affected znode, except that the notice about secrets names the first five.
 */

import { decodeUtf8 } from '../base/utf8.ts';
import { nodeContainsSecret } from '../values/secrets.ts';
import type { TransferJobNotice } from './api.ts';
import { toAbsolutePath, isInRelativeSubtree, getRelativeParent } from './relative-path.ts';
import type { NodeRecord } from './record.ts';

/**
 * The number of bytes at the start of each znode's data that are scanned for secrets. The limit keeps the scan from
 * slowing down an export.
 */
const MAX_SCANNED_BYTES = 4_096;
const MAX_LISTED_SECRETS = 5;
/**
 * Matches the `%010d` suffix (PrepRequestProcessor). The leading zero is required so that Unix timestamps do not match.
 */
const SEQUENCE_NUMBER = /(?<!\d)0\d{9}$/;

interface NewParent {
  readonly root: string;
  readonly path: string;
  /** The number of children created so far, which is also the parent's next sequence number. */
  children: number;
  highest: number;
}

export class TransferWarningCollector {
  /**
   * The paths of znodes that seem to contain secrets. A warning lists at most MAX_LISTED_SECRETS paths. One extra path
   * is stored here, to detect that there are more.
   */
  readonly #secrets: string[] = [];
  #sequence: string | null = null;
  /**
   * The created znodes on the current path of the traversal, starting with the one closest to the root. These are the
   * znodes that may still get children.
   */
  readonly #parents: NewParent[] = [];

  /**
   * Records that a znode was exported.
   *
   * @param root The path to which the record's path is relative.
   */
  recordExported(root: string, { path, data }: NodeRecord): void {
    if (data === null || this.#secrets.length > MAX_LISTED_SECRETS) return;
    const name = path === '' ? root : path.slice(path.lastIndexOf('/') + 1);
    if (nodeContainsSecret(name, decodeUtf8(data, 0, Math.min(data.length, MAX_SCANNED_BYTES))))
      this.#secrets.push(toAbsolutePath(root, path));
  }

  /** Records that a znode was created, or would be in a dry run. Calls must be in traversal order. */
  recordCreated(root: string, path: string): void {
    this.#closeParents(path);
    const parent = this.#parents.at(-1);
    if (parent?.path === getRelativeParent(path)) {
      parent.children++;
      parent.highest = Math.max(parent.highest, Number(SEQUENCE_NUMBER.exec(path.slice(-11))?.[0] ?? -1));
    }
    this.#parents.push({ root, path, children: 0, highest: -1 });
  }

  /** Returns all notices. Call it when the job has ended. */
  finish(): TransferJobNotice[] {
    this.#closeParents(null);
    const [path, ...others] = this.#secrets.slice(0, MAX_LISTED_SECRETS);
    const found: TransferJobNotice[] = [];
    if (path !== undefined)
      found.push({
        kind: 'secrets',
        path,
        ...(others.length > 0 && { others }),
        ...(this.#secrets.length > MAX_LISTED_SECRETS && { more: true }),
      });
    if (this.#sequence !== null) found.push({ kind: 'sequence', path: this.#sequence });
    return found;
  }

  /**
   * Removes from `#parents` the znodes that the walk has left. If such a znode has a child whose sequence number the
   * server would assign again, a notice is recorded.
   *
   * @param currentPath The path that the walk has reached, or null to remove all entries.
   */
  #closeParents(currentPath: string | null): void {
    for (
      let last = this.#parents.at(-1);
      last !== undefined && (currentPath === null || !isInRelativeSubtree(currentPath, last.path));
      last = this.#parents.at(-1)
    ) {
      if (last.highest >= last.children) this.#sequence ??= toAbsolutePath(last.root, last.path);
      this.#parents.pop();
    }
  }
}
