/** The interface through which the election and quorum ports authenticate other members. */

/** The result of an authentication exchange. */
export type PeerAuthResult =
  /**
   * Authentication succeeded. `rest` holds the bytes that arrived after the exchange and belong to the next protocol.
   */
  | { readonly passed: true; readonly rest: Uint8Array }
  /** Authentication failed. `reason` is a short, human-readable explanation. */
  | { readonly passed: false; readonly reason: string };

export interface PeerAuthProgress {
  /** The bytes to send, even if the exchange has ended. */
  readonly send: readonly Uint8Array[];
  /** The result, or null if the exchange continues. */
  readonly end: PeerAuthResult | null;
}

/** One side of an authentication exchange. No method is called after the exchange has ended. */
export interface PeerAuthExchange {
  begin(): PeerAuthProgress;
  /** Processes bytes from the peer. The exchange keeps the chunk, so the caller must not reuse it. */
  push(chunk: Uint8Array): PeerAuthProgress;
  /**
   * Ends the exchange because the connection has closed or timed out.
   *
   * @param reason A short, human-readable explanation.
   */
  abort(reason: string): PeerAuthResult;
}

export interface PeerAuthenticator {
  /** Creates the exchange for an outgoing connection. It is null if this server does not need to authenticate. */
  readonly createOutgoingExchange: (() => PeerAuthExchange) | null;
  /** Creates the exchange for an incoming connection. */
  readonly createIncomingExchange: () => PeerAuthExchange;
}
