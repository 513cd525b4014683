/** Gives the review of a job the marks that apply between its source and its target. */

import { IgnoredFieldMatcher } from '#core/model/ignored-field-matcher.ts';
import type { IgnoredField } from '#core/model/ignored-fields.ts';
import { nestMark } from '#core/model/marks.ts';
import { toAbsolutePath } from '#core/model/relative-path.ts';
import type { TimeSlicedTask } from '#core/tasks/time-slicer.ts';
import { findMarkedChanges } from '#core/transfer/values/marked-changes.ts';
import type { ComparedValues, ValueComparer } from '#core/transfer/values/ports.ts';
import { createRowComparer, type MarkRules } from '#core/transfer/values/value-comparers.ts';
import type { ComparedSubtree } from '../../compare/contract/expected-differences.ts';
import type { ActiveEnsembleConnection } from '../../connections/service/open-connection.ts';
import type { AppLifecycleHooks } from '../../shared/service/hooks.ts';
import { getTransferJobKind, type ReviewableJobSpec } from '../contract/jobs.ts';
import type { DeferredSettings } from './deferred-settings.ts';

interface ReviewComparerDeps {
  readonly hooks: AppLifecycleHooks;
  readonly connection: (connectionId: string) => ActiveEnsembleConnection;
}

async function listJobMarks(
  hooks: AppLifecycleHooks,
  { mappings }: ReviewableJobSpec,
  source: ComparedSubtree,
  target: ComparedSubtree,
): Promise<IgnoredField[]> {
  if (mappings === undefined) return hooks.listMarks([source, target]);

  const descend = (side: ComparedSubtree, path: string) => ({ ...side, path: toAbsolutePath(side.path, path) });
  const lists = mappings.map(async ({ from, to }) => {
    const marks = await hooks.listMarks([descend(source, from), descend(target, to)]);
    return marks.map((mark) => nestMark(mark, to));
  });
  return (await Promise.all(lists)).flat();
}

/** Returns undefined if no mark applies. */
async function loadMarkRules(
  { hooks, connection }: ReviewComparerDeps,
  work: ReviewableJobSpec,
): Promise<MarkRules | undefined> {
  // A restore puts back the target's own values.
  if (getTransferJobKind(work) === 'putBack') return undefined;

  const { from } = work;
  const target = { profileId: connection(work.connectionId).profile.id, path: work.path };
  const source =
    from.kind === 'live'
      ? { profileId: connection(from.connectionId).profile.id, path: from.path }
      : { profileId: null, file: from.file, path: `/${from.below}` };
  const marks = await listJobMarks(hooks, work, source, target);
  if (marks.length === 0) return undefined;

  const hasFormat = await hooks.loadCustomFormatTest();
  const profileIds = [source.profileId ?? target.profileId, target.profileId];
  return {
    marks: new IgnoredFieldMatcher(marks),
    hasCustomFormat: (paths) => profileIds.some((id) => paths.some((path) => hasFormat(id, path))),
  };
}

/**
 * Creates a comparer that lists the settings of each value that a mark may cover. Those of the other values go to
 * `deferred`. A job whose rows are not shown has none, and does not parse them.
 */
export async function createReviewComparer(
  deps: ReviewComparerDeps,
  work: ReviewableJobSpec,
  deferred?: DeferredSettings,
): Promise<ValueComparer> {
  const rules = await loadMarkRules(deps, work);
  const compare = createRowComparer(rules);
  const compareUnmarked = deferred?.defer(compare);

  return function* compareIfMarked(values) {
    if (rules !== undefined && (yield* mayBeMarked(rules, values))) return yield* compare(values);
    return compareUnmarked === undefined ? {} : yield* compareUnmarked(values);
  };
}

function* mayBeMarked({ marks }: MarkRules, values: ComparedValues): TimeSlicedTask<boolean> {
  if (marks.listAll(values.path).length > 0) return true;
  return (yield* findMarkedChanges(marks, values, undefined, () => false)).length > 0;
}
