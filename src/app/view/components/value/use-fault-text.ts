/** What went wrong with a layer, in the person's language. */

import { visible } from '../../../../core/model/visible-text.ts';
import type { ValueError } from '../../../../core/values/value-error.ts';
import { useFormat } from '../../i18n/use-format.ts';
import { useText } from '../../i18n/use-text.ts';

/** @returns makes the sentence */
export function useFaultText(): (error: ValueError) => string {
  const { t } = useText();
  const { bytes } = useFormat();
  return ({ fault, form, detail }) =>
    t(`value.faults.${fault}`, { form, detail: fault === 'tooLarge' ? bytes(Number(detail)) : visible(detail) });
}
