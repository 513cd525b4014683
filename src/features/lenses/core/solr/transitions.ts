/** Distinguishes SolrCloud failures from the temporary effects of a routine restart or a new collection. */

import { groupByKeys } from '../kit/report.ts';
import { ELECTION_GRACE_MS, isWithinGracePeriod, RESTART_GRACE_MS } from '../kit/restarts.ts';
import type { SolrCloudState } from './cloud.ts';
import { isSolrReplicaDown, type SolrReplica, type SolrShard } from './collections.ts';

/**
 * The queue length above which Solr's overseer is considered to have a backlog. A healthy overseer keeps its queues
 * nearly empty.
 */
export const MAX_HEALTHY_OVERSEER_QUEUE_LENGTH = 100;

export interface SolrTransientStates {
  /** The Solr nodes that are missing from live_nodes because they shut down cleanly a short time ago. */
  readonly restartingNodes: ReadonlySet<string>;
  readonly isElectingOverseer: boolean;
  readonly isElectingLeader: (shard: SolrShard) => boolean;
  /** Returns whether an inactive replica on a live Solr node is probably still starting. */
  readonly isStarting: (replica: SolrReplica) => boolean;
}

export function findSolrTransientStates(
  { live, candidates, queues, outdated }: SolrCloudState,
  shards: readonly SolrShard[],
): SolrTransientStates {
  const updates = queues.find(({ name }) => name === 'queue');
  const updateCount = updates?.stat.numChildren ?? 0;
  const hasFreshUpdates =
    updateCount <= MAX_HEALTHY_OVERSEER_QUEUE_LENGTH && isWithinGracePeriod(updates?.oldestMs, ELECTION_GRACE_MS);
  const hasStaleUpdates = updateCount > 0 && !hasFreshUpdates;
  // When a Solr node shuts down, it first disappears from live_nodes. Its replicas stay marked as active until the
  // overseer has processed the node's shutdown message.
  const mayBeStopping = (node: string): boolean => !hasStaleUpdates && (hasFreshUpdates || candidates.includes(node));
  const wasMarkedDown = ({ state, unchangedMs }: SolrReplica, graceMs: number): boolean =>
    state === 'down' && isWithinGracePeriod(unchangedMs, graceMs);

  const gone = shards.flatMap(({ replicas }) => replicas.filter(({ isGone }) => isGone));
  const restartingNodes = new Set<string>();
  for (const [node, replicas] of groupByKeys(gone, (replica) => replica.node)) {
    // A Solr node marks its replicas as down when it shuts down cleanly. After a crash, its replicas stay active.
    const isRestarting = replicas.every((replica) =>
      replica.state === 'down' ? wasMarkedDown(replica, RESTART_GRACE_MS) : mayBeStopping(node),
    );
    if (isRestarting) restartingNodes.add(node);
  }
  const hasJustStopped = (replica: SolrReplica): boolean =>
    wasMarkedDown(replica, ELECTION_GRACE_MS) ||
    (replica.isGone && replica.state !== 'down' && restartingNodes.has(replica.node));

  return {
    restartingNodes,
    isElectingOverseer: candidates.length > 0 && !hasStaleUpdates && (hasFreshUpdates || gone.some(hasJustStopped)),
    isElectingLeader({ replicas, collectionAgeMs }) {
      const isNew = isWithinGracePeriod(collectionAgeMs, ELECTION_GRACE_MS) && !replicas.some(({ isGone }) => isGone);
      const hasSuccessor = replicas.some(
        (replica) => !isSolrReplicaDown(replica) && replica.type !== 'PULL' && !outdated.has(replica),
      );
      return isNew || (hasSuccessor && replicas.some(hasJustStopped));
    },
    isStarting: ({ state, node, unchangedMs }) =>
      state !== 'recovery_failed' &&
      (isWithinGracePeriod(unchangedMs, RESTART_GRACE_MS) ||
        isWithinGracePeriod(live?.get(node)?.ageMs, RESTART_GRACE_MS)),
  };
}
