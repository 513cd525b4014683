/** What the view of services makes of them: one row for each instance, and what each says. Pure. */

import { nodeName } from '../../../model/zpath.ts';
import type { Coordination, Participant } from '../../stores/coordination.ts';

export interface InstanceRow {
  readonly service: Coordination;
  /** One that offers it, or calls it. Null: nobody offers it. */
  readonly instance: Participant | null;
}

export const instanceRows = (services: readonly Coordination[]): readonly InstanceRow[] =>
  services.flatMap((service) =>
    [...(service.holders.length === 0 ? [null] : service.holders), ...service.waiting].map((instance) => ({
      service,
      instance,
    })),
  );

export const isConsumer = ({ service, instance }: InstanceRow): boolean =>
  instance !== null && service.waiting.includes(instance);

/** The name of its folder; Dubbo's `providers` and Kafka's `ids` have theirs one above. */
export const serviceName = ({ path }: Coordination): string => nodeName(path.replace(/(?<=.)\/(?:providers|ids)$/, ''));

/** What each is called in one table: by its path where two have one name. */
export function serviceNames(services: readonly Coordination[]): ReadonlyMap<Coordination, string> {
  const times = new Map<string, number>();
  for (const name of services.map(serviceName)) times.set(name, (times.get(name) ?? 0) + 1);
  return new Map(services.map((one) => [one, times.get(serviceName(one)) === 1 ? serviceName(one) : one.path]));
}

const said = ({ instance }: Participant, wanted: string): string | undefined =>
  instance?.says.find(({ name }) => name === wanted)?.value;
const DUBBO_WEIGHT = 100;

/** The rule that a provider of Dubbo's proposes to its consumers. */
export const balancingOf = (one: Participant): string => said(one, 'loadbalance') ?? 'random';

/**
 * The part of all calls that an instance gets, 0 to 1, from clients that choose as their library does by default:
 * Curator's in turn, Dubbo's by weight among those of one version and group. Null where the nodes do not tell.
 */
export function shareOf({ madeBy, holders, holdersTotal }: Coordination, one: Participant): number | null {
  if (
    madeBy === null ||
    holders.length < holdersTotal ||
    !holders.includes(one) ||
    holders.some(({ instance }) => instance === null)
  )
    return null;
  const isDubbo = madeBy === 'Dubbo';
  if (isDubbo && !['random', 'roundrobin'].includes(balancingOf(one))) return null;
  const weightOf = (each: Participant): number =>
    each.instance?.enabled === false ? 0 : isDubbo ? Math.max(0, Number(said(each, 'weight') ?? DUBBO_WEIGHT)) : 1;
  const peers = holders.filter(
    (each) => !isDubbo || ['version', 'group'].every((name) => said(each, name) === said(one, name)),
  );
  const total = peers.reduce((sum, each) => sum + weightOf(each), 0);
  return total > 0 ? weightOf(one) / total : null;
}

export type InstanceState = 'alive' | 'gone' | 'lasting' | 'unknown' | 'off';

export function stateOf({ lasting, connected, instance }: Participant): InstanceState {
  if (instance?.enabled === false) return 'off';
  if (lasting === true) return 'lasting';
  return connected === null ? 'unknown' : connected ? 'alive' : 'gone';
}

export const versionOf = ({ instance }: Participant): string =>
  instance?.says.find(({ name }) => /(?:^|\.)version$/i.test(name))?.value ?? '';
