/** Finds what a person should know of a job although nothing failed. The first node is named, of secrets the first five. */

import { decodeUtf8 } from '../base/text.ts';
import { holdsSecret } from '../values/secrets.ts';
import type { Caution } from './api.ts';
import { absolutePath, isAtOrBelow, parentOf } from './order.ts';
import type { NodeRecord } from './record.ts';

/** Of each value, so that looking does not slow an export down. */
const LOOKED_AT_BYTES = 4_096;
const SECRETS_NAMED = 5;
/** `%010d` (PrepRequestProcessor). Without the zero, seconds since 1970 would count too. */
const SEQUENCE_NUMBER = /(?<!\d)0\d{9}$/;

interface NewParent {
  readonly root: string;
  readonly path: string;
  /** As many as were created below it: that is its next sequence number. */
  children: number;
  highest: number;
}

export class Cautions {
  /** One more than are named tells that there are more. */
  readonly #secrets: string[] = [];
  #sequence: string | null = null;
  /** Those on the way to the node that was created last. */
  readonly #parents: NewParent[] = [];

  /** A node goes into a file. @param root what its path is relative to */
  exported(root: string, { path, data }: NodeRecord): void {
    if (data === null || this.#secrets.length > SECRETS_NAMED) return;
    const name = path === '' ? root : path.slice(path.lastIndexOf('/') + 1);
    if (holdsSecret(name, decodeUtf8(data, 0, Math.min(data.length, LOOKED_AT_BYTES))))
      this.#secrets.push(absolutePath(root, path));
  }

  /** A node is created, or would be. Told in the order of the walk. */
  created(root: string, path: string): void {
    this.#leave(path);
    const parent = this.#parents.at(-1);
    if (parent?.path === parentOf(path)) {
      parent.children++;
      parent.highest = Math.max(parent.highest, Number(SEQUENCE_NUMBER.exec(path.slice(-11))?.[0] ?? -1));
    }
    this.#parents.push({ root, path, children: 0, highest: -1 });
  }

  /** All that were found, once the job is over. */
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

  /** Judges the parents that get no more children. @param at null: all */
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
