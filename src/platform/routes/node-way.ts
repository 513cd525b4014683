/**
 * The way to the servers of a connection, put together: where servers are, then a tunnel or TCP, then TLS. Files are read
 * and tunnels opened with the first connection.
 */

import type { Duplex } from 'node:stream';
import type { Random } from '../../core/base/random.ts';
import type { Transport } from '../../core/client/transport.ts';
import type { Way, WaySettings } from '../../app/service/ports.ts';
import { DialError, type Dial, type DialRoute } from './dial.ts';
import { explainingTransport, isHttp, isTlsRecord, Looks, SPEAKS_HTTP, type Explained } from './first-words.ts';
import { kubectlRoute } from './kubernetes/kubectl-route.ts';
import { mappedDial } from './mapped-dial.ts';
import { tcpDial } from './tcp-dial.ts';
import { LateStream } from './late-stream.ts';
import { tlsDial } from './tls/tls-dial.ts';
import { NEEDS_CERTIFICATE, REFUSED_CERTIFICATE, SPEAKS_TLS } from './tls/tls-failures.ts';
import { TlsFiles, type TlsAccess } from './tls/tls-files.ts';

export interface NodeWayOptions {
  readonly random: Random;
  /** Opens the tunnel of a way whose settings have one. Left out: such a way fails and says so. */
  readonly openTunnel?: (settings: WaySettings) => DialRoute;
}

/** A server that takes four-letter words answers at once; one with TLS waits for more of them. */
const SILENT_MS = 500;

export function nodeWays(options: NodeWayOptions): (settings: WaySettings) => Way {
  return (settings) => {
    const { tls, addresses } = settings.access;
    const route = closing(routeOf(settings, options));
    const dial = mappedDial(route.dial, addresses);
    const transport = tls === null ? inTheClear(dial) : overTls(dial, tls, settings.secrets);
    return { transport, close: () => route.close() };
  };
}

function routeOf(settings: WaySettings, { random, openTunnel }: NodeWayOptions): DialRoute {
  if (settings.access.kubernetes !== undefined) return kubectlRoute(settings.access.kubernetes);
  if (settings.access.ssh === null) return { dial: tcpDial({ random }), close: () => undefined };
  return openTunnel === undefined ? { dial: noTunnel, close: () => undefined } : openTunnel(settings);
}

/** Ends also what was opened through a route, and opens nothing more. */
function closing(route: DialRoute): DialRoute {
  const streams = new Set<Duplex>();
  let closed = false;
  return {
    dial(server, onStep, onChunk) {
      if (closed) return failed(new DialError('the connection was closed here', { layer: 'socket', code: 'Closed' }));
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

const failed = (error: DialError): Duplex => new LateStream().destroy(error);

/** Never around the tunnel that somebody has asked for. */
const noTunnel: Dial = () =>
  failed(new DialError('this app cannot open SSH tunnels', { layer: 'tunnel', code: 'NoTunnel' }));

const judgeHttp = (chunk: Uint8Array): Explained | null => (isHttp(chunk) ? SPEAKS_HTTP : null);

function inTheClear(dial: Dial): Transport {
  const looks = new Looks();
  return explainingTransport(dial, {
    async explain(server) {
      if (await looks.wantsTls(dial, server)) return SPEAKS_TLS;
      return (await looks.speaksHttp(dial, server)) ? SPEAKS_HTTP : null;
    },
    judge: (chunk) => (isTlsRecord(chunk) ? SPEAKS_TLS : judgeHttp(chunk)),
    silentMs: SILENT_MS,
  });
}

/** Some servers take the handshake of everybody, and close the connection of those who may not come in. */
function overTls(dial: Dial, settings: TlsAccess, secrets: WaySettings['secrets']): Transport {
  const looks = new Looks();
  const files = new TlsFiles(settings, secrets);
  const secured = tlsDial({ dial, files, settings, looks });
  return explainingTransport(secured, {
    async explain(server) {
      const answer = await looks.ask('secured', secured, server);
      if (answer !== 'end') return answer === 'http' ? SPEAKS_HTTP : null;
      return settings.certificateFile === null ? NEEDS_CERTIFICATE : REFUSED_CERTIFICATE;
    },
    judge: judgeHttp,
    silentMs: null,
  });
}
