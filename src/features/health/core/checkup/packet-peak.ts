/** A server reports its largest packet until it restarts, so that size alone says nothing about the present. */

import { MNTR_SIZE_METRIC_NAMES } from '#app/ensemble/core/mntr-metrics.ts';
import type { HealthFinding } from '../../contract.ts';
import { getMetricValueFromSample } from '../metrics.ts';
import { getMntrMetric } from '../sampler.ts';
import type { HealthCheckInput } from './check-input.ts';

/** Turns a `packet` finding into a note, unless a packet above its limit was observed during the check. */
export function markPastPacketPeak(
  finding: HealthFinding,
  { status, previous, sample }: HealthCheckInput,
): HealthFinding {
  // A reading through a balancer has the size of the last packet, not the peak.
  if (finding.facts['via'] === 'balancer') return finding;
  const isCurrent = status.servers.some((now) => {
    const before = previous.find(({ server }) => server === now.server);
    const peakBytes = Math.max(...MNTR_SIZE_METRIC_NAMES.map((name) => getMntrMetric(now, `max_${name}`) || 0));
    const percentPerByte = getMetricValueFromSample(sample, now.server, 'packet') / peakBytes;
    const isLarge = (bytes: number): boolean => bytes * percentPerByte > Number(finding.facts['limit']);
    return MNTR_SIZE_METRIC_NAMES.some((name) => {
      const max = getMntrMetric(now, `max_${name}`);
      const hasGrown = max > getMntrMetric(before, `max_${name}`);
      return (hasGrown && isLarge(max)) || isLarge(getMntrMetric(now, `last_${name}`));
    });
  });
  return isCurrent ? { ...finding, severity: 'warning' } : { ...finding, code: 'packetPeak', severity: 'info' };
}
