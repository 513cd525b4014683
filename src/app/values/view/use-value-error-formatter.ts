/** Translates the errors that occur when a znode's value is compressed, decompressed, encoded or decoded. */

import { escapeForDisplay } from '#core/model/display-escape.ts';
import type { ValueError } from '#core/values/value-error.ts';
import { useFormat } from '../../shared/view/i18n/use-format.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';

/** Returns a function that formats an encoding or decoding error as a sentence in the user's language. */
export function useValueErrorFormatter(): (error: ValueError) => string {
  const { t } = useText();
  const { bytes } = useFormat();
  return ({ fault, form, detail }) =>
    t(`value.faults.${fault}`, {
      form,
      detail: fault === 'tooLarge' ? bytes(Number(detail)) : escapeForDisplay(detail),
    });
}
