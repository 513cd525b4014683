/**
 * Probes the layers of a connection separately, for tests of routes and servers: first the socket, then the session
 * handshake.
 */

import type { Clock } from '../../src/core/base/clock.ts';
import { prefixMessage } from '../../src/core/base/keyed-message.ts';
import { ConnectionLostError, WireError } from '../../src/core/model/errors.ts';
import { encodeFrame, FrameDecoder, toFramePart } from '../../src/core/wire/framing.ts';
import { CLOSE_SESSION_OPERATION } from '../../src/core/wire/operations/session.ts';
import { ConnectRequest, SESSION_PASSWORD_BYTES } from '../../src/core/wire/records/connect.ts';
import { RequestHeader } from '../../src/core/wire/records/headers.ts';
import { formatServer } from '../../src/core/client/connect-string.ts';
import { readHandshake } from '../../src/core/client/handshake.ts';
import { MAX_HANDSHAKE_FRAME_BYTES, describeNonZooKeeperPeer } from '../../src/core/client/framed-connection.ts';
import { runOneShotRequest, type OneShotRequestOptions } from '../../src/core/client/one-shot.ts';
import type { ServerAddress, Transport } from '../../src/core/client/transport.ts';

/**
 * Opens a socket and closes it again.
 *
 * @returns The time that the connect took, in milliseconds.
 * @throws ConnectionLostError if the connect fails, or CancelledError if it is cancelled.
 */
export function probeSocket(
  transport: Transport,
  clock: Clock,
  address: ServerAddress,
  options: OneShotRequestOptions,
): Promise<{ readonly tookMs: number }> {
  const startMs = clock.monotonicMs();
  return runOneShotRequest(transport, clock, address, options, ({ succeed }) => ({
    opened: () => succeed({ tookMs: clock.monotonicMs() - startMs }),
  }));
}

export interface HandshakeProbeResult {
  /** The time from the start of the connect until the handshake response, in milliseconds. */
  readonly tookMs: number;
  /** The session timeout that the server granted. */
  readonly sessionTimeoutMs: number;
  readonly sessionId: bigint;
  readonly readOnly: boolean;
}

export interface HandshakeProbeOptions extends OneShotRequestOptions {
  readonly sessionTimeoutMs: number;
  readonly canBeReadOnly?: boolean;
}

/**
 * Opens a new session and closes it again.
 *
 * @throws ConnectionLostError if the server closes the connection, because it is not serving or is read-only.
 * @throws WireError if the server does not speak the ZooKeeper protocol.
 * @throws CancelledError if the probe is cancelled.
 */
export function probeHandshake(
  transport: Transport,
  clock: Clock,
  address: ServerAddress,
  options: HandshakeProbeOptions,
): Promise<HandshakeProbeResult> {
  const startMs = clock.monotonicMs();
  return runOneShotRequest<HandshakeProbeResult>(transport, clock, address, options, ({ write, succeed, fail }) => {
    const decoder = new FrameDecoder(MAX_HANDSHAKE_FRAME_BYTES);
    let probe: HandshakeProbeResult | null = null;
    const onFrame = (payload: Uint8Array): void => {
      if (probe !== null) {
        succeed(probe);
        return;
      }
      const handshake = readHandshake(payload);
      if (handshake.kind === 'refused') {
        fail(new ConnectionLostError(prefixMessage(formatServer(address), handshake.reason), true));
        return;
      }
      const { response } = handshake;
      probe = {
        tookMs: clock.monotonicMs() - startMs,
        sessionTimeoutMs: response.timeoutMs,
        sessionId: response.sessionId,
        readOnly: response.readOnly === true,
      };
      // Close the session explicitly, or the server would keep it until it expires.
      write(encodeFrame(toFramePart(RequestHeader, { xid: 1, type: CLOSE_SESSION_OPERATION.code })));
    };
    return {
      opened: () => write(encodeConnectRequest(options)),
      data(chunk) {
        try {
          decoder.push(chunk, onFrame);
        } catch (error) {
          if (!(error instanceof WireError)) throw error;
          fail(new WireError(describeNonZooKeeperPeer(formatServer(address), error.message, chunk)));
        }
      },
      ended(reason) {
        if (probe !== null) succeed(probe);
        else
          fail(
            new ConnectionLostError(
              prefixMessage(formatServer(address), reason ?? 'the server closed the connection'),
              true,
            ),
          );
      },
    };
  });
}

function encodeConnectRequest(options: HandshakeProbeOptions): Uint8Array {
  return encodeFrame(
    toFramePart(ConnectRequest, {
      protocolVersion: 0,
      lastZxidSeen: 0n,
      timeoutMs: options.sessionTimeoutMs,
      sessionId: 0n,
      password: new Uint8Array(SESSION_PASSWORD_BYTES),
      readOnly: options.canBeReadOnly ?? false,
    }),
  );
}
