/**
 * After a loss, finds out whether the ensemble can spare a server again. It asks the session's addresses with `srvr`,
 * and only while a session is connected, so no timer outlives the sessions.
 */

import type { CancelTimerFn, Clock } from '../base/clock.ts';
import { isSameServer, parseMemberConfigLine } from '../model/server-address.ts';
import type { LargeReadLoss } from './large-read-loss.ts';
import type { Transport } from './transport.ts';

/** A server that is running out of memory may still answer at first. */
export const FIRST_PROBE_MS = 1_000;
/** No smaller number of voters is more than a majority. */
const MIN_VOTERS_WITH_SPARE = 3;

export interface ConnectedSession {
  readonly transport?: Transport;
  /** Returns the text of /zookeeper/config, which is empty if it cannot be read. Never rejects. */
  readConfig(): Promise<string>;
}

export interface RecoveryListener {
  getIntervalMs(): number;
  onProbed(): void;
}

/** Returns whether more than a majority of the configured voters are among these servers. */
function hasSpareVoter(config: string, votingCount: number, addressCount: number): boolean {
  const lines = config.split('\n').map((line) => line.trim());
  const members = lines.filter((line) => line.startsWith('server.')).map((line) => parseMemberConfigLine(line)[0]);
  // With groups, a count says nothing. With more addresses than members, some server has been counted twice.
  if (lines.some((line) => line.startsWith('group.')) || members.includes(undefined) || addressCount > members.length)
    return false;
  return votingCount > Math.floor(members.filter((member) => member?.votes).length / 2) + 1;
}

export class RecoveryMonitor {
  /** The wall-clock time since which every probe has found that the ensemble can spare a server. */
  sinceMs: number | null = null;
  readonly #clock: Clock;
  readonly #listener: RecoveryListener;
  readonly #sessions = new Set<ConnectedSession>();
  /** Each address, with a loss whose session can probe it. */
  readonly #addresses = new Map<string, LargeReadLoss>();
  /** The lost servers, and those that have served since. The next step of a rolling restart thus extends the wait. */
  readonly #expected = new Set<string>();
  #loss: LargeReadLoss | null = null;
  #cancelTimer: CancelTimerFn | null = null;
  #isProbing = false;

  constructor(clock: Clock, listener: RecoveryListener) {
    this.#clock = clock;
    this.#listener = listener;
  }

  /** Returns the function to call when the session's connection ends. */
  addSession(session: ConnectedSession): () => void {
    this.#sessions.add(session);
    this.#schedule(FIRST_PROBE_MS);
    return () => {
      this.#sessions.delete(session);
      if (this.#sessions.size === 0) this.#unschedule();
    };
  }

  start(loss: LargeReadLoss): void {
    this.#loss = loss;
    this.sinceMs = null;
    this.#expected.add(loss.server);
    for (const name of [loss.server, ...loss.others]) this.#addresses.set(name, loss);
    this.#unschedule();
    this.#schedule(FIRST_PROBE_MS);
  }

  stop(): void {
    this.#loss = null;
    this.#expected.clear();
    this.#addresses.clear();
    this.#unschedule();
  }

  #schedule(delayMs: number): void {
    if (this.#loss === null || this.#sessions.size === 0 || this.#isProbing) return;
    this.#cancelTimer ??= this.#clock.after(delayMs, () => void this.#probe());
  }

  #unschedule(): void {
    this.#cancelTimer?.();
    this.#cancelTimer = null;
  }

  async #probe(): Promise<void> {
    const loss = this.#loss;
    this.#cancelTimer = null;
    this.#isProbing = true;

    const [session] = this.#sessions;
    const states = await Promise.all(
      Array.from(this.#addresses, async ([name, each]) => ({
        name,
        state: await each.probe(name, session?.transport),
      })),
    );

    const serving = states.filter(({ state }) => state === 'voting' || state === 'serving').map(({ name }) => name);
    const voting = states
      .filter(({ state }) => state === 'voting')
      .filter(({ name }, index, all) => all.findIndex((each) => isSameServer(each.name, name)) === index);
    const canSpare =
      [...this.#expected].every((name) => serving.includes(name)) ||
      (voting.length >= MIN_VOTERS_WITH_SPARE && hasSpareVoter(await this.#readConfig(), voting.length, states.length));

    this.#isProbing = false;
    // These replies may be older than a further loss.
    if (loss !== this.#loss) return this.#schedule(FIRST_PROBE_MS);

    for (const name of serving) this.#expected.add(name);
    this.sinceMs = canSpare ? (this.sinceMs ?? this.#clock.wallMs()) : null;
    this.#listener.onProbed();
    this.#schedule(this.#listener.getIntervalMs());
  }

  async #readConfig(): Promise<string> {
    const [session] = this.#sessions;
    return (await session?.readConfig()) ?? '';
  }
}
