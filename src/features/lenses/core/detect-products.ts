/** Detects the products in a tree: at their default paths, below a path, or above a path. */

import type { DetectedProduct } from '../contract.ts';
import { getParentPath, isInSubtree, joinPath, listPathsFromRoot } from '#core/model/znode-path.ts';
import type { Lens } from './kit/lens.ts';
import { expandPathPattern } from './kit/patterns.ts';
import { compareNamesNaturally, type LensReader } from './kit/reader.ts';
import { LensTree } from './kit/tree.ts';

/**
 * A lens lists path patterns at which its product is usually installed. This is the maximum number of znodes that are
 * examined for each pattern.
 */
const MAX_MATCHES_PER_PATTERN = 12;
const SIBLINGS_PER_ROUND = 12;
/** A stat and a child list are enough to see that most znodes are not the root of a product. */
const REQUESTS_PER_VISIT = 2;

/** Returns the product whose root is this znode, or null if the lens does not recognise it. */
export async function detectProductAt(
  reader: LensReader,
  lens: Lens,
  root: string,
  expected = false,
): Promise<DetectedProduct | null> {
  const names = await reader.listChildren(root);
  // The summary's figures come from the znodes that identify the product, so all of those are decisive.
  reader.recordDecisive(root, await reader.stat(root));
  const recognition = names == null ? null : await lens.recognise(new LensTree(reader, root).decisive, names, expected);
  return (
    recognition && {
      lens: lens.id,
      name: lens.name,
      root,
      certain: recognition.certain,
      brief: recognition.brief,
      ordinary: recognition.ordinary ?? false,
    }
  );
}

/**
 * Returns the product whose root is certainly this znode, or null. Only the lenses whose marker names are among its
 * children are tried, which takes fewer round trips than ruling out the others.
 */
export async function findProductByMarkers(
  reader: LensReader,
  lenses: readonly Lens[],
  root: string,
): Promise<DetectedProduct | null> {
  const names = (await reader.listChildren(root)) ?? [];
  const products = await reader.map(
    lenses.filter((lens) => lens.mergesSubtrees !== true && lens.markerNames.some((name) => names.includes(name))),
    (lens) => detectProductAt(reader, lens, root, true),
  );
  return products.find((product) => product?.certain === true) ?? null;
}

/**
 * Finds the products at `/` and at the default paths that their documentation suggests.
 *
 * @param onMatchSkipped Called for a possible root that is not examined, because its pattern has too many matches.
 */
export async function findProductsAtDefaultPaths(
  reader: LensReader,
  lenses: readonly Lens[],
  onMatchSkipped = (path: string): void =>
    reader.recordUnread(1, 'children', MAX_MATCHES_PER_PATTERN, getParentPath(path) ?? path),
): Promise<DetectedProduct[]> {
  // Detect whether `/` is really a chroot or the root of an export, in which case it has no `zookeeper` child. The real
  // name of that znode is then unknown, although some lenses use it to recognize their product.
  const isChroot = (await reader.listChildren('/'))?.includes('zookeeper') === false;
  const found = await Promise.all(
    lenses.map(async (lens) => {
      const products: DetectedProduct[] = [];
      const isCovered = (path: string): boolean => products.some(({ root }) => coversPath(lens, root, path));
      const onSkipped = (path: string): void => {
        if (!isCovered(path)) onMatchSkipped(path);
      };
      for (const pattern of ['', ...lens.defaultPaths]) {
        const matches = await expandPathPattern(new LensTree(reader, '/'), pattern, MAX_MATCHES_PER_PATTERN, onSkipped);
        // The matches of one pattern have the same depth, so none of them covers another.
        const detected = await reader.map(
          matches.filter(({ path }) => !isCovered(path)),
          ({ path }) => detectProductAt(reader, lens, path, path === '/' && isChroot && lens.mergesSubtrees !== true),
        );
        products.push(...detected.filter((product) => product !== null));
      }
      return products;
    }),
  );
  return found.flat();
}

/**
 * Returns whether `path` belongs to the product that was detected at `root`. A product at `/` does not own the paths
 * below it, because they may be the chroots of other installations.
 */
const coversPath = (lens: Lens, root: string, path: string): boolean =>
  root === '/' && lens.mergesSubtrees !== true ? path === root : isInSubtree(path, root);

/**
 * Finds the known products, such as Kafka, at or below a path. The search stops at the request limit, and skips the
 * subtree of each product that it has found.
 */
export async function findProductsBelow(
  reader: LensReader,
  lenses: readonly Lens[],
  top: string,
): Promise<DetectedProduct[]> {
  // The search below visits the matches that are skipped here.
  const found = top === '/' ? await findProductsAtDefaultPaths(reader, lenses, () => undefined) : [];
  const isInsideProduct = (path: string): boolean => found.some(({ root }) => root !== '/' && isInSubtree(path, root));
  const visit = async (path: string): Promise<string[]> => {
    for (const lens of isInsideProduct(path) || reader.isBudgetExhausted ? [] : lenses) {
      const product = await detectProductAt(reader, lens, path, path === top && lens.mergesSubtrees !== true);
      if (product === null) continue;
      const widest = await widenProductRoot(reader, lens, product, top);
      if (!found.some((other) => other.lens === lens.id && coversPath(lens, other.root, widest.root)))
        found.push(widest);
    }
    return isInsideProduct(path) ? [] : ((await reader.listChildren(path)) ?? []).map((name) => joinPath(path, name));
  };
  // The search is breadth-first, but visits only a few children of each znode per round, so that one large queue cannot
  // exhaust the budget.
  for (let siblings = [[top]]; siblings.length > 0;) {
    const childPaths = await new LensTree(reader, top).mapConcurrently(
      siblings.flatMap((paths) => paths.splice(0, SIBLINGS_PER_ROUND)),
      visit,
      REQUESTS_PER_VISIT,
    );
    siblings = [...siblings, ...childPaths].filter((paths) => paths.length > 0);
    if (reader.isBudgetExhausted && reader.unread > 0) break;
  }
  const rank = ({ lens }: DetectedProduct): number => lenses.findIndex(({ id }) => id === lens);
  return found.sort((a, b) => rank(a) - rank(b) || compareNamesNaturally(a.root, b.root));
}

/**
 * Moves the root of a detected product up to its highest ancestor within `top`. Neighbouring subtrees then count as one
 * product. The root is moved only if the lens (the product's detector) sets `mergesSubtrees`.
 */
async function widenProductRoot(
  reader: LensReader,
  lens: Lens,
  product: DetectedProduct,
  top: string,
): Promise<DetectedProduct> {
  if (lens.mergesSubtrees !== true) return product;
  const root = listPathsFromRoot(product.root).find((path) => path !== '/' && isInSubtree(path, top)) ?? product.root;
  return (await detectProductAt(reader, lens, root, true)) ?? product;
}

/**
 * Finds the products, such as Kafka, whose subtree contains the znode. The product with the deepest root comes first.
 */
export async function findEnclosingProducts(
  reader: LensReader,
  lenses: readonly Lens[],
  path: string,
): Promise<DetectedProduct[]> {
  const roots = listPathsFromRoot(path).reverse();
  const found = await Promise.all(
    lenses.map(async (lens) => {
      const products = await reader.map(roots, (root) =>
        detectProductAt(reader, lens, root, lens.mergesSubtrees !== true),
      );
      const deepest = products.find((product) => product !== null);
      return deepest === undefined ? [] : [await widenProductRoot(reader, lens, deepest, '/')];
    }),
  );
  return found.flat().sort((a, b) => b.root.length - a.root.length);
}
