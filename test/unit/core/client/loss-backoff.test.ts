import { afterEach, expect, test, vi } from 'vitest';
import { createSeededRandom, randomIntBelow } from '#core/base/random.ts';
import { toEnglish } from '#core/base/keyed-message.ts';
import type { ServerLiveness } from '#core/client/four-letter.ts';
import { FORGET_AFTER_MS, LossBackoff, type LargeReadLoss } from '#core/client/loss-backoff.ts';
import { nodeJsClock } from '#platform/runtime/node-clock.ts';

const SERVERS = ['a', 'b', 'c', 'd', 'e'];

afterEach(() => void vi.useRealTimers());

test('in random sequences, only a server that goes down twice, or beside another, causes a pause', async () => {
  vi.useFakeTimers();
  const outcomes = new Set<boolean>();
  for (let seed = 1; seed <= 60; seed++) {
    const random = createSeededRandom(seed);
    const pick = <T>(items: readonly T[]): T => items[randomIntBelow(random, items.length)]!;
    const backoff = new LossBackoff(nodeJsClock);
    const down = new Set<string>();
    const crashed = new Set<string>();
    let state: 'serving' | 'notServing' | 'silent' = 'serving';
    const probe = (name: string) => Promise.resolve(state !== 'silent' && down.has(name) ? ('closed' as const) : state);
    let mustPause = false;
    for (let step = 0; step < 8 && !mustPause; step++) {
      const server = pick(SERVERS.filter((name) => !down.has(name)));
      const fault = pick(['crash', 'notServing', 'silent'] as const);
      mustPause = fault === 'crash' && (crashed.has(server) || down.size > 0);
      if (fault === 'crash') for (const set of [down, crashed]) set.add(server);
      else state = fault;
      const others = SERVERS.filter((name) => name !== server);
      const loss = { server, others, probe, connectedAtMs: Date.now() - 1, wideParent: null, mayBeCached: false };
      // The sessions of a window and its jobs notice one fault at different times.
      for (let sessions = pick([1, 2, 3]); sessions > 0; sessions--) {
        backoff.record({ ...loss, atMs: Date.now(), hasSessionEnded: () => false });
        await vi.advanceTimersByTimeAsync(pick([0, 2_000]));
      }
      await vi.advanceTimersByTimeAsync(5_000);
      state = 'serving';
      await vi.advanceTimersByTimeAsync(5_000);
      expect(backoff.pause !== null, `seed ${seed}, step ${step}`).toBe(mustPause);
      if (pick([true, false])) down.clear();
    }
    outcomes.add(mustPause);
  }
  expect(outcomes.size).toBe(2);
});

test('a wide list during which the server left a working quorum is repeated only once', async () => {
  vi.useFakeTimers();
  const backoff = new LossBackoff(nodeJsClock);
  const probe = (name: string) => Promise.resolve(name === 'a' ? ('notServing' as const) : ('serving' as const));
  for (const isBlocked of [false, true]) {
    backoff.record({
      server: 'a',
      others: ['b'],
      probe,
      atMs: Date.now(),
      connectedAtMs: Date.now(),
      wideParent: '/w',
      mayBeCached: false,
      hasSessionEnded: () => false,
    });
    await vi.advanceTimersByTimeAsync(2_000);
    expect(backoff.lostLists.has('/w')).toBe(isBlocked);
  }
});

/** The probes of the lost server return `own`. The other server serves, unless `own` is `notServing`. */
function recordLoss(backoff: LossBackoff, own: ServerLiveness, overrides: Partial<LargeReadLoss> = {}): void {
  backoff.record({
    server: 'a',
    others: ['b'],
    probe: (name) => Promise.resolve(name === 'a' || own === 'notServing' ? own : 'serving'),
    atMs: Date.now(),
    connectedAtMs: Date.now(),
    wideParent: '/w',
    mayBeCached: false,
    hasSessionEnded: () => false,
    ...overrides,
  });
}

async function getPauseReason(backoff: LossBackoff): Promise<string | null> {
  await vi.advanceTimersByTimeAsync(2_000);
  return backoff.pause && toEnglish(backoff.pause.reason);
}

test('an election during a wide list ends the pause, but only once in ten minutes', async () => {
  vi.useFakeTimers();
  const backoff = new LossBackoff(nodeJsClock);
  for (const reason of [null, expect.stringContaining('leader election')]) {
    recordLoss(backoff, 'notServing');
    expect(await getPauseReason(backoff)).toEqual(reason);
  }
  await vi.advanceTimersByTimeAsync(FORGET_AFTER_MS);
  recordLoss(backoff, 'notServing');
  expect(await getPauseReason(backoff)).toBeNull();
});

test.each(['before', 'after'])('a harmless loss of a list keeps the pause of a loss %s it', async (order) => {
  vi.useFakeTimers();
  const backoff = new LossBackoff(nodeJsClock);
  if (order === 'after') recordLoss(backoff, 'notServing');
  recordLoss(backoff, 'closed', { wideParent: null, mayBeCached: true });
  if (order === 'before') recordLoss(backoff, 'notServing');
  expect(await getPauseReason(backoff)).toContain('has not answered');
});
