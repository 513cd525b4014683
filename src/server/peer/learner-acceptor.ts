/**
 * Accepts and tracks the connections from learners (Leader.LearnerCnxAcceptor, ObserverMaster). A connection that sends
 * nothing is closed after a timeout, and cannot block other learners.
 */

import type { Logger } from '../../core/base/logger.ts';
import type { ClientSocket, SocketHandler } from '../clients/listener.ts';
import type { LeaderMessage, LearnerMessage, LearnerConnectionId } from '../replication/messages.ts';
import type { ZkDatabase } from '../tree/zk-database.ts';
import { LearnerHandler, type LearnerHandlerOptions } from './learner-handler.ts';

/** The maximum number of open connections that have not sent a message yet. */
export const MAX_UNIDENTIFIED_LEARNER_CONNECTIONS = 64;

export interface LearnerAcceptorDeps extends Pick<LearnerHandlerOptions, 'bufferMax' | 'syncStats'> {
  readonly clock: { wallMs(): number; monotonicMs(): number };
  readonly logger: Logger;
  readonly database: () => ZkDatabase;
  /** The time within which a new connection must send its first message. It equals initLimit * tickTime. */
  readonly silenceMs: number;
}

export interface LearnerAcceptorEvents {
  onMessage(link: LearnerConnectionId, message: LearnerMessage): void;
  /** Called when a connection ends, unless this server closed it with `close`. */
  onClosed(link: LearnerConnectionId): void;
}

export class LearnerAcceptor {
  readonly #deps: LearnerAcceptorDeps;
  readonly #events: LearnerAcceptorEvents;
  readonly #handlers = new Map<LearnerConnectionId, LearnerHandler>();
  /** The connections that have not sent a message yet, oldest first, with the deadline of each. */
  readonly #silent = new Map<LearnerConnectionId, number>();
  #next: LearnerConnectionId = 1;

  constructor(parts: LearnerAcceptorDeps, events: LearnerAcceptorEvents) {
    this.#deps = parts;
    this.#events = events;
  }

  /** The number of connections that have sent at least one message. */
  get learners(): number {
    return this.#handlers.size - this.#silent.size;
  }

  get(link: LearnerConnectionId): LearnerHandler | undefined {
    return this.#handlers.get(link);
  }

  /**
   * Accepts a connection from a learner. If too many connections have not sent a message yet, the oldest of them is
   * closed.
   */
  accept(socket: ClientSocket): SocketHandler {
    const { bufferMax, syncStats, clock, logger, database, silenceMs } = this.#deps;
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
          logger.log('info', 'a learner disconnected', { remote: handler.remote, reason });
          this.#remove(link);
          this.#events.onClosed(link);
        },
      },
    );
    this.#handlers.set(link, handler);
    this.#silent.set(link, clock.monotonicMs() + silenceMs);
    const [oldest] = this.#silent.keys();
    if (this.#silent.size > MAX_UNIDENTIFIED_LEARNER_CONNECTIONS && oldest !== undefined) this.close(oldest);
    return handler;
  }

  send(link: LearnerConnectionId, message: LeaderMessage): void {
    this.#handlers.get(link)?.send(message);
  }

  close(link: LearnerConnectionId): void {
    this.#handlers.get(link)?.close();
    this.#remove(link);
  }

  closeAll(): void {
    for (const link of [...this.#handlers.keys()]) this.close(link);
  }

  /**
   * Closes the connections that have not sent their first message in time.
   *
   * @returns The connections that have sent some of their buffered output since the last tick.
   */
  tick(): LearnerConnectionId[] {
    const nowMs = this.#deps.clock.monotonicMs();
    for (const [link, dueMs] of this.#silent) if (nowMs >= dueMs) this.close(link);
    return [...this.#handlers].filter(([, handler]) => handler.hasMadeProgress()).map(([link]) => link);
  }

  #remove(link: LearnerConnectionId): void {
    this.#handlers.delete(link);
    this.#silent.delete(link);
  }
}
