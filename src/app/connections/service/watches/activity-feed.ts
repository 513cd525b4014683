/**
 * The live event feed of one connection. It contains watch events, session events, markers for missed events, and the
 * app's own writes. The entries are numbered consecutively.
 *
 * While the old and new znode values for an entry are being read, that entry and all later ones are briefly withheld.
 * The UI therefore receives complete entries in order.
 */

import type { CancelTimerFn, Clock } from '#core/base/clock.ts';
import { toTextFields, type MessageText } from '#core/base/keyed-message.ts';
import type { ReplyInfo } from '#core/client/api.ts';
import {
  getEntryValueBytes,
  omitEntryValues,
  MAX_EVENT_FEED_ENTRIES,
  MAX_RETAINED_VALUE_BYTES,
  type EventFeedEntry,
} from '#app/watches/contract/watches.ts';
import { SequencedRingBuffer } from '#app/shared/service/util/ring-buffer.ts';
import { formatServer } from '#core/client/connect-string.ts';

/** How long an event may be withheld from the UI while the znode's values for that event are being read. */
const MAX_HOLD_MS = 1_000;
/** An entry is also released when this many follow it. Otherwise a flood would drop entries before they are sent. */
const MAX_ENTRIES_BEHIND_HELD = MAX_EVENT_FEED_ENTRIES / 2;

export type EventFeedEntryInput = Pick<EventFeedEntry, 'kind' | 'type'> &
  Partial<Omit<EventFeedEntry, 'connectionId' | 'seq' | 'kind' | 'type'>>;

export class ConnectionEventFeed {
  readonly #connectionId: string;
  readonly #clock: Clock;
  readonly #ring = new SequencedRingBuffer<EventFeedEntry>(MAX_EVENT_FEED_ENTRIES);
  readonly #held = new Map<number, CancelTimerFn>();
  readonly #onNew: () => void;
  /** The size of the values in each entry that has any, by sequence number, in the order in which they were added. */
  readonly #valueBytes = new Map<number, number>();
  #totalValueBytes = 0;

  /** @param onNew Called when there are entries to send. */
  constructor(connectionId: string, clock: Clock, onNew: () => void) {
    this.#connectionId = connectionId;
    this.#clock = clock;
    this.#onNew = onNew;
  }

  add(entry: EventFeedEntryInput): EventFeedEntry {
    const added = this.#push(entry);
    this.#onNew();
    return added;
  }

  /**
   * Adds an entry for a write by this app that the server has confirmed.
   *
   * @param command The console command that performs the same write.
   */
  addWrite(
    type: string,
    path: string,
    reply: ReplyInfo | null,
    detail: MessageText | null = null,
    command?: string,
  ): void {
    this.add({
      kind: 'write',
      type,
      path,
      ...toTextFields('detail', detail),
      ...(command === undefined ? {} : { command }),
      // Use the current time, not the reply's timestamp. Another entry may have been added since the reply arrived, and
      // the times in the feed must not go backwards.
      ...(reply === null ? {} : { zxid: reply.zxid, server: formatServer(reply.server) }),
    });
  }

  /**
   * Adds an entry, but does not send it to the UI yet. It is sent when `complete` is called for it, or after
   * `MAX_HOLD_MS`.
   */
  addHeld(entry: EventFeedEntryInput): EventFeedEntry {
    const added = this.#push(entry);
    this.#held.set(
      added.seq,
      this.#clock.after(MAX_HOLD_MS, () => this.#release(added.seq)),
    );
    this.#onNew();
    return added;
  }

  /**
   * Replaces an entry that was waiting for its znode values with the complete entry, which can then be sent to the UI.
   */
  complete(entry: EventFeedEntry): void {
    this.#ring.replace(entry);
    this.#limitValueBytes(entry);
    this.#release(entry.seq);
  }

  /**
   * Returns the entries after the sequence number `seq` that can be sent to the UI. The list ends before the first
   * entry that is still waiting for its znode values.
   */
  after(seq: number): EventFeedEntry[] {
    const entries = this.#ring.after(seq);
    if (this.#held.size === 0) return entries;
    const firstHeld = Math.min(...this.#held.keys());
    return entries.filter((entry) => entry.seq < firstHeld);
  }

  stop(): void {
    for (const cancel of this.#held.values()) cancel();
    this.#held.clear();
  }

  #push(entry: EventFeedEntryInput): EventFeedEntry {
    const added = this.#ring.push((seq) => ({
      atMs: this.#clock.wallMs(),
      path: null,
      zxid: null,
      server: null,
      detail: null,
      watchId: null,
      ...entry,
      connectionId: this.#connectionId,
      seq,
    }));
    this.#release(added.seq - MAX_ENTRIES_BEHIND_HELD);
    this.#limitValueBytes(added);
    return added;
  }

  /** Counts the values of a new or completed entry, and removes the oldest values if the total is too large. */
  #limitValueBytes(entry: EventFeedEntry): void {
    const bytes = getEntryValueBytes(entry);
    if (bytes === 0) return;
    this.#totalValueBytes += bytes - (this.#valueBytes.get(entry.seq) ?? 0);
    this.#valueBytes.set(entry.seq, bytes);
    for (const [seq, size] of this.#valueBytes) {
      const oldest = this.#ring.get(seq);
      if (oldest !== undefined && this.#totalValueBytes <= MAX_RETAINED_VALUE_BYTES) break;
      if (oldest !== undefined) this.#ring.replace(omitEntryValues(oldest));
      this.#valueBytes.delete(seq);
      this.#totalValueBytes -= size;
    }
  }

  #release(seq: number): void {
    const cancel = this.#held.get(seq);
    if (cancel === undefined) return;
    cancel();
    this.#held.delete(seq);
    this.#onNew();
  }
}
