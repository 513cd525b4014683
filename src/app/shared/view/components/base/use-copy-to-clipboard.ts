/** Copies text to the clipboard and reports success or failure in a toast. */

import { useText } from '../../i18n/use-text.ts';
import { useToastsStore } from '../../stores/toasts.ts';
import { writeClipboardText } from '../../base/system-clipboard.ts';
import { forgetCopiedZnodes } from '../../base/znode-clipboard.ts';

/** A message, a function that reports the copy itself, or null if the button shows its own confirmation. */
type CopyConfirmation = string | (() => void) | null;

/** Returns a function that copies a text to the clipboard and resolves to true on success. */
export function useCopyToClipboard(): (text: string, confirmation?: CopyConfirmation) => Promise<boolean> {
  const { t } = useText();
  const toasts = useToastsStore();
  const copy = async (text: string, confirmation: CopyConfirmation = t('common.copied')): Promise<boolean> => {
    forgetCopiedZnodes();
    if (!(await writeClipboardText(text))) {
      // A text that had to be read first can arrive too long after the user's click. The button provides a new click.
      const run = (): void => void copy(text, confirmation ?? undefined);
      toasts.show(t('common.notCopied'), 'info', { label: t('common.copy'), run });
      return false;
    }
    if (typeof confirmation === 'string') toasts.show(confirmation);
    else confirmation?.();
    return true;
  };
  return copy;
}
