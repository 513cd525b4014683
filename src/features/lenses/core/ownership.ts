/** Determines which product a znode belongs to, so that generic pattern matching can defer to that product's lens. */

import type { Product } from '../contract.ts';
import { pathLineage } from '../../../core/model/zpath.ts';
import { recogniseAt } from './find.ts';
import type { Lens } from './kit/lens.ts';
import { matchPath, partsOf } from './kit/patterns.ts';
import type { Reader, Seen } from './kit/reader.ts';

/** A product owns the znodes below its root that its lens describes in `nodes`. Each root is examined once. */
export class ProductOwnership {
  readonly #reader: Reader;
  readonly #lenses: readonly Lens[];
  readonly #products = new Map<string, Product | null>();

  constructor(reader: Reader, lenses: readonly Lens[]) {
    this.#reader = reader;
    this.#lenses = lenses;
  }

  /**
   * Finds the product that owns a znode or one of its descendants.
   *
   * @returns Null if there is none, or undefined if an ancestor is unreadable or the request budget ran out.
   */
  async findOwner(path: string, descendants: readonly string[] = []): Promise<Seen<Product>> {
    const roots = path === '/' ? ['/'] : [...new Set(['/', ...pathLineage(path)])].slice(0, -1);
    const names = partsOf(path);
    for (const root of roots) {
      for (const lens of this.#lenses) {
        // Some lenses rely on the name of their root, which a chroot or a custom path hides.
        const isExpected = lens.gathers !== true && names.some((name) => lens.telltales.includes(name));
        const product = await this.#recognise(lens, root, isExpected);
        if (product !== null && [path, ...descendants].some((each) => describes(lens, root, each))) return product;
      }
    }
    return this.#reader.isSpent || roots.some((root) => this.#reader.denied.has(root)) ? undefined : null;
  }

  async #recognise(lens: Lens, root: string, isExpected: boolean): Promise<Product | null> {
    const key = `${lens.id} ${isExpected} ${root}`;
    const known = this.#products.get(key);
    if (known !== undefined || this.#reader.isSpent) return known ?? null;
    const product = await recogniseAt(this.#reader, lens, root, isExpected);
    this.#products.set(key, product);
    return product;
  }
}

function describes(lens: Lens, root: string, path: string): boolean {
  const names = partsOf(path.slice(root.length));
  return lens.nodes.some(([pattern]) => matchPath(pattern, names) !== null);
}
