/** Tells a command's user about servers in read-only mode, which the command uses only with `--allow-read-only`. */

import type { Clock } from '#core/base/clock.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import type { StateChange, ZooKeeper } from '#core/client/api.ts';
import { formatServer } from '#core/client/connect-string.ts';
import { isReadOnlyReply, sendFourLetterCommand } from '#core/client/four-letter.ts';
import { isReadOnlyRefusal } from '#core/client/read-only-refusals.ts';
import type { ServerAddress, Transport } from '#core/client/transport.ts';
import { isConnectionDropped } from '#core/messages/network.ts';
import { cancellableSleep } from '#core/tasks/cancel.ts';
import type { Terminal } from '#app/shared/cli/terminal.ts';

const PROBE_INTERVAL_MS = 5_000;

interface ReadOnlyServerNotices {
  /** Follows the connection attempts of a session until it ends. */
  observe(client: ZooKeeper): void;
  /** Returns why the servers in read-only mode grant no session, or null if none is known. */
  describeRefusal(): string | null;
}

/** Such a server closes the connection without a reason, or replies with NotReadOnly if it has no local sessions. */
const isRefusal = ({ reason, reasonKeyed }: StateChange): boolean =>
  isConnectionDropped(`: ${reason}`) || isReadOnlyRefusal(reasonKeyed);

/** Asks each server that refuses a session for its mode. */
export function createReadOnlyServerNotices(
  transport: Transport,
  clock: Clock,
  isAllowed: boolean,
  terminal: Pick<Terminal, 'print' | 'isTty'> | undefined,
): ReadOnlyServerNotices {
  const refusing = new Set<string>();

  /** A client reports each failure once per outage, but a server enters read-only mode only after some seconds. */
  async function probeRepeatedly(server: ServerAddress, signal: CancelSignal): Promise<void> {
    while (!signal.aborted) {
      const reply = await sendFourLetterCommand(transport, clock, server, 'srvr', { signal }).catch(() => '');
      if (signal.aborted) return;

      if (isReadOnlyReply(reply)) refusing.add(formatServer(server));
      else refusing.delete(formatServer(server));
      await cancellableSleep(clock, PROBE_INTERVAL_MS, signal).catch(() => undefined);
    }
  }

  return {
    observe(client) {
      let outage = new AbortController();
      const probed = new Set<string>();
      client.stateChanges.on((change) => {
        const { state, previous, server } = change;
        if (server === null) return;
        if (state === 'connecting') {
          if (previous !== 'connecting' || !isRefusal(change) || probed.has(formatServer(server))) return;
          probed.add(formatServer(server));
          void probeRepeatedly(server, outage.signal);
          return;
        }
        probed.clear();
        outage.abort();
        outage = new AbortController();
        if (state !== 'closed') refusing.clear();
        if (state === 'connectedReadOnly')
          terminal?.print(
            `${terminal.isTty ? '\n' : ''}zooscope: warning: ${formatServer(server)} has no quorum and is in read-only mode, so its data may be outdated\n`,
          );
      });
    },
    describeRefusal() {
      if (refusing.size === 0) return null;
      const advice = isAllowed
        ? 'It refused the session: in this mode, Apache ZooKeeper needs localSessionsEnabled=true, and resumes no session of the quorum'
        : 'To read its possibly outdated data, add --allow-read-only to a command such as get or export';
      return `${[...refusing].sort()[0]} has no quorum and is in read-only mode. ${advice}`;
    },
  };
}
