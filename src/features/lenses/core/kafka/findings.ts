/** Finds the problems of a Kafka cluster, and distinguishes them from the side effects of a rolling restart. */

import { isLoopbackEndpoint } from '#core/model/server-address.ts';
import { MS_PER_MINUTE } from '#core/base/units.ts';
import type { LensFinding } from '../../contract.ts';
import {
  renderLensTemplate,
  formatNameList,
  formatLocalizedDuration,
  type LensTemplateParams,
} from '../kit/phrases.ts';
import { createLensFindingFactory, groupByKeys, capFindingConfidence, LOCALIZED_NONE } from '../kit/report.ts';
import { ELECTION_GRACE_MS, isWithinGracePeriod, RESTART_GRACE_MS } from '../kit/restarts.ts';
import { keepDestructiveStepsIf } from '../kit/steps.ts';
import type { LensTree } from '../kit/tree.ts';
import type { KafkaBroker, KafkaClusterState } from './cluster.ts';
import { KAFKA_FINDING_TEXTS } from './finding-texts.ts';
import type { KafkaPartition } from './partitions.ts';
import { KAFKA_LABELS } from './texts.ts';

/**
 * The age at which a pending topic deletion is reported as slow. A deletion takes seconds unless something blocks it.
 */
const DELETION_SLOW_MS = 10 * MS_PER_MINUTE;

const createFindings = createLensFindingFactory(KAFKA_FINDING_TEXTS);

interface Analysis extends KafkaClusterState {
  readonly tree: LensTree;
  /** The address for --bootstrap-server. */
  readonly server: string;
  /** The unregistered brokers that appear to be in a routine restart. All other unregistered brokers are in `down`. */
  readonly restarting: readonly KafkaBroker[];
  readonly down: readonly KafkaBroker[];
  readonly isDown: (broker: string) => boolean;
}

/**
 * Returns whether a rolling restart could explain a partition's state. During a rolling restart, at most one replica is
 * missing from the ISR, and only for a short time. The partition keeps accepting writes.
 */
const mayBeRestartEffect = ({ is, missingReplicas, unchangedMs }: KafkaPartition): boolean =>
  !is.offline && !is.belowMinIsr && missingReplicas <= 1 && isWithinGracePeriod(unchangedMs, RESTART_GRACE_MS);

/**
 * Returns whether a missing broker disappeared so recently that it may be restarting. ZooKeeper does not record when
 * the broker's znode was deleted. But the Kafka controller rewrites the state znodes of the broker's partitions when it
 * removes the broker from the ISR. The age of those state znodes is used instead.
 */
function mayBeRestarting({ holds }: KafkaBroker): boolean {
  // Ignore partitions that are being reassigned. The broker may never have been in the ISR of such a partition. In that
  // case, the controller did not rewrite the partition's state znode when the broker disappeared.
  const settled = holds.filter(({ is }) => !is.moving);
  const known = (settled.length > 0 ? settled : holds).filter(({ leader }) => leader !== undefined);
  return known.length > 0 && known.every(mayBeRestartEffect);
}

/** Returns the findings, with causes listed before their consequences. */
export function findKafkaProblems(cluster: KafkaClusterState, tree: LensTree): LensFinding[] {
  const { brokers, isMigrated, mayBeOutdated, staleReassignments, emptyMigration } = cluster;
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
    ...createFindings('moveStale', staleReassignments),
    ...createFindings('migrationEmpty', emptyMigration === null ? [] : [emptyMigration]),
  ];
  return [
    ...createFindings('migrated', isMigrated ? [{ name: '', path: tree.root }] : []),
    ...problems.map((problem) => capFindingConfidence(problem, mayBeOutdated ? 'inferred' : 'confirmed')),
    ...createFindings(
      'loopback',
      brokers.filter(({ addresses }) => addresses.length > 0 && addresses.every(isLoopbackEndpoint)),
    ),
  ];
}

function findBrokerProblems({ brokers, restarting, down, controller, isMigrated, tree }: Analysis): LensFinding[] {
  const countPartitions = (owners: readonly KafkaBroker[]): LensTemplateParams => ({
    held: renderLensTemplate(KAFKA_LABELS.partitions, { n: new Set(owners.flatMap(({ holds }) => holds)).size }),
    grace: formatLocalizedDuration(RESTART_GRACE_MS),
  });
  // Suggest replacing the broker only if all of its partitions are online. For an offline partition, the new, empty
  // broker could become the leader, and the followers would then discard their data.
  const isReplaceable = down[0]?.holds.every(({ is, leader }) => !is.offline && leader !== undefined) === true;
  const registrations = [
    ...brokers.flatMap(({ node }) => node ?? []),
    ...(controller && !isMigrated ? [controller] : []),
  ];
  return [
    ...keepDestructiveStepsIf(
      isReplaceable,
      createFindings('brokerGone', down, () => countPartitions(down)),
    ),
    ...createFindings('brokerRestarting', restarting, () => countPartitions(restarting)),
    ...createFindings(
      'staleSession',
      brokers.filter(({ owner }) => owner?.connected === false),
      ({ owner }) => ({
        when:
          owner?.expiresAtMs == null
            ? renderLensTemplate(KAFKA_LABELS.atTimeout)
            : renderLensTemplate(KAFKA_LABELS.within, {
                time: formatLocalizedDuration(Math.max(0, owner.expiresAtMs - tree.reader.source.atMs)),
              }),
      }),
    ),
    ...createFindings(
      'persistent',
      registrations.filter(({ session }) => session === null).map(({ path }) => ({ name: path, path })),
    ),
  ];
}

function findControllerProblems({ controller, brokers, restarting, tree }: Analysis): LensFinding[] {
  if (controller !== null) return [];
  const hasCandidate = brokers.some(({ node }) => node != null);
  const hasJustStopped = ({ holds }: KafkaBroker): boolean =>
    holds.some(({ unchangedMs }) => isWithinGracePeriod(unchangedMs, ELECTION_GRACE_MS));
  const isElecting = hasCandidate && restarting.some(hasJustStopped);
  return createFindings(isElecting ? 'controllerElection' : 'noController', [{ name: '', path: tree.root }]);
}

function findPartitionProblems({ partitions, brokers, server, isDown }: Analysis): LensFinding[] {
  const registered = new Set(brokers.filter(({ node }) => node != null).map(({ name }) => name));
  const inState = (state: keyof KafkaPartition['is']): KafkaPartition[] => partitions.filter(({ is }) => is[state]);
  const describe = ({ topic, index, isr, lastIsr, replicas, targets, minIsr }: KafkaPartition): LensTemplateParams => ({
    server,
    topic,
    index,
    isr: isr.length,
    replicas: replicas.length,
    minIsr: minIsr ?? 0,
    last: lastIsr.length === 0 ? LOCALIZED_NONE : formatNameList(lastIsr.map((id) => `broker ${id}`)),
    gone: formatNameList(targets.filter(isDown)),
    grace: formatLocalizedDuration(RESTART_GRACE_MS),
  });
  // An unclean leader election is needed if no replica of the last ISR is running. It is possible only if some other
  // replica is running.
  const needsUncleanElection = ({ replicas, lastIsr }: KafkaPartition): boolean =>
    lastIsr.length > 0 && !lastIsr.some((id) => registered.has(id)) && replicas.some((id) => registered.has(id));
  const offline = inState('offline').sort((a, b) => Number(needsUncleanElection(b)) - Number(needsUncleanElection(a)));
  const underReplicated = inState('underReplicated');
  const isCatchingUp = (partition: KafkaPartition): boolean =>
    mayBeRestartEffect(partition) && !partition.replicas.some(isDown);
  return [
    ...keepDestructiveStepsIf(offline.some(needsUncleanElection), createFindings('offline', offline, describe)),
    ...createFindings('belowMinIsr', inState('belowMinIsr'), describe),
    ...createFindings(
      'underReplicated',
      underReplicated.filter((partition) => !isCatchingUp(partition)),
      describe,
    ),
    ...createFindings('isrShrunk', underReplicated.filter(isCatchingUp), describe),
    ...createFindings(
      'moveStuck',
      partitions.filter(({ targets }) => targets.some(isDown)),
      describe,
    ),
    ...createFindings(
      'minIsrTooHigh',
      partitions.filter(({ minIsr = 0, replicas }) => minIsr > replicas.length),
      describe,
    ),
    ...createFindings('notPreferred', inState('notPreferred'), describe),
  ];
}

function findDeletionProblems(analysis: Analysis): LensFinding[] {
  const { deletions, partitions, isGone, isDown, knowsAssignments, server } = analysis;
  const byTopic = groupByKeys(partitions, ({ topic }) => topic);
  const marks = deletions.map((mark) => ({
    ...mark,
    gone: (byTopic.get(mark.name) ?? []).flatMap(({ replicas }) => replicas.filter(isGone)),
  }));
  const describe = ({ ageMs, gone }: (typeof marks)[number]): LensTemplateParams => ({
    server,
    age: formatLocalizedDuration(ageMs),
    gone: formatNameList(gone),
  });
  const unexplained = marks.filter(({ gone }) => gone.length === 0);
  return [
    ...createFindings(
      'deletionBlocked',
      marks.filter(({ gone }) => gone.some(isDown)),
      describe,
    ),
    ...(knowsAssignments
      ? createFindings(
          'deletionSlow',
          unexplained.filter(({ ageMs }) => (ageMs ?? 0) > DELETION_SLOW_MS),
          describe,
        )
      : createFindings('deletionPending', unexplained, describe)),
  ];
}
