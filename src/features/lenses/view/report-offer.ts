/** Words the offer to read a report that Zooscope does not read by itself. */

import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import type { WithheldReport } from '../contract.ts';

/** @param isRead Whether the whole report is already shown, so that only its updates are withheld. */
export function describeWithheldReport(
  name: string,
  { bytes, isLowerBound, lostServer, retryAfterMs }: WithheldReport,
  isRead = false,
): { readonly title: string; readonly text: string; readonly action: string } {
  const { t } = useText();
  const large = isRead ? 'notUpdated' : 'large';
  const reason = lostServer !== null ? 'paused' : retryAfterMs === null ? large : 'delayed';
  const size = useFormat().bytes(bytes);
  return {
    title: t(`lenses.withheld.${reason}`, { name }),
    text: t(`lenses.withheld.${reason}Text`, { server: lostServer ?? '' }),
    action: t(bytes === 0 ? 'lenses.readReport' : isLowerBound ? 'lenses.readAtLeast' : 'lenses.readSized', { size }),
  };
}
