/**
 * Determines which product, such as Kafka, a znode belongs to. Other features use this to avoid interpreting a znode
 * that the product's own lens explains.
 */

import type { DetectedProduct } from '../contract.ts';
import { listPathsFromRoot } from '#core/model/znode-path.ts';
import { detectProductAt } from './detect-products.ts';
import type { Lens } from './kit/lens.ts';
import { splitPathSegments } from './kit/path-matcher.ts';
import { matchPathPattern } from './kit/patterns.ts';
import type { LensReader, ZnodeLookupResult } from './kit/reader.ts';

interface EnclosingProduct {
  readonly lens: Lens;
  readonly root: string;
  readonly product: DetectedProduct;
}

/**
 * Finds the product, such as Kafka, that owns a znode. A product owns a znode if the znode is below the product's root
 * and matches a pattern in the `nodes` list of the product's lens. The product found at each root is cached.
 */
export class OwningProductFinder {
  readonly #reader: LensReader;
  readonly #lenses: readonly Lens[];
  readonly #products = new Map<string, Promise<DetectedProduct | null>>();

  constructor(reader: LensReader, lenses: readonly Lens[]) {
    this.#reader = reader;
    this.#lenses = lenses;
  }

  /**
   * Finds the product that owns a znode or one of its descendants.
   *
   * @returns Null if there is none, or undefined if an ancestor is unreadable or the request budget ran out.
   */
  async findOwner(path: string, descendants: readonly string[] = []): Promise<ZnodeLookupResult<DetectedProduct>> {
    for await (const { lens, root, product } of this.#detectAbove(path))
      if ([path, ...descendants].some((each) => describesPath(lens, root, each))) return product;
    const { isBudgetExhausted, refusal, denied } = this.#reader;
    const isUnknown = isBudgetExhausted || refusal !== null || listRoots(path).some((root) => denied.has(root));
    return isUnknown ? undefined : null;
  }

  /** Lists the products whose root is an ancestor of a znode, down to its owner or until the request budget ends. */
  async listProductsAbove(path: string): Promise<EnclosingProduct[]> {
    const products: EnclosingProduct[] = [];
    for await (const product of this.#detectAbove(path)) {
      products.push(product);
      if (describesPath(product.lens, product.root, path)) break;
    }
    return products;
  }

  async *#detectAbove(path: string): AsyncGenerator<EnclosingProduct> {
    const names = splitPathSegments(path);
    for (const root of listRoots(path)) {
      const products = await Promise.all(
        this.#lenses.map(async (lens) => {
          // Some lenses recognize a product by the name of its root znode, but a chroot or a custom path changes that
          // name. So also expect the product if the path contains one of its typical znode names.
          const isExpected = lens.mergesSubtrees !== true && names.some((name) => lens.markerNames.includes(name));
          const product = await this.#recognise(lens, root, isExpected);
          return product === null ? [] : [{ lens, root, product }];
        }),
      );
      yield* products.flat();
    }
  }

  async #recognise(lens: Lens, root: string, isExpected: boolean): Promise<DetectedProduct | null> {
    const key = `${lens.id} ${isExpected} ${root}`;
    const known = this.#products.get(key);
    if (known !== undefined || this.#reader.isBudgetExhausted) return known ?? null;
    const product = detectProductAt(this.#reader, lens, root, isExpected);
    this.#products.set(key, product);
    return product;
  }
}

const listRoots = (path: string): string[] =>
  path === '/' ? ['/'] : [...new Set(['/', ...listPathsFromRoot(path)])].slice(0, -1);

/** Whether a lens explains the znode at `path`, given the root of its product. */
export function describesPath(lens: Lens, root: string, path: string): boolean {
  const names = splitPathSegments(path.slice(root.length));
  return lens.nodes.some(([pattern]) => matchPathPattern(pattern, names) !== null);
}
