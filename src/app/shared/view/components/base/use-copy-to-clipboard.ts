/** Copies text to the clipboard and reports success or failure in a toast. */

import { useText } from '../../i18n/use-text.ts';
import { useToastsStore } from '../../stores/toasts.ts';
import { forgetCopiedZnodes } from '../../base/znode-clipboard.ts';

/**
 * Returns a function that copies a text to the clipboard and resolves to true on success. Pass null as `successMessage`
 * if the button shows its own confirmation.
 */
export function useCopyToClipboard(): (text: string, successMessage?: string | null) => Promise<boolean> {
  const { t } = useText();
  const toasts = useToastsStore();
  return async (text, successMessage = t('common.copied')) => {
    forgetCopiedZnodes();
    try {
      await navigator.clipboard.writeText(text);
    } catch {
      toasts.show(t('common.notCopied'), 'info');
      return false;
    }
    if (successMessage !== null) toasts.show(successMessage);
    return true;
  };
}
