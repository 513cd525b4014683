/** The interface through which the election and quorum ports authenticate other members. */

/** The result of an authentication exchange. */
export type PeerAuthResult =
  /**
   * Authentication succeeded. `rest` holds any bytes that arrived after the last authentication message. They belong to
   * the election or quorum protocol that follows.
   */
  | { readonly passed: true; readonly rest: Uint8Array }
  /** Authentication failed. `reason` is a short, human-readable explanation. */
  | { readonly passed: false; readonly reason: string };

export interface PeerAuthStepResult {
  /** The bytes to send to the peer. They must be sent even if `end` reports that authentication has finished. */
  readonly send: readonly Uint8Array[];
  /** The result, or null if the exchange continues. */
  readonly end: PeerAuthResult | null;
}

/** One side of an authentication exchange. No method is called after the exchange has ended. */
export interface PeerAuthExchange {
  begin(): PeerAuthStepResult;
  /**
   * Processes bytes received from the peer. This object keeps a reference to `chunk`, so the caller must not reuse that
   * buffer.
   */
  push(chunk: Uint8Array): PeerAuthStepResult;
  /**
   * Ends the exchange because the connection has closed or timed out.
   *
   * @param reason A short, human-readable explanation.
   */
  abort(reason: string): PeerAuthResult;
}

export interface PeerAuthenticator {
  /**
   * Creates the authentication exchange for a connection to another member. This property is null if this server does
   * not need to authenticate itself.
   */
  readonly createOutgoingExchange: (() => PeerAuthExchange) | null;
  /** Creates the exchange for an incoming connection. */
  readonly createIncomingExchange: () => PeerAuthExchange;
}
