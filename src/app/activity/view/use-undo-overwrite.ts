/** Ties an undo with Overwrite to its preview, and finds the values that the user may overwrite anyway. */

import { computed, ref, shallowRef, type Ref } from 'vue';
import { formatWarningPaths } from '#core/model/job-warnings.ts';
import { ignoreDataVersion } from '#core/model/token-comparison.ts';
import { formatPathsInText } from '#core/values/readable-names.ts';
import type { ShownZnode, UndoPreview } from '../../history/contract/history.ts';
import { countWrittenNodes, useJobsStore, type TransferJob } from '../../jobs/view/stores/jobs.ts';
import { notifyOfJobProblem } from '../../jobs/view/use-job-outcome-reporter.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { CONFLICT_REASONS } from './undo-summary.ts';

const MAX_NAMED = 3;
const MAX_CHECKED_ITEMS = 1_000;

const toKey = ({ operationId, path }: ShownZnode): string => `${operationId} ${path}`;

export function useUndoOverwrite(preview: Readonly<Ref<UndoPreview | null>>, reload: () => Promise<void>) {
  const { count } = useText();
  const jobs = useJobsStore();
  /** The tokens with which the last attempt was refused, by `toKey`. */
  const refused = shallowRef<ReadonlyMap<string, string>>(new Map());
  const hasWritten = ref<boolean>(false);

  const changed = computed(() =>
    (preview.value?.shown ?? []).filter((each) => (refused.value.get(toKey(each)) ?? each.token) !== each.token),
  );
  /** A deletion and a recreated znode are not offered, because they need the ordinary button after a new look. */
  const canWriteAnyway = computed(() =>
    changed.value.some(
      (each) =>
        ignoreDataVersion(each.token) === ignoreDataVersion(refused.value.get(toKey(each)) ?? '') &&
        preview.value?.items.some(({ path, action }) => path === each.path && action === 'change'),
    ),
  );
  const notice = computed(() => {
    const n = changed.value.length;
    const paths = changed.value.slice(0, MAX_NAMED).map(({ path }) => path);
    return n === 0
      ? undefined
      : count(hasWritten.value ? 'history.skippedAfterPreview' : 'history.refusedAfterPreview', n, {
          names: formatPathsInText(formatWarningPaths({ count: n, paths })),
        });
  });

  /** Returns whether the job has left a znode that the preview had shown as overwritten, and then reloads that. */
  async function noteRefusal(job: TransferJob, { shown, items: predicted }: UndoPreview): Promise<boolean> {
    if (shown === undefined || job.state !== 'done' || job.counts.leave === 0) return false;

    const { items } = await jobs.items(job.jobId, ['leave'], 0, MAX_CHECKED_ITEMS);
    const countConflicts = (all: readonly { readonly reason: string | null }[]): number =>
      all.filter(({ reason }) => CONFLICT_REASONS.includes(reason)).length;
    if (countConflicts(items) <= countConflicts(predicted)) return false;

    refused.value = new Map(shown.map((each) => [toKey(each), each.token]));
    hasWritten.value = countWrittenNodes(job) > 0;
    await reload();
    if (changed.value.length === 0) return false;

    if (hasWritten.value) notifyOfJobProblem(job);
    return true;
  }

  return { notice, canWriteAnyway, noteRefusal };
}
