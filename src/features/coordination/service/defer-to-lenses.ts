/**
 * Corrects the recipes that generic pattern matching detected, if a lens identifies their znodes as belonging to a
 * product such as Kafka.
 */

import type { DetectedRecipe } from '../contract.ts';
import type { DetectedProduct } from '../../lenses/contract.ts';
import type { ProductOwnershipResolver } from '../../lenses/core/ownership.ts';
import type { RecipeMatch } from './inspect-recipe.ts';

/** Marks the recipes that a product owns, and corrects or removes those that were only guessed. */
export async function assignRecipesToProducts(
  found: readonly RecipeMatch[],
  ownership: ProductOwnershipResolver,
): Promise<RecipeMatch[]> {
  const results: RecipeMatch[] = [];
  // The request budget may run out, so the recipes that a lens is most likely to correct come first.
  for (const match of found.toSorted((a, b) => Number(isDoubtful(b)) - Number(isDoubtful(a)))) {
    const { path, holders, waiting } = match.coordination;
    const participants = [...holders.slice(0, 1), ...waiting.slice(0, 1)].map(({ node }) => node);
    const product = await ownership.findOwner(path, participants);
    const result =
      product === null ? match : product === undefined ? markUnverified(match) : assignProduct(match, product);
    if (result !== null) results.push(result);
  }
  return results;
}

const isDoubtful = ({ coordination: { confidence, holders, waiting } }: RecipeMatch): boolean =>
  confidence !== 'confirmed' || [...holders, ...waiting].some(({ lasting }) => lasting === true);

/**
 * Lowers the confidence of a doubtful recipe whose owner could not be determined. A product may need its persistent
 * znodes, so the UI must not offer to delete them.
 */
const markUnverified = (found: RecipeMatch): RecipeMatch =>
  isDoubtful(found) && found.recipe.ephemeral && found.coordination.kind !== 'service'
    ? { ...found, coordination: { ...found.coordination, confidence: 'inferred' } }
    : found;

function assignProduct(found: RecipeMatch, { lens, name, root, certain }: DetectedProduct): RecipeMatch | null {
  const coordination: DetectedRecipe = { ...found.coordination, product: { lens, name, root } };
  if (coordination.confidence === 'confirmed') return { ...found, coordination };
  const { path, kind, holders, madeBy } = coordination;
  const confidence = certain ? 'confirmed' : 'inferred';
  if (kind === 'election' && holders[0]?.node === path)
    return { ...found, coordination: { ...coordination, confidence } };
  // Kafka's brokers look like service instances because they have a host and a port. Report such znodes as group
  // members instead.
  const isGroup = (kind === 'group' || kind === 'service') && holders.some(({ lasting }) => lasting === false);
  if (!isGroup) return null;
  return {
    ...found,
    coordination: {
      ...coordination,
      kind: 'group',
      confidence,
      madeBy: madeBy ?? name,
      holders: holders.map((holder) => ({ ...holder, instance: null })),
    },
  };
}
