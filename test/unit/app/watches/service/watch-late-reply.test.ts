import { expect, test, vi } from 'vitest';
import { openGapFixture } from './watch-gap-fixture.ts';

test('a reply that a later event has overtaken adds no change to the feed', async () => {
  const { h, ensemble, watch, read } = await openGapFixture('3.9');
  ensemble.put('/a', 'old');
  await watch('/a');
  const { getData } = h.client;
  vi.spyOn(h.client, 'getData').mockImplementationOnce(async (...args) => {
    const reply = await getData(...args);
    ensemble.put('/a', 'second');
    return reply;
  });
  ensemble.put('/a', 'first');
  expect((await read()).entries.map(({ zxid }) => zxid)).toEqual([ensemble.zxid - 1n, ensemble.zxid]);
});
