/** Detects the products in a tree: at their default paths, below a path, or above a path. */

import type { Product } from '../contract.ts';
import { isWithin, joinPath, pathLineage } from '../../../core/model/zpath.ts';
import type { Lens } from './kit/lens.ts';
import { expand } from './kit/patterns.ts';
import { byName, type Reader } from './kit/reader.ts';
import { Tree } from './kit/tree.ts';

/** The maximum number of znodes that are examined for each of a lens's default path patterns. */
const USUAL_MAX = 12;
const SIBLINGS_A_ROUND = 12;

/** Returns the product whose root is this znode, or null if the lens does not recognise it. */
export async function recogniseAt(reader: Reader, lens: Lens, root: string, expected = false): Promise<Product | null> {
  const names = await reader.names(root);
  const seen = names == null ? null : await lens.recognise(new Tree(reader, root), names, expected);
  return (
    seen && {
      lens: lens.id,
      name: lens.name,
      root,
      certain: seen.certain,
      brief: seen.brief,
      ordinary: seen.ordinary ?? false,
    }
  );
}

/** Finds the products at `/` and at the default paths that their documentation suggests. */
export async function findUsual(reader: Reader, lenses: readonly Lens[]): Promise<Product[]> {
  // A chroot or an export hides the name of the root znode, which some lenses rely on.
  const isChroot = (await reader.names('/'))?.includes('zookeeper') === false;
  const found = await Promise.all(
    lenses.map(async (lens) => {
      const products: Product[] = [];
      for (const pattern of ['', ...lens.usual]) {
        for (const { path } of await expand(new Tree(reader, '/'), pattern, USUAL_MAX)) {
          const product = products.some(({ root }) => covers(lens, root, path))
            ? null
            : await recogniseAt(reader, lens, path, path === '/' && isChroot && lens.gathers !== true);
          if (product !== null) products.push(product);
        }
      }
      return products;
    }),
  );
  return found.flat();
}

/**
 * Returns whether a product at `root` includes `path`. A product at `/` does not include its descendants, because other
 * installations may have chroots there.
 */
const covers = (lens: Lens, root: string, path: string): boolean =>
  root === '/' && lens.gathers !== true ? path === root : isWithin(path, root);

/** Finds the products at or below a path until the request budget runs out. It does not search inside a product. */
export async function findBelow(reader: Reader, lenses: readonly Lens[], top: string): Promise<Product[]> {
  const found = top === '/' ? await findUsual(reader, lenses) : [];
  const isTaken = (path: string): boolean => found.some(({ root }) => root !== '/' && isWithin(path, root));
  const visit = async (path: string): Promise<string[]> => {
    for (const lens of isTaken(path) || reader.isSpent ? [] : lenses) {
      const product = await recogniseAt(reader, lens, path, path === top && lens.gathers !== true);
      if (product === null) continue;
      const widest = await widened(reader, lens, product, top);
      if (!found.some((other) => other.lens === lens.id && covers(lens, other.root, widest.root))) found.push(widest);
    }
    return isTaken(path) ? [] : ((await reader.names(path)) ?? []).map((name) => joinPath(path, name));
  };
  // The search is breadth-first, but visits only a few children of each znode per round, so that one large queue cannot
  // exhaust the budget.
  for (let siblings = [[top]]; siblings.length > 0;) {
    const below = await new Tree(reader, top).each(
      siblings.flatMap((paths) => paths.splice(0, SIBLINGS_A_ROUND)),
      visit,
    );
    siblings = [...siblings, ...below].filter((paths) => paths.length > 0);
    if (reader.isSpent && reader.unread > 0) break;
  }
  const rank = ({ lens }: Product): number => lenses.findIndex(({ id }) => id === lens);
  return found.sort((a, b) => rank(a) - rank(b) || byName(a.root, b.root));
}

/** For a lens with `mergesSubtrees`, moves the product's root up to its highest ancestor within `top`. */
async function widened(reader: Reader, lens: Lens, product: Product, top: string): Promise<Product> {
  if (lens.gathers !== true) return product;
  const root = pathLineage(product.root).find((path) => path !== '/' && isWithin(path, top)) ?? product.root;
  return (await recogniseAt(reader, lens, root, true)) ?? product;
}

/** Finds the products that contain a znode, nearest first. */
export async function findAbove(reader: Reader, lenses: readonly Lens[], path: string): Promise<Product[]> {
  const found: Product[] = [];
  for (const lens of lenses) {
    for (const root of pathLineage(path).reverse()) {
      const product = await recogniseAt(reader, lens, root, lens.gathers !== true);
      if (product === null) continue;
      found.push(await widened(reader, lens, product, '/'));
      break;
    }
  }
  return found.sort((a, b) => b.root.length - a.root.length);
}
