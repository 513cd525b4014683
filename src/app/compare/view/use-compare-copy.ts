/** Plans the checked rows of a comparison as a write, and applies that plan. */

import { computed, shallowRef, watch } from 'vue';
import type { ReviewableJobSpec } from '../../jobs/contract/jobs.ts';
import type { CompareJobSpec } from './compare-sides.ts';
import { getOtherSide } from './difference-selection.ts';
import { isSelectable } from './review/review-selection.ts';
import { useReviewApply } from './review/use-review-apply.ts';
import { useSelectionPlan, type WriteJobSpec } from './review/use-selection-plan.ts';
import { planZnodeCopy } from './row-selection.ts';
import { buildJobToResolveDifferences } from './stores/difference-job.ts';
import type { useDifferences } from './use-differences.ts';

interface CompareCopySource {
  readonly differences: ReturnType<typeof useDifferences>;
  readonly spec: () => CompareJobSpec;
  /** Whether the rows belong to the latest comparison, and the fields still describe it. */
  readonly isCurrent: () => boolean;
}

export function useCompareCopy({ differences, spec, isCurrent }: CompareCopySource) {
  const { list, target, loaded } = differences;
  /** The user's answers to a plan that has failed, and about the ACLs of new znodes. */
  const answers = shallowRef<Partial<WriteJobSpec>>({});
  watch(target, () => (answers.value = {}));

  const listChecked = () => [...list.selected.value.values()].flat();
  const work = computed(() => {
    if (target.value === null || list.selected.value.size === 0) return null;

    const only = [...list.selected.value.values()].map(planZnodeCopy);
    const job = buildJobToResolveDifferences(spec(), target.value, only);
    // Without deletions, a plan need not list the children of any znode.
    const removeExtra = listChecked().some(({ item }) => differences.isDeletion(item));
    return job && { ...job, ...answers.value, removeExtra, reviewed: true };
  });

  const planning = useSelectionPlan({
    list,
    work: () => work.value,
    listingId: () => loaded.value?.jobId,
    getShownVersions({ versions }) {
      const side = target.value ?? 'b';
      return versions && { a: versions[getOtherSide(side)], b: versions[side] };
    },
  });

  const applying = useReviewApply({
    request: () => planning.plan.value,
    preview: planning.plan,
    planning,
    selected: computed(() => new Set(planning.plan.value?.rows.filter(isSelectable).map(({ path }) => path))),
    isReady: () => planning.isReady.value && isCurrent(),
    list,
    recheck: planning.recheck,
    onStarted() {
      list.clear();
      list.forgetMarked();
      newAcls.value = { stated: newAcls.value?.stated };
    },
  });

  function answer({ from, keepCounters }: ReviewableJobSpec): void {
    answers.value = { ...answers.value, from, ...(keepCounters !== undefined && { keepCounters }) };
  }

  const newAcls = computed({
    get: () => answers.value.newAcls,
    set: (next) => (answers.value = { ...answers.value, newAcls: next }),
  });

  return { planning, applying, answer, newAcls };
}
