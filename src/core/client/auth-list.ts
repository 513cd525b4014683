/**
 * Stores the session's credentials, which are sent when they are added and again on every new connection. Auth replies
 * use a reserved xid and are not ordered with other replies.
 */

import { equalBytes } from '../base/bytes.ts';
import { WireError, type ZooError } from '../model/errors.ts';
import { encodeFrame, part } from '../wire/framing.ts';
import { auth as authOperation } from '../wire/operations/session.ts';
import { AuthPacket, RequestHeader, Xid } from '../wire/records/headers.ts';
import type { AuthInfo } from './api.ts';
import type { CallWaiter } from './call.ts';
import { Fifo } from './fifo.ts';

export interface AuthEntry {
  readonly info: AuthInfo;
  readonly frame: Uint8Array;
  readonly waiters: Set<CallWaiter>;
  /** Whether the credential has been sent at least once. */
  sent: boolean;
}

/** A credential that has been sent and is waiting for the server's reply. */
export interface SentAuth {
  readonly entry: AuthEntry;
  readonly sentAtMs: number;
}

export class AuthList {
  readonly #entries: AuthEntry[] = [];
  readonly #sent = new Fifo<SentAuth>();

  /** Stores a credential. Adding a duplicate returns the existing entry. */
  add(info: AuthInfo): AuthEntry {
    const known = this.#entries.find((each) => sameAuth(each.info, info));
    if (known !== undefined) return known;
    const kept = { scheme: info.scheme, auth: info.auth.slice() };
    const entry: AuthEntry = { info: kept, frame: authFrame(kept), waiters: new Set(), sent: false };
    this.#entries.push(entry);
    return entry;
  }

  /** Removes a credential that has never been sent. */
  remove(entry: AuthEntry): void {
    const index = this.#entries.indexOf(entry);
    if (index >= 0) this.#entries.splice(index, 1);
  }

  get entries(): readonly AuthEntry[] {
    return this.#entries;
  }

  /** Marks the credential as sent and returns the frame to write. */
  send(entry: AuthEntry, nowMs: number): Uint8Array {
    this.#sent.push({ entry, sentAtMs: nowMs });
    entry.sent = true;
    return entry.frame;
  }

  /**
   * Returns the credential that an incoming auth reply belongs to.
   *
   * @throws WireError if no auth reply is expected.
   */
  answered(): SentAuth {
    const sent = this.#sent.shift();
    if (sent === undefined) throw new WireError('a reply to credentials that were not sent');
    return sent;
  }

  /** Forgets the outstanding auth requests. Their credentials are sent again on the next connection. */
  lost(): void {
    this.#sent.drain();
  }

  /** Rejects all waiting callers and discards the credentials, because the session has ended. */
  end(error: () => ZooError): void {
    this.#sent.drain();
    for (const entry of this.#entries) {
      for (const waiter of [...entry.waiters]) waiter.reject(error());
      entry.waiters.clear();
    }
    this.#entries.length = 0;
  }
}

function sameAuth(a: AuthInfo, b: AuthInfo): boolean {
  return a.scheme === b.scheme && equalBytes(a.auth, b.auth);
}

function authFrame(info: AuthInfo): Uint8Array {
  return encodeFrame(
    part(RequestHeader, { xid: Xid.AUTH, type: authOperation.code }),
    part(AuthPacket, { type: 0, scheme: info.scheme, auth: info.auth }),
  );
}
