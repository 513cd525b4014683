/**
 * Decides whether a walk that needs only names may list a znode without reading its stat first. Only such lists can be
 * batched for every znode, because a multiRead cannot contain `exists`.
 *
 * Without the stat, a list can have any length. The subtree's count bounds it: all replies together cannot hold more
 * names than the walk has yet to see.
 */

/** The most names that a batch can return, if the tree is as uneven as possible. */
export const MAX_UNSEEN_NAMES = 150_000;
/** To count a subtree, the server iterates over all its znodes. That is not worth it for a small walk. */
const MIN_NAMES_TO_COUNT = 1_000;
/** The number of znodes of one depth whose child counts must be known, before the others are assumed to be alike. */
const MIN_SAMPLES = 16;

export class ChildListEstimator {
  readonly #countSubtree: () => Promise<number | null>;
  readonly #depths: { znodes: number; children: number }[] = [];
  #seenNames = 1;
  #isCountRequested = false;
  /** The number of znodes in the subtree, or null while it is unknown. */
  #total: number | null = null;

  /** @param countSubtree Counts the znodes of the walk's subtree. It is called at most once. */
  constructor(countSubtree: () => Promise<number | null>) {
    this.#countSubtree = countSubtree;
  }

  get isBounded(): boolean {
    return this.#total !== null && this.#total - this.#seenNames <= MAX_UNSEEN_NAMES;
  }

  /** @param count The length of a child list. It is negative if the walk has dropped the list, and will read it again. */
  addNames(count: number): void {
    this.#seenNames += count;
    if (this.#isCountRequested || this.#seenNames < MIN_NAMES_TO_COUNT) return;
    this.#isCountRequested = true;
    // Without the count, the walk continues to read stats. Its own requests report a lost connection.
    this.#countSubtree().then(
      (total) => (this.#total = total),
      () => undefined,
    );
  }

  addSample(depth: number, children: number): void {
    const level = (this.#depths[depth] ??= { znodes: 0, children: 0 });
    level.znodes++;
    level.children += children;
  }

  /** Returns the expected number of children of a znode, or null if its stat must be read first. */
  estimateChildren(depth: number): number | null {
    const level = this.#depths[depth];
    return this.isBounded && level !== undefined && level.znodes >= MIN_SAMPLES ? level.children / level.znodes : null;
  }
}
