/** Finds out whether a server serves clients, without opening a session. */

import type { Clock } from '../base/clock.ts';
import { isNetworkSilent } from '../messages/network.ts';
import { ConnectionLostError, ResponseTimeoutError } from '../model/errors.ts';
import { encodeFrame, toFramePart } from '../wire/framing.ts';
import { ConnectRequest, SESSION_PASSWORD_BYTES } from '../wire/records/connect.ts';
import { isReadOnlyReply, sendFourLetterCommand } from './four-letter.ts';
import { runOneShotRequest } from './one-shot.ts';
import type { ServerAddress, Transport } from './transport.ts';

const HANDSHAKE_TIMEOUT_MS = 3_000;
/** A server disconnects the owner of the ID that a handshake names, so this must be one that no server assigns. */
const UNUSED_SESSION_ID = 2n ** 63n - 1n;

/**
 * `voting` is a leader or a follower, and `serving` any other server that serves. `closed` means that something has
 * refused or dropped the connection, and `silent` that nothing was reached.
 */
export type ServerLiveness = 'voting' | 'serving' | 'notServing' | 'closed' | 'silent';

const toLiveness = (error: unknown): ServerLiveness =>
  error instanceof ResponseTimeoutError || isNetworkSilent(String(error)) ? 'silent' : 'closed';

function parseSrvrReply(reply: string): ServerLiveness {
  if (reply === '') return 'closed';
  if (/^Mode: (leader|follower)/m.test(reply)) return 'voting';
  return reply.includes('not currently serving') || isReadOnlyReply(reply) ? 'notServing' : 'serving';
}

/** A server that serves replies that this session has expired. Any other closes the connection. */
function resumeUnusedSession(transport: Transport, clock: Clock, address: ServerAddress): Promise<ServerLiveness> {
  const request = {
    protocolVersion: 0,
    lastZxidSeen: 0n,
    timeoutMs: HANDSHAKE_TIMEOUT_MS,
    sessionId: UNUSED_SESSION_ID,
    password: new Uint8Array(SESSION_PASSWORD_BYTES),
    readOnly: false,
  };
  return runOneShotRequest(transport, clock, address, { timeoutMs: HANDSHAKE_TIMEOUT_MS }, (exchange) => ({
    opened: () => exchange.write(encodeFrame(toFramePart(ConnectRequest, request))),
    data: () => exchange.succeed('serving'),
    ended: (reason) => exchange.fail(new ConnectionLostError(reason ?? '', true)),
  }));
}

/** Asks with `srvr`, and then with a handshake, because a proxy may pass only sessions. Never rejects. */
export async function probeServer(transport: Transport, clock: Clock, address: ServerAddress): Promise<ServerLiveness> {
  const liveness = await sendFourLetterCommand(transport, clock, address, 'srvr').then(parseSrvrReply, toLiveness);
  if (liveness !== 'closed' && liveness !== 'silent') return liveness;
  return resumeUnusedSession(transport, clock, address).catch(() => liveness);
}
