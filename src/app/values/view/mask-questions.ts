/** The question before a mask is saved in place of a secret. */

import { watch } from 'vue';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useDialogsStore, type DialogRequest, type Dialogs } from '../../shared/view/stores/dialogs.ts';

/** Shows a question above any open dialog. Resolves to false if it closes without a confirmation. */
export function askInDialog(toRequest: (accept: () => void) => DialogRequest, signal?: AbortSignal): Promise<boolean> {
  const dialogs = useDialogsStore();
  return new Promise((resolve) => {
    let isAccepted = false;
    const request = toRequest(() => void (isAccepted = true));
    dialogs.keepOpenDuring(() => dialogs.open(request));
    signal?.addEventListener('abort', () => dialogs.close(request), { once: true });
    watch(
      () => dialogs.requests.includes(request),
      () => resolve(isAccepted),
      { once: true },
    );
  });
}

export const ask = (texts: Omit<Dialogs['maskQuestion'], 'accept'>, signal?: AbortSignal): Promise<boolean> =>
  askInDialog((accept) => ({ kind: 'maskQuestion', ...texts, accept }), signal);

export const describeSavedMask = (paths: readonly string[]): string | undefined =>
  paths[0] &&
  useText().t(paths.length === 1 ? 'value.saveMask.one' : 'value.saveMask.many', { path: paths[0], n: paths.length });

/** Asks whether to save the values of these znodes, which would gain a mask. An empty list needs no question. */
export async function confirmSavingMask(paths: readonly string[]): Promise<boolean> {
  const { t } = useText();
  const text = describeSavedMask(paths);
  if (text === undefined) return true;
  return ask({
    title: t('value.saveMask.title'),
    text,
    confirm: t('review.saveAnyway'),
    cancel: t('review.back'),
  });
}
