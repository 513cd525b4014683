/** Tests the rate from which a scan's remaining time is estimated. */

import { expect, onTestFinished, test, vi } from 'vitest';
import { provideBackend } from '#app/shared/view/stores/backend.ts';
import { ScanController } from '#features/search/view/scan-controller.ts';
import { createFakeApi } from '../../../app/shared/view/fake-api.ts';

test('the slow first levels of a distant scan give no rate', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const api = createFakeApi();
  provideBackend(api);
  const controller = new ScanController('connection', 'gentle');
  const rates = await controller.run(null, ({ scanId }) =>
    Promise.resolve(
      [2, 5, 87, 805, 2_805].map((nodes) => {
        vi.advanceTimersByTime(1_000);
        api.emit('search.progress', {
          scanId,
          counts: { ...controller.state.counts, nodes },
          hits: [],
          waiting: false,
        });
        return controller.state.perSecond;
      }),
    ),
  );
  expect(rates).toEqual([0, 0, 0, 0, 2_000]);
});
