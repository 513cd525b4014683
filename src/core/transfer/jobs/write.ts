/** Makes a target subtree match a source. Import, copy, restore and applying selected differences all use this job. */

import { znodeExists } from '../../client/znode-existence.ts';
import { hasMaskedDigest } from '../../model/acl.ts';
import { UsageError } from '../../model/errors.ts';
import { parentPath } from '../../model/znode-path.ts';
import type { NodeSelection, LiveSubtreeRef, ConflictPolicy, SubtreeRef, JobSpec } from '../api.ts';
import type { JobCheckpoint } from '../job-log.ts';
import { toAbsolutePath } from '../relative-path.ts';
import { createSelectionWalkFilter, filterSelectedEntries, openSubtree, type OpenedSubtree } from '../read-subtree.ts';
import { describeSubtreeOverlap, throwIfSystemPath, haveCommonServer } from '../path-guards.ts';
import type { JobRunContext } from '../run.ts';
import { isSameEnsemble } from '../same-ensemble.ts';
import { isSkippedEntry, replaceNullData, type NodeStreamEntry } from '../source.ts';
import { LiveSubtreeWalker } from '../walk/live-walk.ts';
import { TargetNodeLookup } from '../walk/target-lookup.ts';
import { mergeIntoNodePairs, type NodeEntryPair } from '../walk/pairs.ts';
import { executeWritePlan } from '../write/execute-plan.ts';
import type { UncopiedNodeSummary } from '../write/planner.ts';
import { createCopyStrategy } from '../write/strategy.ts';

export async function runWriteJob(
  run: JobRunContext,
  spec: Extract<JobSpec, { kind: 'write' }>,
  from: JobCheckpoint | null,
): Promise<void> {
  const removeExtra = spec.removeExtra && policyAllowsRemoval(spec.policy);
  await validateWriteTarget(run, spec.from, spec.to, removeExtra, spec.only);
  const source = await openWriteSource(run, spec.from, spec.only);
  run.begin('running', spec.only === null ? source.nodesTotal : null, from?.nodes ?? 0);
  await writeSubtree(run, source, { to: spec.to, policy: spec.policy, removeExtra, only: spec.only, from });
  if (spec.from.kind === 'live') run.zxidAfter = await run.endpoint(spec.from).getSyncedZxid(spec.from.path);
}

/** The policies `skip` and `stop` promise to leave existing znodes alone, so they never delete anything. */
const policyAllowsRemoval = (policy: ConflictPolicy): boolean => policy === 'overwrite' || policy === 'unchanged';

/**
 * Checks that the job may write to the target. Also throws the errors of `TransferEndpoint.prepare`.
 *
 * @throws UsageError SystemPath, IntoItself, or NoNode if the target's parent is missing.
 */
export async function validateWriteTarget(
  run: JobRunContext,
  from: SubtreeRef,
  to: LiveSubtreeRef,
  removesNodes: boolean,
  only: readonly NodeSelection[] | null = null,
): Promise<void> {
  const client = await run.prepare(to);
  throwIfSystemPath(client, to.path);
  await assertParentExists(run, to);
  if (from.kind === 'live' && from.source.asOfMs === undefined)
    await assertNoOverlap(run, from, to, removesNodes, only);
}

/** @throws UsageError IntoItself if the source and the target overlap in the same ensemble. */
async function assertNoOverlap(
  run: JobRunContext,
  from: LiveSubtreeRef,
  to: LiveSubtreeRef,
  removesNodes: boolean,
  only: readonly NodeSelection[] | null,
): Promise<void> {
  const ends = [
    { endpoint: run.endpoint(from), side: from },
    { endpoint: run.endpoint(to), side: to },
  ] as const;
  const target = { client: await run.prepare(to), path: to.path };
  // Call this before anything else uses the source, because `isSameEnsemble` must observe the source's session being
  // created.
  const same = await isSameEnsemble(...ends);
  const source = { client: await run.prepare(from), path: from.path };
  const inOneNetwork = ends[0].endpoint.source.network === ends[1].endpoint.source.network;
  if (!same && !(inOneNetwork && haveCommonServer(source, target))) return;
  for (const relative of listSelectedRoots(only)) {
    const overlap = describeSubtreeOverlap(
      { ...source, path: toAbsolutePath(source.path, relative) },
      { ...target, path: toAbsolutePath(target.path, relative) },
      removesNodes,
    );
    if (overlap !== null) throw new UsageError('IntoItself', overlap);
  }
}

/**
 * Returns the roots of the selected subtrees. Overlap is checked for each one, so a selection may be copied to another
 * path under the same root.
 */
const listSelectedRoots = (only: readonly NodeSelection[] | null): readonly string[] =>
  only?.filter(({ ifMissing }) => ifMissing !== true).map(({ path }) => path) ?? [''];

async function assertParentExists(run: JobRunContext, to: LiveSubtreeRef): Promise<void> {
  const parent = parentPath(to.path);
  if (parent === null) return;
  if (await run.endpoint(to).read('read', (client) => znodeExists(client, parent))) return;
  throw new UsageError('NoNode', `${parent} does not exist, so that nothing can be put below it: create it first`, {
    key: 'reason.noParent',
    params: { path: parent },
  });
}

export function openWriteSource(
  run: JobRunContext,
  side: SubtreeRef,
  only: readonly NodeSelection[] | null = null,
): Promise<OpenedSubtree> {
  const { acl, ephemerals } = run.options;
  return openSubtree(run, side, {
    data: true,
    acl,
    ephemerals,
    needsRoot: true,
    within: createSelectionWalkFilter(only),
  });
}

export interface WriteSubtreeOptions {
  readonly to: LiveSubtreeRef;
  readonly policy: ConflictPolicy;
  readonly removeExtra: boolean;
  readonly only: readonly NodeSelection[] | null;
  readonly from: JobCheckpoint | null;
}

/**
 * Writes the source to the target.
 *
 * @returns A summary of the znodes that would not reach the target, as found by a dry run.
 */
export async function writeSubtree(
  run: JobRunContext,
  { source }: OpenedSubtree,
  options: WriteSubtreeOptions,
): Promise<UncopiedNodeSummary> {
  const { to, policy, removeExtra, only, from } = options;
  const acl = run.options.acl && source.acls;
  const rules = { policy, acl, removeExtra, kinds: false, isOwnChange: run.log.isOwnChange.bind(run.log) };
  const entries = filterSelectedEntries(
    countChanged(run, adaptEntriesToTarget(run, to, source.read(from?.at ?? null))),
    only,
  );
  const pairs = removeExtra
    ? pairWithWholeTarget(run, entries, options, acl)
    : new TargetNodeLookup(run.endpoint(to), to.path, { acl, data: true }).pairs(entries);
  return executeWritePlan(run, pairs, { target: to, strategy: createCopyStrategy(rules), acls: acl, from });
}

/** Converts entries to the form in which the target would store them. The target's endpoint must be prepared. */
export function adaptEntriesToTarget(
  run: JobRunContext,
  target: SubtreeRef,
  batches: AsyncIterable<readonly NodeStreamEntry[]>,
): AsyncIterable<readonly NodeStreamEntry[]> {
  const storesNull = target.kind !== 'live' || run.endpoint(target).capabilities.storesNullData;
  return storesNull ? batches : replaceNullData(batches);
}

/** Walks the whole target too, to find the znodes that exist only there and must be deleted. */
function pairWithWholeTarget(
  run: JobRunContext,
  entries: AsyncIterable<readonly NodeStreamEntry[]>,
  { to, only, from }: WriteSubtreeOptions,
  acl: boolean,
): AsyncIterable<readonly NodeEntryPair[]> {
  // Undo needs the ACL of each deleted znode, so read ACLs even if they are not copied.
  const options = {
    acl: acl || run.deps.before !== null,
    data: true,
    ephemerals: false,
    within: createSelectionWalkFilter(only),
    kinds: null,
    since: null,
  };
  const walk = new LiveSubtreeWalker(run.endpoint(to), to.path, options);
  return mergeIntoNodePairs(entries, filterSelectedEntries(dropVanished(walk.read(from?.at ?? null)), only));
}

/** Drops target entries that do not exist, including a missing root, so that the job creates them. */
async function* dropVanished(
  batches: AsyncIterable<readonly NodeStreamEntry[]>,
): AsyncGenerator<readonly NodeStreamEntry[]> {
  for await (const batch of batches) {
    const entries = batch.filter((entry) => !isSkippedEntry(entry) || entry.left !== 'vanished');
    if (entries.length > 0) yield entries;
  }
}

async function* countChanged(
  run: JobRunContext,
  batches: AsyncIterable<readonly NodeStreamEntry[]>,
): AsyncGenerator<readonly NodeStreamEntry[]> {
  for await (const batch of batches) {
    for (const entry of batch) if ('changed' in entry && entry.changed) run.report.changed++;
    yield batch.map(markMasked);
  }
}

/**
 * Sets `aclMasked` if the ACL has a masked digest (`user:x`), because other programs export such digests without
 * marking them.
 */
function markMasked(entry: NodeStreamEntry): NodeStreamEntry {
  if (isSkippedEntry(entry) || entry.acl === null || entry.aclMasked || !hasMaskedDigest(entry.acl)) return entry;
  return { ...entry, aclMasked: true };
}
