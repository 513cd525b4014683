/**
 * Removes the locks and services that belong to a product with a lens, so that each application is listed once. For
 * example, Patroni's `/service` is no service registry, and Dubbo's instances in `/services` are part of Dubbo.
 */

import { getParentPath, isInSubtree } from '#core/model/znode-path.ts';
import type { DetectedRecipe } from '../../coordination/view/store.ts';
import type { DetectedProduct } from '../../lenses/contract.ts';
import type { DetectedUsage } from '../contract.ts';
import { isDubboInstance } from '../core/dubbo-instance.ts';

type ProductLocation = Pick<DetectedProduct, 'lens' | 'root'>;

const isInProduct = (path: string, products: readonly ProductLocation[]): boolean =>
  products.some(({ root }) => root !== '/' && (isInSubtree(path, root) || path === getParentPath(root)));

const hasDubbo = (products: readonly ProductLocation[]): boolean => products.some(({ lens }) => lens === 'dubbo');

export const selectUnownedUsages = (
  usages: readonly DetectedUsage[],
  products: readonly ProductLocation[],
): DetectedUsage[] =>
  usages.filter(
    (usage) =>
      !isInProduct(usage.path, products) &&
      !(usage.kind === 'services' && usage.isDubbo === true && hasDubbo(products)),
  );

const isDubboService = ({ madeBy, holders }: DetectedRecipe): boolean =>
  madeBy === 'Dubbo' ||
  (holders.length > 0 &&
    holders.every(({ instance }) =>
      isDubboInstance(
        instance?.framework,
        instance?.metadata.map(({ name }) => name),
      ),
    ));

export const selectUnownedRecipes = (
  recipes: readonly DetectedRecipe[],
  products: readonly ProductLocation[],
): DetectedRecipe[] =>
  recipes.filter(
    (recipe) =>
      !products.some(({ lens }) => lens === recipe.product?.lens) &&
      !isInProduct(recipe.path, products) &&
      !(hasDubbo(products) && isDubboService(recipe)),
  );
