import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { effectScope, nextTick, ref } from 'vue';
import { UpdatePacer, usePacedValue } from '#app/shared/view/base/update-pacer.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function createRecordingPacer() {
  const times: number[] = [];
  const pacer = new UpdatePacer(() => times.push(performance.now()));
  function requestEvery(intervalMs: number, count: number): void {
    for (let n = 0; n < count; n++) {
      pacer.request();
      vi.advanceTimersByTime(intervalMs);
    }
  }
  return { times, requestEvery };
}

test('changes twice a second are all shown immediately', () => {
  const { times, requestEvery } = createRecordingPacer();
  requestEvery(500, 20);
  expect(times).toEqual(Array.from({ length: 20 }, (_, n) => n * 500));
});

test('after a burst, changes are shown on whole seconds, and the first after a quiet second immediately', () => {
  const { times, requestEvery } = createRecordingPacer();
  vi.advanceTimersByTime(50);
  requestEvery(100, 25);
  vi.advanceTimersByTime(1_500);
  requestEvery(100, 2);
  vi.advanceTimersByTime(3_000);
  requestEvery(100, 2);
  expect(times).toEqual([50, 150, 250, 350, 450, 1_000, 2_000, 3_000, 4_050, 5_000, 7_250, 7_350]);
});

async function createBusyValue() {
  const source = ref(0);
  const key = ref('a');
  const isShown = ref(true);
  const scope = effectScope();
  onTestFinished(() => scope.stop());
  const shown = scope.run(() =>
    usePacedValue(() => source.value, { getKey: () => key.value, isShown: () => isShown.value }),
  );
  while (source.value < 10) {
    source.value++;
    await nextTick();
  }
  expect(shown?.value).toBe(5);
  return { source, key, isShown, shown };
}

test('a paced value catches up on the next beat, or immediately when its key changes', async () => {
  const { source, key, shown } = await createBusyValue();
  await vi.advanceTimersByTimeAsync(1_000);
  expect(shown?.value).toBe(10);

  source.value = 11;
  key.value = 'b';
  await nextTick();
  expect(shown?.value).toBe(11);
});

test('a hidden value is not updated, and is current as soon as it is shown', async () => {
  const { isShown, shown } = await createBusyValue();
  isShown.value = false;
  await vi.advanceTimersByTimeAsync(5_000);
  expect(shown?.value).toBe(5);

  isShown.value = true;
  await nextTick();
  expect(shown?.value).toBe(10);
});
