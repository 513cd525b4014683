/**
 * Accepts and tracks the connections from learners (Leader.LearnerCnxAcceptor, ObserverMaster). A connection that sends
 * nothing is closed after a timeout, and cannot block other learners.
 */

import type { Logger } from '../../core/base/logger.ts';
import type { ClientSocket, SocketHandler } from '../clients/listener.ts';
import type { LeaderMessage, LearnerMessage, LinkId } from '../replication/messages.ts';
import type { ZkDatabase } from '../tree/zk-database.ts';
import { LearnerHandler, type LearnerHandlerOptions } from './learner-handler.ts';

/** The maximum number of open connections that have not sent a message yet. */
export const SILENT_MAX = 64;

export interface LearnerHandlersParts extends Pick<LearnerHandlerOptions, 'bufferMax' | 'syncStats'> {
  readonly clock: { wallMs(): number; monotonicMs(): number };
  readonly logger: Logger;
  readonly database: () => ZkDatabase;
  /** How long a new connection may wait before it sends its first message. This is initLimit ticks. */
  readonly silenceMs: number;
}

export interface LearnerHandlersEvents {
  onMessage(link: LinkId, message: LearnerMessage): void;
  /** Called when a connection ends, unless this server closed it with `close`. */
  onClosed(link: LinkId): void;
}

export class LearnerHandlers {
  readonly #parts: LearnerHandlersParts;
  readonly #events: LearnerHandlersEvents;
  readonly #handlers = new Map<LinkId, LearnerHandler>();
  /** The connections that have not sent a message yet, oldest first, with the deadline of each. */
  readonly #silent = new Map<LinkId, number>();
  #next: LinkId = 1;

  constructor(parts: LearnerHandlersParts, events: LearnerHandlersEvents) {
    this.#parts = parts;
    this.#events = events;
  }

  /** The number of connections that have sent at least one message. */
  get learners(): number {
    return this.#handlers.size - this.#silent.size;
  }

  get(link: LinkId): LearnerHandler | undefined {
    return this.#handlers.get(link);
  }

  /** Accepts a connection. If too many connections are silent, the oldest silent one is closed. */
  accept(socket: ClientSocket): SocketHandler {
    const { bufferMax, syncStats, clock, logger, database, silenceMs } = this.#parts;
    const link = this.#next++;
    const handler: LearnerHandler = new LearnerHandler(
      socket,
      database,
      { bufferMax, establishedMs: clock.wallMs(), syncStats },
      {
        onMessage: (message) => {
          this.#silent.delete(link);
          this.#events.onMessage(link, message);
        },
        onClosed: (reason) => {
          logger.log('info', 'a learner is gone', { remote: handler.remote, reason });
          this.#forget(link);
          this.#events.onClosed(link);
        },
      },
    );
    this.#handlers.set(link, handler);
    this.#silent.set(link, clock.monotonicMs() + silenceMs);
    const [oldest] = this.#silent.keys();
    if (this.#silent.size > SILENT_MAX && oldest !== undefined) this.close(oldest);
    return handler;
  }

  send(link: LinkId, message: LeaderMessage): void {
    this.#handlers.get(link)?.send(message);
  }

  close(link: LinkId): void {
    this.#handlers.get(link)?.close();
    this.#forget(link);
  }

  closeAll(): void {
    for (const link of [...this.#handlers.keys()]) this.close(link);
  }

  /**
   * Closes the connections that have been silent for too long.
   *
   * @returns The links that have made progress on their pending output since the last tick.
   */
  tick(): LinkId[] {
    const nowMs = this.#parts.clock.monotonicMs();
    for (const [link, dueMs] of this.#silent) if (nowMs >= dueMs) this.close(link);
    return [...this.#handlers].filter(([, handler]) => handler.hasMoved()).map(([link]) => link);
  }

  #forget(link: LinkId): void {
    this.#handlers.delete(link);
    this.#silent.delete(link);
  }
}
