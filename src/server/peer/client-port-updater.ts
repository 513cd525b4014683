/**
 * When a new configuration becomes active, rebinds the client ports to the addresses in this server's `server.N` line
 * (QuorumPeer.processReconfig). If no `server.N` line has ever specified a port, that port keeps its address from
 * zoo.cfg.
 */

import type { Logger } from '../../core/base/logger.ts';
import type { ClientPorts } from '../clients/client-ports.ts';
import type { QuorumServerSpec } from '../replication/quorum/server-spec.ts';

const PORT_KINDS = [
  ['client', 'port', false],
  ['secureClient', 'securePort', true],
] as const;

export class ClientPortUpdater {
  readonly #ports: ClientPorts;
  readonly #logger: Logger;
  /** The ports (`client`, `secureClient`) whose address came from a `server.N` line. */
  readonly #portsFromSpec: Set<string>;
  #pendingUpdate: Promise<void> = Promise.resolve();

  /** @param spec The `server.N` line with which the ports were opened. */
  constructor(ports: ClientPorts, spec: QuorumServerSpec | undefined, logger: Logger) {
    this.#ports = ports;
    this.#logger = logger;
    this.#portsFromSpec = new Set(
      PORT_KINDS.map(([kind]) => kind).filter((kind) => spec !== undefined && spec[kind] !== null),
    );
  }

  /**
   * Rebinds the client ports to the addresses in this server's `server.N` line. Updates run one at a time. Nothing
   * changes if the line is missing or its client addresses cannot be parsed.
   */
  update(spec: QuorumServerSpec | undefined): Promise<void> {
    if (spec !== undefined && spec.unreadClients === null)
      this.#pendingUpdate = this.#pendingUpdate.then(() => this.#apply(spec));
    return this.#pendingUpdate;
  }

  async #apply(spec: QuorumServerSpec): Promise<void> {
    for (const [kind, port, secure] of PORT_KINDS) {
      const address = spec[kind];
      try {
        if (address === null) {
          if (this.#portsFromSpec.delete(kind)) await this.#ports.rebind(null, secure);
          continue;
        }
        if (address.port !== this.#ports[port]) await this.#ports.rebind(address, secure);
        this.#portsFromSpec.add(kind);
      } catch (error) {
        this.#logger.log(
          'error',
          `cannot listen on the new ${secure ? 'secure client' : 'client'} port. The previous port remains open`,
          { error },
        );
      }
    }
  }
}
