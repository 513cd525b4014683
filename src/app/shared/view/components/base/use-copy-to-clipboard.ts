/** Copies text to the clipboard and reports success or failure in a toast. */

import { useText } from '../../i18n/use-text.ts';
import { useToastsStore } from '../../stores/toasts.ts';
import { writeClipboardText } from '../../base/system-clipboard.ts';
import { forgetCopiedZnodes } from '../../base/znode-clipboard.ts';

/**
 * Returns a function that copies a text to the clipboard and resolves to true on success. Pass null as `successMessage`
 * if the button shows its own confirmation.
 */
export function useCopyToClipboard(): (text: string, successMessage?: string | null) => Promise<boolean> {
  const { t } = useText();
  const toasts = useToastsStore();
  const copy = async (text: string, successMessage: string | null = t('common.copied')): Promise<boolean> => {
    forgetCopiedZnodes();
    if (!(await writeClipboardText(text))) {
      // A text that had to be read first can arrive too long after the user's click. The button provides a new click.
      toasts.show(t('common.notCopied'), 'info', { label: t('common.copy'), run: () => void copy(text) });
      return false;
    }
    if (successMessage !== null) toasts.show(successMessage);
    return true;
  };
  return copy;
}
