/** Formats a health event as a short localized text. */

import type { HealthEvent } from '../contract.ts';
import { getServerName } from '#app/ensemble/view/server-name.ts';
import { formatConfidenceLabelSuffix, localizeHealthFinding, localizeMetricValue } from './finding-text.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';

/**
 * Returns a short description of a health event in the UI language.
 *
 * @param servers The addresses of all servers in the ensemble, which are needed to shorten server names.
 */
export function formatHealthEvent(connectionId: string, event: HealthEvent, servers: readonly string[]): string {
  const { t, tryTranslate } = useText();
  if (event.kind === 'job') return tryTranslate(`jobs.kinds.${event.job}`) ?? event.job;
  if (event.kind === 'majorityLost')
    return t('health.events.majorityLost') + formatConfidenceLabelSuffix(event.confidence);
  if (!('server' in event || 'finding' in event)) return t(`health.events.${event.kind}`);
  if ('finding' in event)
    return (
      t(`health.events.${event.kind}`, { title: localizeHealthFinding(connectionId, event.finding, servers).title }) +
      formatConfidenceLabelSuffix(event.finding.confidence)
    );
  const server = getServerName(connectionId, event.server, servers) || '?';
  if (event.kind === 'election' && event.leaderlessMs !== null)
    return t('health.events.leaderless', { server, time: localizeMetricValue(event.leaderlessMs, 'ms') });
  return t(`health.events.${event.kind}`, { server });
}
