/**
 * The network between ensemble members. The platform layer implements it with Node's sockets, and the simulator with a
 * simulated network.
 */

import type { ClientSocket, Listener, SocketHandler } from '../clients/listener.ts';
import type { NetworkEffect, NetworkInput } from '../replication/election/network.ts';
import type { Endpoint } from '../replication/quorum/server-spec.ts';

/** Sends and receives messages on the election port. */
export interface ElectionNetwork {
  /** @throws ListenError if the port cannot be opened. */
  listen(host: string | null, port: number): Promise<void>;
  perform(effects: readonly NetworkEffect[]): void;
  close(): Promise<void>;
}

export interface ConnectOptions {
  readonly to: Endpoint;
  readonly timeoutMs: number;
}

export interface QuorumNetwork {
  /** @param onInput Receives network events. It is never called synchronously from `perform`. */
  election(onInput: (input: NetworkInput) => void): ElectionNetwork;
  /** @throws ListenError if the port cannot be opened. */
  listen(
    at: { readonly host: string | null; readonly port: number },
    accept: (socket: ClientSocket) => SocketHandler | null,
  ): Promise<Listener>;
  /** Opens a connection. Exactly one of `onOpen` and `onFail` is called, once. */
  connect(
    options: ConnectOptions,
    onOpen: (socket: ClientSocket) => SocketHandler,
    onFail: (reason: string) => void,
  ): void;
}
