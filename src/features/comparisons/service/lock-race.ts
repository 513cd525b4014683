/**
 * Compares a database lock, a Redis lock and a ZooKeeper lock. The holder of each lock suffers the same fault while a
 * second client waits for it. All reported times are measured, and nothing is left behind however the race ends.
 */

import type { Clock } from '../../../core/base/clock.ts';
import type { Random } from '../../../core/base/random.ts';
import type { CancelSignal } from '../../../core/base/signal.ts';
import { encodeUtf8 } from '../../../core/base/text.ts';
import type { ClientOptions, ZooKeeper } from '../../../core/client/api.ts';
import type { HolderFate, LockKind, LockRace, LockTrial } from '../contract.ts';
import type { Acl } from '../../../core/model/acl.ts';
import { SessionExpiredError } from '../../../core/model/errors.ts';
import { takeLock } from '../../../core/recipes/client/lock.ts';
import type { Held } from '../../../core/recipes/client/place.ts';
import { pause, createCancel } from '../../../core/tasks/cancel.ts';
import type { LockStore, LockStoreKind } from './lock-store.ts';

const POLL_EVERY_MS = 250;
/**
 * How long the holder keeps working, as a multiple of the lease. Servers expire sessions only at tick boundaries, and
 * the shortest session lasts two ticks.
 */
const HOLDER_UNTIL = 1.75;
const TOTAL = 2;
/** Extra time added to the lease-based durations, because a short lease alone is too tight on a busy machine. */
const SLACK_MS = 700;

export interface RaceParts {
  readonly clock: Clock;
  readonly random: Random;
  /**
   * Opens a session with the shortest timeout that the servers allow, or resumes the given session. The provider of
   * this function closes the sessions.
   */
  readonly openSession: (session?: ClientOptions['session']) => Promise<ZooKeeper>;
  readonly stores: Readonly<Record<LockStoreKind, LockStore>>;
  readonly path: string;
  /** The ACL of the lock's znodes. Defaults to the open ACL. */
  readonly acl?: readonly Acl[];
  readonly onProgress: (race: LockRace) => void;
}

interface Running extends RaceParts {
  readonly fate: HolderFate;
  readonly race: LockRace;
  /** Aborts when the race ends. */
  readonly signal: CancelSignal;
  readonly elapsedMs: () => number;
}

async function raceInStore(
  { clock, fate, race, signal, elapsedMs }: Running,
  store: LockStore,
  trial: LockTrial,
): Promise<void> {
  async function hold(): Promise<void> {
    if (fate === 'dies') return;
    await pause(clock, race.holderUntilMs, signal);
    trial.twoHolders = trial.enteredMs !== null;
    await store.release('A');
  }
  async function wait(): Promise<void> {
    for (trial.requests++; !(await store.tryTake('B', race.totalMs)); trial.requests++)
      await pause(clock, POLL_EVERY_MS, signal);
    trial.enteredMs = elapsedMs();
  }
  await Promise.all([hold(), wait()]);
}

interface InZooKeeper {
  readonly holder: ZooKeeper;
  readonly held: Held;
  readonly waiter: ZooKeeper;
}

async function raceInZooKeeper(
  { clock, random, openSession, path, acl, fate, race, signal, elapsedMs }: Running,
  { holder, held, waiter }: InZooKeeper,
  trial: LockTrial,
): Promise<void> {
  async function hold(): Promise<void> {
    const session = { id: holder.sessionId, password: holder.sessionPassword };
    // The servers cannot distinguish a dead process from a paused one: both stop sending pings.
    if (fate !== 'slow') holder.abandon();
    if (fate === 'dies') return;
    await pause(clock, race.holderUntilMs, signal);
    trial.twoHolders = trial.enteredMs !== null;
    if (fate === 'slow') return held.release();
    const woken = await openSession(session);
    await woken.ready({ signal }).catch((error: unknown) => {
      if (!(error instanceof SessionExpiredError)) throw error;
      trial.holderTold = true;
    });
    await woken.close();
  }
  async function wait(): Promise<void> {
    await takeLock({ client: waiter, random, acl }, path, { signal, data: encodeUtf8('B') }).finally(
      waiter.requests.on(() => void trial.requests++),
    );
    trial.enteredMs = elapsedMs();
  }
  await Promise.all([hold(), wait()]);
}

/**
 * Runs the race for all three locks concurrently and returns the measurements.
 *
 * @throws CancelledError, or KeeperError if the servers reject a request.
 */
export async function runLockRace(parts: RaceParts, fate: HolderFate, signal: CancelSignal): Promise<LockRace> {
  const { clock, random, openSession, stores, path, acl, onProgress } = parts;
  const [holder, waiter] = await Promise.all([openSession(), openSession()]);
  const [held] = await Promise.all([
    takeLock({ client: holder, random, acl }, path, { signal, data: encodeUtf8('A') }),
    waiter.ready({ signal }),
  ]);
  const leaseMs = holder.sessionTimeoutMs;
  await stores.table.tryTake('A', leaseMs);
  // The lease and the session timeout both start counting here.
  const startMs = clock.monotonicMs();
  await Promise.all([stores.redis.tryTake('A', leaseMs), holder.exists(path, { signal })]);

  const begun = (kind: LockKind, program: string | null): LockTrial => ({
    kind,
    program,
    requests: 0,
    enteredMs: null,
    twoHolders: false,
    holderTold: false,
  });
  const table = begun('table', stores.table.program);
  const redis = begun('redis', stores.redis.program);
  const zookeeper = begun('zookeeper', 'ZooKeeper');
  const race = {
    leaseMs,
    holderUntilMs: Math.round(leaseMs * HOLDER_UNTIL) + SLACK_MS,
    totalMs: leaseMs * TOTAL + 2 * SLACK_MS,
    elapsedMs: 0,
    trials: [table, redis, zookeeper],
  };
  const over = createCancel(signal);
  const running = { ...parts, fate, race, signal: over.signal, elapsedMs: () => clock.monotonicMs() - startMs };
  const asItStands = (): LockRace => ({
    ...race,
    elapsedMs: Math.min(race.totalMs, running.elapsedMs()),
    trials: race.trials.map((trial) => ({ ...trial })),
  });
  async function look(): Promise<void> {
    for (; running.elapsedMs() < race.totalMs; await pause(clock, POLL_EVERY_MS, over.signal)) onProgress(asItStands());
  }
  try {
    const looking = look();
    const all = [
      raceInStore(running, stores.table, table),
      raceInStore(running, stores.redis, redis),
      raceInZooKeeper(running, { holder, held, waiter }, zookeeper),
    ];
    await Promise.race([looking, Promise.all([looking, ...all])]);
    return asItStands();
  } finally {
    over.cancel();
    over.release();
  }
}
