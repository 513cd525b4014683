/** Loads the metrics for the selected time range, and reloads them after each new sample while the view is visible. */

import { ref, shallowRef, watch } from 'vue';
import { MS_PER_DAY, MS_PER_HOUR, MS_PER_SECOND } from '#core/base/units.ts';
import type { HealthTimeSeries } from '../contract.ts';
import { DOWNSAMPLED_RETENTION_MS } from '../core/history/timeline.ts';
import { useHealthStore } from './store.ts';
import { useIsOnScreen } from '#app/shared/view/components/base/use-is-on-screen.ts';
import { useRequest } from '#app/shared/view/base/use-request.ts';

export const HEALTH_TIME_RANGES_MS = {
  hour: MS_PER_HOUR,
  hours: 6 * MS_PER_HOUR,
  day: MS_PER_DAY,
  week: 7 * MS_PER_DAY,
  month: DOWNSAMPLED_RETENTION_MS,
};
/** The maximum number of points in the chart, which is about one for every two pixels. */
const MAX_CHART_POINTS = 360;
const MIN_ZOOM_RANGE_MS = 20 * MS_PER_SECOND;

interface ChartData {
  readonly span: HealthTimeSeries;
  readonly before: HealthTimeSeries | null;
  readonly zoomed: boolean;
}

export function useHealthTimeSeries(connectionId: string) {
  const healthStore = useHealthStore();
  const onScreen = useIsOnScreen();
  const selectedRange = ref<keyof typeof HEALTH_TIME_RANGES_MS>('hour');
  const zoom = shallowRef<readonly [number, number] | null>(null);
  const compare = ref<boolean>(false);
  const { result: chartData, failure, load } = useRequest<ChartData>({ keepsResult: true });

  async function read(): Promise<ChartData> {
    if (healthStore.of(connectionId) === undefined) await healthStore.read(connectionId);
    // Use the backend's clock, because the backend may run on another machine.
    const toMs = zoom.value?.[1] ?? healthStore.of(connectionId)?.atMs ?? Date.now();
    const fromMs = Math.min(
      zoom.value?.[0] ?? toMs - HEALTH_TIME_RANGES_MS[selectedRange.value],
      toMs - MIN_ZOOM_RANGE_MS,
    );
    const fetchShifted = (offsetMs: number): Promise<HealthTimeSeries> =>
      healthStore.fetchTimeSeries(connectionId, fromMs - offsetMs, toMs - offsetMs, MAX_CHART_POINTS);
    const [span, before] = await Promise.all([fetchShifted(0), compare.value ? fetchShifted(MS_PER_DAY) : null]);
    return { span, before, zoomed: zoom.value !== null };
  }

  watch(selectedRange, () => (zoom.value = null), { flush: 'sync' });
  watch(
    [selectedRange, zoom, compare, onScreen, () => healthStore.of(connectionId)?.atMs],
    () => {
      if (onScreen.value) void load(read);
    },
    { immediate: true },
  );
  return { selectedRange, zoom, compare, chartData, failure };
}
