/**
 * Publishes the session's state changes. If several connection attempts in one outage fail for the same reason, that
 * reason is published only once.
 */

import type { Clock } from '../base/clock.ts';
import { Emitter } from '../base/emitter.ts';
import { toTextFields, type MessageText } from '../base/keyed-message.ts';
import type { Logger } from '../base/logger.ts';
import type { ClientState, StateChange } from './api.ts';
import type { EventDispatcher } from './event-dispatcher.ts';
import type { ServerAddress } from './transport.ts';

/** The maximum number of distinct failure reasons that are published during one outage. */
const MAX_REASONS = 20;

export class ClientStatePublisher {
  readonly changes = new Emitter<StateChange>();
  readonly #clock: Clock;
  readonly #logger: Logger;
  readonly #dispatcher: EventDispatcher;
  readonly #reasons = new Set<string>();
  #previous: ClientState = 'connecting';

  constructor(clock: Clock, logger: Logger, dispatcher: EventDispatcher) {
    this.#clock = clock;
    this.#logger = logger;
    this.#dispatcher = dispatcher;
  }

  publish(
    next: { readonly state: ClientState; readonly reason: MessageText | null },
    server: ServerAddress | null,
  ): void {
    const { state } = next;
    const reasonFields = toTextFields('reason', next.reason);
    const { reason } = reasonFields;
    if (state !== 'connecting') this.#reasons.clear();
    else if (reason !== null) {
      if (this.#reasons.has(reason) || this.#reasons.size >= MAX_REASONS) return;
      this.#reasons.add(reason);
    }
    const change: StateChange = {
      state,
      previous: this.#previous,
      server,
      ...reasonFields,
      atMs: this.#clock.wallMs(),
    };
    this.#previous = state;
    this.#logger.log('debug', `session ${state}`, { reason, server });
    this.#dispatcher.enqueue(() => this.changes.emit(change));
  }
}
