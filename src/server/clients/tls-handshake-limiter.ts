/**
 * Limits the number of concurrent TLS handshakes, which are expensive and not yet authenticated. A pending handshake
 * counts toward the per-address connection limit, so a client cannot bypass that limit by leaving handshakes
 * unfinished.
 */

import type { Clock } from '../../core/base/clock.ts';
import type { Logger } from '../../core/base/logger.ts';
import { DeduplicatingLogger } from '../../core/base/deduplicating-logger.ts';
import type { ClientConnectionRegistry } from './connection-registry.ts';
import type { TlsHandshakeGate } from './listener.ts';
import type { ServerStats } from '../processors/server-stats.ts';

export interface TlsHandshakeLimiterDeps {
  readonly connections: ClientConnectionRegistry;
  readonly stats: ServerStats;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly onSecurePort: boolean;
}

export class TlsHandshakeLimiter implements TlsHandshakeGate {
  readonly #max: number;
  readonly #deps: TlsHandshakeLimiterDeps;
  readonly #warnings: DeduplicatingLogger;
  readonly #perAddress = new Map<string, number>();
  #outstanding = 0;

  /** @param max The maximum number of concurrent handshakes, or 0 to apply only the connection limits. */
  constructor(max: number, parts: TlsHandshakeLimiterDeps) {
    this.#max = max;
    this.#deps = parts;
    this.#warnings = new DeduplicatingLogger(parts.logger, () => parts.clock.monotonicMs());
  }

  get outstanding(): number {
    return this.#outstanding;
  }

  begin(remoteAddress: string): boolean {
    const { connections, stats, onSecurePort } = this.#deps;
    const fromAddress = this.#perAddress.get(remoteAddress) ?? 0;
    if (!connections.mayAccept({ remoteAddress, onSecurePort }, { ofAddress: fromAddress, all: this.#outstanding })) {
      stats.count('connection_rejected');
      return false;
    }
    if (this.#max > 0 && this.#outstanding >= this.#max) {
      stats.count('tls_handshake_exceeded');
      return false;
    }
    this.#outstanding++;
    this.#perAddress.set(remoteAddress, fromAddress + 1);
    return true;
  }

  end(remoteAddress: string, failure: string | null, closedByPeer: boolean): void {
    const { stats, logger } = this.#deps;
    this.#outstanding--;
    const remaining = (this.#perAddress.get(remoteAddress) ?? 1) - 1;
    if (remaining === 0) this.#perAddress.delete(remoteAddress);
    else this.#perAddress.set(remoteAddress, remaining);
    if (failure === null) return;
    stats.count('unsuccessful_handshake');
    stats.count('auth_failed_count');
    const fields = { remote: remoteAddress, reason: failure };
    if (closedByPeer) logger.log('info', 'TLS handshake failed', fields);
    else this.#warnings.warn(remoteAddress, 'TLS handshake failed', fields);
  }

  onCertificatesReloaded(failure: string | null): void {
    const { logger } = this.#deps;
    if (failure === null) logger.log('info', 'reloaded the TLS keys and certificates', {});
    else
      logger.log('error', 'cannot load the new TLS keys or certificates. The previous ones remain in use', {
        reason: failure,
      });
  }
}
