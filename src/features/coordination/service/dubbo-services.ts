/** Adds the Dubbo lens's details to each Dubbo interface, so that the Services view and the lens agree. */

import type { DetectedRecipe } from '../contract.ts';
import {
  DubboRegistryReader,
  USUAL_REQUESTS_PER_DUBBO_SERVICE,
  type DubboProviderAndConsumerLists,
  type DubboService,
} from '../../lenses/core/dubbo/registry.ts';
import {
  canConsumerUseServiceVariant,
  getDubboUrlParam,
  parseDubboRegistryUrl,
  toDubboServiceVariant,
} from '../../lenses/core/dubbo/url.ts';
import type { LensReader } from '../../lenses/core/kit/reader.ts';
import { LensTree } from '../../lenses/core/kit/tree.ts';
import { getZnodeName, getParentPath } from '#core/model/znode-path.ts';
import type { RecipeMatch } from './inspect-recipe.ts';

export const isDubboInterface = ({ coordination }: RecipeMatch): boolean =>
  coordination.kind === 'service' && coordination.madeBy === 'Dubbo';

/**
 * Returns the znode names of all providers and consumers of a Dubbo interface, even if the report shows only some of
 * them.
 */
const toListing = ({ recipe }: RecipeMatch) =>
  ({
    providers: recipe.holders.map(({ node }) => getZnodeName(node)),
    consumers: recipe.waiting.map(({ node }) => getZnodeName(node)),
  }) satisfies DubboProviderAndConsumerLists;

function hasUnmatchedConsumer(found: RecipeMatch): boolean {
  const { providers, consumers } = toListing(found);
  const offers = providers.flatMap((name) => parseDubboRegistryUrl(name) ?? []).map(toDubboServiceVariant);
  return consumers
    .flatMap((name) => parseDubboRegistryUrl(name) ?? [])
    .some((url) => !offers.some((each) => canConsumerUseServiceVariant(url, each)));
}

/**
 * Returns the recipes in `found` in the same order, with details added to each Dubbo interface. `reader` may send only
 * a limited number of requests. If it reaches that limit, the remaining interfaces are incomplete.
 */
export async function resolveDubboServices(found: readonly RecipeMatch[], reader: LensReader): Promise<RecipeMatch[]> {
  const registries = new Map<string, DubboRegistryReader>();
  const interfaces = found.filter(isDubboInterface);
  // The number of requests is limited. So start with the interfaces that may have a problem: those with a consumer that
  // matches no provider.
  const ordered = new Set([...interfaces.filter(hasUnmatchedConsumer), ...interfaces]);
  const resolve = async (match: RecipeMatch) => {
    const path = match.coordination.path.replace(/(?<=.)\/providers$/, '');
    const root = getParentPath(path) ?? '/';
    const registry = registries.get(root) ?? new DubboRegistryReader(new LensTree(reader, root));
    registries.set(root, registry);
    const [ruleFiles, dubbo] = await Promise.all([
      registry.listRuleFiles(),
      registry.readService(getZnodeName(path), toListing(match)),
    ]);
    return [match, { ...match, dubbo, coordination: describe(match.coordination, dubbo, ruleFiles) }] as const;
  };
  const resolved = await reader.map([...ordered], resolve, USUAL_REQUESTS_PER_DUBBO_SERVICE);
  const replacements = new Map<RecipeMatch, RecipeMatch>(resolved);
  return found.map((match) => replacements.get(match) ?? match);
}

function describe(coordination: DetectedRecipe, service: DubboService, ruleFiles: readonly string[]): DetectedRecipe {
  const { offers, instances, isComplete } = service;
  const states = new Map(service.providers.map(({ path, state }) => [path, state]));
  return {
    ...coordination,
    holders: coordination.holders.map((holder) => ({
      ...holder,
      instance: holder.instance && { ...holder.instance, enabled: states.get(holder.node) !== 'disabled' },
    })),
    dubbo: {
      applications: [...new Set(instances.map(({ application }) => application))],
      instances: isComplete ? instances.length : null,
      exportConfidence:
        isComplete && (offers.byInstance.length > 0 || offers.possible.length === 0) ? 'confirmed' : 'unknown',
      hasPlainRouting: isComplete && hasPlainRouting(service, ruleFiles),
    },
  };
}

/**
 * Returns whether the provider URLs alone determine how Dubbo routes calls. This is false if, for example, a routing
 * rule file applies. A rule file applies if it is named after the interface (`NAME:VERSION:GROUP.TYPE`) or after an
 * application (`NAME.TYPE`).
 */
function hasPlainRouting(
  { name, providers, consumers, instances, rules }: DubboService,
  ruleFiles: readonly string[],
): boolean {
  const subjects = new Set([name, ...[...providers, ...consumers].map((url) => getDubboUrlParam(url, 'application'))]);
  const withInstance = providers.filter(({ hasInstance }) => hasInstance).length;
  const addresses = new Set(providers.map(({ address }) => address));
  return (
    rules.length === 0 &&
    !ruleFiles.some((path) => subjects.has(getZnodeName(path).replace(/:.*|\.[\w-]+$/, ''))) &&
    new Set(providers.map(({ protocol }) => protocol)).size <= 1 &&
    // A Dubbo consumer finds providers either through provider URLs or through application instances. Routing is
    // predictable only if both lists contain the same providers.
    (instances.length === 0 ||
      (withInstance === providers.length && instances.every(({ address }) => addresses.has(address))))
  );
}
