/** Sends one HTTP POST. It does not use fetch(), because that cannot be given TLS options. Redirects are not followed. */

import { Buffer } from 'node:buffer';
import type { IncomingMessage } from 'node:http';
import type { RequestOptions as HttpRequestOptions } from 'node:https';
import { connect, type Socket } from 'node:net';
import type { ConnectionOptions } from 'node:tls';
import { concatBytes } from '../../core/base/bytes.ts';
import type { ProxyAddress } from '../../core/model/proxy-url.ts';
import { isIpAddress, type HostPort } from '../../core/model/server-address.ts';
import { TlsCredentialsLoader } from '../routes/tls/tls-files.ts';

export interface WebProxy {
  readonly proxy: ProxyAddress;
  readonly password: string | null;
}

type RequestOptions = Omit<HttpRequestOptions, 'headers'> &
  Pick<ConnectionOptions, 'secureContext'> & { readonly headers?: Record<string, string> };

const MAX_RESPONSE_BYTES = 16_384;

/** Trusts the same CAs as a connection that has no CA certificate file. */
const defaultTls = new TlsCredentialsLoader({ trustFile: null, certificateFile: null, keyFile: null }, {});

async function readBodyPrefix(response: IncomingMessage): Promise<string> {
  const chunks: Uint8Array[] = [];
  let length = 0;
  try {
    for await (const chunk of response as AsyncIterable<Uint8Array>) {
      chunks.push(chunk);
      length += chunk.length;
      if (length >= MAX_RESPONSE_BYTES) break;
    }
  } catch {
    // Ignore an error while reading the body. The HTTP status has already arrived, so the caller can use the status and
    // the partial body.
  }
  return new TextDecoder().decode(concatBytes(chunks).subarray(0, MAX_RESPONSE_BYTES));
}

async function openTunnel({ proxy, password }: WebProxy, server: HostPort, signal: AbortSignal): Promise<Socket> {
  const { connectThroughProxy } = await import('../routes/proxy/proxy-handshake.ts');
  const socket = connect({ host: proxy.host, port: proxy.port, signal });

  try {
    await connectThroughProxy(socket, { proxy, password: password ?? undefined, server, onStep: () => undefined });
    return socket;
  } catch (error) {
    socket.destroy();
    throw error;
  }
}

/** HTTP proxies usually allow CONNECT only for HTTPS, so a plain request goes to the proxy with its whole URL. */
function toForwardedRequest(url: URL, { proxy, password }: WebProxy): RequestOptions {
  const login = proxy.user === null ? null : Buffer.from(`${proxy.user}:${password ?? ''}`).toString('base64');
  return {
    hostname: proxy.host,
    port: proxy.port,
    path: url.origin + url.pathname + url.search,
    headers: { host: url.host, ...(login !== null && { 'proxy-authorization': `Basic ${login}` }) },
  };
}

async function chooseRoute(url: URL, via: WebProxy | null, signal: AbortSignal): Promise<RequestOptions> {
  const tls = url.protocol === 'https:' ? { secureContext: (await defaultTls.load()).context } : null;
  if (via === null) return { ...tls };
  if (tls === null && via.proxy.protocol === 'http') return toForwardedRequest(url, via);

  const server = getUrlAddress(url);
  const socket = await openTunnel(via, server, signal);
  const headers = { host: url.host };
  if (tls === null) return { headers, createConnection: () => socket };

  const { connect: connectTls } = await import('node:tls');
  const servername = isIpAddress(server.host) ? '' : server.host;
  return { headers, createConnection: () => connectTls({ ...tls, socket, host: server.host, servername }) };
}

export const getUrlAddress = ({ protocol, hostname, port }: URL): HostPort => ({
  host: hostname.replace(/^\[|\]$/g, ''),
  port: Number(port || (protocol === 'https:' ? 443 : 80)),
});

/**
 * Posts a JSON body and returns the status and the start of the response body.
 *
 * @param url The target URL. Its user name and password, if any, are sent as basic authentication.
 * @throws Node's error if no response arrives, or DialError if the proxy fails.
 */
export async function postJson(
  url: URL,
  json: string,
  via: WebProxy | null,
  signal: AbortSignal,
): Promise<{ status: number; body: string }> {
  const { request } = url.protocol === 'https:' ? await import('node:https') : await import('node:http');
  const route = await chooseRoute(url, via, signal);
  const headers = { ...route.headers, 'content-type': 'application/json', accept: '*/*', 'user-agent': 'Zooscope' };

  const response = await new Promise<IncomingMessage>((resolve, reject) => {
    request(url, { ...route, method: 'POST', headers, signal }, resolve)
      .on('error', reject)
      .end(json);
  });
  return { status: response.statusCode ?? 0, body: await readBodyPrefix(response) };
}
