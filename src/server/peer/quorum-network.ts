/**
 * The network between ensemble members. The platform layer implements it with Node's sockets, and the simulator with a
 * simulated network.
 */

import type { ClientSocket, SocketListener, SocketHandler } from '../clients/listener.ts';
import type { ElectionNetworkEffect, ElectionNetworkEvent } from '../replication/election/network.ts';
import type { HostPort } from '../replication/quorum/server-spec.ts';

/** Sends and receives messages on the election port. */
export interface ElectionNetwork {
  /**
   * Opens the election port.
   *
   * @throws ListenError if the port cannot be opened.
   */
  listen(host: string | null, port: number): Promise<void>;
  perform(effects: readonly ElectionNetworkEffect[]): void;
  close(): Promise<void>;
}

export interface QuorumConnectOptions {
  readonly to: HostPort;
  readonly timeoutMs: number;
}

export interface QuorumNetwork {
  /**
   * Creates the network for leader election.
   *
   * @param onInput Receives network events. It is never called synchronously from `perform`.
   */
  election(onInput: (input: ElectionNetworkEvent) => void): ElectionNetwork;
  /**
   * Opens a port on which learners connect.
   *
   * @throws ListenError if the port cannot be opened.
   */
  listen(
    address: { readonly host: string | null; readonly port: number },
    accept: (socket: ClientSocket) => SocketHandler | null,
  ): Promise<SocketListener>;
  /** Opens a connection. Exactly one of `onOpen` and `onFail` is called, once. */
  connect(
    options: QuorumConnectOptions,
    onOpen: (socket: ClientSocket) => SocketHandler,
    onFail: (reason: string) => void,
  ): void;
}
