/** Words the state of a report that is read slowly, or only on request. */

import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import type { IncompleteReasons } from '#core/model/completeness.ts';
import type { WithheldReport } from '../contract.ts';
import type { LensReportState } from './report-follower.ts';
import { isViewer } from '#app/shared/view/base/viewer.ts';

/** Returns null unless the finding comes from a sample. */
export function describeSampleOrigin({ report, sample }: LensReportState, code: string): string | null {
  if (!sample?.findings.some((each) => each.code === code && report?.findings.includes(each))) return null;
  return useText().t('lenses.sampled', { time: useFormat().time(sample.atMs) });
}

/**
 * Returns the limits that the shown tables have reached. Unreadable znodes have their own finding, and so has a sample
 * while the report is withheld.
 */
export function listReportLimits({ lastRead, report, withheld }: LensReportState): IncompleteReasons {
  const shown = lastRead ?? (withheld === null ? report : null);
  return shown?.incomplete.filter(({ kind }) => kind === 'limit') ?? [];
}

/** @param isRead Whether the whole report is already shown, so that only its updates are withheld. */
export function describeWithheldReport(
  name: string,
  { bytes, isLowerBound, lostServer, retryAfterMs }: WithheldReport,
  isRead = false,
): { readonly title: string; readonly text: string; readonly action: string | undefined } {
  const { t } = useText();
  const large = isRead ? 'notUpdated' : 'large';
  const reason = lostServer !== null ? 'paused' : retryAfterMs === null ? large : 'delayed';
  const viewerReason = reason === 'paused' ? 'viewerPaused' : reason === 'delayed' ? reason : 'viewer';
  const size = useFormat().bytes(bytes);
  return {
    title: t(`lenses.withheld.${reason}`, { name }),
    text: t(`lenses.withheld.${isViewer() ? viewerReason : reason}Text`, { server: lostServer ?? '' }),
    action:
      reason === 'delayed' || isViewer()
        ? undefined
        : t(bytes === 0 ? 'lenses.readReport' : isLowerBound ? 'lenses.readAtLeast' : 'lenses.readSized', { size }),
  };
}
