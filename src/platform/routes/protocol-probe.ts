/**
 * Finds out why a server closes a connection without sending anything. Apache ZooKeeper does that if only one side uses
 * TLS, or if the client has no certificate. A short probe connection with a different protocol reveals the cause.
 * Results are cached, so that repeated failures do not cause repeated probes.
 */

import type { MessageText } from '../../core/base/keyed-message.ts';
import { tlsMessages } from '../../core/messages/tls.ts';
import { encodeUtf8 } from '../../core/base/utf8.ts';
import type { ServerAddress, Transport, ConnectAttemptFailure } from '../../core/client/transport.ts';
import { nodeJsClock } from '../runtime/node-clock.ts';
import type { StreamDialer } from './dial.ts';
import { createStreamTransport } from './stream-transport.ts';

/**
 * The `ruok` command, followed by a newline to make it five bytes long. A TLS port waits for five bytes before it
 * rejects plaintext and closes the connection, and many web servers wait for a line break.
 */
const RUOK_PROBE = encodeUtf8('ruok\n');
/**
 * A minimal TLS 1.2 ClientHello (RFC 5246, 7.4.1.2). It offers one cipher suite but omits an extension that the suite
 * needs, so a TLS server replies with an alert immediately and does no expensive work.
 */
const TLS_HELLO_PROBE = Uint8Array.fromHex(`160301002d010000290303${'5a'.repeat(32)}000002c02b0100`);

const PROBE_TIMEOUT_MS = 2_000;
const PROBE_CACHE_TTL_MS = 120_000;

/**
 * How a server responded to a probe. `plain` is a response that is neither TLS nor HTTP. `end` and `reset` mean that
 * the server closed the connection without a response. `unknown` means that it was unreachable or too slow.
 */
export type ProtocolProbeResult = 'tls' | 'http' | 'plain' | 'end' | 'reset' | 'unknown';

/** What a server did instead of replying. */
type Symptom = 'closed' | 'silent';

/**
 * Returns whether the bytes start a TLS alert or handshake record with major version 3. No ZooKeeper response starts
 * that way.
 */
export const isTlsRecord = (bytes: Uint8Array): boolean => (bytes[0] === 0x15 || bytes[0] === 0x16) && bytes[1] === 3;

/**
 * Matches the start of a web server's response to a request that is not HTTP: a status line, or a bare page as in
 * HTTP/0.9.
 */
const HTTP_RESPONSE_PATTERN = /^(HTTP\/\d|<!DOCTYPE HTML|<html)/i;
const HTTP_PREFIX_BYTES = 16;

/** Returns whether the bytes start a web server's response. No ZooKeeper response starts that way. */
export const isHttpResponse = (bytes: Uint8Array): boolean =>
  HTTP_RESPONSE_PATTERN.test(String.fromCharCode(...bytes.subarray(0, HTTP_PREFIX_BYTES)));

/** Probes which protocol a server's port speaks, and caches the results for a limited time. */
export class ProtocolProber {
  readonly #cache = new Map<string, { readonly untilMs: number; readonly answer: Promise<ProtocolProbeResult> }>();

  /**
   * Finds out whether a port that sent no reply to a plaintext request expects another protocol.
   *
   * Apache logs a stack trace for a TLS hello on a plaintext port. So the hello is sent only if the port also closes a
   * plaintext probe without a reply, which a slow or stalled server does not do.
   */
  async identifyProtocol(dial: StreamDialer, server: ServerAddress, symptom: Symptom): Promise<'tls' | 'http' | null> {
    const result = await this.sendRuok('plain', dial, server);
    if (result === 'tls' || result === 'http') return result;
    // A plaintext server resets the probe after its reply, because it leaves the newline unread, and Windows may then
    // discard that reply.
    const wasClosed = result === 'end' || (result === 'reset' && symptom === 'closed');
    return wasClosed && (await this.#probe('hello', dial, server, TLS_HELLO_PROBE)) === 'tls' ? 'tls' : null;
  }

  /**
   * Sends the `ruok` command and classifies the response.
   *
   * @param name `plain` if `dial` opens plaintext streams, or `secured` if it opens TLS streams. Results are cached
   *   separately for the two.
   */
  sendRuok(name: 'plain' | 'secured', dial: StreamDialer, server: ServerAddress): Promise<ProtocolProbeResult> {
    return this.#probe(name, dial, server, RUOK_PROBE);
  }

  #probe(
    name: string,
    dial: StreamDialer,
    { host, port }: ServerAddress,
    bytes: Uint8Array,
  ): Promise<ProtocolProbeResult> {
    const key = `${name} ${host} ${port}`;
    const nowMs = nodeJsClock.monotonicMs();
    const cached = this.#cache.get(key);
    if (cached !== undefined && cached.untilMs > nowMs) return cached.answer;
    const answer = runProbe(bytes, dial, { host, port });
    this.#cache.set(key, { untilMs: nowMs + PROBE_CACHE_TTL_MS, answer });
    return answer;
  }
}

function runProbe(bytes: Uint8Array, dial: StreamDialer, server: ServerAddress): Promise<ProtocolProbeResult> {
  return new Promise((resolve) => {
    const stream = dial(server, () => undefined);
    let wasSent = false;
    const timer = setTimeout(() => {
      resolve('unknown');
      stream.destroy();
    }, PROBE_TIMEOUT_MS);
    stream.once('connect', () => {
      wasSent = true;
      stream.write(bytes);
    });
    stream.once('data', (chunk: Buffer) => {
      resolve(isTlsRecord(chunk) ? 'tls' : isHttpResponse(chunk) ? 'http' : 'plain');
      stream.destroy();
    });
    stream.on('end', () => stream.destroy());
    stream.on('error', () => undefined);
    stream.once('close', () => {
      clearTimeout(timer);
      resolve(!wasSent ? 'unknown' : stream.errored === null ? 'end' : 'reset');
    });
  });
}

export interface ConnectionDiagnosis {
  readonly reason: MessageText;
  readonly failure: ConnectAttemptFailure;
}

export const HTTP_PORT_DIAGNOSIS: ConnectionDiagnosis = {
  reason: tlsMessages.httpPort(),
  failure: { layer: 'socket', code: 'SpeaksHttp' },
};

/** No ZooKeeper message or four-letter command begins like this. */
export const isHttpRequest = (bytes: Uint8Array): boolean => String.fromCharCode(...bytes.subarray(0, 5)) === 'GET /';

export interface ConnectionDiagnosticHooks {
  /** Called when a server has not sent anything. Resolves to null if no cause is found. */
  readonly diagnose: (server: ServerAddress, symptom: Symptom) => Promise<ConnectionDiagnosis | null>;
  /**
   * How many milliseconds the server may stay silent after the first write before `diagnose` is called. Null disables
   * this timer.
   */
  readonly silentMs: number | null;
  /** Inspects the first bytes from a server, and returns a diagnosis if they belong to another protocol. */
  readonly checkFirstChunk?: (chunk: Uint8Array) => ConnectionDiagnosis | null;
}

/**
 * Creates a transport that explains why a server sent no data. It handles two cases: the server closes the connection,
 * or the server leaves it open and stays silent. Requests to an AdminServer are exempt, because they expect HTTP.
 */
export function createFailureDiagnosingTransport(
  dial: StreamDialer,
  { diagnose, silentMs, checkFirstChunk }: ConnectionDiagnosticHooks,
): Transport {
  const transport = createStreamTransport(dial);
  return {
    connect(server, events) {
      let hasSent = false;
      let expectsHttp = false;
      let hasReceived = false;
      let isClosed = false;
      let timer: NodeJS.Timeout | undefined;
      const end = (reason: MessageText | null, failure?: ConnectAttemptFailure): void => {
        if (isClosed) return;
        isClosed = true;
        clearTimeout(timer);
        connection.close();
        events.onClose(reason, failure);
      };
      const onSilent = (): void => {
        void diagnose(server, 'silent').then((diagnosis) => {
          if (diagnosis !== null && !hasReceived) end(diagnosis.reason, diagnosis.failure);
        });
      };
      const connection = transport.connect(server, {
        onStep: (step) => events.onStep?.(step),
        onOpen: () => events.onOpen(),
        onData(chunk) {
          if (isClosed) return;
          const diagnosis = hasReceived || expectsHttp ? null : (checkFirstChunk?.(chunk) ?? null);
          hasReceived = true;
          clearTimeout(timer);
          if (diagnosis === null) events.onData(chunk);
          else end(diagnosis.reason, diagnosis.failure);
        },
        onClose(reason, failure) {
          clearTimeout(timer);
          if (hasReceived || !hasSent || expectsHttp || failure !== undefined) end(reason, failure);
          else
            void diagnose(server, 'closed').then((diagnosis) => end(diagnosis?.reason ?? reason, diagnosis?.failure));
        },
      });
      return {
        write(bytes) {
          if (!hasSent) expectsHttp = isHttpRequest(bytes);
          if (!hasSent && !expectsHttp && silentMs !== null) timer = setTimeout(onSilent, silentMs);
          hasSent = true;
          connection.write(bytes);
        },
        close() {
          isClosed = true;
          clearTimeout(timer);
          connection.close();
        },
      };
    },
  };
}
