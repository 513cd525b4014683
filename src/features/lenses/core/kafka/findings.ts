/** Finds the problems of a Kafka cluster, and distinguishes them from the side effects of a rolling restart. */

import type { LensFinding } from '../../contract.ts';
import { MINUTE_MS, say, some, span, type Facts } from '../kit/phrases.ts';
import { findingsBy, grouped, limitConfidence, NONE } from '../kit/report.ts';
import { ELECTION_GRACE_MS, isRecent, RESTART_GRACE_MS } from '../kit/restarts.ts';
import { keepDestructiveStepsIf } from '../kit/steps.ts';
import type { Tree } from '../kit/tree.ts';
import type { Broker, Cluster } from './cluster.ts';
import { FINDINGS } from './finding-texts.ts';
import type { Partition } from './partitions.ts';
import { WORDS } from './texts.ts';

/** A deletion takes seconds unless something blocks it. */
const DELETION_SLOW_MS = 10 * MINUTE_MS;
const LOOPBACK_ADDRESS = /^(localhost:|127\.|\[::1\])/;

const finding = findingsBy(FINDINGS);

interface Analysis extends Cluster {
  readonly tree: Tree;
  /** The address for --bootstrap-server. */
  readonly server: string;
  /** The unregistered brokers that appear to be in a routine restart. All other unregistered brokers are in `down`. */
  readonly restarting: readonly Broker[];
  readonly down: readonly Broker[];
  readonly isDown: (broker: string) => boolean;
}

/** A rolling restart takes one replica of a partition out of the ISR for a short time, and blocks no producer. */
const mayBeRestartEffect = ({ is, missingReplicas, unchangedMs }: Partition): boolean =>
  !is.offline && !is.belowMinIsr && missingReplicas <= 1 && isRecent(unchangedMs, RESTART_GRACE_MS);

/**
 * ZooKeeper does not record when an ephemeral znode was deleted. But the controller rewrites the state of every
 * partition from whose ISR it removes a broker, so the age of those states shows how long the broker has been away.
 */
function mayBeRestarting({ holds }: Broker): boolean {
  // A replica that a reassignment is adding was never in the ISR, so its partition's state was not rewritten.
  const settled = holds.filter(({ is }) => !is.moving);
  const known = (settled.length > 0 ? settled : holds).filter(({ leader }) => leader !== undefined);
  return known.length > 0 && known.every(mayBeRestartEffect);
}

/** Returns the findings, with causes listed before their consequences. */
export function findProblems(cluster: Cluster, tree: Tree): LensFinding[] {
  const { brokers, isMigrated, mayBeOutdated } = cluster;
  const unregistered = brokers.filter(({ node }) => node === null);
  const down = unregistered.filter((broker) => !mayBeRestarting(broker));
  const downIds = new Set(down.map(({ name }) => name));
  const connected = brokers.filter(({ owner }) => owner?.connected !== false);
  const analysis: Analysis = {
    ...cluster,
    tree,
    server: connected.flatMap(({ addresses }) => addresses)[0] ?? 'HOST:9092',
    restarting: unregistered.filter(({ name }) => !downIds.has(name)),
    down,
    isDown: (broker) => downIds.has(broker),
  };
  const problems = [
    ...findBrokerProblems(analysis),
    ...findControllerProblems(analysis),
    ...findPartitionProblems(analysis),
    ...findDeletionProblems(analysis),
  ];
  return [
    ...finding('migrated', isMigrated ? [{ name: '', path: tree.root }] : []),
    ...problems.map((problem) => limitConfidence(problem, mayBeOutdated ? 'inferred' : 'confirmed')),
    ...finding(
      'loopback',
      brokers.filter(({ addresses }) => addresses.length > 0 && addresses.every((each) => LOOPBACK_ADDRESS.test(each))),
    ),
  ];
}

function findBrokerProblems({ brokers, restarting, down, controller, isMigrated, tree }: Analysis): LensFinding[] {
  const countPartitions = (owners: readonly Broker[]): Facts => ({
    held: say(WORDS.partitions, { n: new Set(owners.flatMap(({ holds }) => holds)).size }),
    grace: span(RESTART_GRACE_MS),
  });
  // An empty replacement of the last in-sync replica would become the leader, and the followers would truncate to it.
  const isReplaceable = down[0]?.holds.every(({ is, leader }) => !is.offline && leader !== undefined) === true;
  const registrations = [
    ...brokers.flatMap(({ node }) => node ?? []),
    ...(controller && !isMigrated ? [controller] : []),
  ];
  return [
    ...keepDestructiveStepsIf(
      isReplaceable,
      finding('brokerGone', down, () => countPartitions(down)),
    ),
    ...finding('brokerRestarting', restarting, () => countPartitions(restarting)),
    ...finding(
      'staleSession',
      brokers.filter(({ owner }) => owner?.connected === false),
      ({ owner }) => ({
        when:
          owner?.expiresAtMs == null
            ? say(WORDS.atTimeout)
            : say(WORDS.within, { time: span(owner.expiresAtMs - tree.reader.source.atMs) }),
      }),
    ),
    ...finding(
      'persistent',
      registrations.filter(({ session }) => session === null).map(({ path }) => ({ name: path, path })),
    ),
  ];
}

function findControllerProblems({ controller, brokers, restarting, tree }: Analysis): LensFinding[] {
  if (controller !== null) return [];
  const hasCandidate = brokers.some(({ node }) => node != null);
  const hasJustStopped = ({ holds }: Broker): boolean =>
    holds.some(({ unchangedMs }) => isRecent(unchangedMs, ELECTION_GRACE_MS));
  const isElecting = hasCandidate && restarting.some(hasJustStopped);
  return finding(isElecting ? 'controllerElection' : 'noController', [{ name: '', path: tree.root }]);
}

function findPartitionProblems({ partitions, brokers, server, isDown }: Analysis): LensFinding[] {
  const registered = new Set(brokers.filter(({ node }) => node != null).map(({ name }) => name));
  const inState = (state: keyof Partition['is']): Partition[] => partitions.filter(({ is }) => is[state]);
  const describe = ({ topic, index, isr, lastIsr, replicas, targets, minIsr }: Partition): Facts => ({
    server,
    topic,
    index,
    isr: isr.length,
    replicas: replicas.length,
    minIsr: minIsr ?? 0,
    last: lastIsr.length === 0 ? NONE : some(lastIsr.map((id) => `broker ${id}`)),
    gone: some(targets.filter(isDown)),
    grace: span(RESTART_GRACE_MS),
  });
  // An unclean election needs a running replica, and is unnecessary while a running replica is in sync.
  const needsUncleanElection = ({ replicas, lastIsr }: Partition): boolean =>
    lastIsr.length > 0 && !lastIsr.some((id) => registered.has(id)) && replicas.some((id) => registered.has(id));
  const offline = inState('offline').sort((a, b) => Number(needsUncleanElection(b)) - Number(needsUncleanElection(a)));
  const underReplicated = inState('underReplicated');
  const isCatchingUp = (partition: Partition): boolean =>
    mayBeRestartEffect(partition) && !partition.replicas.some(isDown);
  return [
    ...keepDestructiveStepsIf(offline.some(needsUncleanElection), finding('offline', offline, describe)),
    ...finding('belowMinIsr', inState('belowMinIsr'), describe),
    ...finding(
      'underReplicated',
      underReplicated.filter((partition) => !isCatchingUp(partition)),
      describe,
    ),
    ...finding('isrShrunk', underReplicated.filter(isCatchingUp), describe),
    ...finding(
      'moveStuck',
      partitions.filter(({ targets }) => targets.some(isDown)),
      describe,
    ),
    ...finding(
      'minIsrTooHigh',
      partitions.filter(({ minIsr = 0, replicas }) => minIsr > replicas.length),
      describe,
    ),
    ...finding('notPreferred', inState('notPreferred'), describe),
  ];
}

function findDeletionProblems(analysis: Analysis): LensFinding[] {
  const { deletions, partitions, isGone, isDown, knowsAssignments, server } = analysis;
  const byTopic = grouped(partitions, ({ topic }) => topic);
  const marks = deletions.map((mark) => ({
    ...mark,
    gone: (byTopic.get(mark.name) ?? []).flatMap(({ replicas }) => replicas.filter(isGone)),
  }));
  const describe = ({ ageMs, gone }: (typeof marks)[number]): Facts => ({ server, age: span(ageMs), gone: some(gone) });
  const unexplained = marks.filter(({ gone }) => gone.length === 0);
  return [
    ...finding(
      'deletionBlocked',
      marks.filter(({ gone }) => gone.some(isDown)),
      describe,
    ),
    ...(knowsAssignments
      ? finding(
          'deletionSlow',
          unexplained.filter(({ ageMs }) => (ageMs ?? 0) > DELETION_SLOW_MS),
          describe,
        )
      : finding('deletionPending', unexplained, describe)),
  ];
}
