/** Compares a base with the live subtree, and then adds what the other sources know. */

import { computed, onBeforeUnmount, ref, shallowRef, watch } from 'vue';
import { useJobsStore, type TransferZnodeResult } from '#app/jobs/view/stores/jobs.ts';
import { useRequest } from '#app/shared/view/base/use-request.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import type { ComparisonSide } from '../compare-sides.ts';
import { dateSettings, listChangeAuthors, listDeletedZnodes } from '../stores/changes.ts';
import { useComparison } from '../use-comparison.ts';
import { useDifferences } from '../use-differences.ts';
import { formatBaseLabel, formatChangeTime } from './change-text.ts';
import { addFurtherRows, listValuesToDate, omitEarlierChanges, toPastComparison } from './subtree-answer.ts';
import type { FurtherEvidence, SubtreeQuestion } from './subtree-answer.ts';

/** The authors come first, because the other two may have to read files. */
async function readFurtherEvidence(
  question: SubtreeQuestion,
  items: readonly TransferZnodeResult[],
  signal: AbortSignal,
  onRead: (further: FurtherEvidence) => void,
): Promise<void> {
  const { connectionId, path, sinceMs, evidence } = question;
  const authors = await listChangeAuthors({ connectionId, path, sinceMs: evidence.atMs }, signal);
  if (signal.aborted) return;
  onRead({ authors, deleted: new Map(), settingTimes: new Map() });

  const listed = items.filter(({ action }) => action === 'remove').map((item) => item.path);
  const [deleted, settingTimes] = await Promise.all([
    listDeletedZnodes({ connectionId, path, sinceMs }, evidence, listed, signal),
    dateSettings({ connectionId, path, sinceMs: evidence.confirmedMs }, listValuesToDate(items, question), signal),
  ]);
  if (!signal.aborted) onRead({ authors, deleted, settingTimes });
}

/** @param question It is reactive, but its base must stay the same file and zxid. */
export function useSubtreeChanges(question: SubtreeQuestion) {
  const { t } = useText();
  const jobs = useJobsStore();
  const comparison = useComparison(question.connectionId, undefined);
  const { job, draft, resultKey, isRunning, run } = comparison;

  const work = computed(() => toPastComparison(question, formatBaseLabel(question.evidence)));
  const sides = computed((): [ComparisonSide, ComparisonSide] => {
    const label = { badgeId: undefined, isLabel: true } as const;
    const time = formatChangeTime(question.evidence.atMs);
    return [
      { key: 'a', source: work.value.a, name: time, ...label, onlyLabel: t('changesSince.kinds.delete') },
      {
        key: 'b',
        source: work.value.b,
        name: t('changesSince.now'),
        ...label,
        onlyLabel: t('changesSince.kinds.create'),
      },
    ];
  });

  const further = shallowRef<FurtherEvidence | null>(null);
  const isEarlierShown = ref<boolean>(false);
  const omitEarlier = (item: TransferZnodeResult) => omitEarlierChanges(item, question, further.value);
  const differences = useDifferences(
    () => (isRunning.value ? null : (job.value?.jobId ?? null)),
    () => resultKey.value,
    () => sides.value,
    (items) =>
      addFurtherRows(
        isEarlierShown.value ? items : items.flatMap((item) => omitEarlier(item) ?? []),
        question,
        further.value,
      ),
  );
  const showsEarlier = computed({
    get: () => isEarlierShown.value,
    set: (isShown) => differences.keepTicks(() => (isEarlierShown.value = isShown)),
  });
  const earlierCount = computed(
    () => differences.loaded.value?.items.filter((item) => omitEarlier(item) !== item).length ?? 0,
  );

  // The other sources are read after the comparison, so that they include every change that it has found.
  const { failure: furtherFailure, load } = useRequest();
  const setFurther = (next: FurtherEvidence | null): void => differences.keepTicks(() => (further.value = next));
  watch(
    () => differences.loaded.value?.jobId,
    () => {
      const { loaded, target, chooseTarget } = differences;
      if (loaded.value === null) return;
      if (target.value === null) chooseTarget('b');

      const { items } = loaded.value;
      setFurther(further.value && { ...further.value, deleted: new Map(), settingTimes: new Map() });
      void load((signal) => readFurtherEvidence(question, items, signal, setFurther));
    },
  );

  function cancel(): void {
    if (job.value && isRunning.value) jobs.control(job.value.jobId, 'cancel').catch(() => undefined);
  }

  let starting = Promise.resolve();
  function start(): void {
    draft.value = work.value;
    starting = run();
  }
  // Each refresh finds the evidence again.
  watch(() => question.evidence, start, { immediate: true });
  onBeforeUnmount(() => void starting.then(cancel));

  return { ...comparison, sides, differences, further, furtherFailure, showsEarlier, earlierCount, cancel };
}
