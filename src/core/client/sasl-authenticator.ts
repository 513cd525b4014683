/**
 * Runs the SASL login on each connection of a session. A step of the SASL mechanism can be asynchronous. If the
 * connection closes before the step has finished, the step's result is ignored.
 */

import { prefixMessage } from '../base/keyed-message.ts';
import { clientMessages } from '../messages/client.ts';
import { ErrorCode, getServerErrorText } from '../model/error-code.ts';
import { WireError } from '../model/errors.ts';
import { encodeFrame, toFramePart } from '../wire/framing.ts';
import { JuteReader } from '../wire/jute/jute-reader.ts';
import { SASL_OPERATION as saslOperation, SaslToken } from '../wire/operations/session.ts';
import { ReplyHeader, RequestHeader } from '../wire/records/headers.ts';
import { formatServer } from './connect-string.ts';
import type { SaslExchange, SaslLogin, SaslStep } from './sasl.ts';
import type { SessionStateMachineInput } from './session.ts';
import type { ServerAddress } from './transport.ts';

/** The result of a SASL login, as an input for the session state machine. */
export type SaslLoginOutcome = Extract<SessionStateMachineInput, { kind: 'loggedIn' | 'authRefused' | 'lost' }>;

interface LoginAttempt {
  readonly exchange: SaslExchange;
  readonly server: string;
  readonly serverCount: number;
  xid: number;
  awaitsReply: boolean;
}

/** Passes tokens between the SASL mechanism and the server, and decides whether a rejection ends the session. */
export class SaslAuthenticator {
  readonly #login: SaslLogin;
  readonly #write: (frame: Uint8Array) => void;
  readonly #onEnd: (end: SaslLoginOutcome) => void;
  /** The servers that have rejected the login since the last successful one. */
  readonly #refusedBy = new Set<string>();
  #hasLoggedIn = false;
  #attempt: LoginAttempt | null = null;

  constructor(login: SaslLogin, write: (frame: Uint8Array) => void, onEnd: (end: SaslLoginOutcome) => void) {
    this.#login = login;
    this.#write = write;
    this.#onEnd = onEnd;
  }

  /** @param serverCount The number of servers that the session can connect to. */
  begin(server: ServerAddress, serverCount: number): void {
    const attempt = {
      exchange: this.#login.begin(server),
      server: formatServer(server),
      serverCount,
      xid: 0,
      awaitsReply: false,
    };
    this.#attempt = attempt;
    this.#handleStep(attempt, attempt.exchange.first());
  }

  /**
   * Processes the server's reply to a SASL token.
   *
   * @throws WireError if the payload is not the expected reply.
   */
  receive(payload: Uint8Array): void {
    const attempt = this.#attempt;
    const reader = new JuteReader(payload);
    const { xid, err } = ReplyHeader.read(reader);
    if (attempt?.awaitsReply !== true || xid !== attempt.xid)
      throw new WireError(`unexpected response with xid ${xid} during SASL authentication`);
    attempt.awaitsReply = false;
    // Copy the token, because the payload points into the socket's buffer and the login step may be asynchronous.
    if (err === ErrorCode.Ok)
      this.#handleStep(attempt, attempt.exchange.next(SaslToken.read(reader).token?.slice() ?? null));
    else if (err === ErrorCode.AuthFailed || err === ErrorCode.SessionClosedRequireSaslAuth)
      this.#handleStep(attempt, attempt.exchange.denied());
    else
      this.#handleStep(attempt, {
        kind: 'refused',
        reason: clientMessages.saslFailed({ user: this.#login.user, cause: getServerErrorText(err) }),
      });
  }

  /** Aborts the login in progress, if there is one. */
  stop(): void {
    this.#attempt?.exchange.close?.();
    this.#attempt = null;
  }

  #handleStep(attempt: LoginAttempt, step: SaslStep | Promise<SaslStep>): void {
    if (attempt !== this.#attempt) return;
    if (step instanceof Promise) {
      void step.then((nextStep) => this.#handleStep(attempt, nextStep));
    } else if (step.kind === 'response') {
      attempt.awaitsReply = true;
      this.#write(
        encodeFrame(
          toFramePart(RequestHeader, { xid: ++attempt.xid, type: saslOperation.code }),
          toFramePart(SaslToken, { token: step.token }),
        ),
      );
    } else {
      this.stop();
      this.#onEnd(step.kind === 'done' ? this.#onAccepted() : this.#onRejected(attempt, step));
    }
  }

  #onAccepted(): SaslLoginOutcome {
    this.#hasLoggedIn = true;
    this.#refusedBy.clear();
    return { kind: 'loggedIn' };
  }

  /**
   * Decides whether to retry a rejected login. If `retry` is `elsewhere`, another server may accept the login, so each
   * server is tried once. If `retry` is `later`, the failure may be temporary. The login is then retried, but only if
   * this session has logged in successfully before.
   */
  #onRejected(
    { server, serverCount }: LoginAttempt,
    { reason, retry }: Extract<SaslStep, { kind: 'refused' }>,
  ): SaslLoginOutcome {
    const triesAnother =
      retry === 'elsewhere' && !this.#refusedBy.has(server) && this.#refusedBy.size + 1 < serverCount;
    if (triesAnother) this.#refusedBy.add(server);
    const retriesLater = retry === 'later' && this.#hasLoggedIn;
    return { kind: triesAnother || retriesLater ? 'lost' : 'authRefused', reason: prefixMessage(server, reason) };
  }
}
