/** Explains the role of a znode in the product that owns it. */

import type { NodeMeaning, Product } from '../contract.ts';
import { isWithin } from '../../../core/model/zpath.ts';
import type { Lens } from './kit/lens.ts';
import { matchPath, partsOf } from './kit/patterns.ts';
import { say } from './kit/phrases.ts';
import type { Reader } from './kit/reader.ts';
import { Tree } from './kit/tree.ts';

/**
 * Explains a znode using the nearest product that describes it. It reads at most that znode, and never reads one that
 * is marked as secret.
 */
export async function explainNode(
  reader: Reader,
  lenses: readonly Lens[],
  products: readonly Product[],
  path: string,
): Promise<NodeMeaning | null> {
  for (const product of products
    .filter(({ root }) => isWithin(path, root))
    .sort((a, b) => b.root.length - a.root.length)) {
    const names = partsOf(path.slice(product.root.length));
    for (const [pattern, words, value] of lenses.find(({ id }) => id === product.lens)?.nodes ?? []) {
      const captures = matchPath(pattern, names);
      if (captures === null) continue;
      const meaning = { product, text: say(words, captures), fields: [], secret: value === 'secret' };
      if (typeof value !== 'function') return meaning;
      const node = await new Tree(reader, path).read('');
      return node == null ? meaning : { ...meaning, fields: value(node) };
    }
  }
  return null;
}
