/** Explains the role of a znode in the product that owns it. */

import type { ZnodeExplanation, DetectedProduct } from '../contract.ts';
import { isInSubtree } from '#core/model/znode-path.ts';
import type { Lens } from './kit/lens.ts';
import { splitPathSegments } from './kit/path-matcher.ts';
import { matchPathPattern } from './kit/patterns.ts';
import { renderLensTemplate } from './kit/phrases.ts';
import type { LensReader } from './kit/reader.ts';
import { LensTree } from './kit/tree.ts';

/**
 * Explains what a znode is for. It uses the nearest enclosing product (such as Kafka) whose lens has a description for
 * the path. The znode's data is read only if the lens decodes it, and never if the lens marks it as secret.
 */
export async function explainZnodeWithLenses(
  reader: LensReader,
  lenses: readonly Lens[],
  products: readonly DetectedProduct[],
  path: string,
): Promise<ZnodeExplanation | null> {
  for (const product of products
    .filter(({ root }) => isInSubtree(path, root))
    .sort((a, b) => b.root.length - a.root.length)) {
    const names = splitPathSegments(path.slice(product.root.length));
    for (const [pattern, texts, value] of lenses.find(({ id }) => id === product.lens)?.nodes ?? []) {
      const captures = matchPathPattern(pattern, names);
      if (captures === null) continue;
      const explanation = {
        product,
        text: renderLensTemplate(texts, captures),
        fields: [],
        secret: value === 'secret',
      };
      if (typeof value !== 'function') return explanation;
      const node = await new LensTree(reader, path).read('');
      if (node === undefined && reader.unread > 0) return { ...explanation, incomplete: reader.incomplete };
      return node == null ? explanation : { ...explanation, fields: value(node) };
    }
  }
  return null;
}
