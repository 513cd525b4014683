/**
 * Builds the route to a connection's servers. The route first applies the user's address overrides. It then connects
 * through a tunnel, a proxy or plain TCP, and finally adds TLS if that is configured. Key files are read and tunnels are opened
 * only when the first connection is made.
 */

import type { Duplex } from 'node:stream';
import { sshMessages } from '../../core/messages/ssh.ts';
import { connectionTestMessages } from '../../core/messages/connection-test.ts';
import type { Random } from '../../core/base/random.ts';
import type { Transport } from '../../core/client/transport.ts';
import type { ConnectionRoute, RouteSettings } from '../../app/shared/service/ports.ts';
import { DialError, type StreamDialer, type ClosableDialer } from './dial.ts';
import {
  createFailureDiagnosingTransport,
  isHttpResponse,
  isTlsRecord,
  ProtocolProber,
  HTTP_PORT_DIAGNOSIS,
  type ConnectionDiagnosis,
} from './protocol-probe.ts';
import { createKubectlRoute } from './kubernetes/kubectl-route.ts';
import { restrictToLocalEnsemble } from './local-ensemble-transport.ts';
import { withAddressOverrides } from './mapped-dial.ts';
import { createProxyDialer } from './proxy/proxy-route.ts';
import { createTcpDialer } from './tcp-dial.ts';
import { DeferredStream } from './deferred-stream.ts';
import { createTlsDialer } from './tls/tls-dial.ts';
import {
  CLIENT_CERTIFICATE_REQUIRED_DIAGNOSIS,
  CLIENT_CERTIFICATE_REFUSED_DIAGNOSIS,
  TLS_ONLY_PORT_DIAGNOSIS,
} from './tls/tls-failures.ts';
import { TlsCredentialsLoader, type TlsAccessSettings } from './tls/tls-files.ts';

export interface NodeJsRouteFactoryOptions {
  readonly random: Random;
  /** Opens the SSH tunnel for a route that needs one. If it is omitted, such routes fail with an explanatory error. */
  readonly openTunnel?: (settings: RouteSettings) => ClosableDialer;
}

/**
 * If a server sends nothing for this long, its port gets a plaintext probe. The server may only be slow, but a TLS port
 * also stays silent after a four-letter command, because it waits for more bytes.
 */
const SILENCE_BEFORE_PROBE_MS = 750;

export function createNodeJsRouteFactory(
  options: NodeJsRouteFactoryOptions,
): (settings: RouteSettings) => ConnectionRoute {
  return (settings) => {
    const { tls, addresses } = settings.access;
    const route = withStreamTracking(createBaseRoute(settings, options));
    const dial = withAddressOverrides(route.dial, addresses);
    const { secrets, skipsHostCheck, localEnsembleDirectory: directory } = settings;
    const transport =
      tls === null ? createPlaintextTransport(dial) : createTlsTransport(dial, { ...tls, skipsHostCheck }, secrets);
    return {
      transport: directory === undefined ? transport : restrictToLocalEnsemble(transport, directory),
      close: () => route.close(),
    };
  };
}

/**
 * Opens the same route as a source of byte streams, for a protocol other than ZooKeeper's. It sends no probes that
 * explain why a server closed a connection.
 */
export function openStreamRoute(settings: RouteSettings, options: NodeJsRouteFactoryOptions): ClosableDialer {
  const { tls, addresses } = settings.access;
  const route = withStreamTracking(createBaseRoute(settings, options));
  const dial = withAddressOverrides(route.dial, addresses);
  if (tls === null) return { ...route, dial };
  const files = new TlsCredentialsLoader(tls, settings.secrets);
  return { ...route, dial: createTlsDialer({ dial, files, settings: tls, prober: new ProtocolProber() }) };
}

function createBaseRoute(settings: RouteSettings, { random, openTunnel }: NodeJsRouteFactoryOptions): ClosableDialer {
  const { proxy, kubernetes, ssh } = settings.access;
  const dialTcp = createTcpDialer({ random });
  if (proxy !== undefined)
    return { dial: createProxyDialer(proxy, settings.secrets.proxy, dialTcp), close: () => undefined };
  if (kubernetes !== undefined) return createKubectlRoute(kubernetes, settings);
  if (ssh === null) return { dial: dialTcp, close: () => undefined };
  return openTunnel === undefined ? { dial: rejectingDialer, close: () => undefined } : openTunnel(settings);
}

/** Wraps a route so that closing it also destroys its open streams and rejects new ones. */
function withStreamTracking(route: ClosableDialer): ClosableDialer {
  const streams = new Set<Duplex>();
  let closed = false;
  return {
    dial(server, onStep, onChunk) {
      if (closed)
        return createFailedStream(
          new DialError(connectionTestMessages.routeClosed(), { layer: 'socket', code: 'Closed' }),
        );
      const stream = route.dial(server, onStep, onChunk);
      streams.add(stream);
      stream.once('close', () => streams.delete(stream));
      return stream;
    },
    close() {
      closed = true;
      for (const stream of [...streams]) stream.destroy();
      route.close();
    },
  };
}

const createFailedStream = (error: DialError): Duplex => new DeferredStream().destroy(error);

/** Fails every connection. If the user asked for a tunnel, the app must never fall back to a direct connection. */
const rejectingDialer: StreamDialer = () =>
  createFailedStream(new DialError(sshMessages.unavailable(), { layer: 'tunnel', code: 'NoTunnel' }));

const detectHttp = (chunk: Uint8Array): ConnectionDiagnosis | null =>
  isHttpResponse(chunk) ? HTTP_PORT_DIAGNOSIS : null;

function createPlaintextTransport(dial: StreamDialer): Transport {
  const prober = new ProtocolProber();
  return createFailureDiagnosingTransport(dial, {
    async diagnose(server, symptom) {
      const protocol = await prober.identifyProtocol(dial, server, symptom);
      return protocol === null ? null : { tls: TLS_ONLY_PORT_DIAGNOSIS, http: HTTP_PORT_DIAGNOSIS }[protocol];
    },
    checkFirstChunk: (chunk) => (isTlsRecord(chunk) ? TLS_ONLY_PORT_DIAGNOSIS : detectHttp(chunk)),
    silentMs: SILENCE_BEFORE_PROBE_MS,
  });
}

/**
 * Creates a TLS transport. If the client certificate is missing or untrusted, some servers complete the handshake and
 * then close the connection without an error. When a connection closes in this way, the transport probes the server to
 * find the cause.
 */
function createTlsTransport(
  dial: StreamDialer,
  settings: TlsAccessSettings,
  secrets: RouteSettings['secrets'],
): Transport {
  const prober = new ProtocolProber();
  const files = new TlsCredentialsLoader(settings, secrets);
  const tlsDialer = createTlsDialer({ dial, files, settings, prober });
  return createFailureDiagnosingTransport(tlsDialer, {
    async diagnose(server) {
      const probeResult = await prober.sendRuok('secured', tlsDialer, server);
      if (probeResult !== 'end' && probeResult !== 'reset') return probeResult === 'http' ? HTTP_PORT_DIAGNOSIS : null;
      return settings.certificateFile === null
        ? CLIENT_CERTIFICATE_REQUIRED_DIAGNOSIS
        : CLIENT_CERTIFICATE_REFUSED_DIAGNOSIS;
    },
    checkFirstChunk: detectHttp,
    silentMs: null,
  });
}
