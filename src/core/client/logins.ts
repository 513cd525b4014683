/**
 * The SASL logins of one session, one on each of its connections, in frames. Must hold: what a mechanism finds after its
 * connection has gone counts for nothing.
 */

import { ErrorCode, errorText } from '../model/error-code.ts';
import { WireError } from '../model/errors.ts';
import { encodeFrame, part } from '../wire/framing.ts';
import { JuteReader } from '../wire/jute/jute-reader.ts';
import { sasl as saslOperation, SaslToken } from '../wire/operations/session.ts';
import { ReplyHeader, RequestHeader } from '../wire/records/headers.ts';
import { formatServer } from './connect-string.ts';
import type { SaslExchange, SaslLogin, SaslStep } from './sasl.ts';
import type { SessionInput } from './session.ts';
import type { ServerAddress } from './transport.ts';

/** What a login comes to for its session. */
export type LoginEnd = Extract<SessionInput, { kind: 'loggedIn' | 'authRefused' | 'lost' }>;

interface Attempt {
  readonly exchange: SaslExchange;
  readonly server: string;
  readonly serverCount: number;
  xid: number;
  awaitsReply: boolean;
}

/** Carries tokens between a mechanism and the servers, and decides whether a refusal ends the session. */
export class Logins {
  readonly #login: SaslLogin;
  readonly #write: (frame: Uint8Array) => void;
  readonly #onEnd: (end: LoginEnd) => void;
  /** Since the last login that was taken. */
  readonly #refusedBy = new Set<string>();
  #hasLoggedIn = false;
  #attempt: Attempt | null = null;

  constructor(login: SaslLogin, write: (frame: Uint8Array) => void, onEnd: (end: LoginEnd) => void) {
    this.#login = login;
    this.#write = write;
    this.#onEnd = onEnd;
  }

  /** @param serverCount how many the session may go to */
  begin(server: ServerAddress, serverCount: number): void {
    const attempt = {
      exchange: this.#login.begin(server),
      server: formatServer(server),
      serverCount,
      xid: 0,
      awaitsReply: false,
    };
    this.#attempt = attempt;
    this.#follow(attempt, attempt.exchange.first());
  }

  /** Takes the payload of the answer. @throws WireError when it is none */
  receive(payload: Uint8Array): void {
    const attempt = this.#attempt;
    const reader = new JuteReader(payload);
    const { xid, err } = ReplyHeader.read(reader);
    if (attempt?.awaitsReply !== true || xid !== attempt.xid)
      throw new WireError(`a reply to request ${xid} during the login`);
    attempt.awaitsReply = false;
    // The payload lies in the socket's memory, and a login may take its time.
    if (err === ErrorCode.Ok)
      this.#follow(attempt, attempt.exchange.next(SaslToken.read(reader).token?.slice() ?? null));
    else if (err === ErrorCode.AuthFailed || err === ErrorCode.SessionClosedRequireSaslAuth)
      this.#follow(attempt, attempt.exchange.denied());
    else
      this.#follow(attempt, {
        kind: 'refused',
        reason: `the login of ${this.#login.user} was refused: ${errorText(err)}`,
      });
  }

  /** Gives up the login that is under way, if there is one. */
  stop(): void {
    this.#attempt?.exchange.close?.();
    this.#attempt = null;
  }

  #follow(attempt: Attempt, step: SaslStep | Promise<SaslStep>): void {
    if (attempt !== this.#attempt) return;
    if (step instanceof Promise) {
      void step.then((found) => this.#follow(attempt, found));
    } else if (step.kind === 'response') {
      attempt.awaitsReply = true;
      this.#write(
        encodeFrame(
          part(RequestHeader, { xid: ++attempt.xid, type: saslOperation.code }),
          part(SaslToken, { token: step.token }),
        ),
      );
    } else {
      this.stop();
      this.#onEnd(step.kind === 'done' ? this.#taken() : this.#refused(attempt, step));
    }
  }

  #taken(): LoginEnd {
    this.#hasLoggedIn = true;
    this.#refusedBy.clear();
    return { kind: 'loggedIn' };
  }

  /** Each server gets one try. Only a session that has stood waits for better times: a new one says at once what is wrong. */
  #refused({ server, serverCount }: Attempt, { reason, retry }: Extract<SaslStep, { kind: 'refused' }>): LoginEnd {
    const triesAnother =
      retry === 'elsewhere' && !this.#refusedBy.has(server) && this.#refusedBy.size + 1 < serverCount;
    if (triesAnother) this.#refusedBy.add(server);
    const waits = retry === 'later' && this.#hasLoggedIn;
    return { kind: triesAnother || waits ? 'lost' : 'authRefused', reason: `${server}: ${reason}` };
  }
}
