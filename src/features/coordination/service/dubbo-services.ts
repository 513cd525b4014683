/** Adds the Dubbo lens's details to each Dubbo interface, so that the Services view and the lens agree. */

import type { Coordination } from '../contract.ts';
import { RegistryReader, type InterfaceListing, type Service } from '../../lenses/core/dubbo/registry.ts';
import { accepts, paramOf, parseUrl, toOffer } from '../../lenses/core/dubbo/url.ts';
import type { Reader } from '../../lenses/core/kit/reader.ts';
import { Tree } from '../../lenses/core/kit/tree.ts';
import { nodeName, parentPath } from '../../../core/model/zpath.ts';
import { mapPooled } from '../../../core/tasks/pool.ts';
import type { Found } from './look.ts';

const MAX_CONCURRENCY = 4;

export const isDubboInterface = ({ coordination }: Found): boolean =>
  coordination.kind === 'service' && coordination.madeBy === 'Dubbo';

/** The recipe has the names of all providers and consumers, even of those that are not shown. */
const toListing = ({ recipe }: Found) =>
  ({
    providers: recipe.holders.map(({ node }) => nodeName(node)),
    consumers: recipe.waiting.map(({ node }) => nodeName(node)),
  }) satisfies InterfaceListing;

function hasUnmatchedConsumer(found: Found): boolean {
  const { providers, consumers } = toListing(found);
  const offers = providers.flatMap((name) => parseUrl(name) ?? []).map(toOffer);
  return consumers.flatMap((name) => parseUrl(name) ?? []).some((url) => !offers.some((each) => accepts(url, each)));
}

/**
 * Returns `found` in the same order, with the Dubbo details added. An interface stays incomplete if the reader's
 * request budget runs out.
 */
export async function resolveDubboServices(found: readonly Found[], reader: Reader): Promise<Found[]> {
  const registries = new Map<string, RegistryReader>();
  const interfaces = found.filter(isDubboInterface);
  // The budget goes first to the interfaces that may have a problem.
  const ordered = new Set([...interfaces.filter(hasUnmatchedConsumer), ...interfaces]);
  const resolved = await mapPooled([...ordered], MAX_CONCURRENCY, reader.source.signal, async (one) => {
    const path = one.coordination.path.replace(/(?<=.)\/providers$/, '');
    const root = parentPath(path) ?? '/';
    const registry = registries.get(root) ?? new RegistryReader(new Tree(reader, root));
    registries.set(root, registry);
    const ruleFiles = await registry.listRuleFiles();
    const dubbo = await registry.readService(nodeName(path), toListing(one));
    return [one, { ...one, dubbo, coordination: describe(one.coordination, dubbo, ruleFiles) }] as const;
  });
  const replacements = new Map<Found, Found>(resolved);
  return found.map((one) => replacements.get(one) ?? one);
}

function describe(coordination: Coordination, service: Service, ruleFiles: readonly string[]): Coordination {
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

/** A rule file is named after its interface (`NAME:VERSION:GROUP.TYPE`) or its application (`NAME.TYPE`). */
function hasPlainRouting(
  { name, providers, consumers, instances, rules }: Service,
  ruleFiles: readonly string[],
): boolean {
  const subjects = new Set([name, ...[...providers, ...consumers].map((url) => paramOf(url, 'application'))]);
  const withInstance = providers.filter(({ hasInstance }) => hasInstance).length;
  const addresses = new Set(providers.map(({ address }) => address));
  return (
    rules.length === 0 &&
    !ruleFiles.some((path) => subjects.has(nodeName(path).replace(/:.*|\.[\w-]+$/, ''))) &&
    new Set(providers.map(({ protocol }) => protocol)).size <= 1 &&
    // A consumer uses either the URLs or the instances, so both must name the same providers.
    (instances.length === 0 ||
      (withInstance === providers.length && instances.every(({ address }) => addresses.has(address))))
  );
}
