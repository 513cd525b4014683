/**
 * Reads znodes for lenses within a request budget, and records what could not be read. In every result, null means that
 * the znode does not exist and undefined means that it is unknown.
 */

import type { CancelSignal } from '../../../../core/base/signal.ts';
import { decodeUtf8 } from '../../../../core/base/text.ts';
import { isAnswer } from '../../../../core/model/errors.ts';
import type { Stat } from '../../../../core/model/stat.ts';
import { pathFault } from '../../../../core/model/zpath.ts';
import { throwIfCancelled } from '../../../../core/tasks/cancel.ts';
import { plainText } from '../../../../core/values/charsets/unicode.ts';
import { openValue } from '../../../../core/values/open-value.ts';

/**
 * A result that is null if the znode does not exist. It is undefined if the znode is unreadable, beyond the request
 * budget, or omitted from the source.
 */
export type Seen<T> = T | null | undefined;

/** The client connection of a session. A field is null if no server reports it. */
export interface Owner {
  readonly address: string | null;
  readonly connected: boolean | null;
  readonly expiresAtMs: number | null;
}

/** The read-only access that lenses need to an ensemble or a file. */
export interface LensSource {
  stat(path: string): Promise<Stat | null>;
  names(path: string): Promise<readonly string[]>;
  read(path: string): Promise<{ readonly stat: Stat; readonly data: Uint8Array | null }>;
  owners(sessions: readonly bigint[]): Promise<ReadonlyMap<bigint, Owner>>;
  /** False for an export without ephemeral znodes. A missing znode then does not mean that its owner is down. */
  readonly hasEphemerals: boolean;
  /**
   * True for a tree that was rebuilt from transaction logs alone. Any znode may be missing from it, so lenses report no
   * findings.
   */
  readonly isPartial?: boolean;
  /** Waits for this many milliseconds. Only a live ensemble provides it, because a file does not change. */
  readonly sleep?: (ms: number) => Promise<void>;
  /** The time of the state that the source shows, in Unix ms. */
  readonly atMs: number;
  readonly signal: CancelSignal;
}

export interface Bound {
  readonly requests: number;
  /** The maximum total size of the values and child names that are read. */
  readonly bytes: number;
  /** A znode with more children than this is counted but not listed. */
  readonly children: number;
}

/**
 * The budgets for automatic detection (`glance`), a search, a product's first report, and a report for which the user
 * asked to read everything (`all`).
 */
export const BOUNDS = {
  glance: { requests: 200, bytes: 8e6, children: 20_000 },
  search: { requests: 2_000, bytes: 32e6, children: 20_000 },
  first: { requests: 5_000, bytes: 32e6, children: 20_000 },
  all: { requests: 250_000, bytes: 512e6, children: 250_000 },
} as const satisfies Record<string, Bound>;

/** During a planned handover, the leader's znode is missing for a moment. */
const HANDOVER_POLL_MS = 500;
const HANDOVER_POLLS = 4;

/** Compares names with numbers in numeric order, so that `b2` sorts before `b10`. */
export const byName = (
  (collator) =>
  (a: string, b: string): number =>
    collator.compare(a, b)
)(new Intl.Collator('en', { numeric: true }));

export class Reader {
  readonly source: LensSource;
  readonly #bound: Bound;
  readonly #onRequest: (() => void) | undefined;
  readonly #stats = new Map<string, Promise<Seen<Stat>>>();
  readonly #lists = new Map<string, Promise<Seen<readonly string[]>>>();
  readonly #handovers = new Map<string, Promise<void>>();
  readonly denied = new Set<string>();
  /** The paths of znodes whose value is not in their product's format. */
  readonly malformed = new Set<string>();
  #bytes = 0;
  requests = 0;
  unread = 0;
  /** Whether a lens needed ephemeral znodes that the source does not contain. */
  missedEphemerals = false;

  constructor(source: LensSource, bound: Bound, onRequest?: () => void) {
    this.#onRequest = onRequest;
    this.source = source;
    this.#bound = bound;
  }

  get isSpent(): boolean {
    return this.requests >= this.#bound.requests || this.#bytes >= this.#bound.bytes;
  }

  /** Whether every read so far has returned a definite, well-formed result. */
  get isWhole(): boolean {
    return (
      this.unread + this.denied.size + this.malformed.size === 0 &&
      !this.missedEphemerals &&
      this.source.isPartial !== true
    );
  }

  stat(path: string): Promise<Seen<Stat>> {
    return once(this.#stats, path, () => this.#ask(path, () => this.source.stat(path)));
  }

  /** Returns a znode's child names in natural order. */
  names(path: string): Promise<Seen<readonly string[]>> {
    return once(this.#lists, path, async () => {
      const stat = await this.stat(path);
      if (stat == null) return stat;
      if (stat.numChildren === 0) return [];
      if (stat.numChildren > this.#bound.children) {
        this.unread += stat.numChildren;
        return undefined;
      }
      const names = await this.#ask(path, () => this.source.names(path));
      for (const name of names ?? []) this.#bytes += name.length;
      return names && names.toSorted(byName);
    });
  }

  /** Reads a znode. `text` is the decompressed value, because Solr compresses a large state.json. */
  async read(path: string): Promise<Seen<{ readonly stat: Stat; readonly data: Uint8Array; readonly text: string }>> {
    const node = await this.#ask(path, () => this.source.read(path));
    if (node == null) return node;
    const data = node.data ?? new Uint8Array();
    const text = plainText(data) ?? decodeUtf8(openValue(data).bytes);
    this.#bytes += Math.max(data.length, text.length);
    return { stat: node.stat, data, text };
  }

  /** Waits up to two seconds for a missing leader znode to appear, once per path. */
  waitForHandover(path: string): Promise<void> {
    return once(this.#handovers, path, async () => {
      const { sleep } = this.source;
      for (let poll = 0; sleep !== undefined && poll < HANDOVER_POLLS; poll++) {
        if ((await this.#ask(path, () => this.source.stat(path))) !== null) return;
        await sleep(HANDOVER_POLL_MS);
      }
    });
  }

  async #ask<T>(path: string, request: () => Promise<T>): Promise<Seen<T>> {
    throwIfCancelled(this.source.signal);
    // Some paths are built from znode values, so they may be invalid.
    if (pathFault(path) !== null) return null;
    if (this.isSpent) {
      this.unread++;
      return undefined;
    }
    this.requests++;
    this.#onRequest?.();
    try {
      return await request();
    } catch (error) {
      if (isAnswer(error, 'NoNode')) return null;
      if (!isAnswer(error, 'NoAuth')) throw error;
      this.denied.add(path);
      return undefined;
    }
  }
}

function once<T>(known: Map<string, T>, key: string, make: () => T): T {
  const value = known.get(key) ?? make();
  known.set(key, value);
  return value;
}
