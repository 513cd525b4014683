/** Loads the metrics for the selected time range, and reloads them after each new sample while the view is visible. */

import { ref, shallowRef, watch } from 'vue';
import type { HealthSpan } from '../contract.ts';
import type { Failure } from '../../../app/contract/shapes.ts';
import { THIN_KEPT_MS } from '../core/history/timeline.ts';
import { DAY, HOUR, SECOND } from '../core/units.ts';
import { failureOf } from '../../../app/view/stores/backend.ts';
import { useMonitoringStore } from './store.ts';
import { useOnScreen } from '../../../app/view/components/base/use-on-screen.ts';

export const SPANS = { hour: HOUR, hours: 6 * HOUR, day: DAY, week: 7 * DAY, month: THIN_KEPT_MS };
/** This gives about one point for every two pixels. */
const POINTS_MAX = 360;
const ZOOM_LEAST_MS = 20 * SECOND;

export function useSpan(connectionId: string) {
  const monitoring = useMonitoringStore();
  const onScreen = useOnScreen();
  const chosen = ref<keyof typeof SPANS>('hour');
  const zoom = shallowRef<readonly [number, number] | null>(null);
  const compare = ref<boolean>(false);
  const shown = shallowRef<{
    readonly span: HealthSpan;
    readonly before: HealthSpan | null;
    readonly zoomed: boolean;
  } | null>(null);
  const failure = shallowRef<Failure | null>(null);
  let readings = 0;

  async function read(): Promise<void> {
    const mine = ++readings;
    if (monitoring.of(connectionId) === undefined) await monitoring.read(connectionId);
    // Use the backend's clock, because the backend may run on another machine.
    const toMs = zoom.value?.[1] ?? monitoring.of(connectionId)?.atMs ?? Date.now();
    const fromMs = Math.min(zoom.value?.[0] ?? toMs - SPANS[chosen.value], toMs - ZOOM_LEAST_MS);
    const earlier = (byMs: number): Promise<HealthSpan> =>
      monitoring.span(connectionId, fromMs - byMs, toMs - byMs, POINTS_MAX);
    const [span, before] = await Promise.all([earlier(0), compare.value ? earlier(DAY) : null]);
    if (mine === readings) {
      shown.value = { span, before, zoomed: zoom.value !== null };
      failure.value = null;
    }
  }

  watch(chosen, () => (zoom.value = null), { flush: 'sync' });
  watch(
    [chosen, zoom, compare, onScreen, () => monitoring.of(connectionId)?.atMs],
    () => {
      if (onScreen.value) read().catch((thrown: unknown) => (failure.value = failureOf(thrown)));
    },
    { immediate: true },
  );
  return { chosen, zoom, compare, shown, failure };
}
