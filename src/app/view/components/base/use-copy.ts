/** The way to the clipboard: it says that something was copied, and that the browser refused. */

import { useText } from '../../i18n/use-text.ts';
import { useToastsStore } from '../../stores/toasts.ts';

/** @returns copies a text and tells whether it did; `said` is null where the button itself shows it */
export function useCopy(): (text: string, said?: string | null) => Promise<boolean> {
  const { t } = useText();
  const toasts = useToastsStore();
  return async (text, said = t('common.copied')) => {
    try {
      await navigator.clipboard.writeText(text);
    } catch {
      toasts.say(t('common.notCopied'), 'info');
      return false;
    }
    if (said !== null) toasts.say(said);
    return true;
  };
}
