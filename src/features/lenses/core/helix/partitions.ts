/** Compares the ideal state of a Helix resource with its external view. */

import { MS_PER_MINUTE } from '#core/base/units.ts';
import { asInteger } from '../kit/fields.ts';
import type { HelixClusterState, HelixResource, HelixStateModel } from './cluster.ts';

/**
 * How long a partition may have no replica in its highest state, such as MASTER, before that is reported. Helix needs a
 * few seconds to promote another replica.
 */
const HANDOVER_GRACE_MS = MS_PER_MINUTE;
/**
 * Missing Helix instances and replicas cause a warning only after this time, because they are briefly missing during
 * every rolling restart.
 */
export const HELIX_RESTART_GRACE_MS = 5 * MS_PER_MINUTE;

export interface HelixPartition {
  readonly name: string;
  readonly resource: string;
  readonly path: string;
  /** `converging` means that the partition differs from its ideal state, but Helix may still be correcting it. */
  readonly health: 'healthy' | 'converging' | 'underReplicated' | 'noTopState';
  readonly topState: string;
  readonly expectedReplicas: number;
  readonly activeReplicas: number;
  /** The state of each replica on a live instance, keyed by instance. */
  readonly states: ReadonlyMap<string, string>;
}

interface Target {
  readonly topState: string;
  readonly replicas: number;
  /** The instances that may hold the partition. Null if the rebalancer chooses them. */
  readonly candidates: readonly string[] | null;
}

export const isHelixResourceDisabled = ({ ideal }: HelixResource): boolean =>
  ideal.simple.get('HELIX_ENABLED') === 'false';

/**
 * Returns a resource's rebalance mode. Older Helix releases write only IDEAL_STATE_MODE, in which AUTO means SEMI_AUTO.
 */
export function getHelixRebalanceMode({ ideal }: HelixResource): string {
  const legacy = ideal.simple.get('IDEAL_STATE_MODE');
  const fallback = legacy === 'AUTO_REBALANCE' ? 'FULL_AUTO' : legacy === 'CUSTOMIZED' ? legacy : 'SEMI_AUTO';
  return ideal.simple.get('REBALANCE_MODE') ?? fallback;
}

/** Lists the desired state of each partition, except partitions that are meant to be offline. */
function listTargets(resource: HelixResource, { activeStates, maxReplicas }: HelixStateModel): [string, Target][] {
  const { ideal } = resource;
  const mode = getHelixRebalanceMode(resource);
  if (mode === 'CUSTOMIZED') {
    return [...ideal.maps].flatMap(([name, assignment]): [string, Target][] => {
      const active = [...assignment].filter(([, state]) => activeStates.includes(state));
      // Use the highest state that is actually assigned, which is not always the state model's top state. For example,
      // Apache Pinot assigns CONSUMING instead of ONLINE to its newest segments.
      const topState = activeStates.find((state) => active.some(([, assigned]) => assigned === state));
      const candidates = active.map(([instance]) => instance);
      return topState === undefined ? [] : [[name, { topState, replicas: active.length, candidates }]];
    });
  }
  const configured = asInteger(ideal.simple.get('REPLICAS'));
  return [...ideal.lists].flatMap(([name, preferred]): [string, Target][] => {
    const candidates = mode === 'SEMI_AUTO' && !preferred.includes('ANY_LIVEINSTANCE') ? preferred : null;
    // With ANY_LIVEINSTANCE, Helix creates one replica per live instance. That number varies, so this check requires
    // only one replica.
    const replicas = Math.min(maxReplicas, configured ?? candidates?.length ?? 1, candidates?.length ?? Infinity);
    return replicas <= 0 ? [] : [[name, { topState: activeStates[0] ?? '', replicas, candidates }]];
  });
}

/**
 * Compares each partition's ideal state with the external view. Returns undefined if the resource is disabled, or if a
 * required znode could not be read.
 */
export function compareHelixPartitions(
  resource: HelixResource,
  cluster: HelixClusterState,
): HelixPartition[] | undefined {
  const { ideal, view, model } = resource;
  const { liveNames, instances } = cluster;
  if (view === undefined || model === undefined || liveNames === undefined || isHelixResourceDisabled(resource))
    return undefined;
  const disabled = new Set(instances.filter(({ isDisabled }) => isDisabled).map(({ name }) => name));
  const usable = liveNames.difference(disabled);
  const isManaged = cluster.leader !== null && cluster.pause == null;
  const quietMs = Math.min(ideal.unchangedMs ?? 0, view === null ? Infinity : (view.unchangedMs ?? 0));
  return listTargets(resource, model).map(([name, { topState, replicas, candidates }]) => {
    const reported = [...(view?.maps.get(name) ?? [])];
    const states = new Map(reported.filter(([instance]) => liveNames.has(instance)));
    const active = [...states.values()].filter((state) => model.activeStates.includes(state));
    const topRank = model.activeStates.indexOf(topState);
    // Helix's external view is stale if it still lists an instance that is no longer live. The Helix controller will
    // soon react to the lost instance.
    const isStale = states.size < reported.length;
    const hasLasted = (ms: number): boolean => quietMs >= ms && !(isManaged && isStale);
    const canRecover =
      isManaged && (candidates ?? [...usable]).some((each) => usable.has(each) && states.get(each) !== 'ERROR');
    let health: HelixPartition['health'] = 'healthy';
    if (!active.some((state) => model.activeStates.indexOf(state) <= topRank))
      health = !canRecover || hasLasted(HANDOVER_GRACE_MS) ? 'noTopState' : 'converging';
    else if (active.length < replicas) health = hasLasted(HELIX_RESTART_GRACE_MS) ? 'underReplicated' : 'converging';
    return {
      name,
      resource: resource.name,
      path: (view ?? ideal).path,
      health,
      topState,
      expectedReplicas: replicas,
      activeReplicas: active.length,
      states,
    };
  });
}
