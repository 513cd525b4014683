/**
 * Keeps the ports for clients where this server's own line has them (QuorumPeer.processReconfig). In: the line, whenever
 * a configuration comes into force. A port that zoo.cfg gives, and no line ever did, stays where it is.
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
  /** Which ports came from a line. */
  readonly #fromLine: Set<string>;
  #moves: Promise<void> = Promise.resolve();

  /** @param line with which the ports were opened */
  constructor(ports: ClientPorts, line: ServerSpec | undefined, logger: Logger) {
    this.#ports = ports;
    this.#logger = logger;
    this.#fromLine = new Set(KINDS.map(([kind]) => kind).filter((kind) => line !== undefined && line[kind] !== null));
  }

  /** One line after the other. Who is no member any more, or cannot read its line, changes nothing. */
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
