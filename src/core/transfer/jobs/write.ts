/** Makes a target subtree match a source. Import, copy, restore and applying selected differences all use this job. */

import { isThere } from '../../client/presence.ts';
import { isMasked } from '../../model/acl.ts';
import { UsageError } from '../../model/errors.ts';
import { parentPath } from '../../model/zpath.ts';
import type { Choice, LiveSide, Policy, Side, Work } from '../api.ts';
import type { Checkpoint } from '../job-log.ts';
import { absolutePath } from '../order.ts';
import { leadsTo, onlyChosen, openSide, type OpenSide } from '../read-side.ts';
import { overlapOf, refuseSystem, shareServer } from '../rules.ts';
import type { JobRun } from '../run.ts';
import { isSameEnsemble } from '../same-ensemble.ts';
import { isLeft, replaceNullData, type SourceEntry } from '../source.ts';
import { LiveWalk } from '../walk/live-walk.ts';
import { Lookup } from '../walk/target-lookup.ts';
import { mergePairs, type Pair } from '../walk/pairs.ts';
import { drive } from '../write/drive.ts';
import type { Missing } from '../write/planner.ts';
import { writeStrategy } from '../write/strategy.ts';

export async function runWrite(
  run: JobRun,
  work: Extract<Work, { kind: 'write' }>,
  from: Checkpoint | null,
): Promise<void> {
  const removeExtra = work.removeExtra && removes(work.policy);
  await refuseTarget(run, work.from, work.to, removeExtra, work.only);
  const source = await openSource(run, work.from, work.only);
  run.begin('running', work.only === null ? source.nodesTotal : null, from?.nodes ?? 0);
  await writeAll(run, source, { to: work.to, policy: work.policy, removeExtra, only: work.only, from });
  if (work.from.kind === 'live') run.zxidAfter = await run.endpoint(work.from).syncedZxid(work.from.path);
}

/** The policies `skip` and `stop` promise to leave existing znodes alone, so they never delete anything. */
const removes = (policy: Policy): boolean => policy === 'overwrite' || policy === 'unchanged';

/**
 * Checks that the job may write to the target. Also throws the errors of `TransferEndpoint.prepare`.
 *
 * @throws UsageError SystemPath, IntoItself, or NoNode if the target's parent is missing.
 */
export async function refuseTarget(
  run: JobRun,
  from: Side,
  to: LiveSide,
  removesNodes: boolean,
  only: readonly Choice[] | null = null,
): Promise<void> {
  const client = await run.prepare(to);
  refuseSystem(client, to.path);
  await refuseOrphan(run, to);
  if (from.kind === 'live' && from.source.asOfMs === undefined) await refuseOverlap(run, from, to, removesNodes, only);
}

/** @throws UsageError IntoItself if the source and the target overlap in the same ensemble. */
async function refuseOverlap(
  run: JobRun,
  from: LiveSide,
  to: LiveSide,
  removesNodes: boolean,
  only: readonly Choice[] | null,
): Promise<void> {
  const ends = [
    { endpoint: run.endpoint(from), side: from },
    { endpoint: run.endpoint(to), side: to },
  ] as const;
  const target = { client: await run.prepare(to), path: to.path };
  // This must be the first use of the source, because the check observes the creation of the source's session.
  const same = await isSameEnsemble(...ends);
  const source = { client: await run.prepare(from), path: from.path };
  const inOneNetwork = ends[0].endpoint.source.network === ends[1].endpoint.source.network;
  if (!same && !(inOneNetwork && shareServer(source, target))) return;
  for (const relative of topsOf(only)) {
    const overlap = overlapOf(
      { ...source, path: absolutePath(source.path, relative) },
      { ...target, path: absolutePath(target.path, relative) },
      removesNodes,
    );
    if (overlap !== null) throw new UsageError('IntoItself', overlap);
  }
}

/**
 * Returns the roots of the selected subtrees. Overlap is checked for each one, so a selection may be copied to another
 * path under the same root.
 */
const topsOf = (only: readonly Choice[] | null): readonly string[] =>
  only?.filter(({ ifMissing }) => ifMissing !== true).map(({ path }) => path) ?? [''];

async function refuseOrphan(run: JobRun, to: LiveSide): Promise<void> {
  const parent = parentPath(to.path);
  if (parent === null) return;
  if (await run.endpoint(to).read('read', (client) => isThere(client, parent))) return;
  throw new UsageError('NoNode', `${parent} does not exist, so that nothing can be put below it: create it first`, {
    key: 'reason.noParent',
    params: { path: parent },
  });
}

export function openSource(run: JobRun, side: Side, only: readonly Choice[] | null = null): Promise<OpenSide> {
  const { acl, ephemerals } = run.options;
  return openSide(run, side, { data: true, acl, ephemerals, needsRoot: true, within: leadsTo(only) });
}

export interface WriteOptions {
  readonly to: LiveSide;
  readonly policy: Policy;
  readonly removeExtra: boolean;
  readonly only: readonly Choice[] | null;
  readonly from: Checkpoint | null;
}

/** @returns The znodes that would not reach the target, as found by a dry run. */
export async function writeAll(run: JobRun, { source }: OpenSide, options: WriteOptions): Promise<Missing> {
  const { to, policy, removeExtra, only, from } = options;
  const acl = run.options.acl && source.acls;
  const rules = { policy, acl, removeExtra, kinds: false, ours: run.log.isOurs.bind(run.log) };
  const entries = onlyChosen(countChanged(run, adaptTo(run, to, source.read(from?.at ?? null))), only);
  const pairs = removeExtra
    ? wholePairs(run, entries, options, acl)
    : new Lookup(run.endpoint(to), to.path, { acl, data: true }).pairs(entries);
  return drive(run, pairs, { target: to, strategy: writeStrategy(rules), acls: acl, from });
}

/** Converts entries to the form in which the target would store them. The target's endpoint must be prepared. */
export function adaptTo(
  run: JobRun,
  target: Side,
  batches: AsyncIterable<readonly SourceEntry[]>,
): AsyncIterable<readonly SourceEntry[]> {
  const storesNull = target.kind !== 'live' || run.endpoint(target).capabilities.storesNullData;
  return storesNull ? batches : replaceNullData(batches);
}

/** Walks the whole target too, to find the znodes that exist only there and must be deleted. */
function wholePairs(
  run: JobRun,
  entries: AsyncIterable<readonly SourceEntry[]>,
  { to, only, from }: WriteOptions,
  acl: boolean,
): AsyncIterable<readonly Pair[]> {
  // Undo needs the ACL of each deleted znode, so read ACLs even if they are not copied.
  const options = {
    acl: acl || run.deps.before !== null,
    data: true,
    ephemerals: false,
    within: leadsTo(only),
    kinds: null,
    since: null,
  };
  const walk = new LiveWalk(run.endpoint(to), to.path, options);
  return mergePairs(entries, onlyChosen(present(walk.read(from?.at ?? null)), only));
}

/** Drops target entries that do not exist, including a missing root, so that the job creates them. */
async function* present(batches: AsyncIterable<readonly SourceEntry[]>): AsyncGenerator<readonly SourceEntry[]> {
  for await (const batch of batches) {
    const entries = batch.filter((entry) => !isLeft(entry) || entry.left !== 'vanished');
    if (entries.length > 0) yield entries;
  }
}

async function* countChanged(
  run: JobRun,
  batches: AsyncIterable<readonly SourceEntry[]>,
): AsyncGenerator<readonly SourceEntry[]> {
  for await (const batch of batches) {
    for (const entry of batch) if ('changed' in entry && entry.changed) run.report.changed++;
    yield batch.map(markMasked);
  }
}

/** Other programs export masked digests (`user:x`) without marking them. */
function markMasked(entry: SourceEntry): SourceEntry {
  if (isLeft(entry) || entry.acl === null || entry.aclMasked || !isMasked(entry.acl)) return entry;
  return { ...entry, aclMasked: true };
}
