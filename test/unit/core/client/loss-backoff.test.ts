import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { toEnglish } from '#core/base/keyed-message.ts';
import { createSeededRandom, randomIntBelow } from '#core/base/random.ts';
import type { ServerLiveness } from '#core/client/probe-server.ts';
import { FIRST_PAUSE_MS, FORGET_AFTER_MS, type LargeReadLoss, type SizedRead } from '#core/client/large-read-loss.ts';
import { LossBackoff, MAX_LOSSES, ONE_ADDRESS_WAIT_MS } from '#core/client/loss-backoff.ts';
import { estimateRequestSize } from '#core/client/request-size.ts';
import { OpCode } from '#core/wire/op-code.ts';
import { nodeJsClock } from '#platform/runtime/node-clock.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const advance = (ms: number) => vi.advanceTimersByTimeAsync(ms);
const createList = (childCount: number, path = '/list'): SizedRead => ({
  path,
  size: estimateRequestSize(OpCode.getChildren, 0, 1, { childCount }),
});
const createValue = (replyBytes: number, path = '/value'): SizedRead => ({
  path,
  size: estimateRequestSize(OpCode.getData, 0, 1, { replyBytes }),
});
const LIST = createList(18_500);
const VALUE = createValue(900_000);

/** The voters are named v0, v1 and so on, and the observers o0, o1 and so on. */
function createEnsemble(voterCount: number, observerCount = 0, editConfig = (text: string) => text) {
  const voters = Array.from({ length: voterCount }, (_, n) => `v${n}`);
  const names = [...voters, ...Array.from({ length: observerCount }, (_, n) => `o${n}`)];
  const getRole = (name: string): string => (voters.includes(name) ? 'participant' : 'observer');
  const config = editConfig(names.map((name, id) => `server.${id}=${name}:2888:3888:${getRole(name)}`).join('\n'));
  const backoff = new LossBackoff(nodeJsClock);
  const down = new Set<string>();
  const probed: string[] = [];
  const probe = (name: string): Promise<ServerLiveness> => {
    probed.push(name);
    return Promise.resolve(down.has(name) ? 'closed' : name.startsWith('o') ? 'serving' : 'voting');
  };
  const endSession = backoff.recovery.addSession({ readConfig: () => Promise.resolve(config) });
  const lose = (server: string, heavyReads: SizedRead[], overrides: Partial<LargeReadLoss> = {}): LargeReadLoss => {
    const others = names.filter((name) => name !== server);
    const times = { atMs: Date.now(), lastReplyAtMs: Date.now() };
    const loss = { server, others, ...times, heavyReads, mayBeCached: false, probe, ...overrides };
    backoff.record(loss);
    return loss;
  };
  const getRefusal = (read: SizedRead): string | null => {
    backoff.update();
    const refusal = backoff.findRefusal(read);
    return refusal && (refusal.mayWait ? 'waits' : toEnglish(refusal.reason));
  };
  return { backoff, voters, names, down, probed, endSession, lose, getRefusal };
}

test(
  'in random sequences, fatal lists never take the quorum, and none costs more than two servers',
  { tags: 'slow' },
  async () => {
    const seen = { deaths: 0, held: 0, healthyReads: 0 };
    for (let seed = 1; seed <= 50; seed++) {
      const random = createSeededRandom(seed);
      const pick = <T>(items: readonly T[]): T => items[randomIntBelow(random, items.length)]!;
      const { backoff, voters, names, down, lose, getRefusal, endSession } = createEnsemble(
        pick([3, 4, 5, 7]),
        pick([0, 2]),
      );
      const deaths = new Map<string, number>();
      for (let step = 0; step < 40; step++) {
        vi.setSystemTime(Date.now() + pick([0, 0, 0, 700_000]));
        await advance(pick([100, 3_000, 12_000]));
        if (pick([true, false, false])) down.delete(pick(names));
        const path = pick(['/fatal1', '/fatal2', '/fatal3', '/healthy']);
        const read = createList(18_500, path);
        const refusal = getRefusal(read);
        if (refusal?.includes('not listed again')) seen.held++;
        if (path === '/healthy') {
          expect(refusal, `seed ${seed}`).toBeOneOf([null, 'waits']);
          if (refusal === null) seen.healthyReads++;
          backoff.recordReply(read);
        } else if (refusal === null) {
          const server = pick(names.filter((name) => !down.has(name)));
          down.add(server);
          deaths.set(path, (deaths.get(path) ?? 0) + 1);
          seen.deaths++;
          lose(server, [read]);
        }
        expect(voters.filter((name) => !down.has(name)).length, `seed ${seed}`).toBeGreaterThan(voters.length / 2);
        expect(Math.max(0, ...deaths.values()), `seed ${seed}`).toBeLessThanOrEqual(2);
      }
      down.clear();
      await advance(30_000);
      expect(getRefusal(createList(18_500, '/healthy')), `seed ${seed}`).toBeNull();
      endSession();
    }
    expect(Math.min(...Object.values(seen))).toBeGreaterThan(100);
  },
);

test.each<[string, Parameters<typeof createEnsemble>, string, string | null]>([
  ['one of three voters', [3], 'v0', 'waits'],
  ['one of four voters', [4], 'v0', 'waits'],
  ['one of five voters', [5], 'v0', null],
  ['one of three voters beside two observers', [3, 2], 'v0', 'waits'],
  ['an observer', [3, 2], 'o0', null],
  ['one of five unknown voters', [5, 0, () => ''], 'v0', 'waits'],
  ['one of five voters in groups', [5, 0, (text) => `${text}\ngroup.1=0:1`], 'v0', 'waits'],
  ['one of five addresses for three members', [5, 0, (text) => text.replace(/\nserver.3[^]*/, '')], 'v0', 'waits'],
])('a heavy read after the loss of %s is decided by the voters that remain', async (_title, shape, server, refusal) => {
  const { down, lose, getRefusal } = createEnsemble(...shape);
  down.add(server);
  lose(server, [LIST]);
  await advance(30_000);
  expect(getRefusal(VALUE)).toBe(refusal);
  expect([getRefusal(createList(1_999)), getRefusal(createValue(512 * 1024 - 1))]).toEqual([null, null]);
});

test('a server that still answers just after the loss does not end the wait', async () => {
  const { down, lose, getRefusal } = createEnsemble(3);
  lose('v0', [LIST]);
  await advance(3_500);
  down.add('v0');
  await advance(30_000);
  expect(getRefusal(LIST)).toBe('waits');
});

test('the next step of a rolling restart extends the wait', async () => {
  const { down, lose, getRefusal } = createEnsemble(3);
  lose('v0', [LIST]);
  for (const name of ['v0', 'v1', 'v2']) {
    down.add(name);
    await advance(20_000);
    expect(getRefusal(LIST)).toBe('waits');
    down.delete(name);
  }
  await advance(7_000);
  expect(getRefusal(LIST)).toBeNull();
});

test('one address waits for a minute, although it serves', async () => {
  const { lose, getRefusal } = createEnsemble(1);
  lose('v0', [LIST]);
  await advance(ONE_ADDRESS_WAIT_MS - 1);
  expect(getRefusal(LIST)).toBe('waits');
  await advance(2_000);
  expect(getRefusal(LIST)).toBeNull();
});

test('no server is probed without a session, or once reads are back at full speed', async () => {
  const { lose, probed, endSession, down } = createEnsemble(3);
  lose('v0', [LIST]);
  await advance(90_000);
  expect(vi.getTimerCount()).toBe(0);
  down.add('v0');
  lose('v0', [LIST]);
  endSession();
  probed.length = 0;
  await advance(90_000);
  expect([probed, vi.getTimerCount()]).toEqual([[], 0]);
});

test('a value that was lost twice is tried again after a pause that doubles', async () => {
  const { lose, getRefusal } = createEnsemble(3);
  lose('v0', [VALUE]);
  await advance(10_000);
  for (const pauseMs of [FIRST_PAUSE_MS, 2 * FIRST_PAUSE_MS]) {
    expect(getRefusal(VALUE)).toBeNull();
    lose('v1', [VALUE]);
    await advance(pauseMs - 1);
    expect(getRefusal(VALUE)).toContain(`/value is not read again for ${pauseMs / 60_000} minutes`);
    expect([getRefusal(createValue(900_000, '/other')), getRefusal(createList(3_000, '/value'))]).toEqual([null, null]);
    await advance(1);
  }
});

test('a list that was lost twice is held until it has shrunk to half', async () => {
  const { backoff, lose, getRefusal } = createEnsemble(3);
  for (const server of ['v0', 'v1']) {
    lose(server, [LIST]);
    await advance(3 * FORGET_AFTER_MS);
  }
  expect(getRefusal(createList(9_251))).toContain('/list was not listed again');
  expect(getRefusal(createList(9_250))).toBeNull();
  expect(backoff.restriction).not.toBeNull();
  backoff.recordReply(createList(9_250));
  expect(backoff.restriction).toBeNull();
});

test.each([
  ['a reply ten minutes later', FORGET_AFTER_MS, VALUE, false],
  ['an earlier reply', 10_000, VALUE, true],
  ['the reply to a stat', FORGET_AFTER_MS, createValue(0), true],
])('after %s, only a proven path forgets its first loss', async (_title, ms, read, isHeld) => {
  const { backoff, lose, getRefusal } = createEnsemble(3);
  lose('v0', [VALUE]);
  await advance(ms);
  backoff.recordReply(read);
  lose('v0', [VALUE]);
  await advance(10_000);
  expect(getRefusal(VALUE) !== null).toBe(isHeld);
});

test('an outage that many sessions notice counts once', async () => {
  const { backoff, lose, getRefusal } = createEnsemble(3);
  const lastReplyAtMs = Date.now();
  for (let session = 0; session < MAX_LOSSES; session++) {
    await advance(1_000);
    lose(`v${session % 3}`, [VALUE], { lastReplyAtMs });
  }
  await advance(10_000);
  expect([getRefusal(VALUE), backoff.pause]).toEqual([null, null]);
});

test.each([
  [10_000, true],
  [FORGET_AFTER_MS + 10_000, false],
])('six losses that are %i ms apart stop the job: %s', async (ms, isStopped) => {
  const { backoff, lose } = createEnsemble(3);
  const stops: boolean[] = [];
  for (let count = 0; count < MAX_LOSSES; count++) {
    stops.push(backoff.findStop(lose('v0', [])) !== null);
    await advance(ms);
  }
  expect(stops).toEqual([false, false, false, false, false, isStopped]);
});
