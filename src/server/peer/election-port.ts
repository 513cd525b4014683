/**
 * Binds the election port with retries, because another process may still hold it briefly (QuorumCnxManager.Listener).
 */

import type { Clock } from '../../core/base/clock.ts';
import type { Logger } from '../../core/base/logger.ts';
import type { ElectionNetwork } from './quorum-network.ts';

export interface ElectionPortOptions {
  /** The address to bind to, or null for all addresses. */
  readonly host: string | null;
  readonly port: number;
  /** The number of bind attempts, one second apart (electionPortBindRetry), or 0 for no limit. */
  readonly attempts: number;
}

const BIND_RETRY_MS = 1_000;

/**
 * Binds the election port, and retries once per second.
 *
 * @throws ListenError if the last attempt fails.
 */
export async function bindElectionPortWithRetry(
  network: ElectionNetwork,
  { host, port, attempts }: ElectionPortOptions,
  { clock, logger }: { readonly clock: Clock; readonly logger: Logger },
): Promise<void> {
  for (let attempt = 1; ; attempt++) {
    try {
      await network.listen(host, port);
      return;
    } catch (error) {
      if (attempt === attempts) throw error;
      logger.log('warn', 'cannot listen on the election port yet', { error, attempt });
    }
    await new Promise<void>((resolve) => void clock.after(BIND_RETRY_MS, resolve));
  }
}
