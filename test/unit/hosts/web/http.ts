/** Helpers that send HTTP requests with arbitrary headers and paths. They avoid fetch, which would normalize both. */

import { request, type IncomingHttpHeaders } from 'node:http';
import { connect } from 'node:net';

export interface TestHttpResponse {
  readonly status: number;
  readonly headers: IncomingHttpHeaders;
  readonly body: string;
}

export interface TestHttpRequest {
  readonly port: number;
  readonly path?: string;
  readonly method?: string;
  readonly headers?: Readonly<Record<string, string>>;
}

/**
 * Sends one request to 127.0.0.1 and returns the response. It also returns the response to a WebSocket upgrade request.
 * The Host header is `127.0.0.1:PORT`, unless `headers` overrides it.
 */
export function sendHttpRequest({
  port,
  path = '/',
  method = 'GET',
  headers = {},
}: TestHttpRequest): Promise<TestHttpResponse> {
  return new Promise((resolve, reject) => {
    const httpRequest = request({
      host: '127.0.0.1',
      port,
      path,
      method,
      headers: { host: `127.0.0.1:${port}`, ...headers },
    });
    httpRequest.on('response', (response) => {
      const parts: Buffer[] = [];
      response.on('data', (part: Buffer) => parts.push(part));
      response.on('end', () => {
        resolve({ status: response.statusCode ?? 0, headers: response.headers, body: Buffer.concat(parts).toString() });
      });
    });
    httpRequest.on('upgrade', (response, socket) => {
      socket.destroy();
      resolve({ status: response.statusCode ?? 0, headers: response.headers, body: '' });
    });
    httpRequest.on('error', reject);
    httpRequest.end();
  });
}

/** Requests an upgrade to a WebSocket. */
export function sendUpgradeRequest(options: TestHttpRequest): Promise<TestHttpResponse> {
  const headers = {
    connection: 'Upgrade',
    upgrade: 'websocket',
    'sec-websocket-version': '13',
    'sec-websocket-key': 'dGhlIHNhbXBsZSBub25jZQ==',
    ...options.headers,
  };
  return sendHttpRequest({ ...options, headers });
}

/** Sends text that does not have to be valid HTTP, and returns everything that the server sends back. */
export function sendRawText(port: number, text: string): Promise<string> {
  return new Promise((resolve, reject) => {
    let received = '';
    const socket = connect(port, '127.0.0.1', () => socket.write(text));
    socket.setEncoding('utf8');
    socket.on('data', (part: string) => {
      received += part;
    });
    socket.on('close', () => resolve(received));
    socket.on('error', reject);
  });
}
