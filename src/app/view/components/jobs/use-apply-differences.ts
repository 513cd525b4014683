/** Applies the checked differences of a comparison, or the highlighted one, to side A or B. */

import { computed, type Ref } from 'vue';
import { chosenNodes, nodesOfDifference, type ChosenNode } from '../../base/difference-choice.ts';
import { useText } from '../../i18n/use-text.ts';
import { useActivityStore } from '../../stores/activity.ts';
import { useConnectionsStore } from '../../stores/connections.ts';
import { useDialogsStore } from '../../stores/dialogs.ts';
import { toWriteWork } from '../../stores/difference-work.ts';
import { useToastsStore } from '../../stores/toasts.ts';
import { useTransfersStore, type TransferSide, type TransferWork } from '../../stores/jobs.ts';
import { useItemWhat } from './item-what.ts';
import type { DifferenceList } from './use-differences.ts';

type CompareWork = Extract<TransferWork, { kind: 'compare' }>;

/** Returns the action that a difference has when its znode is missing on the target side. */
const missing = (to: 'a' | 'b'): 'create' | 'remove' => (to === 'a' ? 'create' : 'remove');

/** Returns a function that writes one znode without a preview and reports the outcome in a toast. */
function useDirectWrite(): (ready: ReturnType<typeof toWriteWork>) => Promise<void> {
  const { t } = useText();
  const transfers = useTransfersStore();
  const activity = useActivityStore();
  const toasts = useToastsStore();
  const what = useItemWhat();

  return async (ready) => {
    if (ready === null) return;
    try {
      const { jobId } = await transfers.write(ready, null, null);
      const show = { label: t('jobs.compare.showJob'), run: (): void => activity.showJob(jobId) };
      const end = await transfers.ended(jobId);
      const left = end === undefined ? 0 : end.counts.leave + end.counts.fail;
      if (end?.state === 'done' && left === 0) {
        toasts.say(t('jobs.compare.applied'), 'success', show);
        return;
      }
      const [item] = left === 0 ? [] : (await transfers.items(jobId, ['leave', 'fail'], 0, 1)).items;
      const why =
        item === undefined ? (end?.failure?.message ?? t(`jobs.job.states.${end?.state ?? 'stopped'}`)) : what(item);
      toasts.say(t('jobs.compare.notApplied', { why }), 'info', show);
    } catch (thrown) {
      toasts.fail(t('jobs.form.failed'), thrown);
    }
  };
}

export function useApplyDifferences(work: Readonly<Ref<CompareWork | null>>, differences: DifferenceList) {
  const { items, total, filter, ticked, chosenItem } = differences;
  const { t, count } = useText();
  const connections = useConnectionsStore();
  const dialogs = useDialogsStore();
  const write = useDirectWrite();

  const all = computed(() => filter.value !== null || total.value === items.value.length);
  const checkedNodes = computed(() => ({
    a: chosenNodes(items.value, ticked.value, missing('a'), all.value),
    b: chosenNodes(items.value, ticked.value, missing('b'), all.value),
  }));

  const writable = (side: TransferSide | undefined): boolean =>
    side?.kind === 'live' && connections.byId.get(side.connectionId)?.readOnly === false;

  const whyNot = (side: TransferSide | undefined): string | undefined =>
    writable(side) ? undefined : t('jobs.compare.cannotWrite');

  const applyTicked = (to: 'a' | 'b'): void => void preview(to, checkedNodes.value[to]);

  /**
   * Returns the label of the apply button. If some differences are not listed, a checked row represents its whole
   * subtree.
   */
  function applyLabel(to: 'a' | 'b'): string {
    const side = { side: t(`jobs.compare.${to}`) };
    const nodes = checkedNodes.value[to];
    if (all.value) return count('selection.compare.apply', nodes.length, side);
    return count('selection.compare.applySubtrees', nodes.filter(({ below }) => below).length, side);
  }

  /** Applies the highlighted difference. It is offered only while no row is checked. */
  async function applyOne(to: 'a' | 'b'): Promise<void> {
    const item = chosenItem.value;
    if (item === null) return;
    const only = nodesOfDifference(items.value, item, missing(to));
    // A single znode needs no preview, because both of its sides are already on screen.
    if (only.length > 1 || production(to)) preview(to, only);
    else await write(toWriteWork(work.value, to, only));
  }

  const production = (to: 'a' | 'b'): boolean => {
    const side = work.value?.[to];
    return side?.kind === 'live' && connections.byId.get(side.connectionId)?.environment === 'production';
  };

  function preview(to: 'a' | 'b', only: ChosenNode[]): void {
    const ready = toWriteWork(work.value, to, only);
    if (ready !== null)
      dialogs.open({ kind: 'transfer', what: 'copy', connectionId: ready.connectionId, path: ready.path, ready });
  }

  return { writable, whyNot, applyLabel, applyTicked, applyOne };
}
