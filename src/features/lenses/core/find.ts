/** Finds the products in a tree: where they usually are, below a path, or above one. */

import type { Product } from '../contract.ts';
import { isWithin, joinPath, pathLineage } from '../../../core/model/zpath.ts';
import type { Lens } from './kit/lens.ts';
import { expand } from './kit/patterns.ts';
import { byName, type Reader } from './kit/reader.ts';
import { Tree } from './kit/tree.ts';

/** Of the nodes that fit one usual place. */
const USUAL_MAX = 12;
const SIBLINGS_A_ROUND = 12;

/** The product whose root is this node, if the lens knows it. */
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

/** The products at `/` and at the paths that their manuals give them. */
export async function findUsual(reader: Reader, lenses: readonly Lens[]): Promise<Product[]> {
  // A chroot or an export hides the name by which its root would be known.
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

/** One at `/` may have others of its kind in chroots below it. */
const covers = (lens: Lens, root: string, path: string): boolean =>
  root === '/' && lens.gathers !== true ? path === root : isWithin(path, root);

/** The products at or below a path, until the reader's bound. Nothing is looked for within a product. */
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
  // Level by level, but of each node only a few children in a round: a queue of thousands must not use up the bound.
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

/** Where a lens gathers: the highest node from `top` down that has what was found. */
async function widened(reader: Reader, lens: Lens, product: Product, top: string): Promise<Product> {
  if (lens.gathers !== true) return product;
  const root = pathLineage(product.root).find((path) => path !== '/' && isWithin(path, top)) ?? product.root;
  return (await recogniseAt(reader, lens, root, true)) ?? product;
}

/** The products that a node lies in, the nearest first. */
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
