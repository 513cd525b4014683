/** Builds the Options menu of a review. */

import { type ReviewableJobSpec, getTransferJobKind } from '#app/jobs/contract/jobs.ts';
import type { MenuAction } from '#app/shared/view/components/base/menu-item.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';

export function listReviewOptions(work: ReviewableJobSpec, change: (work: ReviewableJobSpec) => void): MenuAction[] {
  const option = (
    id: 'acl' | 'counters' | 'allCounters' | 'extra' | 'onlyMissing' | 'unchanged',
    checked: boolean,
    next: ReviewableJobSpec,
  ) => ({
    id,
    label: useText().t(`jobReview.options.${id}`),
    checked,
    run: () => change(next),
  });
  const keepsCounters = work.keepCounters === true;
  const acl = option('acl', work.acl, { ...work, acl: !work.acl });
  const { keepCounters, ...byDefault } = work;
  const common = [
    acl,
    option('counters', keepCounters !== false, keepCounters === false ? byDefault : { ...work, keepCounters: false }),
    option('allCounters', keepsCounters, keepsCounters ? byDefault : { ...work, keepCounters: true }),
  ];
  if (work.kind === 'move') return common;

  // The source that undoes a session's changes has only the affected znodes, so its scope is fixed.
  if (work.from.kind === 'file' && typeof work.from.at === 'object') return common;
  const onlyMissing = work.policy === 'skip';
  const keepsNewer = work.policy === 'unchanged';
  const isExport = getTransferJobKind(work) === 'import';
  return [
    ...common,
    { ...option('extra', work.removeExtra, { ...work, removeExtra: !work.removeExtra }), disabled: onlyMissing },
    option('onlyMissing', onlyMissing, { ...work, policy: onlyMissing ? 'overwrite' : 'skip', removeExtra: false }),
    ...(isExport ? [option('unchanged', keepsNewer, { ...work, policy: keepsNewer ? 'overwrite' : 'unchanged' })] : []),
  ];
}
