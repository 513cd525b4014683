/** Distinguishes SolrCloud failures from the temporary effects of a routine restart or a new collection. */

import { grouped } from '../kit/report.ts';
import { ELECTION_GRACE_MS, isRecent, RESTART_GRACE_MS } from '../kit/restarts.ts';
import type { Cloud } from './cloud.ts';
import { isDown, type Replica, type Shard } from './collections.ts';

/** A healthy overseer keeps its queues nearly empty. */
export const LONG_QUEUE = 100;

export interface Transitions {
  /** The nodes that are not live, but shut down cleanly a short time ago. */
  readonly restartingNodes: ReadonlySet<string>;
  readonly isElectingOverseer: boolean;
  readonly isElectingLeader: (shard: Shard) => boolean;
  /** Returns whether an inactive replica on a live Solr node is probably still starting. */
  readonly isStarting: (replica: Replica) => boolean;
}

export function findTransitions({ live, candidates, queues, outdated }: Cloud, shards: readonly Shard[]): Transitions {
  const updates = queues.find(({ name }) => name === 'queue');
  const updateCount = updates?.stat.numChildren ?? 0;
  const hasFreshUpdates = updateCount <= LONG_QUEUE && isRecent(updates?.oldestMs, ELECTION_GRACE_MS);
  const hasStaleUpdates = updateCount > 0 && !hasFreshUpdates;
  // Between leaving live_nodes and the overseer's update, the replicas of a stopping node are still marked as active.
  const mayBeStopping = (node: string): boolean => !hasStaleUpdates && (hasFreshUpdates || candidates.includes(node));
  const wasMarkedDown = ({ state, unchangedMs }: Replica, graceMs: number): boolean =>
    state === 'down' && isRecent(unchangedMs, graceMs);

  const gone = shards.flatMap(({ replicas }) => replicas.filter(({ isGone }) => isGone));
  const restartingNodes = new Set<string>();
  for (const [node, replicas] of grouped(gone, (replica) => replica.node)) {
    // A crashed node cannot mark its replicas as down, so they stay active.
    const isRestarting = replicas.every((replica) =>
      replica.state === 'down' ? wasMarkedDown(replica, RESTART_GRACE_MS) : mayBeStopping(node),
    );
    if (isRestarting) restartingNodes.add(node);
  }
  const hasJustStopped = (replica: Replica): boolean =>
    wasMarkedDown(replica, ELECTION_GRACE_MS) ||
    (replica.isGone && replica.state !== 'down' && restartingNodes.has(replica.node));

  return {
    restartingNodes,
    isElectingOverseer: candidates.length > 0 && !hasStaleUpdates && (hasFreshUpdates || gone.some(hasJustStopped)),
    isElectingLeader({ replicas, collectionAgeMs }) {
      const isNew = isRecent(collectionAgeMs, ELECTION_GRACE_MS) && !replicas.some(({ isGone }) => isGone);
      const hasSuccessor = replicas.some(
        (replica) => !isDown(replica) && replica.type !== 'PULL' && !outdated.has(replica),
      );
      return isNew || (hasSuccessor && replicas.some(hasJustStopped));
    },
    isStarting: ({ state, node, unchangedMs }) =>
      state !== 'recovery_failed' &&
      (isRecent(unchangedMs, RESTART_GRACE_MS) || isRecent(live?.get(node)?.ageMs, RESTART_GRACE_MS)),
  };
}
