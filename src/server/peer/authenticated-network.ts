/**
 * Adds authentication to the quorum port, before any other message is exchanged (Learner.connectToLeader,
 * LearnerHandler). A peer that does not authenticate in time is disconnected.
 */

import type { CancelTimerFn, Clock } from '../../core/base/clock.ts';
import type { Logger } from '../../core/base/logger.ts';
import { DeduplicatingLogger } from '../../core/base/deduplicating-logger.ts';
import type { ClientSocket, SocketHandler } from '../clients/listener.ts';
import type { QuorumNetwork } from './quorum-network.ts';
import type {
  PeerAuthResult,
  PeerAuthExchange,
  PeerAuthStepResult,
  PeerAuthenticator,
} from '../replication/quorum/peer-auth.ts';

export interface QuorumAuthDeps {
  readonly clock: Clock;
  readonly logger: Logger;
  /** The timeout for the whole authentication exchange. */
  readonly timeoutMs: number;
}

/**
 * Wraps a network so that every quorum port connection starts with authentication. The election port authenticates
 * separately, after its initial message.
 */
export function withQuorumAuthentication(
  network: QuorumNetwork,
  auth: PeerAuthenticator,
  parts: QuorumAuthDeps,
): QuorumNetwork {
  const warnings = new DeduplicatingLogger(parts.logger, () => parts.clock.monotonicMs());
  return {
    election: (onInput) => network.election(onInput),
    async listen(address, accept) {
      const pendingHandlers = new Set<AuthenticatingHandler>();
      const listener = await network.listen(address, (socket) => {
        const handler = new AuthenticatingHandler(socket, auth.createIncomingExchange(), parts, accept, (reason) => {
          warnings.warn(`learner ${socket.remoteAddress}`, 'failed to authenticate a learner', {
            remote: socket.remoteAddress,
            reason,
          });
        });
        pendingHandlers.add(handler);
        handler.onSettled = () => pendingHandlers.delete(handler);
        return handler;
      });
      return {
        ...listener,
        close: () => {
          // `listener.close()` waits until all connections have closed. No other code knows about the connections that
          // are still authenticating, so close them here.
          for (const handler of pendingHandlers) handler.abandon();
          return listener.close();
        },
      };
    },
    connect(options, onOpen, onFail) {
      const { createOutgoingExchange } = auth;
      if (createOutgoingExchange === null) {
        network.connect(options, onOpen, onFail);
        return;
      }
      network.connect(
        options,
        (socket) =>
          new AuthenticatingHandler(socket, createOutgoingExchange(), parts, onOpen, (reason) => {
            const { host, port } = options.to;
            warnings.warn(`leader ${host}:${port}`, 'failed to authenticate with the leader', {
              leader: `${host}:${port}`,
              reason,
            });
            onFail(reason);
          }),
        onFail,
      );
    },
  };
}

/** Runs the authentication exchange on a connection, and then forwards all events to the real handler. */
class AuthenticatingHandler implements SocketHandler {
  readonly #socket: ClientSocket;
  readonly #exchange: PeerAuthExchange;
  readonly #open: (socket: ClientSocket) => SocketHandler | null;
  readonly #fail: (reason: string) => void;
  readonly #cancelTimer: CancelTimerFn;
  #inner: SocketHandler | null = null;
  #isSettled = false;
  /** Called when authentication has succeeded, failed or been abandoned. */
  onSettled: () => void = () => undefined;

  constructor(
    socket: ClientSocket,
    exchange: PeerAuthExchange,
    { clock, timeoutMs }: QuorumAuthDeps,
    open: (socket: ClientSocket) => SocketHandler | null,
    fail: (reason: string) => void,
  ) {
    this.#socket = socket;
    this.#exchange = exchange;
    this.#open = open;
    this.#fail = fail;
    this.#cancelTimer = clock.after(timeoutMs, () => this.#end(exchange.abort('authentication timed out')));
    this.#applyProgress(exchange.begin());
  }

  onData(chunk: Uint8Array): void {
    if (this.#inner !== null) this.#inner.onData(chunk);
    else if (!this.#isSettled) this.#applyProgress(this.#exchange.push(chunk));
  }

  onDrain(): void {
    this.#inner?.onDrain();
  }

  onClose(): void {
    if (this.#inner !== null) this.#inner.onClose();
    else if (!this.#isSettled) {
      this.#settle();
      this.#fail('the connection was closed before authentication completed');
    }
  }

  /** Closes the connection without reporting a failure, because the result is no longer needed. */
  abandon(): void {
    if (this.#isSettled) return;
    this.#settle();
    this.#socket.destroy();
  }

  #settle(): void {
    this.#isSettled = true;
    this.#cancelTimer();
    this.onSettled();
  }

  #applyProgress({ send, end }: PeerAuthStepResult): void {
    for (const bytes of send) this.#socket.write(bytes);
    if (end !== null) this.#end(end);
  }

  #end(end: PeerAuthResult): void {
    if (this.#isSettled) return;
    this.#settle();
    if (!end.passed) {
      // Close gracefully, so that the peer receives the last message, which reports the rejection.
      this.#socket.end();
      this.#fail(end.reason);
      return;
    }
    this.#inner = this.#open(this.#socket);
    if (this.#inner === null) this.#socket.destroy();
    else if (end.rest.length > 0) this.#inner.onData(end.rest);
  }
}
