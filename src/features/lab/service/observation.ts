/**
 * Tracks the state of the servers in a lab session, from their event streams where available and from their replies to
 * `srvr` and `cons`.
 */

import type { LabServer } from '../../local-ensemble/contract.ts';
import type { StageServer } from '../contract.ts';
import { isTurn, keptEvents } from '../core/timeline/kept-events.ts';
import { ZooError } from '../../../core/model/errors.ts';
import type { LabEvent, OutsideEvent } from '../../../core/model/server-events.ts';
import { epochOf } from '../../../core/model/zxid.ts';
import { parseSrvr } from '../../../app/service/cluster/parse-srvr.ts';
import type { AskServer } from '../../../app/service/ports.ts';
import type { Lines } from './lines.ts';

type Seen = Pick<StageServer, 'role' | 'epoch' | 'zxid' | 'sessions'>;
const UNSEEN: Seen = { role: 'looking', epoch: null, zxid: null, sessions: [] };
const ASK_WITHIN_MS = 2_000;

export interface ObservationParts {
  readonly servers: () => readonly LabServer[];
  /** Returns whether the servers stream their events, which only the embedded server does. */
  readonly streams: () => boolean;
  readonly askServer: AskServer;
  readonly lines: Lines;
  readonly now: () => number;
}

function readEvent(line: string): LabEvent | null {
  try {
    const event = JSON.parse(line) as Partial<LabEvent> | null;
    return typeof event?.at === 'number' && typeof event.server === 'number' && typeof event.kind === 'string'
      ? (event as LabEvent)
      : null;
  } catch {
    // The last line from a killed server may be incomplete.
    return null;
  }
}

function howItEnded({ failure }: LabServer): string {
  const { signal, code, cause } = failure?.reason?.params ?? {};
  return (
    [signal, code === undefined ? '' : `exit code ${code}`, cause].filter(Boolean).join(', ') ||
    (failure?.message.split('\n')[0] ?? '')
  );
}

export class Observation {
  readonly #parts: ObservationParts;
  readonly #seen = new Map<number, Seen>();
  readonly #crashed = new Set<number>();
  #events: LabEvent[] = [];
  #seq = 0;

  constructor(parts: ObservationParts) {
    this.#parts = parts;
  }

  get servers(): StageServer[] {
    return this.#parts.servers().map(({ id, observer, state, clientPort }) => {
      const seen = this.#seen.get(id) ?? UNSEEN;
      return { id, observer, state, clientPort, ...(state === 'running' ? seen : { ...UNSEEN, zxid: seen.zxid }) };
    });
  }

  after(seq: number): LabEvent[] {
    this.#noticeCrashes();
    return this.#events.slice(this.#events.findLastIndex((event) => event.seq <= seq) + 1);
  }

  /** Records an event that the Lab itself has just caused or observed. */
  note(event: OutsideEvent, server = 0): void {
    if (event.kind === 'action') this.#noticeCrashes();
    this.#add({ at: this.#parts.now(), server, ...event, seq: 0 });
  }

  /** Discards what is known about a server, before it is started again. */
  forget(id: number): void {
    this.#seen.delete(id);
    this.#crashed.delete(id);
  }

  /** Handles one line of a server's event stream. */
  hear(line: string): void {
    const event = readEvent(line);
    if (event === null) return;
    if (isTurn(event)) this.#noticeCrashes();
    if (event.kind === 'serving') this.#see(event.server, { role: event.role, epoch: event.epoch });
    if (event.kind === 'ended' || event.kind === 'started') this.#see(event.server, { role: 'looking', epoch: null });
    const cut = event.kind === 'sent' && this.#parts.lines.between(String(event.server), String(event.peer)).cut;
    this.#add(cut ? { ...event, cut } : event);
  }

  /** Polls every running server. A server that does not reply keeps its last known state. */
  async ask(): Promise<void> {
    this.#noticeCrashes();
    await Promise.all(
      this.#parts
        .servers()
        .filter(({ state }) => state === 'running')
        .map((server) =>
          this.#askOne(server).catch((error: unknown) => {
            if (!(error instanceof ZooError)) throw error;
          }),
        ),
    );
  }

  async #askOne({ id, clientPort: port }: LabServer): Promise<void> {
    const ask = (word: string): Promise<string> =>
      this.#parts.askServer({ host: '127.0.0.1', port }, word, { timeoutMs: ASK_WITHIN_MS });
    const [srvr, cons] = await Promise.all([ask('srvr'), ask('cons')]);
    const { zxid = null, role: mode = null } = parseSrvr(srvr) ?? {};
    const before = this.#seen.get(id) ?? UNSEEN;
    this.#see(id, { zxid: zxid ?? before.zxid, sessions: cons.match(/(?<=sid=)0x[\da-f]+/g) ?? [] });
    if (this.#parts.streams()) return;
    const role = mode === 'leader' || mode === 'follower' || mode === 'observer' ? mode : 'looking';
    // Take the epoch only from the leader, because a follower's zxid has the old epoch until the next write.
    this.#see(id, { role, epoch: role === 'leader' && zxid !== null ? epochOf(zxid) : null });
    if (role !== before.role) this.note({ kind: 'role', role }, id);
  }

  /** Records an event for each server that has newly crashed, because a crashing server cannot send one itself. */
  #noticeCrashes(): void {
    for (const server of this.#parts
      .servers()
      .filter(({ id, state }) => state === 'failed' && !this.#crashed.has(id))) {
      this.#crashed.add(server.id);
      this.note({ kind: 'crashed', how: howItEnded(server) }, server.id);
    }
  }

  #see(id: number, part: Partial<Seen>): void {
    this.#seen.set(id, { ...(this.#seen.get(id) ?? UNSEEN), ...part });
  }

  #add(event: LabEvent): void {
    this.#events.push({ ...event, seq: ++this.#seq });
    this.#events = keptEvents(this.#events);
  }
}
