/**
 * Looks for evidence that two connections lead to different ensembles, without writing to either. Addresses prove
 * nothing, because one ensemble has several servers and host names.
 */

import { getStatIfReadable } from '../client/znode-existence.ts';
import type { Stat } from '../model/stat.ts';
import { isInSubtree, listPathsFromRoot } from '../model/znode-path.ts';
import { cancellableSleep } from '../tasks/cancel.ts';
import { TransferEnsembleConnection } from './endpoint.ts';
import { getPathWithChroot, type SubtreeLocation } from './path-guards.ts';

/** `sync` is not a quorum operation, so a leader can reply before it applies a commit that a follower has applied. */
const CATCH_UP_MS = 250;

/** A subtree, together with the connection to its ensemble. */
export interface SubtreeOnEnsemble extends SubtreeLocation {
  readonly endpoint: TransferEnsembleConnection;
}

/** Null for a missing znode, and undefined for an unreadable one. */
type SampledStat = Stat | null | undefined;

interface EnsembleSample {
  readonly zxid: bigint;
  readonly stats: readonly SampledStat[];
  readonly isReadOnly: boolean;
}

/**
 * Returns false only if the two sides disagree in a way in which two servers of one ensemble cannot. Throws the same
 * errors as `endpoint.read`.
 *
 * @param removesNodes Whether the job deletes znodes. If so, a server that may only be lagging is no evidence.
 */
export async function mayBeSameEnsemble(
  from: SubtreeOnEnsemble,
  to: SubtreeOnEnsemble,
  removesNodes: boolean,
): Promise<boolean> {
  if (await haveLastingDifference(from, to, removesNodes)) return false;
  // An ensemble and its restored backup can be identical. A session advances the zxid of only one of them, unless it
  // is a local session.
  await openTemporarySession(from);
  return !(await haveLastingDifference(from, to, removesNodes));
}

/** Reads the sides in turns, twice, so that another client's write cannot look like a difference. */
async function haveLastingDifference(
  from: SubtreeOnEnsemble,
  to: SubtreeOnEnsemble,
  removesNodes: boolean,
): Promise<boolean> {
  const paths = listCommonPaths([from, to]);
  const source = await readSample(from, paths);
  const target = await readSample(to, paths);
  if (removesNodes) await cancellableSleep(from.endpoint.clock, CATCH_UP_MS, from.endpoint.signal);
  const laterSource = await readSample(from, paths);
  const laterTarget = await readSample(to, paths);
  const samples = [source, target, laterSource, laterTarget];
  if (removesNodes && samples.some(({ isReadOnly }) => isReadOnly)) return false;
  return (
    lacksTransaction(laterTarget, source.zxid) ||
    lacksTransaction(laterSource, target.zxid) ||
    paths.some((_path, index) => areDifferentZnodes(samples.map(({ stats }) => stats[index])))
  );
}

/**
 * A zxid with the counter 0 is not a transaction. A new leader reports it (Leader.lead), while its followers report
 * the last zxid of an earlier epoch until the next write.
 */
const lacksTransaction = (sample: EnsembleSample, zxid: bigint): boolean =>
  BigInt.asUintN(32, zxid) !== 0n && sample.zxid < zxid;

function areDifferentZnodes(stats: readonly SampledStat[]): boolean {
  if (stats.includes(undefined)) return false;
  const [source, target, laterSource, laterTarget] = stats;
  const isStable = (field: keyof Stat): boolean =>
    source?.[field] === laterSource?.[field] && target?.[field] === laterTarget?.[field];
  const differs = (field: keyof Stat): boolean => isStable(field) && source?.[field] !== target?.[field];
  // Unlike a zxid, the number of children can change and then change back.
  return differs('czxid') || differs('ctime') || (differs('numChildren') && isStable('pzxid'));
}

/** Returns the server-side paths of the subtrees' roots and their ancestors, as far as they are inside both chroots. */
function listCommonPaths(sides: readonly SubtreeLocation[]): string[] {
  const paths = new Set(sides.flatMap((side) => ['/', ...listPathsFromRoot(getPathWithChroot(side))]));
  return [...paths].filter((path) => sides.every(({ client }) => isInSubtree(path, client.chroot || '/')));
}

async function readSample({ endpoint, path }: SubtreeOnEnsemble, paths: readonly string[]): Promise<EnsembleSample> {
  const zxid = await endpoint.getSyncedZxid(path);
  const isReadOnly = (await endpoint.client()).state === 'connectedReadOnly';
  const stats = await Promise.all(
    paths.map((each) => endpoint.read((client) => getStatIfReadable(client, each.slice(client.chroot.length) || '/'))),
  );
  return { zxid, stats, isReadOnly };
}

async function openTemporarySession({ endpoint: { source, clock, signal } }: SubtreeOnEnsemble): Promise<void> {
  const endpoint = new TransferEnsembleConnection(source, clock, signal);
  try {
    await endpoint.client();
  } finally {
    await endpoint.close();
  }
}
