/** The keys that are expected to differ between the two subtrees of a comparison. */

import { computed, shallowRef } from 'vue';
import { IgnoredFieldMatcher } from '#core/model/ignored-field-matcher.ts';
import type { IgnoredField } from '#core/model/ignored-fields.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useToastsStore } from '../../shared/view/stores/toasts.ts';
import type { TransferJob, TransferSourceOrTarget } from '../../jobs/view/stores/jobs.ts';
import type { ComparedSubtree, SubtreePair } from '../contract/expected-differences.ts';
import { changeExpectedKeys, listExpectedKeys } from './stores/expected-keys.ts';

function toSubtreePair({ work, profiles }: TransferJob): SubtreePair | null {
  const toSubtree = (side: TransferSourceOrTarget): ComparedSubtree =>
    side.kind === 'live'
      ? { profileId: profiles?.[side.connectionId] ?? side.connectionId, path: side.path }
      : { profileId: null, file: side.file, path: `/${side.below}` };
  return work.kind === 'compare' ? [toSubtree(work.a), toSubtree(work.b)] : null;
}

export function useExpectedKeys() {
  const { t } = useText();
  const toasts = useToastsStore();
  const keys = shallowRef<readonly IgnoredField[]>([]);
  let pair: SubtreePair | null = null;

  /** Loads the keys of a comparison. @throws ApiError */
  async function load(job: TransferJob, signal: AbortSignal): Promise<void> {
    const requested = toSubtreePair(job);
    const loaded = requested === null ? [] : await listExpectedKeys(requested);
    if (signal.aborted) return;

    pair = requested;
    keys.value = loaded;
  }

  async function change(add: readonly IgnoredField[], remove: readonly IgnoredField[]): Promise<void> {
    const changed = pair;
    if (changed === null) return;

    try {
      const saved = await changeExpectedKeys(changed, add, remove);
      if (JSON.stringify(changed) === JSON.stringify(pair)) keys.value = saved;
    } catch (error) {
      toasts.showError(t('compare.expected.saveFailed'), error);
    }
  }

  return { keys, matcher: computed(() => new IgnoredFieldMatcher(keys.value)), load, change };
}
