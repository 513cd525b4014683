/**
 * Restricts the route of a local ensemble to that ensemble's servers. Every connection is checked, so the rule also
 * holds for a reconnect, a job and a four-letter command. The check begins when the connection is already open, so the
 * port cannot change hands between the check and its use. What the caller writes is held back until then.
 */

import { toEnglish, type MessageText } from '../../core/base/keyed-message.ts';
import type {
  ConnectAttemptFailure,
  Connection,
  ConnectionEvents,
  ServerAddress,
  Transport,
} from '../../core/client/transport.ts';
import { isConnectionRefused, networkMessages } from '../../core/messages/network.ts';
import { isLoopback } from '../../core/model/server-address.ts';
import { isHttpRequest } from './protocol-probe.ts';

/** @param directory The directory of the ensemble. */
export function restrictToLocalEnsemble(transport: Transport, directory: string): Transport {
  return {
    connect: (server, events) =>
      isLoopback(server.host) ? connectIfOwn(transport, directory, server, events) : transport.connect(server, events),
  };
}

function connectIfOwn(
  transport: Transport,
  directory: string,
  server: ServerAddress,
  events: ConnectionEvents,
): Connection {
  const held: Uint8Array[] = [];
  let state: 'unchecked' | 'accepted' | 'closed' = 'unchecked';

  const connection = transport.connect(server, {
    onStep: (step) => events.onStep?.(step),
    onOpen: () => events.onOpen(),
    // A ZooKeeper server never speaks first.
    onData: (chunk) => (state === 'accepted' ? events.onData(chunk) : refuseTakenPort()),
    onClose: (reason, failure) =>
      end(isConnectionRefused(toEnglish(reason ?? '')) ? networkMessages.localServerStopped() : reason, failure),
  });

  function close(): void {
    state = 'closed';
    connection.close();
  }

  function end(reason: MessageText | null, failure?: ConnectAttemptFailure): void {
    if (state === 'closed') return;
    close();
    events.onClose(reason, failure);
  }

  function refuseTakenPort(): void {
    end(networkMessages.localPortTaken(), { layer: 'socket', code: 'PortTaken' });
  }

  async function check(): Promise<void> {
    const { identifyLocalPortOwner } = await import('../server/local-server-check.ts');
    const owner = await identifyLocalPortOwner(directory, server, transport).catch(() => 'unknown');
    if (state === 'closed') return;
    if (owner === 'other') return refuseTakenPort();
    if (owner === 'unknown') return end(networkMessages.localServerUnconfirmed());

    state = 'accepted';
    for (const bytes of held.splice(0)) connection.write(bytes);
  }

  return {
    write(bytes) {
      // An AdminServer has a port of its own, and knows no four-letter commands.
      if (state === 'unchecked' && held.length === 0 && isHttpRequest(bytes)) state = 'accepted';
      if (state !== 'unchecked') return connection.write(bytes);

      held.push(Uint8Array.from(bytes));
      if (held.length === 1) void check();
    },
    close,
  };
}
