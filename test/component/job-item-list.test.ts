import { expect, test, vi } from 'vitest';
import { h, ref } from 'vue';
import JobItemList from '#app/jobs/view/JobItemList.vue';
import { useJobsStore, type TransferZnodeResult } from '#app/jobs/view/stores/jobs.ts';
import { waitFor } from './support/controls.ts';
import { openWindow } from './support/window.ts';

const TOTAL = 230;
const items = Array.from(
  { length: TOTAL },
  (_, at) =>
    ({
      path: `/n${at}`,
      action: 'create',
      differences: [],
      reason: null,
      message: null,
    }) as unknown as TransferZnodeResult,
);

test('End selects the last znode of a job once its page has loaded', async () => {
  const { show } = await openWindow();
  vi.spyOn(useJobsStore(), 'items').mockImplementation((_jobId, _actions, from, count) =>
    Promise.resolve({ items: items.slice(from, from + count), total: TOTAL }),
  );
  const selected = ref<string | null>(null);
  await show(() =>
    h(JobItemList, {
      jobId: 'job',
      actions: null,
      words: 'done',
      chooseFirst: true,
      selectedPath: selected.value,
      'onUpdate:selectedPath': (path) => (selected.value = path),
    }),
  );
  await waitFor(() => expect(selected.value).toBe('/n0'));
  document.querySelector('[role=listbox]')?.dispatchEvent(new KeyboardEvent('keydown', { key: 'End', bubbles: true }));
  await waitFor(() => expect(selected.value).toBe('/n229'));
});
