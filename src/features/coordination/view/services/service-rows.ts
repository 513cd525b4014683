/** Pure helpers that build the rows of the Services view, one for each instance. */

import { getZnodeName } from '#core/model/znode-path.ts';
import type { DetectedRecipe, RecipeParticipantDetails } from '../store.ts';

export interface ServiceInstanceRow {
  readonly service: DetectedRecipe;
  /** A provider or a consumer of the service. It is null in the placeholder row of a service without providers. */
  readonly instance: RecipeParticipantDetails | null;
}

export const buildServiceInstanceRows = (services: readonly DetectedRecipe[]): readonly ServiceInstanceRow[] =>
  services.flatMap((service) =>
    [...(service.holders.length === 0 ? [null] : service.holders), ...service.waiting].map((instance) => ({
      service,
      instance,
    })),
  );

export const isServiceConsumerRow = ({ service, instance }: ServiceInstanceRow): boolean =>
  instance !== null && service.waiting.includes(instance);

/**
 * Returns the name of the service's znode. For Dubbo's `providers` and Kafka's `ids`, returns the name of the parent.
 */
export const getServiceName = ({ path }: DetectedRecipe): string =>
  getZnodeName(path.replace(/(?<=.)\/(?:providers|ids)$/, ''));

/** Returns the display name of each service. Services that have the same name are shown by their full path. */
export function getUniqueServiceNames(services: readonly DetectedRecipe[]): ReadonlyMap<DetectedRecipe, string> {
  const nameCounts = new Map<string, number>();
  for (const name of services.map(getServiceName)) nameCounts.set(name, (nameCounts.get(name) ?? 0) + 1);
  return new Map(
    services.map((one) => [one, nameCounts.get(getServiceName(one)) === 1 ? getServiceName(one) : one.path]),
  );
}

const getMetadataValue = ({ instance }: RecipeParticipantDetails, key: string): string | undefined =>
  instance?.metadata.find(({ name }) => name === key)?.value;
const DUBBO_DEFAULT_WEIGHT = 100;
const DUBBO_DEFAULT_WARMUP_MS = 600_000;

/** Returns the load-balancing rule that a Dubbo provider suggests to its consumers. */
export const getDubboLoadBalanceRule = (one: RecipeParticipantDetails): string =>
  getMetadataValue(one, 'loadbalance') ?? 'random';

/** Returns a provider's current weight, which grows linearly during its warm-up (AbstractLoadBalance.getWeight). */
function getDubboWeight(provider: RecipeParticipantDetails, nowMs: number): number {
  const weight = Math.max(0, Number(getMetadataValue(provider, 'weight') ?? DUBBO_DEFAULT_WEIGHT));
  const warmupMs = Number(getMetadataValue(provider, 'warmup') ?? DUBBO_DEFAULT_WARMUP_MS);
  const uptimeMs = nowMs - Number(getMetadataValue(provider, 'timestamp') ?? -Infinity);
  return weight > 0 && uptimeMs < warmupMs ? Math.max(1, Math.floor((weight * uptimeMs) / warmupMs)) : weight;
}

/**
 * Estimates which fraction of a service's calls an instance receives, from 0 to 1. It assumes that clients use their
 * library's default load balancing. Curator and Spring Cloud use round robin. Dubbo distributes calls by weight among
 * the providers that have the same version, group and tag.
 *
 * Returns null if the znodes do not contain enough information.
 */
export function estimateInstanceCallShare(
  service: DetectedRecipe,
  one: RecipeParticipantDetails,
  nowMs: number,
): number | null {
  const { madeBy, holders, holdersTotal, dubbo } = service;
  if (madeBy === null || !holders.includes(one)) return null;
  if (one.instance?.enabled === false) return 0;
  // Return null if some instances are unknown. Also return null for Dubbo application instances: Dubbo balances each
  // interface separately, so an application has no single share of the calls.
  if (
    holders.length < holdersTotal ||
    holders.some(({ instance }) => instance === null || instance.framework === 'Dubbo')
  )
    return null;
  const isDubbo = madeBy === 'Dubbo';
  if (isDubbo && (dubbo?.hasPlainRouting !== true || !['random', 'roundrobin'].includes(getDubboLoadBalanceRule(one))))
    return null;
  const weightOf = (each: RecipeParticipantDetails): number =>
    each.instance?.enabled === false ? 0 : isDubbo ? getDubboWeight(each, nowMs) : 1;
  const peers = holders.filter(
    (each) =>
      !isDubbo ||
      ['version', 'group', 'dubbo.tag'].every((name) => getMetadataValue(each, name) === getMetadataValue(one, name)),
  );
  const total = peers.reduce((sum, each) => sum + weightOf(each), 0);
  return total > 0 ? weightOf(one) / total : null;
}

export type ServiceInstanceState = 'alive' | 'gone' | 'persistent' | 'unknown' | 'off';

export function getServiceInstanceState({
  persistent,
  connected,
  instance,
}: RecipeParticipantDetails): ServiceInstanceState {
  if (instance?.enabled === false) return 'off';
  if (persistent === true) return 'persistent';
  return connected === null ? 'unknown' : connected ? 'alive' : 'gone';
}

export const getServiceInstanceVersion = ({ instance }: RecipeParticipantDetails): string =>
  instance?.metadata.find(({ name }) => /^(?:default\.|metadata\.)?version$/i.test(name))?.value ?? '';
