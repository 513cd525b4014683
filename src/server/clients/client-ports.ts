/** Manages the client ports: plaintext, TLS, or a unified port for both (QuorumPeerConfig, NettyServerCnxnFactory). */

import type { Clock } from '../../core/base/clock.ts';
import type { Logger } from '../../core/base/logger.ts';
import { readClientPortSettings, type ClientPortSettings } from '../config/client-port-settings.ts';
import type { ZooCfg } from '../config/zoo-cfg.ts';
import type { ClientConnections } from './client-connections.ts';
import { Handshakes } from './handshakes.ts';
import type { ClientSocket, Listen, Listener, SocketHandler, TlsListening } from './listener.ts';
import type { ServerStats } from '../processors/stats.ts';

export interface ClientPortParts {
  readonly listen: Listen;
  readonly connections: ClientConnections;
  readonly stats: ServerStats;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly accept: (socket: ClientSocket, onSecurePort: boolean) => SocketHandler | null;
}

export class ClientPorts {
  readonly #config: ZooCfg;
  #settings: ClientPortSettings;
  readonly #parts: ClientPortParts;
  readonly #gates: Handshakes[] = [];
  #plain: Listener | null = null;
  #secure: Listener | null = null;

  private constructor(config: ZooCfg, settings: ClientPortSettings, parts: ClientPortParts) {
    this.#config = config;
    this.#settings = settings;
    this.#parts = parts;
  }

  /**
   * Opens the configured client ports.
   *
   * @throws UsageError if an address cannot be bound, or if a key or certificate file is unusable.
   */
  static async open(config: ZooCfg, settings: ClientPortSettings, parts: ClientPortParts): Promise<ClientPorts> {
    const ports = new ClientPorts(config, settings, parts);
    try {
      if (config.clientPort >= 0)
        ports.#plain = await ports.#listen(config.clientPortAddress, config.clientPort, false);
      if (config.secureClientPort >= 0)
        ports.#secure = await ports.#listen(config.secureClientPortAddress, config.secureClientPort, true);
      return ports;
    } catch (error) {
      await ports.close();
      throw error;
    }
  }

  /**
   * Opens, moves or closes a port. If the new port cannot be opened, the old one stays open.
   *
   * @param address The new address, or null to close the port.
   * @param secure Whether this is the TLS port.
   * @throws UsageError in the same cases as `open`.
   * @throws ConfigError if a TLS port is requested but TLS is not configured.
   */
  async move(at: { readonly host: string; readonly port: number } | null, secure: boolean): Promise<void> {
    if (at !== null && secure && this.#settings.tls === null) {
      this.#settings = readClientPortSettings({ ...this.#config, secureClientPort: at.port });
    }
    const next = at === null ? null : await this.#listen(at.host, at.port, secure);
    const before = secure ? this.#secure : this.#plain;
    if (secure) this.#secure = next;
    else this.#plain = next;
    await before?.close();
  }

  /**
   * The plaintext port, or -1 if there is none. If the configured port is 0, this is the port that the system chose.
   */
  get port(): number {
    return this.#plain?.port ?? -1;
  }

  /** The TLS port, or -1 if there is none. */
  get securePort(): number {
    return this.#secure?.port ?? -1;
  }

  get host(): string {
    return (this.#plain ?? this.#secure)?.host ?? '';
  }

  /** The number of TLS handshakes in progress. */
  get handshakes(): number {
    return this.#gates.reduce((sum, gate) => sum + gate.outstanding, 0);
  }

  /** Stops accepting connections. Existing connections stay open. */
  async close(): Promise<void> {
    await Promise.all([this.#plain?.close(), this.#secure?.close()]);
  }

  #listen(host: string | null, port: number, onSecurePort: boolean): Promise<Listener> {
    const { listen, accept } = this.#parts;
    const { clientPortListenBacklog: backlog } = this.#config;
    return listen({ port, host, backlog, ...this.#tlsOn(onSecurePort) }, (socket) => accept(socket, onSecurePort));
  }

  #tlsOn(onSecurePort: boolean): { tls?: TlsListening } {
    const { tls, unified } = this.#settings;
    if (tls === null || (!onSecurePort && !unified)) return {};
    const handshakes = new Handshakes(tls.handshakesMax, { ...this.#parts, onSecurePort });
    this.#gates.push(handshakes);
    return { tls: { settings: tls, plainToo: !onSecurePort, handshakes } };
  }
}
