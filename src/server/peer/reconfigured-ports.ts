/**
 * Rebinds the client ports to match this server's `server.N` line whenever a configuration becomes active
 * (QuorumPeer.processReconfig). A port that only zoo.cfg has ever specified stays unchanged.
 */

import type { Logger } from '../../core/base/logger.ts';
import type { ClientPorts } from '../clients/client-ports.ts';
import type { ServerSpec } from '../replication/quorum/server-spec.ts';

const KINDS = [
  ['client', 'port', false],
  ['secureClient', 'securePort', true],
] as const;

export class ReconfiguredPorts {
  readonly #ports: ClientPorts;
  readonly #logger: Logger;
  /** The kinds of port whose address came from a `server.N` line. */
  readonly #fromLine: Set<string>;
  #moves: Promise<void> = Promise.resolve();

  /** @param spec The `server.N` line with which the ports were opened. */
  constructor(ports: ClientPorts, line: ServerSpec | undefined, logger: Logger) {
    this.#ports = ports;
    this.#logger = logger;
    this.#fromLine = new Set(KINDS.map(([kind]) => kind).filter((kind) => line !== undefined && line[kind] !== null));
  }

  /** Applies updates in sequence. Nothing changes if this server is no longer a member or cannot parse its line. */
  follow(line: ServerSpec | undefined): Promise<void> {
    if (line !== undefined && line.unreadClients === null) this.#moves = this.#moves.then(() => this.#follow(line));
    return this.#moves;
  }

  async #follow(line: ServerSpec): Promise<void> {
    for (const [kind, port, secure] of KINDS) {
      const at = line[kind];
      try {
        if (at === null) {
          if (this.#fromLine.delete(kind)) await this.#ports.move(null, secure);
          continue;
        }
        if (at.port !== this.#ports[port]) await this.#ports.move(at, secure);
        this.#fromLine.add(kind);
      } catch (error) {
        this.#logger.log(
          'error',
          `the new ${secure ? 'secure client' : 'client'} port cannot be listened on; the old one stays`,
          { error },
        );
      }
    }
  }
}
