/** What is odd in a Kafka cluster. */

import type { LensFinding } from '../../contract/lenses.ts';
import { MINUTE_MS, say, some, span } from '../kit/phrases.ts';
import { findingsBy, grouped, NONE } from '../kit/report.ts';
import type { Tree } from '../kit/tree.ts';
import type { Cluster, Partition } from './cluster.ts';
import { FINDINGS, WORDS } from './texts.ts';

/** A deletion takes seconds where nothing holds it up. */
const DELETION_SLOW_MS = 10 * MINUTE_MS;

const finding = findingsBy(FINDINGS);

/** Causes stand before what follows from them. */
export function findingsOf(cluster: Cluster, tree: Tree): LensFinding[] {
  const { brokers, controller, partitions, isGone, isMigrated } = cluster;
  const server =
    brokers.filter(({ owner }) => owner?.connected !== false).flatMap(({ addresses }) => addresses)[0] ?? 'HOST:9092';
  const those = (trouble: keyof Partition['is']): Partition[] => partitions.filter(({ is }) => is[trouble]);
  const facts = ({ topic, index, isr, lastIsr, replicas }: Partition) => ({
    server,
    topic,
    index,
    isr: isr.length,
    replicas: replicas.length,
    last: lastIsr.length === 0 ? NONE : some(lastIsr.map((id) => `broker ${id}`)),
    gone: some(replicas.filter(isGone)),
  });
  const here = [{ name: '', path: tree.root }];
  const registrations = [
    ...brokers.flatMap(({ node }) => node ?? []),
    ...(controller && !isMigrated ? [controller] : []),
  ];
  return [
    ...finding(
      'brokerGone',
      brokers.filter(({ node }) => node === null),
      () => ({ held: say(WORDS.partitions, { n: partitions.filter(({ replicas }) => replicas.some(isGone)).length }) }),
    ),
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
    ...finding('noController', controller === null ? here : []),
    ...finding('offline', those('offline'), facts),
    ...finding('belowMinIsr', those('belowMinIsr'), facts),
    ...finding('underReplicated', those('underReplicated'), facts),
    ...deletionFindings(cluster, tree),
    ...finding(
      'moveStuck',
      those('moving').filter(({ replicas }) => replicas.some(isGone)),
      facts,
    ),
    ...finding('notPreferred', those('notPreferred'), facts),
    ...finding(
      'loopback',
      brokers.filter(
        ({ addresses }) =>
          addresses.length > 0 && addresses.every((address) => /^(localhost:|127\.|\[::1\])/.test(address)),
      ),
    ),
    ...finding('migrated', isMigrated ? here : []),
  ];
}

function deletionFindings({ deletions, partitions, isGone, knowsAssignments }: Cluster, tree: Tree): LensFinding[] {
  const ofTopic = grouped(partitions, ({ topic }) => topic);
  const marks = deletions.map((mark) => ({
    ...mark,
    gone: (ofTopic.get(mark.name) ?? []).flatMap(({ replicas }) => replicas.filter(isGone)),
  }));
  const facts = ({ name, ageMs, gone }: (typeof marks)[number]) => ({
    age: span(ageMs),
    gone: some(gone),
    assignment: tree.path(`brokers/topics/${name}`),
    config: tree.path(`config/topics/${name}`),
  });
  return [
    ...finding(
      'deletionBlocked',
      marks.filter(({ gone }) => gone.length > 0),
      facts,
    ),
    ...finding(
      'deletionPending',
      marks.filter(({ gone }) => !knowsAssignments && gone.length === 0),
      facts,
    ),
    ...finding(
      'deletionSlow',
      marks.filter(({ gone, ageMs }) => knowsAssignments && gone.length === 0 && (ageMs ?? 0) > DELETION_SLOW_MS),
      facts,
    ),
  ];
}
