/** What the client needs of the outside world; platform/ implements it with Node's sockets. */

import type { FailureCode } from '../model/failure-codes.ts';
import type { CertificateReport } from '../model/certificate.ts';

/** One connection to one server. Nothing is reported after close() was called. */
export interface Connection {
  write(bytes: Uint8Array): void;
  /** Ends the connection at once; onClose is not called for it. */
  close(): void;
}

/** What was seen on the way to a server, in this order, before it is open. Layers that the way does not have are not told. */
export type WayStep =
  /**
   * @property waits it is not there yet (a login, a question to a person), and has time limits of its own: those of
   *   whoever connects count from the next step
   */
  | { readonly layer: 'tunnel'; readonly detail: string; readonly waits?: true }
  /** @property addresses of the name, as this machine (or a map of the connection's) has them */
  | { readonly layer: 'name'; readonly addresses: readonly string[] }
  /** @property address the one that took the connection */
  | { readonly layer: 'socket'; readonly address: string }
  | { readonly layer: 'tls'; readonly report: CertificateReport };

/** Where the way to a server ended, for those who can do more than show a clause. */
export interface WayFailure {
  readonly layer: WayStep['layer'];
  readonly code: FailureCode;
  readonly report?: CertificateReport;
}

export interface ConnectionEvents {
  /** Told by transports that know more than a socket. */
  onStep?(step: WayStep): void;
  onOpen(): void;
  /** The chunk may be reused after the call. */
  onData(chunk: Uint8Array): void;
  /** Called once, also when the connection could never be made. @param reason one clause, null for a plain end */
  onClose(reason: string | null, failure?: WayFailure): void;
}

export interface Transport {
  /** Begins to connect; `onOpen` or `onClose` tells how it went, never within this call. */
  connect(address: ServerAddress, events: ConnectionEvents): Connection;
}

/** A server of a connect string. IPv6 addresses stand without brackets. */
export interface ServerAddress {
  readonly host: string;
  readonly port: number;
}
