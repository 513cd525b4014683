/**
 * A simulated TCP network. Each connection delivers in order, but different connections can overtake each other.
 * Connections can be dropped, and pairs of hosts can be partitioned, which the hosts notice only as silence. All
 * randomness must come from the given random sources.
 */

import { below, type Random } from '../../../src/core/base/random.ts';
import type { Scheduler } from './scheduler.ts';

export interface SimHandler {
  onData(bytes: Uint8Array): void;
  onClose(): void;
}

/** One end of a simulated connection. */
export interface SimSocket {
  /** A unique id of the connection, which is the same at both ends. */
  readonly wire: number;
  write(bytes: Uint8Array): void;
  /**
   * Closes the connection. Data that was already written still arrives, and then the other end sees the close. This
   * end's handler is not called again.
   */
  close(): void;
}

type Accept = (socket: SimSocket) => SimHandler | null;

type Arrival = (handler: SimHandler | null) => void;

interface End {
  readonly host: string;
  handler: SimHandler | null;
  /** Whether the host of this end crashed without closing its connections. */
  dead: boolean;
  /** The deliveries that are in flight to this end, in order. */
  readonly coming: { readonly atMs: number; readonly what: Arrival }[];
  /** Whether the next delivery from `coming` has been scheduled. */
  pumping: boolean;
}

interface Wire {
  readonly number: number;
  readonly ends: readonly [End, End];
  open: boolean;
}

const DELAY_MS = 20;
const SLOW_DELAY_MS = 400;
const SLOW_ONE_IN = 40;
/** A real socket never delivers a larger chunk. */
const PIECE_BYTES = 64 * 1024;
const CUT_ONE_IN = 20;

export class SimNetwork {
  readonly #scheduler: Scheduler;
  readonly #random: Random;
  readonly #cuts: Random;
  readonly #listeners = new Map<string, Accept>();
  readonly #parted = new Set<string>();
  #wires: Wire[] = [];
  #wireCount = 0;

  /**
   * @param chunkRandom The random source that decides how writes are split into chunks. With a separate source, the
   *   splitting does not change the rest of the run.
   */
  constructor(scheduler: Scheduler, random: Random, cuts: Random = random) {
    this.#scheduler = scheduler;
    this.#random = random;
    this.#cuts = cuts;
  }

  /**
   * @param accept Returns the handler for a new connection, or null to refuse it.
   * @returns A function that stops listening. Accepted connections stay open.
   */
  listen(host: string, port: number, accept: Accept): () => void {
    const key = `${host}:${port}`;
    this.#listeners.set(key, accept);
    return () => {
      if (this.#listeners.get(key) === accept) this.#listeners.delete(key);
    };
  }

  /**
   * Opens a connection. `onOpen` returns its handler, and `onFail` is called if the connection times out or is refused.
   */
  connect(
    from: string,
    to: { readonly host: string; readonly port: number },
    timeoutMs: number,
    onOpen: (socket: SimSocket) => SimHandler,
    onFail: () => void,
  ): void {
    this.#scheduler.after(this.#delay(), () => {
      if (this.#apart(from, to.host)) {
        this.#scheduler.after(timeoutMs, onFail);
        return;
      }
      const accept = this.#listeners.get(`${to.host}:${to.port}`);
      if (accept === undefined) {
        this.#scheduler.after(this.#delay(), onFail);
        return;
      }
      const wire = this.#wire(from, to.host);
      const handler = accept(this.#socket(wire, 1));
      if (handler === null) this.#end(wire, 0);
      else wire.ends[1].handler = handler;
      this.#scheduler.after(this.#delay(), () => {
        if (wire.open) wire.ends[0].handler = onOpen(this.#socket(wire, 0));
        else onFail();
      });
    });
  }

  /**
   * Simulates the crash of a host. Its listeners are removed, and its connections are closed. With `silently`, the
   * other ends are not notified.
   */
  crash(host: string, silently: boolean): void {
    for (const key of [...this.#listeners.keys()]) if (key.startsWith(`${host}:`)) this.#listeners.delete(key);
    for (const wire of this.#wires) {
      const own = wire.ends.find((end) => end.host === host);
      if (own === undefined || !wire.open) continue;
      own.handler = null;
      own.dead = silently;
      if (silently) continue;
      this.#end(wire, wire.ends[0] === own ? 1 : 0);
    }
  }

  part(a: string, b: string): void {
    this.#parted.add([a, b].sort().join(' '));
  }

  heal(): void {
    this.#parted.clear();
  }

  /** Drops a random subset of the open connections. Both ends see the close. */
  cutSome(): void {
    for (const wire of this.#wires) {
      if (!wire.open || below(this.#random, 3) > 0) continue;
      this.#end(wire, 0);
      this.#end(wire, 1);
    }
  }

  #wire(a: string, b: string): Wire {
    const end = (host: string): End => ({ host, handler: null, dead: false, coming: [], pumping: false });
    const wire: Wire = { number: ++this.#wireCount, ends: [end(a), end(b)], open: true };
    if (this.#wires.length > 200) this.#wires = this.#wires.filter(({ open }) => open);
    this.#wires.push(wire);
    return wire;
  }

  #socket(wire: Wire, self: 0 | 1): SimSocket {
    const other = self === 0 ? 1 : 0;
    return {
      wire: wire.number,
      write: (bytes) => {
        if (wire.ends[self].handler === null && !wire.open) return;
        this.#send(wire, other, (handler) => {
          for (const piece of this.#pieces(bytes)) handler?.onData(piece);
        });
      },
      close: () => {
        wire.ends[self].handler = null;
        this.#end(wire, other);
      },
    };
  }

  /** Splits a write into chunks, because one TCP write can arrive as several reads. */
  #pieces(bytes: Uint8Array): Uint8Array[] {
    const first =
      bytes.length > 1 && below(this.#cuts, CUT_ONE_IN) === 0 ? 1 + below(this.#cuts, bytes.length - 1) : bytes.length;
    const pieces: Uint8Array[] = [];
    for (const part of [bytes.subarray(0, first), bytes.subarray(first)]) {
      for (let at = 0; at < part.length; at += PIECE_BYTES) pieces.push(part.subarray(at, at + PIECE_BYTES));
    }
    return pieces;
  }

  #end(wire: Wire, to: 0 | 1): void {
    this.#send(wire, to, (handler) => {
      wire.open = false;
      wire.ends[to].handler = null;
      handler?.onClose();
    });
  }

  #send(wire: Wire, to: 0 | 1, what: Arrival): void {
    const end = wire.ends[to];
    const atMs = Math.max(end.coming.at(-1)?.atMs ?? 0, this.#scheduler.nowMs + this.#delay());
    end.coming.push({ atMs, what });
    if (end.pumping) return;
    end.pumping = true;
    this.#scheduler.after(atMs - this.#scheduler.nowMs, () => this.#pump(wire, to));
  }

  /** Delivers data in order. A delivery that cannot arrive blocks all later ones, as in TCP during retransmission. */
  #pump(wire: Wire, to: 0 | 1): void {
    const end = wire.ends[to];
    const back = !end.dead || this.#isUp(end.host);
    if (!back || this.#apart(wire.ends[0].host, wire.ends[1].host)) {
      this.#scheduler.after(SLOW_DELAY_MS, () => this.#pump(wire, to));
      return;
    }
    const next = end.coming.shift();
    const behind = end.coming[0];
    end.pumping = behind !== undefined;
    if (behind !== undefined)
      this.#scheduler.after(Math.max(0, behind.atMs - this.#scheduler.nowMs), () => this.#pump(wire, to));
    // A restarted host does not know the connection, and resets it.
    if (end.dead) this.#end(wire, to === 0 ? 1 : 0);
    else next?.what(end.handler);
  }

  #isUp(host: string): boolean {
    for (const key of this.#listeners.keys()) if (key.startsWith(`${host}:`)) return true;
    return false;
  }

  #apart(a: string, b: string): boolean {
    return this.#parted.size > 0 && this.#parted.has([a, b].sort().join(' '));
  }

  #delay(): number {
    const most = below(this.#random, SLOW_ONE_IN) === 0 ? SLOW_DELAY_MS : DELAY_MS;
    return 1 + below(this.#random, most);
  }
}
