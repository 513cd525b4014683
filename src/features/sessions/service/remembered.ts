/**
 * Stores the sessions that were seen in the last week, so that a session can still be identified after it has ended.
 * Each process appends to its own daily log, so that processes cannot corrupt each other's. Read and write failures are
 * only logged.
 */

import * as v from 'valibot';
import type { Clock } from '../../../core/base/clock.ts';
import type { Logger } from '../../../core/base/logger.ts';
import type { Random } from '../../../core/base/random.ts';
import type { LastSeen } from '../contract.ts';
import { ZooError } from '../../../core/model/errors.ts';
import { formatId, parseId } from '../../../core/model/zxid.ts';
import type { AppendLog } from '../../../core/transfer/ports.ts';
import type { LogFolder } from '../../../app/service/ports.ts';
import { newId } from '../../../app/service/util/ids.ts';
import { ServiceKey } from '../../../app/service/service-registry.ts';

/** The folder that stores the client sessions that the app has seen. */
export const SESSIONS_FOLDER = new ServiceKey<LogFolder>('sessions folder');

export const REMEMBERED_DAYS = 7;
/** The limit per day and process. Further sessions are not written. */
const LINES_MAX = 50_000;
/**
 * A session that stays connected is written again at this interval, so that its last-seen time is nearly current after
 * a crash.
 */
const AGAIN_MS = 5 * 60_000;
const DAY_MS = 86_400_000;
/** The limit for sessions in memory. Beyond it, the oldest are evicted. */
const KNOWN_MAX = 200_000;

const Line = v.object({
  session: v.string(),
  address: v.string(),
  server: v.string(),
  who: v.nullable(v.string()),
  atMs: v.number(),
});

export interface SeenSession {
  readonly session: bigint;
  readonly address: string;
  readonly server: string;
  readonly who: string | null;
}

export interface RememberedParts {
  readonly folder: LogFolder;
  readonly clock: Pick<Clock, 'wallMs'>;
  readonly random: Random;
  readonly logger: Logger;
}

export class RememberedSessions {
  readonly #parts: RememberedParts;
  readonly #known = new Map<string, LastSeen>();
  readonly #servers = new Set<string>();
  /** The last entry that was written to the log for each session. */
  readonly #written = new Map<string, LastSeen>();
  #log: { readonly day: string; readonly log: AppendLog; lines: number } | null = null;
  #loading: Promise<void> | null = null;
  #writing: Promise<void> = Promise.resolve();

  constructor(parts: RememberedParts) {
    this.#parts = parts;
  }

  /**
   * Records the sessions that are currently connected to these servers. It resolves when they are written, and never
   * rejects.
   */
  see(sessions: readonly SeenSession[], servers: readonly string[]): Promise<void> {
    const atMs = this.#parts.clock.wallMs();
    const now = new Set(sessions.map(keyOf));
    const due: [string, LastSeen][] = [];
    // For each session that has disconnected, write the last time that it was seen.
    for (const [key, written] of this.#written) {
      const last = this.#known.get(key);
      if (now.has(key) || last === undefined || !servers.includes(last.server)) continue;
      if (last.atMs !== written.atMs) due.push([key, last]);
      this.#written.delete(key);
    }
    for (const one of sessions) {
      const key = keyOf(one);
      const seen = { address: one.address, server: one.server, who: one.who, atMs };
      const before = this.#written.get(key);
      this.#keep(key, seen);
      if (before?.address === seen.address && before.who === seen.who && atMs - before.atMs < AGAIN_MS) continue;
      this.#written.set(key, seen);
      due.push([key, seen]);
    }
    if (due.length > 0) this.#writing = this.#writing.then(() => this.#write(due, atMs));
    return this.#writing;
  }

  /** Returns where a session was last seen on one of these servers. It never rejects. */
  async find(session: bigint, servers: readonly string[]): Promise<LastSeen | null> {
    await (this.#loading ??= this.#load());
    return (
      servers
        .map((server) => this.#known.get(keyOf({ session, server })))
        .filter((seen) => seen !== undefined)
        .sort((one, other) => other.atMs - one.atMs)[0] ?? null
    );
  }

  /**
   * Like `find`, but searches all servers. A session id contains its server's start time, so two ensembles are unlikely
   * to share one.
   */
  async findAnywhere(session: bigint): Promise<LastSeen | null> {
    await (this.#loading ??= this.#load());
    return this.find(session, [...this.#servers]);
  }

  async #write(due: readonly (readonly [string, LastSeen])[], atMs: number): Promise<void> {
    const day = dayOf(atMs);
    try {
      if (this.#log?.day !== day) {
        await this.#log?.log.close();
        this.#log = { day, log: this.#parts.folder.log(`${day}.${newId(this.#parts.random)}`), lines: 0 };
        await this.#forget(atMs);
      }
      const lines = due
        .slice(0, LINES_MAX - this.#log.lines)
        .map(([key, seen]) => JSON.stringify({ session: key.split(' ')[0], ...seen }));
      this.#log.lines += lines.length;
      if (lines.length > 0) await this.#log.log.append(lines);
    } catch (error) {
      this.#missed(error);
    }
  }

  async #forget(atMs: number): Promise<void> {
    const oldest = dayOf(atMs - (REMEMBERED_DAYS - 1) * DAY_MS);
    for (const name of await this.#parts.folder.names()) if (name < oldest) await this.#parts.folder.remove(name);
  }

  async #load(): Promise<void> {
    try {
      for (const name of await this.#parts.folder.names()) {
        const log = this.#parts.folder.log(name);
        for await (const text of log.read()) this.#take(text);
        await log.close();
      }
    } catch (error) {
      this.#missed(error);
    }
  }

  #take(text: string): void {
    const line = v.safeParse(v.pipe(v.string(), v.parseJson(), Line), text);
    const session = line.success ? parseId(line.output.session) : null;
    if (!line.success || session === null) return;
    const { address, server, who, atMs } = line.output;
    const key = keyOf({ session, server });
    if ((this.#known.get(key)?.atMs ?? 0) < atMs) this.#keep(key, { address, server, who, atMs });
  }

  #keep(key: string, seen: LastSeen): void {
    this.#known.delete(key);
    this.#known.set(key, seen);
    this.#servers.add(seen.server);
    const [oldest] = this.#known.keys();
    if (this.#known.size > KNOWN_MAX && oldest !== undefined) this.#known.delete(oldest);
  }

  #missed(error: unknown): void {
    if (!(error instanceof ZooError)) throw error;
    this.#parts.logger.log('warn', 'sessions are not remembered', { reason: error.message });
  }
}

const keyOf = ({ session, server }: Pick<SeenSession, 'session' | 'server'>): string =>
  `${formatId(session)} ${server}`;
/** Returns the days since 1970 as five digits (enough until 2243), so that file names sort by age. */
const dayOf = (atMs: number): string => String(Math.floor(atMs / DAY_MS)).padStart(5, '0');
