/** Manages the client ports: plaintext, TLS, or a unified port for both (QuorumPeerConfig, NettyServerCnxnFactory). */

import type { Clock } from '../../core/base/clock.ts';
import type { Logger } from '../../core/base/logger.ts';
import { readClientPortSettings, type ClientPortSettings } from '../config/client-port-settings.ts';
import type { ZooCfg } from '../config/zoo-cfg.ts';
import type { ClientConnectionRegistry } from './connection-registry.ts';
import { TlsHandshakeLimiter } from './tls-handshake-limiter.ts';
import type {
  ClientSocket,
  SocketListenerFactory,
  SocketListener,
  SocketHandler,
  TlsListenOptions,
} from './listener.ts';
import type { ServerStats } from '../processors/server-stats.ts';

export interface ClientPortDeps {
  readonly listen: SocketListenerFactory;
  readonly connections: ClientConnectionRegistry;
  readonly stats: ServerStats;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly accept: (socket: ClientSocket, onSecurePort: boolean) => SocketHandler | null;
}

export class ClientPorts {
  readonly #config: ZooCfg;
  #settings: ClientPortSettings;
  readonly #deps: ClientPortDeps;
  readonly #handshakeLimiters: TlsHandshakeLimiter[] = [];
  #plain: SocketListener | null = null;
  #secure: SocketListener | null = null;

  private constructor(config: ZooCfg, settings: ClientPortSettings, deps: ClientPortDeps) {
    this.#config = config;
    this.#settings = settings;
    this.#deps = deps;
  }

  /**
   * Opens the configured client ports.
   *
   * @throws UsageError if an address cannot be bound, or if a key or certificate file is unusable.
   */
  static async open(config: ZooCfg, settings: ClientPortSettings, deps: ClientPortDeps): Promise<ClientPorts> {
    const ports = new ClientPorts(config, settings, deps);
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
  async rebind(address: { readonly host: string; readonly port: number } | null, secure: boolean): Promise<void> {
    if (address !== null && secure && this.#settings.tls === null) {
      this.#settings = readClientPortSettings({ ...this.#config, secureClientPort: address.port });
    }
    const next = address === null ? null : await this.#listen(address.host, address.port, secure);
    const previous = secure ? this.#secure : this.#plain;
    if (secure) this.#secure = next;
    else this.#plain = next;
    await previous?.close();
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
    return this.#handshakeLimiters.reduce((sum, limiter) => sum + limiter.outstanding, 0);
  }

  /** Stops accepting connections. Existing connections stay open. */
  async close(): Promise<void> {
    await Promise.all([this.#plain?.close(), this.#secure?.close()]);
  }

  #listen(host: string | null, port: number, onSecurePort: boolean): Promise<SocketListener> {
    const { listen, accept } = this.#deps;
    const { clientPortListenBacklog: backlog } = this.#config;
    return listen({ port, host, backlog, ...this.#createTlsOptions(onSecurePort) }, (socket) =>
      accept(socket, onSecurePort),
    );
  }

  #createTlsOptions(onSecurePort: boolean): { tls?: TlsListenOptions } {
    const { tls, unified } = this.#settings;
    if (tls === null || (!onSecurePort && !unified)) return {};
    const handshakes = new TlsHandshakeLimiter(tls.handshakesMax, { ...this.#deps, onSecurePort });
    this.#handshakeLimiters.push(handshakes);
    return { tls: { settings: tls, plainToo: !onSecurePort, handshakes } };
  }
}
