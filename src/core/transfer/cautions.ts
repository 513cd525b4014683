/**
 * Collects the notices of a job: things that the user should know although nothing failed. A notice lists the first
 * affected znode, or the first five for secrets.
 */

import { decodeUtf8 } from '../base/text.ts';
import { holdsSecret } from '../values/secrets.ts';
import type { Caution } from './api.ts';
import { absolutePath, isAtOrBelow, parentOf } from './order.ts';
import type { NodeRecord } from './record.ts';

/** Only the start of each value is scanned for secrets, so that the scan does not slow down an export. */
const LOOKED_AT_BYTES = 4_096;
const SECRETS_NAMED = 5;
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

export class Cautions {
  /** Holds up to one path more than is listed, to detect that there are more. */
  readonly #secrets: string[] = [];
  #sequence: string | null = null;
  /** The newly created znodes on the path to the most recently created one. */
  readonly #parents: NewParent[] = [];

  /**
   * Records that a znode was exported.
   *
   * @param root The path to which the record's path is relative.
   */
  exported(root: string, { path, data }: NodeRecord): void {
    if (data === null || this.#secrets.length > SECRETS_NAMED) return;
    const name = path === '' ? root : path.slice(path.lastIndexOf('/') + 1);
    if (holdsSecret(name, decodeUtf8(data, 0, Math.min(data.length, LOOKED_AT_BYTES))))
      this.#secrets.push(absolutePath(root, path));
  }

  /** Records that a znode was created, or would be in a dry run. Calls must be in traversal order. */
  created(root: string, path: string): void {
    this.#leave(path);
    const parent = this.#parents.at(-1);
    if (parent?.path === parentOf(path)) {
      parent.children++;
      parent.highest = Math.max(parent.highest, Number(SEQUENCE_NUMBER.exec(path.slice(-11))?.[0] ?? -1));
    }
    this.#parents.push({ root, path, children: 0, highest: -1 });
  }

  /** Returns all notices. Call it when the job has ended. */
  end(): Caution[] {
    this.#leave(null);
    const [path, ...others] = this.#secrets.slice(0, SECRETS_NAMED);
    const found: Caution[] = [];
    if (path !== undefined)
      found.push({
        kind: 'secrets',
        path,
        ...(others.length > 0 && { others }),
        ...(this.#secrets.length > SECRETS_NAMED && { more: true }),
      });
    if (this.#sequence !== null) found.push({ kind: 'sequence', path: this.#sequence });
    return found;
  }

  /**
   * Checks and removes the parents that will get no more children.
   *
   * @param currentPath The path that the walk has reached, or null to close all parents.
   */
  #leave(at: string | null): void {
    for (
      let last = this.#parents.at(-1);
      last !== undefined && (at === null || !isAtOrBelow(at, last.path));
      last = this.#parents.at(-1)
    ) {
      if (last.highest >= last.children) this.#sequence ??= absolutePath(last.root, last.path);
      this.#parents.pop();
    }
  }
}
