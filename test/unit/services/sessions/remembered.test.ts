import { expect, test } from 'vitest';
import { silentLogger } from '../../../../src/core/base/logger.ts';
import { seededRandom } from '../../../../src/core/base/random.ts';
import { REMEMBERED_DAYS, RememberedSessions } from '../../../../src/features/sessions/service/remembered.ts';
import { fakeClock } from '../fake-clock.ts';
import { memoryLogs } from '../memory-logs.ts';

const SERVERS = ['zk1:2181', 'zk2:2181'];
const broker = { session: 0x1000n, address: '10.0.3.7:4711', server: 'zk2:2181', who: 'Kafka broker 2' };
const DAY_MS = 86_400_000;

test('a session that is gone is named by where it was until when, by another process too', async () => {
  const clock = fakeClock();
  const folder = memoryLogs();
  const app = (seed: number): RememberedSessions =>
    new RememberedSessions({ folder, clock, random: seededRandom(seed), logger: silentLogger });
  const one = app(1);
  const other = app(2);
  await one.see([broker], SERVERS);
  await other.see([{ ...broker, session: 0x2000n }], SERVERS);
  await clock.advance(60_000);
  await one.see([broker], SERVERS);
  const lastMs = clock.wallMs();
  await clock.advance(10_000);
  await one.see([], SERVERS);
  expect(folder.files.size).toBe(2);
  expect(await app(3).find(0x1000n, SERVERS)).toEqual({
    address: '10.0.3.7:4711',
    server: 'zk2:2181',
    who: 'Kafka broker 2',
    atMs: lastMs,
  });
  // Ids of another ensemble may be the same.
  expect(await app(3).find(0x1000n, ['other:2181'])).toBeNull();
});

test('a session that stays costs a line in five minutes; damaged lines and a full disk are missed without harm; a week is kept', async () => {
  const clock = fakeClock(30_000 * DAY_MS);
  const folder = memoryLogs(
    new Map([
      ['29990.old', ['{}']],
      ['29999.cut', ['{"session":"0x1', '{"session":5}']],
    ]),
  );
  const app = new RememberedSessions({ folder, clock, random: seededRandom(1), logger: silentLogger });
  for (let round = 0; round < 60; round++) {
    await app.see([broker], SERVERS);
    await clock.advance(10_000);
  }
  expect([...folder.files.keys()].filter((name) => name.startsWith('2999'))).toEqual(['29999.cut']);
  expect(folder.files.get([...folder.files.keys()].at(-1) ?? '')).toHaveLength(2);
  folder.failFrom = 0;
  await clock.advance(REMEMBERED_DAYS * DAY_MS);
  await app.see([broker], SERVERS);
  expect(await app.find(0x1000n, SERVERS)).toMatchObject({ address: '10.0.3.7:4711' });
});
