/** Tells a command's user about servers in read-only mode, which the command uses only with `--allow-read-only`. */

import type { ZooKeeper } from '#core/client/api.ts';
import { formatServer } from '#core/client/connect-string.ts';
import { isReadOnlyReply, sendFourLetterCommand } from '#core/client/four-letter.ts';
import type { ServerAddress, Transport } from '#core/client/transport.ts';
import { isConnectionDropped } from '#core/messages/network.ts';
import { nodeJsClock } from '#platform/runtime/node-clock.ts';
import type { Terminal } from '#app/shared/cli/terminal.ts';

const PROBE_INTERVAL_MS = 5_000;

interface ReadOnlyServerNotices {
  /** Follows the connection attempts of a session until it ends. */
  observe(client: ZooKeeper): void;
  /** Returns why the servers in read-only mode grant no session, or null if none is known. */
  describeRefusal(): string | null;
}

/** Such a server closes a connection without a reason, so each server that does so is asked for its mode. */
export function createReadOnlyServerNotices(
  transport: Transport,
  isAllowed: boolean,
  terminal: Terminal | undefined,
): ReadOnlyServerNotices {
  const refusing = new Set<string>();
  const probedAtMs = new Map<string, number>();

  async function probe(server: ServerAddress, signal: AbortSignal): Promise<void> {
    const name = formatServer(server);
    if (nodeJsClock.monotonicMs() - (probedAtMs.get(name) ?? -Infinity) < PROBE_INTERVAL_MS) return;
    probedAtMs.set(name, nodeJsClock.monotonicMs());
    const reply = await sendFourLetterCommand(transport, nodeJsClock, server, 'srvr', { signal }).catch(() => '');
    if (!signal.aborted) refusing[isReadOnlyReply(reply) ? 'add' : 'delete'](name);
  }

  return {
    observe(client) {
      let outage = new AbortController();
      client.stateChanges.on(({ state, previous, server, reason }) => {
        if (server === null) return;
        if (state === 'connecting') {
          const isRefused = isConnectionDropped(`: ${reason}`) || reason?.includes('read-only mode because') === true;
          if (previous === 'connecting' && isRefused) void probe(server, outage.signal);
          else refusing.delete(formatServer(server));
          return;
        }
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
