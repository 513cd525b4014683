/**
 * Tests locks, elections, queues and counters under lost replies and expired sessions. ZOOSCOPE_SEEDS sets the number
 * of runs, and ZOOSCOPE_SEED runs a single seed.
 */
// @module-tag slow

import { expect, test, vi } from 'vitest';
import { randomIntBelow } from '../../src/core/base/random.ts';
import { decodeUtf8, encodeUtf8 } from '../../src/core/base/utf8.ts';
import { addToCounter } from '../../src/core/recipes/client/counter.ts';
import { joinElection, acquireLock } from '../../src/core/recipes/client/lock.ts';
import type { Lock } from '../../src/core/recipes/client/lock-contender.ts';
import { openQueue, type DistributedQueueEntry } from '../../src/core/recipes/client/queue.ts';
import { registerService } from '../../src/core/recipes/client/registration.ts';
import { retryOnConnectionLoss } from '../../src/core/recipes/client/retry.ts';
import { pickValueForRegularOrSoakRun } from '../support/soak.ts';
import { RecipesSimulation, type SimulatedRecipeClientTask } from './recipes-world.ts';

// The timeout is very long because the run time depends on the number of seeds. It only stops a simulation that hangs.
vi.setConfig({ testTimeout: 3_600_000 });

const only = process.env['ZOOSCOPE_SEED'];
const seeds =
  only === undefined
    ? Array.from(
        { length: Number(process.env['ZOOSCOPE_SEEDS'] ?? pickValueForRegularOrSoakRun({ regular: 2, soak: 40 })) },
        (_, at) => at + 1,
      )
    : [Number(only)];
const STEPS = 6_000;

/** Runs every seed, and adds the seed to the message of any error. */
async function forEachSeed(run: (seed: number) => Promise<void>): Promise<void> {
  for (const seed of seeds) {
    await run(seed).catch((error: unknown) => {
      throw new Error(`seed ${seed}: ${error instanceof Error ? error.message : String(error)}`, { cause: error });
    });
  }
}

test.each([
  ['a lock', acquireLock],
  [
    'a leader',
    async (...args: Parameters<typeof acquireLock>) => {
      const candidate = await joinElection(...args);
      await candidate.awaitLeadership();
      return candidate;
    },
  ],
] as const)(
  '%s has at most one holder with a live session, and each new holder gets a larger fencing token',
  async (_name, acquire) => {
    let taken = 0;
    let cuts = 0;
    let lost = 0;
    await forEachSeed(async (seed) => {
      const simulation = new RecipesSimulation(seed);
      const holders = new Map<Lock, bigint>();
      let fence = 0n;
      const actor: SimulatedRecipeClientTask = async (deps) => {
        const lock = await acquire(deps, '/locks/one', {});
        for (const [other, session] of holders) {
          if (other.state !== 'released' && simulation.isSessionAlive(session))
            throw new TypeError(`two have it: ${other.path} and ${lock.path}`);
        }
        if (lock.fencingToken <= fence) throw new TypeError('a fence that does not grow');
        fence = lock.fencingToken;
        holders.set(lock, deps.client.sessionId);
        taken++;
        await simulation.pause(randomIntBelow(simulation.random, 400));
        await lock.release();
        holders.delete(lock);
      };
      await simulation.run(STEPS, [actor, actor, actor]);
      cuts += simulation.cuts;
      lost += simulation.sessionsLost;
    });
    if (only === undefined)
      expect(Math.min(taken / seeds.length / 10, cuts / seeds.length / 10, (lost / seeds.length) * 4)).toBeGreaterThan(
        1,
      );
  },
);

const nameOf = ({ data }: DistributedQueueEntry): string => decodeUtf8(data ?? new Uint8Array(0));

test('every queue entry is enqueued once and finished, even when replies and workers are lost', async () => {
  let sum = 0;
  await forEachSeed(async (seed) => {
    const simulation = new RecipesSimulation(seed);
    const put: string[] = [];
    const done = new Set<string>();
    /** The znode path of each queue entry, by the entry's name. Two paths for one name mean that `put` ran twice. */
    const paths = new Map<string, string>();
    const checkUnique = (entry: DistributedQueueEntry): void => {
      expect(paths.get(nameOf(entry)) ?? entry.path).toBe(entry.path);
      paths.set(nameOf(entry), entry.path);
    };
    let nextName = 0;
    const producer: SimulatedRecipeClientTask = async (deps) => {
      const name = `${nextName++}`;
      await openQueue(deps, '/queue').put(encodeUtf8(name));
      put.push(name);
      await simulation.pause(50);
    };
    const worker: SimulatedRecipeClientTask = async (deps) => {
      const stop = new AbortController();
      const timer = simulation.clock.after(2_000, () => stop.abort());
      const entry = await openQueue(deps, '/queue')
        .take({ signal: stop.signal })
        .catch((error: unknown) => {
          if (stop.signal.aborted) return null;
          throw error;
        });
      timer();
      if (entry === null) return;
      checkUnique(entry);
      await simulation.pause(randomIntBelow(simulation.random, 100));
      // The entry now counts as processed, although another worker may still receive it again.
      done.add(nameOf(entry));
      await entry.done();
    };
    // A final client takes the remaining entries. Every entry whose `put` succeeded must be delivered. If the producer
    // lost its session during `put`, the entry may or may not exist.
    const drain: SimulatedRecipeClientTask = async (deps) => {
      const queue = openQueue(deps, '/queue');
      while ((await deps.client.getChildren('/queue/entries')).children.length > 0) {
        const entry = await queue.take();
        checkUnique(entry);
        await entry.done();
        done.add(nameOf(entry));
      }
    };
    await simulation.run(STEPS, [producer, worker, worker], drain);
    expect(put.filter((name) => !done.has(name))).toEqual([]);
    sum += put.length;
  });
  if (only === undefined) expect(sum / seeds.length).toBeGreaterThan(5);
});

test('a deregistered service instance stays deleted, even if it was re-registering at that time', async () => {
  await forEachSeed(async (seed) => {
    const simulation = new RecipesSimulation(seed);
    let nextName = 0;
    const actor: SimulatedRecipeClientTask = async (deps) => {
      const { client } = deps;
      const { path, close } = await registerService(
        deps,
        '/services',
        'mail',
        { id: `${nextName++}`, address: 'h', port: 1 },
        0,
      );
      await client.delete(path, -1).catch(() => undefined);
      await simulation.pause(randomIntBelow(simulation.random, 200));
      if (randomIntBelow(simulation.random, 2) === 0) client.reconnect();
      await close();
      await simulation.pause(200);
      if ((await retryOnConnectionLoss(deps, undefined, () => client.exists(path))).stat !== null)
        throw new TypeError(`${path} is still there`);
    };
    await simulation.run(STEPS, [actor]);
  });
});

test('a counter applies each addition exactly once', async () => {
  await forEachSeed(async (seed) => {
    const simulation = new RecipesSimulation(seed);
    let confirmed = 0n;
    let lost = 0n;
    const actor: SimulatedRecipeClientTask = async (deps) => {
      lost++;
      await addToCounter(deps, '/counter', 1n);
      lost--;
      confirmed++;
      await simulation.pause(20);
    };
    let counted = 0n;
    await simulation.run(
      STEPS,
      [actor, actor, actor],
      async (deps) => void (counted = await addToCounter(deps, '/counter', 0n)),
    );
    // If the session was lost during an increment, the counter may or may not include that increment.
    expect(
      counted >= confirmed && counted <= confirmed + lost,
      `${counted} counted, ${confirmed} sure, ${lost} lost`,
    ).toBe(true);
    expect(confirmed > 5n).toBe(true);
  });
});
