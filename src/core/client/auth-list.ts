/**
 * Stores the session's credentials, which are sent when they are added and again on every new connection. Auth replies
 * use a reserved xid and are not ordered with other replies.
 */

import { areBytesEqual } from '../base/bytes.ts';
import { WireError, type ZooError } from '../model/errors.ts';
import { encodeFrame, toFramePart } from '../wire/framing.ts';
import { AUTH_OPERATION as authOperation } from '../wire/operations/session.ts';
import { AuthPacket, RequestHeader, ReservedXid } from '../wire/records/headers.ts';
import type { AuthInfo } from './api.ts';
import type { RequestPromiseCallbacks } from './call.ts';
import { FifoQueue } from './fifo.ts';

export interface SessionCredential {
  readonly info: AuthInfo;
  readonly frame: Uint8Array;
  readonly waiters: Set<RequestPromiseCallbacks>;
  /** Whether the credential has been sent at least once. */
  sent: boolean;
}

/** A credential that has been sent and is waiting for the server's reply. */
export interface OutstandingAuthRequest {
  readonly entry: SessionCredential;
  readonly sentAtMs: number;
}

export class SessionCredentialList {
  readonly #entries: SessionCredential[] = [];
  readonly #sent = new FifoQueue<OutstandingAuthRequest>();

  /** Stores a credential. Adding a duplicate returns the existing entry. */
  add(info: AuthInfo): SessionCredential {
    const existing = this.#entries.find((each) => isSameAuth(each.info, info));
    if (existing !== undefined) return existing;
    const copy = { scheme: info.scheme, auth: info.auth.slice() };
    const entry: SessionCredential = { info: copy, frame: encodeAuthFrame(copy), waiters: new Set(), sent: false };
    this.#entries.push(entry);
    return entry;
  }

  /** Removes a credential that has never been sent. */
  remove(entry: SessionCredential): void {
    const index = this.#entries.indexOf(entry);
    if (index >= 0) this.#entries.splice(index, 1);
  }

  get entries(): readonly SessionCredential[] {
    return this.#entries;
  }

  /** Marks the credential as sent and returns the frame to write. */
  markSent(entry: SessionCredential, nowMs: number): Uint8Array {
    this.#sent.push({ entry, sentAtMs: nowMs });
    entry.sent = true;
    return entry.frame;
  }

  /**
   * Returns the credential that an incoming auth reply belongs to.
   *
   * @throws WireError if no auth reply is expected.
   */
  takeAcknowledged(): OutstandingAuthRequest {
    const sent = this.#sent.shift();
    if (sent === undefined) throw new WireError('unexpected authentication response');
    return sent;
  }

  /** Forgets the outstanding auth requests. Their credentials are sent again on the next connection. */
  onConnectionLost(): void {
    this.#sent.drain();
  }

  /** Rejects all waiting callers and discards the credentials, because the session has ended. */
  rejectAll(error: () => ZooError): void {
    this.#sent.drain();
    for (const entry of this.#entries) {
      for (const waiter of [...entry.waiters]) waiter.reject(error());
      entry.waiters.clear();
    }
    this.#entries.length = 0;
  }
}

function isSameAuth(a: AuthInfo, b: AuthInfo): boolean {
  return a.scheme === b.scheme && areBytesEqual(a.auth, b.auth);
}

function encodeAuthFrame(info: AuthInfo): Uint8Array {
  return encodeFrame(
    toFramePart(RequestHeader, { xid: ReservedXid.AUTH, type: authOperation.code }),
    toFramePart(AuthPacket, { type: 0, scheme: info.scheme, auth: info.auth }),
  );
}
