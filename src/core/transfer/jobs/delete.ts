/**
 * Implements the jobs that delete a subtree or set its ACLs. Both stream the subtree and process children before their
 * parents.
 */

import { UsageError } from '../../model/errors.ts';
import { letsEveryoneRead } from '../../model/inherited-acl.ts';
import { isEphemeralStat } from '../../model/stat.ts';
import { findExcludedAncestors } from '../../model/path-exclusions.ts';
import type { LiveSubtreeRef, JobSpec } from '../api.ts';
import { createGatedValueReader, createPermissionProbe } from '../cleanup/large-value-readers.ts';
import {
  confirmLargeValues,
  isValueSaved,
  sumSavedLargeValues,
  surveyLargeValues,
} from '../cleanup/large-value-survey.ts';
import type { JobCheckpoint } from '../job-log.ts';
import { toAbsolutePath } from '../../model/relative-path.ts';
import { openSubtreeForReading, type SubtreeReadOptions } from '../read-subtree.ts';
import { throwIfRootPath, throwIfSystemPath } from '../path-guards.ts';
import type { TransferJobRun } from '../run.ts';
import type { ZnodeRecordOrSkippedEntry } from '../source.ts';
import { NodeReader } from '../walk/node-reader.ts';
import { toOneSidedEntryPairs } from '../walk/pairs.ts';
import { collectPreviewedAcls, findRecentlyPreviewed } from '../walk/previewed-acls.ts';
import { executeWritePlan, type ExecuteWritePlanOptions } from '../write/execute-plan.ts';
import { ignoreZnode, type WriteRule } from '../write/step.ts';
import { createAclChangeStrategy, createDeleteStrategy } from '../write/strategy.ts';

type Batches = AsyncIterable<readonly ZnodeRecordOrSkippedEntry[]>;
type SetAclSpec = Extract<JobSpec, { kind: 'setAcl' }>;

export async function runDeleteJob(
  run: TransferJobRun,
  { at, isLeaf }: Extract<JobSpec, { kind: 'delete' }>,
  checkpoint: JobCheckpoint | null,
): Promise<void> {
  throwIfRootPath(at.path, 'deleted');
  throwIfSystemPath(await run.prepare(at), at.path);
  if (isLeaf) await checkLeaf(run, at);

  const { dryRun, ephemerals, isUndoable = false } = run.options;
  const after = checkpoint?.at ?? null;
  const options: SubtreeReadOptions = {
    ...selectPartsToRead(run, at),
    ephemerals: true,
    // The interrupted run may already have deleted the root.
    needsRoot: !run.resumed && 'unread',
    // A child that appears after the check is never read, and makes the server refuse the deletion.
    ...(isLeaf && { within: () => false, nodesTotal: 1 }),
  };

  const needsSurvey = !run.hazards.accepts('largeValues') && isUndoable && !dryRun;
  const survey = needsSurvey ? await surveyLargeValues(run, at, options, after) : null;
  let batches: Batches | null = survey?.batches ?? null;
  let nodesTotal = survey?.nodesTotal ?? options.nodesTotal ?? null;
  if (batches === null) {
    const opened = await openSubtreeForReading(run, at, { ...options, nodesTotal, knownZnodes: survey?.knownZnodes });
    batches = opened.source.read(after);
    nodesTotal = opened.nodesTotal;
  }

  const strategy = { ...createDeleteStrategy(ephemerals, isUndoable), largeValues: options.largeValues };
  const writes = { target: at, strategy, rules: [], from: checkpoint };
  await applyToSubtree(run, writes, dryRun ? countLargeValues(run, batches) : batches, nodesTotal);
  if (dryRun) await confirmLargeValues(run, run.largeValueBytes);
}

function selectPartsToRead(
  run: TransferJobRun,
  at: LiveSubtreeRef,
): Pick<SubtreeReadOptions, 'acl' | 'data' | 'largeValues'> {
  if (run.options.isUndoable !== true) return { acl: false, data: false };

  const endpoint = run.endpoint(at);
  if (!run.options.dryRun)
    return {
      acl: 'ifPermitted',
      data: (_path, head) => isValueSaved(run, head),
      largeValues: createGatedValueReader(endpoint),
    };

  // A dry run needs no value, but only a read proves the READ permission for a znode that is not public.
  return {
    acl: 'ifPermitted',
    data: (_path, head) => isValueSaved(run, head) && (head.acl === null || !letsEveryoneRead(head.acl)),
    largeValues: createPermissionProbe(endpoint),
  };
}

async function* countLargeValues(run: TransferJobRun, batches: Batches): Batches {
  for await (const batch of batches) {
    run.largeValueBytes += sumSavedLargeValues(run, batch);
    yield batch;
  }
}

/** Only the command line deletes a single znode with a job, so the messages name its options. */
async function checkLeaf(run: TransferJobRun, at: LiveSubtreeRef): Promise<void> {
  const needsUndo = run.options.isUndoable === true;
  const head = await new NodeReader(run.endpoint(at), true).readMetadata(at.path);
  const refuse = (problem: string) => new UsageError('InvalidParams', `${at.path} ${problem}`);
  if (head.absent === 'unreadable' && needsUndo)
    throw refuse('is unreadable (NoAuth), so its deletion could not be undone. Add credentials, or use --no-archive');
  if (head.absent !== null) return;
  if (head.stat.numChildren > 0) throw refuse('has children. To delete them too, add --recursive');
  const isEphemeral = isEphemeralStat(head.stat);
  if (isEphemeral && !run.options.ephemerals)
    throw refuse('is ephemeral, so it belongs to a live session. To delete it, add --ephemerals');
  if (needsUndo && head.masked && !isEphemeral && !run.hazards.accepts('hiddenAcl'))
    throw refuse(
      'has hidden digest hashes, so an undo could not restore its ACL. Add credentials with ADMIN, or use --accept-acl to delete it and save only its value',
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
  const ignoreExcluded: WriteRule = (step) =>
    findExcludedAncestors(excluded, toAbsolutePath(spec.at.path, step.path)).length > 0 ? ignoreZnode(step) : step;

  throwIfSystemPath(await run.prepare(spec.at), spec.at.path);
  const { batches, nodesTotal } = await readAcls(run, spec, checkpoint?.at ?? null);
  const writes = { target: spec.at, strategy, rules: [ignoreExcluded], from: checkpoint };
  await applyToSubtree(run, writes, batches, nodesTotal);
}

async function readAcls(run: TransferJobRun, spec: SetAclSpec, after: string | null) {
  const { clock } = run.deps;
  // Without multiRead, a known znode would still need its own request, and that would transfer its value.
  const previewed = run.endpoint(spec.at).multiRead ? spec.previewed : undefined;
  const options = { data: false, acl: true, ephemerals: true, needsRoot: !run.resumed };
  const knownZnodes = previewed && findRecentlyPreviewed(previewed, clock);
  const { source, nodesTotal, syncedZxid } = await openSubtreeForReading(run, spec.at, { ...options, knownZnodes });

  const batches = source.read(after);
  const isPreview = run.options.dryRun && previewed !== undefined && syncedZxid !== undefined;
  return { batches: isPreview ? collectPreviewedAcls(previewed, batches, syncedZxid, clock) : batches, nodesTotal };
}

async function applyToSubtree(
  run: TransferJobRun,
  writes: Omit<ExecuteWritePlanOptions, 'acls'>,
  batches: Batches,
  nodesTotal: number | null,
): Promise<void> {
  run.begin('running', nodesTotal, writes.from?.nodes ?? 0);
  await executeWritePlan(run, toOneSidedEntryPairs(batches, 'b'), { ...writes, acls: writes.strategy.acl });
}
