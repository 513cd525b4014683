/** Repeats the measurements behind the forecasts while a connection is open, so that slow growth becomes visible. */

import { MS_PER_MINUTE } from '#core/base/units.ts';
import type { ClusterStatus } from '#app/ensemble/contract/cluster.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import { getStatIfReadable } from '#core/client/znode-existence.ts';
import type { GrowthRecord } from '../core/forecasts/growth-history.ts';
import { measureZnode, measureZxidCounter } from '../core/forecasts/growth-series.ts';

export const GROWTH_RECORD_INTERVAL_MS = 30 * MS_PER_MINUTE;

/**
 * Measures the zxid counter, and the znodes of the previous record that still exist.
 *
 * @throws ZooError if the connection is lost, or the budget for automatic reads is spent.
 */
export async function repeatGrowthMeasurements(
  client: ZooKeeper,
  status: ClusterStatus,
  previous: GrowthRecord | undefined,
): Promise<GrowthRecord> {
  const zxid = measureZxidCounter(status);
  const measurements = zxid === null ? [] : [zxid];
  for (const { kind, path } of previous?.measurements ?? []) {
    if (kind === 'zxid') continue;
    const stat = await getStatIfReadable(client.forPurpose('status'), path);
    if (stat != null) measurements.push(measureZnode(kind, path, stat));
  }
  return { atMs: status.atMs, measurements };
}
