/** Tests which operations the undo journal evicts or forgets, and that it tells the user when it evicts a recent one. */

import { expect, test, vi } from 'vitest';
import { UndoJournal } from '#app/history/service/journal.ts';
import { createPlaceholderBeforeImage, UNKNOWN_STAT } from '#app/history/service/read-before-image.ts';
import { silentLogger } from '#core/base/logger.ts';
import { createSeededRandom } from '#core/base/random.ts';
import { createFakeClock } from '../../shared/service/fake-clock.ts';
import { createInMemoryLogFolder } from '../../shared/service/memory-logs.ts';

const MAX_BYTES = 10_000;
const TWO_DAYS_MS = 48 * 60 * 60 * 1000;

function setUp() {
  const clock = createFakeClock();
  const onEvicted = vi.fn<() => void>();
  const journal = new UndoJournal({
    folder: createInMemoryLogFolder(),
    clock,
    random: createSeededRandom(1),
    logger: silentLogger,
    onChanged: () => undefined,
    onForgotten: () => undefined,
    onEvicted,
    bytesMax: MAX_BYTES,
  });
  async function record(path: string, bytes: number): Promise<string> {
    const operation = await journal.beginOperation({ ensemble: 'orders', profileId: 'p1', kind: 'delete', path });
    const image = createPlaceholderBeforeImage(path, 'delete', UNKNOWN_STAT);
    await operation.save([{ ...image, data: new Uint8Array(bytes), after: null }]);
    await operation.end();
    return operation.operationId;
  }
  const listPaths = async (): Promise<string[]> => (await journal.operations()).map(({ path }) => path);
  return { clock, journal, onEvicted, record, listPaths };
}

test('an operation is protected from eviction only while it is pinned', async () => {
  const { journal, record, listPaths } = setUp();
  await journal.withPinned(await record('/pinned', 1), () => record('/large', MAX_BYTES));
  expect(await listPaths()).toEqual(['/large', '/pinned']);
  await record('/last', MAX_BYTES);
  expect(await listPaths()).toEqual(['/last']);
});

test('forgetting an operation keeps the other ones', async () => {
  const { journal, record, listPaths } = setUp();
  await record('/kept', 1);
  await journal.forget([await record('/forgotten', 1)]);
  expect(await listPaths()).toEqual(['/kept']);
});

test.each([
  [0, ['/old'], []],
  [1, ['/old'], ['/recent']],
])('the user gets %i notices if the journal evicts %j and %j', async (notices, old, recent) => {
  const { clock, onEvicted, record, listPaths } = setUp();
  for (const path of old) await record(path, 1);
  await clock.advance(TWO_DAYS_MS);
  for (const path of recent) await record(path, 1);
  await record('/large', MAX_BYTES);
  expect(await listPaths()).toEqual(['/large']);
  expect(onEvicted).toHaveBeenCalledTimes(notices);
});
