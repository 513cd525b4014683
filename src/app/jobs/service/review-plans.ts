/** Saves a review as a plan, and makes a review follow one. */

import { onCancel, type CancelSignal } from '#core/base/signal.ts';
import { jobMessages } from '#core/messages/jobs.ts';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import { CancelledError, UsageError } from '#core/model/errors.ts';
import { IgnoredFieldMatcher } from '#core/model/ignored-field-matcher.ts';
import { addRelativeZnodes } from '#core/model/ignored-fields.ts';
import { toAbsolutePath } from '#core/model/relative-path.ts';
import type { TimeSlicedTask } from '#core/tasks/time-slicer.ts';
import type { JobHandle, JobNodeResult } from '#core/transfer/api.ts';
import { addRelativePatterns } from '#core/transfer/exclusions.ts';
import { PlanFollower } from '#core/transfer/saved-plan/follower.ts';
import { copyListedSettings } from '#core/transfer/saved-plan/part-selector.ts';
import type { SavedPlan } from '#core/transfer/saved-plan/plan.ts';
import { PlanRecorder } from '#core/transfer/saved-plan/recorder.ts';
import { createIgnoredFieldsKeeper } from '#core/transfer/values/ignored-fields-keeper.ts';
import { keepIgnoredSettings } from '#core/transfer/values/keep-ignored.ts';
import type { ValueChange } from '#core/transfer/values/map-pairs.ts';
import { createChangeComparer } from '#core/transfer/values/value-comparers.ts';
import type { AppLifecycleHooks } from '../../shared/service/hooks.ts';
import type { TransferJobSpec } from '../contract/jobs.ts';
import type { ReviewSelection } from '../contract/review.ts';
import { formatPlanFile, listIgnoredFields } from './plan-file.ts';

type WriteJobSpec = Extract<TransferJobSpec, { kind: 'write' }>;

export type CreateDryRunFn = (
  recorder: PlanRecorder,
  onItems: (items: readonly JobNodeResult[]) => void,
) => Promise<JobHandle>;

const listRoots = ({ from, path }: WriteJobSpec): string[] => (from.kind === 'live' ? [from.path, path] : [path]);

/** Returns the fields that make a job follow the plan. */
export async function createPlanFields(hooks: AppLifecycleHooks, plan: SavedPlan, work: WriteJobSpec) {
  const { isSecretZnode } = await hooks.loadRedactionRules();
  const fields = listIgnoredFields(plan);
  return {
    keepIgnored: fields.length > 0 ? createIgnoredFieldsKeeper(fields, listRoots(work)) : undefined,
    savedPlan: new PlanFollower(plan, isSecretZnode),
  };
}

/** Returns the data that a job with this plan writes over an existing value. */
export function* predictPlannedData(
  plan: SavedPlan,
  work: WriteJobSpec,
  change: ValueChange,
): TimeSlicedTask<Uint8Array | null> {
  const matcher = new IgnoredFieldMatcher(addRelativeZnodes(listIgnoredFields(plan), listRoots(work)));
  const target = change.a?.data ?? null;
  const source = change.b?.data ?? null;
  const { data = source } = (yield* keepIgnoredSettings(matcher, change)) ?? {};

  const path = escapeForDisplay(toAbsolutePath(work.path, change.path));
  const planned = plan.znodes.find((znode) => znode.path === path);
  return planned?.onlyListedSettings ? yield* copyListedSettings(planned, change, target, data) : data;
}

/**
 * Plans the selected rows of a review again, and returns their plan file.
 *
 * @throws UsageError PlanMismatch if a row has changed since, BadPlan if they are too many, or the dry run's error.
 */
export async function formatReviewPlan(
  hooks: AppLifecycleHooks,
  { work, rows }: { readonly work: WriteJobSpec; readonly rows: ReviewSelection['rows'] },
  createDryRun: CreateDryRunFn,
  signal: CancelSignal,
): Promise<string> {
  const parts = new Map((work.parts ?? work.only)?.map((part) => [part.path, part]));
  const selection = new Map(rows.map(({ path }) => [path, parts.get(path) ?? {}]));
  const recorder = new PlanRecorder(createChangeComparer((await hooks.loadRedactionRules()).isSecretZnode), selection);

  const tokens = new Map<string, string | null | undefined>();
  const job = await createDryRun(recorder, (items) => {
    for (const { path, action, review } of items)
      if (selection.has(path) && action !== 'leave' && action !== 'fail') tokens.set(path, review?.token);
  });
  const result = await job.run().finally(onCancel(signal, () => job.cancel()));
  if (result.state !== 'done') throw result.failure ?? new CancelledError();

  const changed = rows.find(({ path, token }) => tokens.get(path) !== token);
  if (changed !== undefined)
    throw new UsageError(
      'PlanMismatch',
      jobMessages.changedAfterPreview({ path: toAbsolutePath(work.path, changed.path) }),
    );

  const removeExtra = rows.some(({ token }) => token.startsWith('remove'));
  const exclude = work.exclude && addRelativePatterns(work.exclude, listRoots(work));
  return formatPlanFile(recorder.toPlan({ policy: work.policy, removeExtra, exclude }, result));
}
