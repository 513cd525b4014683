/**
 * Corrects the recipes, such as locks and elections, that were detected from general znode patterns. If the znodes
 * belong to a known product such as Kafka, the analyzer for that product (its lens) takes precedence.
 */

import type { DetectedRecipe } from '../contract.ts';
import type { DetectedProduct } from '../../lenses/contract.ts';
import type { Lens } from '../../lenses/core/kit/lens.ts';
import type { LensReader } from '../../lenses/core/kit/reader.ts';
import { OwningProductFinder } from '../../lenses/core/ownership.ts';
import type { RecipeMatch } from './inspect-recipe.ts';

/** Recipes share most of their ancestors, so each needs only a few requests of its own. */
const REQUESTS_PER_RECIPE = 8;

/**
 * Finds the product, such as Kafka, that owns the znodes of each detected recipe, and records it in the recipe. If a
 * product owns a recipe that was only guessed, the guess is corrected or removed.
 */
export async function markRecipesOwnedByProducts(
  found: readonly RecipeMatch[],
  reader: LensReader,
  lenses: readonly Lens[],
): Promise<RecipeMatch[]> {
  const ownership = new OwningProductFinder(reader, lenses);
  const mark = async (match: RecipeMatch): Promise<RecipeMatch | null> => {
    const { path, holders, waiting } = match.coordination;
    const participants = [...holders.slice(0, 1), ...waiting.slice(0, 1)].map(({ node }) => node);
    const product = await ownership.findOwner(path, participants);
    return product === null ? match : product === undefined ? markUnverified(match) : assignProduct(match, product);
  };
  // Finding the owning product takes requests, and the number of requests is limited. Check the uncertain recipes
  // first, because their classification is most likely to change.
  const ordered = found.toSorted((a, b) => Number(isDoubtful(b)) - Number(isDoubtful(a)));
  return (await reader.map(ordered, mark, REQUESTS_PER_RECIPE)).filter((match) => match !== null);
}

const isDoubtful = ({ coordination: { confidence, holders, waiting } }: RecipeMatch): boolean =>
  confidence !== 'confirmed' || [...holders, ...waiting].some(({ persistent }) => persistent === true);

/**
 * Handles an uncertain recipe when it is unknown whether a product, such as Kafka, owns its znodes. Such a product may
 * need the persistent znodes. Lower the confidence to `inferred`, so that the UI does not offer to delete them.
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
  // A product's own processes, such as Kafka's brokers, look like service instances because their znodes hold a host
  // and a port. Report them as the members of a group instead.
  const isGroup = (kind === 'group' || kind === 'service') && holders.some(({ persistent }) => persistent === false);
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
