/** Whether a server's clock is why it refuses Kerberos tickets: it gives no reason, but `cons` tells when a connection began. */

import type { CancelSignal } from '../../../core/base/signal.ts';
import type { ZooKeeper } from '../../../core/client/api.ts';
import { connectZooKeeper } from '../../../core/client/connect-zookeeper.ts';
import { formatServer } from '../../../core/client/connect-string.ts';
import { fourLetterWord } from '../../../core/client/four-letter.ts';
import type { ServerAddress } from '../../../core/client/transport.ts';
import { CancelledError, ZooError } from '../../../core/model/errors.ts';
import { withTimeout } from '../../../core/tasks/cancel.ts';
import type { Ports } from '../ports.ts';

const TIMEOUT_MS = 5_000;
/** The default of `clockskew`. */
const SKEW_MAX_MINUTES = 5;

type Parts = Pick<Ports, 'transport' | 'clock' | 'random'>;

/** Why the login of a client failed. Where the mechanism can only suspect the server's clock, that is looked at. @throws CancelledError */
export async function loginRefusal(
  parts: Parts,
  { failure, server }: ZooKeeper,
  signal: CancelSignal,
): Promise<string> {
  const reason = (failure?.message ?? '').replace(/^the session has ended: /, '');
  const measured = server !== null && reason.includes('its clock') ? await clockProblem(parts, server, signal) : null;
  return measured ?? reason;
}

/**
 * Costs a session without a login, and one four-letter word.
 *
 * @returns one clause; null where the clock is right, or the server does not tell
 * @throws CancelledError
 */
async function clockProblem(
  { transport, clock, random }: Parts,
  server: ServerAddress,
  signal: CancelSignal,
): Promise<string | null> {
  const name = formatServer(server);
  const client = connectZooKeeper({ connectString: name, transport, clock, random });
  const measure = async (own: CancelSignal): Promise<string | null> => {
    await client.ready({ signal: own });
    const hereMs = clock.wallMs();
    const text = await fourLetterWord(transport, clock, server, 'cons', { timeoutMs: TIMEOUT_MS, signal: own });
    const thereMs = new RegExp(`sid=0x${BigInt.asUintN(64, client.sessionId).toString(16)},.*?est=(\\d+)`).exec(
      text,
    )?.[1];
    const minutes = thereMs === undefined ? 0 : Math.round((Number(thereMs) - hereMs) / 60_000);
    if (Math.abs(minutes) < SKEW_MAX_MINUTES) return null;
    const off =
      minutes > 0
        ? `the clock of ${name} is ${minutes} minutes ahead of this computer`
        : `the clock of ${name} is ${-minutes} minutes behind this computer`;
    return `${off}; Kerberos allows 5: set the clocks (NTP)`;
  };
  try {
    return await withTimeout(clock, TIMEOUT_MS, signal, measure, null);
  } catch (error) {
    if (error instanceof CancelledError || !(error instanceof ZooError)) throw error;
    return null;
  } finally {
    await client.close();
  }
}
