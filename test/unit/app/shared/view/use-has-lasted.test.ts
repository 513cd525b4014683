import { afterEach, expect, test, vi } from 'vitest';
import { nextTick, ref } from 'vue';
import { useHasLasted } from '#app/shared/view/base/use-has-lasted.ts';

afterEach(() => void vi.useRealTimers());

test('useHasLasted is true only after the condition has held for the whole delay', async () => {
  vi.useFakeTimers();
  const condition = ref(true);
  const hasLasted = useHasLasted(() => condition.value, 1_000);
  async function hold(value: boolean, ms: number): Promise<boolean> {
    condition.value = value;
    await nextTick();
    vi.advanceTimersByTime(ms);
    return hasLasted.value;
  }

  expect(await hold(true, 999)).toBe(false);
  expect(await hold(false, 5_000)).toBe(false);
  expect(await hold(true, 999)).toBe(false);
  expect(await hold(true, 1)).toBe(true);
  expect(await hold(false, 0)).toBe(false);
});
