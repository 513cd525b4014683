/** The width and the time labels of a chart. */

import { useResizeObserver } from '@vueuse/core';
import { ref, type Ref } from 'vue';
import { MS_PER_DAY, MS_PER_MINUTE } from '#core/base/units.ts';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { computeTimeAxisTicks, timeToChartX, type ChartTimeAxis } from './chart-geometry.ts';

/** Follows the width of the element that contains a chart. */
export function useChartWidth(frame: Readonly<Ref<HTMLElement | null>>): Readonly<Ref<number>> {
  const width = ref<number>(700);
  useResizeObserver(frame, () =>
    requestAnimationFrame(() => (width.value = Math.max(400, frame.value?.clientWidth || width.value))),
  );
  return width;
}

/** Returns the labels at round local times, in the active language. */
export function buildTimeAxisLabels(axis: ChartTimeAxis): { x: number; text: string }[] {
  const { stepMs, times } = computeTimeAxisTicks(axis, -new Date(axis.toMs).getTimezoneOffset() * MS_PER_MINUTE);
  const day = new Intl.DateTimeFormat(useText().language.value, { month: 'short', day: 'numeric' });
  return times.map((atMs) => ({
    x: timeToChartX(axis, atMs),
    text:
      stepMs >= MS_PER_DAY
        ? day.format(atMs + MS_PER_DAY / 2)
        : useFormat()
            .time(atMs)
            .replace(/^24/, '00')
            .slice(0, stepMs < MS_PER_MINUTE ? 8 : 5),
  }));
}
