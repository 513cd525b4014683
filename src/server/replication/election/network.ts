/**
 * Defines how the leader election's state machines use the network: as numbered connections that carry bytes. The
 * platform layer implements this with Node's sockets, and the simulator implements it with a simulated network. A
 * connection number must never be reused.
 */

import type { HostPort } from '../quorum/server-spec.ts';

export type ElectionLinkId = number;

/** An event on the election network. */
export type ElectionNetworkEvent =
  | { readonly kind: 'accepted'; readonly link: ElectionLinkId }
  /** A requested connection has been established. */
  | { readonly kind: 'connected'; readonly sid: bigint; readonly link: ElectionLinkId }
  /** `reason` is a readable message that includes the address. A failure without a reason is not logged. */
  | { readonly kind: 'connectFailed'; readonly sid: bigint; readonly reason?: string }
  | { readonly kind: 'data'; readonly link: ElectionLinkId; readonly bytes: Uint8Array }
  /** All data written to the connection has been passed to the operating system. */
  | { readonly kind: 'flushed'; readonly link: ElectionLinkId }
  /**
   * The peer or the network has closed the connection. This event is not emitted if this server itself requested the
   * close.
   */
  | { readonly kind: 'closed'; readonly link: ElectionLinkId };

/** An action for the election network. Actions must be performed in order. */
export type ElectionNetworkEffect =
  /** Tries the addresses in order, each for up to timeoutMs, and then reports `connected` or `connectFailed`. */
  | {
      readonly kind: 'connect';
      readonly sid: bigint;
      readonly addresses: readonly HostPort[];
      readonly timeoutMs: number;
    }
  /** Writes the bytes and then reports `flushed`. */
  | { readonly kind: 'write'; readonly link: ElectionLinkId; readonly bytes: Uint8Array }
  /** Flushes the pending output and closes the connection. No further events may be reported for it. */
  | { readonly kind: 'close'; readonly link: ElectionLinkId };
