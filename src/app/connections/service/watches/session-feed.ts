/**
 * Records a session's state changes in the activity feed. When the session reconnects, the duration of the outage is
 * also recorded.
 */

import { toTextFields } from '#core/base/keyed-message.ts';
import type { StateChange } from '#core/client/api.ts';
import { formatServer } from '#core/client/connect-string.ts';
import { feedMessages } from '#core/messages/feed.ts';
import type { ConnectionEventFeed } from './activity-feed.ts';

export class SessionStateFeedRecorder {
  readonly #feed: ConnectionEventFeed;
  /** When the session lost its connection. Null while it is connected, and before it first connects. */
  #lostAtMs: number | null = null;

  constructor(feed: ConnectionEventFeed) {
    this.#feed = feed;
  }

  recordNewSession(): void {
    this.#feed.add({ kind: 'gap', type: 'newSession', ...toTextFields('detail', feedMessages.newSession()) });
  }

  recordUnprovenEnsemble(): void {
    const detail = toTextFields('detail', feedMessages.ensembleUnproven());
    this.#feed.add({ kind: 'session', type: 'ensembleUnproven', ...detail });
  }

  record({ state, previous, atMs, server, reason, reasonKeyed }: StateChange): void {
    if ((state === 'connected' || state === 'connectedReadOnly') && this.#lostAtMs !== null) {
      const outageMs = Math.max(0, atMs - this.#lostAtMs);
      this.#feed.add({
        kind: 'gap',
        type: 'disconnected',
        atMs,
        outageMs,
        ...toTextFields('detail', feedMessages.outage({ ms: outageMs })),
      });
      this.#lostAtMs = null;
    }
    if (state === 'connecting' && previous !== 'connecting') this.#lostAtMs = atMs;
    this.#feed.add({
      kind: 'session',
      type: state,
      atMs,
      server: server === null ? null : formatServer(server),
      ...toTextFields('detail', reasonKeyed ?? reason),
    });
  }

  /** Forgets the current outage, so that it is not attributed to the next session. */
  reset(): void {
    this.#lostAtMs = null;
  }
}
