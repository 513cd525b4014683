/**
 * Limits the number of concurrent TLS handshakes, which are expensive and not yet authenticated. A pending handshake
 * counts toward the per-address connection limit, so a client cannot bypass that limit by leaving handshakes
 * unfinished.
 */

import type { Clock } from '../../core/base/clock.ts';
import type { Logger } from '../../core/base/logger.ts';
import { RepeatedLines } from '../../core/base/repeated-lines.ts';
import type { ClientConnections } from './client-connections.ts';
import type { HandshakeGate } from './listener.ts';
import type { ServerStats } from '../processors/stats.ts';

export interface HandshakeParts {
  readonly connections: ClientConnections;
  readonly stats: ServerStats;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly onSecurePort: boolean;
}

export class Handshakes implements HandshakeGate {
  readonly #max: number;
  readonly #parts: HandshakeParts;
  readonly #lines: RepeatedLines;
  readonly #perAddress = new Map<string, number>();
  #outstanding = 0;

  /** @param max The maximum number of concurrent handshakes, or 0 to apply only the connection limits. */
  constructor(max: number, parts: HandshakeParts) {
    this.#max = max;
    this.#parts = parts;
    this.#lines = new RepeatedLines(parts.logger, () => parts.clock.monotonicMs());
  }

  get outstanding(): number {
    return this.#outstanding;
  }

  begin(remoteAddress: string): boolean {
    const { connections, stats, onSecurePort } = this.#parts;
    const own = this.#perAddress.get(remoteAddress) ?? 0;
    if (!connections.mayAccept({ remoteAddress, onSecurePort }, { ofAddress: own, all: this.#outstanding })) {
      stats.count('connection_rejected');
      return false;
    }
    if (this.#max > 0 && this.#outstanding >= this.#max) {
      stats.count('tls_handshake_exceeded');
      return false;
    }
    this.#outstanding++;
    this.#perAddress.set(remoteAddress, own + 1);
    return true;
  }

  end(remoteAddress: string, failed: string | null, left: boolean): void {
    const { stats, logger } = this.#parts;
    this.#outstanding--;
    const others = (this.#perAddress.get(remoteAddress) ?? 1) - 1;
    if (others === 0) this.#perAddress.delete(remoteAddress);
    else this.#perAddress.set(remoteAddress, others);
    if (failed === null) return;
    stats.count('unsuccessful_handshake');
    stats.count('auth_failed_count');
    const fields = { remote: remoteAddress, reason: failed };
    if (left) logger.log('info', 'TLS handshake failed', fields);
    else this.#lines.warn(remoteAddress, 'TLS handshake failed', fields);
  }

  reloaded(failed: string | null): void {
    const { logger } = this.#parts;
    if (failed === null) logger.log('info', 'keys and certificates were read anew', {});
    else logger.log('error', 'new keys or certificates cannot be used; those from before stay', { reason: failed });
  }
}
