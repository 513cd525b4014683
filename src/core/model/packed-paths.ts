/**
 * Stores the paths of a subtree as one short text, which costs one name for each znode. The text describes a walk from
 * `/`. Its steps end with a slash: a name enters that child, and an empty step returns to the parent.
 */

export const MAX_PACKED_PATHS = 200_000;
export const MAX_PACKED_CHARACTERS = 8_000_000;

export interface PackedPaths {
  readonly steps: string;
  /** Whether later paths were left out because of a limit. */
  readonly isTruncated: boolean;
}

export class PathPacker {
  readonly #chunks: string[] = [];
  readonly #steps: string[] = [];
  #previous: readonly string[] = [];
  #count = 0;
  #characters = 0;
  #isTruncated = false;

  /** Adds an absolute path. The paths must arrive in depth-first order. */
  add(path: string): void {
    if (path === '/' || this.#isTruncated) return;
    const names = path.slice(1).split('/');
    let shared = 0;
    while (shared < names.length && names[shared] === this.#previous[shared]) shared++;
    const step = `${'/'.repeat(this.#previous.length - shared)}${names.slice(shared).join('/')}/`;
    this.#characters += step.length;
    this.#count += names.length - shared;
    this.#isTruncated = this.#count > MAX_PACKED_PATHS || this.#characters > MAX_PACKED_CHARACTERS;
    if (this.#isTruncated || shared === names.length) return;
    this.#previous = names;
    // Joining copies the names, which would otherwise keep their whole paths in memory.
    if (this.#steps.push(step) === 1_000) this.#chunks.push(this.#steps.splice(0).join(''));
  }

  get result(): PackedPaths {
    return { steps: [...this.#chunks, ...this.#steps].join(''), isTruncated: this.#isTruncated };
  }
}
