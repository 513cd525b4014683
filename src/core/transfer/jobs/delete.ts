/**
 * Implements the jobs that delete a subtree or set its ACLs. Both stream the subtree and process children before their
 * parents.
 */

import { UsageError } from '../../model/errors.ts';
import { isEphemeralStat } from '../../model/stat.ts';
import { findExcludedAncestors } from '../../model/path-exclusions.ts';
import type { LiveSubtreeRef, JobSpec } from '../api.ts';
import { OptionalValueReader } from '../cleanup/optional-values.ts';
import type { JobCheckpoint } from '../job-log.ts';
import { toAbsolutePath } from '../../model/relative-path.ts';
import { openSubtreeForReading, type SubtreeReadOptions } from '../read-subtree.ts';
import { throwIfRootPath, throwIfSystemPath } from '../path-guards.ts';
import type { TransferJobRun } from '../run.ts';
import { NodeReader } from '../walk/node-reader.ts';
import { toOneSidedEntryPairs } from '../walk/pairs.ts';
import { executeWritePlan } from '../write/execute-plan.ts';
import { createAclChangeStrategy, createDeleteStrategy, type NodeWriteStrategy } from '../write/strategy.ts';

type SetAclSpec = Extract<JobSpec, { kind: 'setAcl' }>;

export async function runDeleteJob(
  run: TransferJobRun,
  { at, isLeaf, needsUndo = false }: Extract<JobSpec, { kind: 'delete' }>,
  checkpoint: JobCheckpoint | null,
): Promise<void> {
  throwIfRootPath(at.path, 'deleted');
  if (isLeaf) await checkLeaf(run, at, needsUndo);
  const { before, archiveBudget: budget } = run.deps;
  const strategy = createDeleteStrategy(run.options.ephemerals, before !== null);
  if (budget !== undefined) {
    const bestEffort = {
      ...strategy,
      largeValues: new OptionalValueReader(run.endpoint(at), { budget }),
      get data() {
        return !budget.hasEnded;
      },
    };
    return applyToSubtree(run, at, bestEffort, checkpoint, {
      needsRoot: 'unread',
      acl: 'ifPermitted',
      data(path, { stat }) {
        if (run.options.ephemerals || !isEphemeralStat(stat)) budget.expect(path, stat.dataLength);
        return budget.hasRoomFor(stat.dataLength);
      },
    });
  }
  await applyToSubtree(
    run,
    at,
    strategy,
    checkpoint,
    // A child that appears after the check is never read, and makes the server refuse the deletion.
    { needsRoot: 'unread', ...(isLeaf && { within: () => false, nodesTotal: 1 }) },
  );
}

/** Only the command line deletes a single znode with a job, so the messages name its options. */
async function checkLeaf(run: TransferJobRun, at: LiveSubtreeRef, needsUndo: boolean): Promise<void> {
  throwIfSystemPath(await run.prepare(at), at.path);
  const head = await new NodeReader(run.endpoint(at), true).readMetadata(at.path);
  const refuse = (problem: string) => new UsageError('InvalidParams', `${at.path} ${problem}`);
  if (head.absent === 'unreadable' && needsUndo)
    throw refuse('is unreadable (NoAuth), so its deletion could not be undone. Add credentials, or use --no-archive');
  if (head.absent !== null) return;
  if (head.stat.numChildren > 0) throw refuse('has children. To delete them too, add --recursive');
  const isEphemeral = isEphemeralStat(head.stat);
  if (isEphemeral && !run.options.ephemerals)
    throw refuse('is ephemeral, so it belongs to a live session. To delete it, add --ephemerals');
  if (needsUndo && head.masked && !isEphemeral)
    throw refuse(
      'has hidden digest hashes, so an undo could not restore its ACL. Add credentials with ADMIN, or use --no-archive',
    );
  if (needsUndo && isEphemeral) run.deps.onWarnings?.([{ kind: 'notRestorable', count: 1, paths: [at.path] }]);
}

export async function runSetAclJob(
  run: TransferJobRun,
  spec: SetAclSpec,
  checkpoint: JobCheckpoint | null,
): Promise<void> {
  const session = await run.endpoint(spec.at).readIdentities();
  const strategy = createAclChangeStrategy(spec.acl, spec.mode, session, spec.onlyIfAcl);
  const excluded = new Set(spec.excludePaths);
  const choose: NodeWriteStrategy['choose'] = (path, a, b, isOwnChange) =>
    findExcludedAncestors(excluded, toAbsolutePath(spec.at.path, path)).length > 0
      ? null
      : strategy.choose(path, a, b, isOwnChange);
  await applyToSubtree(run, spec.at, { ...strategy, choose }, checkpoint, { needsRoot: true });
}

async function applyToSubtree(
  run: TransferJobRun,
  at: LiveSubtreeRef,
  strategy: NodeWriteStrategy,
  checkpoint: JobCheckpoint | null,
  scope: Pick<SubtreeReadOptions, 'needsRoot'> & Partial<SubtreeReadOptions>,
): Promise<void> {
  throwIfSystemPath(await run.prepare(at), at.path);
  const { data, largeValues, acl } = strategy;
  // A resumed job does not require the root to exist, because the interrupted run may already have deleted it.
  const { source, nodesTotal } = await openSubtreeForReading(run, at, {
    data,
    largeValues,
    acl,
    ephemerals: true,
    ...scope,
    needsRoot: !run.resumed && scope.needsRoot,
  });
  run.begin('running', nodesTotal, checkpoint?.nodes ?? 0);
  await executeWritePlan(run, toOneSidedEntryPairs(source.read(checkpoint?.at ?? null), 'b'), {
    target: at,
    strategy,
    acls: acl,
    from: checkpoint,
  });
}
