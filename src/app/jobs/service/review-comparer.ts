/** Gives the review of a job the marks that apply between its source and its target. */

import { IgnoredFieldMatcher } from '#core/model/ignored-field-matcher.ts';
import type { IgnoredField } from '#core/model/ignored-fields.ts';
import { nestMark } from '#core/model/marks.ts';
import { toAbsolutePath } from '#core/model/relative-path.ts';
import { findMarkedChanges } from '#core/transfer/values/marked-changes.ts';
import type { ValueComparer } from '#core/transfer/values/ports.ts';
import { createRowComparer, type MarkRules } from '#core/transfer/values/value-comparers.ts';
import type { ComparedSubtree } from '../../compare/contract/expected-differences.ts';
import type { ActiveEnsembleConnection } from '../../connections/service/open-connection.ts';
import type { AppLifecycleHooks } from '../../shared/service/hooks.ts';
import { getTransferJobKind, type ReviewableJobSpec } from '../contract/jobs.ts';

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

export const createReviewComparer = async (deps: ReviewComparerDeps, work: ReviewableJobSpec): Promise<ValueComparer> =>
  createRowComparer(await loadMarkRules(deps, work));

/** Creates the comparer of a dry run whose rows are not shown. It parses only the values that have a mark. */
export async function createMarkComparer(deps: ReviewComparerDeps, work: ReviewableJobSpec): Promise<ValueComparer> {
  const rules = await loadMarkRules(deps, work);
  const compare = createRowComparer(rules);

  return function* compareIfMarked(values) {
    const marks = rules?.marks;
    const isListed = marks !== undefined && marks.listAll(values.path).length > 0;
    if (isListed) return yield* compare(values);

    const marked = marks === undefined ? [] : yield* findMarkedChanges(marks, values, undefined, () => false);
    return marked.length === 0 ? {} : { marked };
  };
}
