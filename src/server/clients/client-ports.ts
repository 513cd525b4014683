/** The ports for clients: in the clear, for TLS, or one for both (QuorumPeerConfig, NettyServerCnxnFactory). */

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
   * Opens what the configuration asks for.
   *
   * @throws UsageError when an address cannot be listened on, or a file with keys or certificates cannot be used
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
   * Puts a port elsewhere, or opens it; when that cannot be done the old one stays.
   *
   * @param at null: there is none any more
   * @param secure the one for TLS
   * @throws UsageError as `open` does; ConfigError when there is to be TLS, and nothing to do it with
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

  /** The port in the clear, which the system chose when the configuration says 0; -1: there is none. */
  get port(): number {
    return this.#plain?.port ?? -1;
  }

  /** Likewise for TLS. */
  get securePort(): number {
    return this.#secure?.port ?? -1;
  }

  get host(): string {
    return (this.#plain ?? this.#secure)?.host ?? '';
  }

  /** Handshakes under way. */
  get handshakes(): number {
    return this.#gates.reduce((sum, gate) => sum + gate.outstanding, 0);
  }

  /** Stops accepting; accepted connections stay. */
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
