/**
 * Formats the one-line status of a product, such as Kafka, that was detected in the tree. It includes the time of the
 * check, because a summary follows only the decisive znodes.
 */

import type { DetectedProduct } from '../contract.ts';
import { findPossibleRestart } from '../core/kit/restarts.ts';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useAppStore } from '#app/shared/view/stores/app.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { LENS_REPORT_STALE_AFTER_MS } from './report-follower.ts';
import { useLensesStore } from './store.ts';
import { localizeLensText } from './lens-text.ts';

/** A summary that is not followed gets its time at this age, so that it cannot be mistaken for the current state. */
const UNDATED_SUMMARY_MAX_AGE_MS = 5_000;

export interface DetectedProductStatus {
  /** The result of the last check, with its time. */
  readonly verdict: string;
  /** A summary such as `1 broker, 1 topic`. Unless it is current, its time is appended. */
  readonly summary: string;
  /** The number of warnings and errors in the last check. */
  readonly problems: number;
  /** Whether the last check is too old to describe the current state. */
  readonly isStale: boolean;
}

export function useDetectedProductStatus(): (connectionId: string, product: DetectedProduct) => DetectedProductStatus {
  const { t, count } = useText();
  const { bytes: formatBytes, shortTime } = useFormat();
  const app = useAppStore();
  const connections = useConnectionsStore();
  const lenses = useLensesStore();

  return (connectionId, product) => {
    // The contents of a file do not change, so its results never become stale.
    const isLive = connections.byId.get(connectionId)?.source === undefined;
    const follower = lenses.findFollower(connectionId, product);
    const isCurrent = !isLive || follower?.isCurrent.value === true;
    const nowMs = Math.max(app.nowMs, Date.now());
    const isOld = (atMs: number, maxAgeMs: number): boolean => !isCurrent && nowMs - atMs > maxAgeMs;
    const addTime = (text: string, atMs: number): string =>
      isLive ? t('lenses.dated', { text, time: shortTime(atMs, app.nowMs) }) : text;

    const brief = localizeLensText(product.brief);
    const seenAtMs = lenses.seenAtMs(product);
    const needsTime =
      follower?.subscription.value?.status.value === 'stale' || isOld(seenAtMs, UNDATED_SUMMARY_MAX_AGE_MS);
    const summary = brief !== '' && needsTime ? addTime(brief, seenAtMs) : brief;
    const { report, sample, hasChanged, isRequested, bytes } = lenses.getReportState(connectionId, product);
    if (isRequested)
      return { verdict: t('lenses.progress', { size: formatBytes(bytes) }), summary, problems: 0, isStale: false };
    if (report == null) return { verdict: t('lenses.unchecked'), summary, problems: 0, isStale: false };

    const problems = report.findings.filter(({ severity }) => severity !== 'info').length;
    const isStale = isOld(report.atMs, LENS_REPORT_STALE_AFTER_MS);
    const time = shortTime(report.atMs, app.nowMs);
    if (hasChanged && (sample === null || problems === 0))
      return { verdict: t('lenses.changedSince', { time }), summary, problems, isStale };
    const restart = findPossibleRestart(report.findings);
    const withoutProblems = restart
      ? localizeLensText(restart.title)
      : t(report.whole ? 'lenses.fine' : 'lenses.inPart');
    const result = problems > 0 ? count('lenses.troubles', problems) : withoutProblems;
    const verdict =
      isStale && problems === 0 ? t('lenses.uncheckedSince', { time }) : addTime(result, (sample ?? report).atMs);
    return { verdict, summary, problems, isStale };
  };
}
