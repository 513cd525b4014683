/** Applies the checked differences of a comparison, or the highlighted one, to side A or B. */

import { computed, type Ref } from 'vue';
import {
  listZnodesToWriteForCheckedRows,
  listZnodesToWriteForOneDifference,
  type ZnodeSelectedForWrite,
} from '../../base/difference-selection.ts';
import { useText } from '../../i18n/use-text.ts';
import { useActivityStore } from '../../stores/activity.ts';
import { useConnectionsStore } from '../../stores/connections.ts';
import { useDialogsStore } from '../../stores/dialogs.ts';
import { buildJobToResolveDifferences } from '../../stores/difference-job.ts';
import { useToastsStore } from '../../stores/toasts.ts';
import { useJobsStore, type TransferSourceOrTarget, type TransferJobSpec } from '../../stores/jobs.ts';
import { useZnodeJobResultFormatter } from './use-item-description.ts';
import type { SubtreeDiffListModel } from './use-differences.ts';

type CompareJobSpec = Extract<TransferJobSpec, { kind: 'compare' }>;

/** Returns the `action` with which a comparison reports a znode that is missing on side `to`. */
const getMissingAction = (to: 'a' | 'b'): 'create' | 'remove' => (to === 'a' ? 'create' : 'remove');

/** Returns a function that writes one znode without a preview and reports the outcome in a toast. */
function useDirectWrite(): (writeSpec: ReturnType<typeof buildJobToResolveDifferences>) => Promise<void> {
  const { t } = useText();
  const jobs = useJobsStore();
  const activity = useActivityStore();
  const toasts = useToastsStore();
  const describeItem = useZnodeJobResultFormatter();

  return async (writeSpec) => {
    if (writeSpec === null) return;
    try {
      const { jobId } = await jobs.startWriteJob(writeSpec, null, null);
      const show = { label: t('jobs.compare.showJob'), run: (): void => activity.showJob(jobId) };
      const finishedJob = await jobs.waitForEnd(jobId);
      const unappliedCount = finishedJob === undefined ? 0 : finishedJob.counts.leave + finishedJob.counts.fail;
      if (finishedJob?.state === 'done' && unappliedCount === 0) {
        toasts.show(t('jobs.compare.applied'), 'success', show);
        return;
      }
      const [item] = unappliedCount === 0 ? [] : (await jobs.items(jobId, ['leave', 'fail'], 0, 1)).items;
      const why =
        item === undefined
          ? (finishedJob?.failure?.message ?? t(`jobs.job.states.${finishedJob?.state ?? 'stopped'}`))
          : describeItem(item);
      toasts.show(t('jobs.compare.notApplied', { why }), 'info', show);
    } catch (thrown) {
      toasts.showError(t('jobs.form.failed'), thrown);
    }
  };
}

export function useApplyDifferences(
  compareSpec: Readonly<Ref<CompareJobSpec | null>>,
  differences: SubtreeDiffListModel,
) {
  const { items, total, filter, checkedPaths, highlightedItem } = differences;
  const { t, count } = useText();
  const connections = useConnectionsStore();
  const dialogs = useDialogsStore();
  const write = useDirectWrite();

  const isFullyListed = computed(() => filter.value !== null || total.value === items.value.length);
  const checkedNodes = computed(() => ({
    a: listZnodesToWriteForCheckedRows(items.value, checkedPaths.value, getMissingAction('a'), isFullyListed.value),
    b: listZnodesToWriteForCheckedRows(items.value, checkedPaths.value, getMissingAction('b'), isFullyListed.value),
  }));

  const isWritable = (side: TransferSourceOrTarget | undefined): boolean =>
    side?.kind === 'live' && connections.byId.get(side.connectionId)?.readOnly === false;

  const getUnwritableReason = (side: TransferSourceOrTarget | undefined): string | undefined =>
    isWritable(side) ? undefined : t('jobs.compare.cannotWrite');

  const applyChecked = (to: 'a' | 'b'): void => void openPreview(to, checkedNodes.value[to]);

  /**
   * Returns the label of the apply button, which normally counts znodes. If the list does not show all differences,
   * each checked row stands for its whole subtree, so the label counts subtrees.
   */
  function getApplyLabel(to: 'a' | 'b'): string {
    const side = { side: t(`jobs.compare.${to}`) };
    const nodes = checkedNodes.value[to];
    if (isFullyListed.value) return count('selection.compare.apply', nodes.length, side);
    return count('selection.compare.applySubtrees', nodes.filter(({ below }) => below).length, side);
  }

  /**
   * Applies the highlighted difference to side `to`. The UI offers this action only while no row's checkbox is checked.
   */
  async function applyOne(to: 'a' | 'b'): Promise<void> {
    const item = highlightedItem.value;
    if (item === null) return;
    const only = listZnodesToWriteForOneDifference(items.value, item, getMissingAction(to));
    // Show a preview for several znodes or a production target. Otherwise write immediately, because the user can
    // already see the znode's diff.
    if (only.length > 1 || isProduction(to)) openPreview(to, only);
    else await write(buildJobToResolveDifferences(compareSpec.value, to, only));
  }

  const isProduction = (to: 'a' | 'b'): boolean => {
    const side = compareSpec.value?.[to];
    return side?.kind === 'live' && connections.byId.get(side.connectionId)?.environment === 'production';
  };

  function openPreview(to: 'a' | 'b', only: ZnodeSelectedForWrite[]): void {
    const writeSpec = buildJobToResolveDifferences(compareSpec.value, to, only);
    if (writeSpec !== null)
      dialogs.open({
        kind: 'transfer',
        what: 'copy',
        connectionId: writeSpec.connectionId,
        path: writeSpec.path,
        ready: writeSpec,
      });
  }

  return { isWritable, getUnwritableReason, getApplyLabel, applyChecked, applyOne };
}
