/**
 * Forwards the page's requests from the dev server to the backend. The backend still checks the token, cookie, key,
 * Host and Origin of each request.
 *
 * The proxy replaces only the dev server's own token, host and origin with those of the backend. It adds no credentials
 * to any other request, so the backend refuses the same requests as in production.
 */
import { createHash, randomBytes, timingSafeEqual } from 'node:crypto';
import { request as httpRequest } from 'node:http';
import { connect } from 'node:net';
import { pipeline } from 'node:stream';
import { LOOPBACK_ADDRESS } from './backend-process.mjs';

/** @typedef {import('node:http').IncomingMessage} IncomingMessage */
/** @typedef {import('node:http').ServerResponse} ServerResponse */

export class BackendProxy {
  /** The dev server's own login token. Unlike the backend's token, it stays valid when the backend restarts. */
  token = randomBytes(32).toString('base64url');
  #backend;
  #paths;

  /**
   * @param {import('./backend-process.mjs').BackendProcess} backend
   * @param {readonly string[]} paths The URL paths that are forwarded to the backend.
   */
  constructor(backend, paths) {
    this.#backend = backend;
    this.#paths = paths;
  }

  /** @param {IncomingMessage} request @param {ServerResponse} response @param {() => void} next */
  handleRequest(request, response, next) {
    const { path, query } = splitTarget(request);
    const token = path === '/' ? query.get('token') : null;
    const { instance } = this.#backend;
    if (token === null && !this.#paths.includes(path)) next();
    else if (token !== null && isSameSecret(token, this.token)) void this.#logIn(request, response);
    else if (instance === null) sendUnavailable(response);
    else forward(request, response, instance.port, request.url ?? '/');
  }

  /** @param {IncomingMessage} request @param {import('node:stream').Duplex} socket @param {Buffer} head */
  handleUpgrade(request, socket, head) {
    // Vite handles its own WebSocket.
    if (!this.#paths.includes(splitTarget(request).path)) return;
    const { instance } = this.#backend;
    if (instance === null) {
      socket.destroy();
      return;
    }
    const headers = Object.entries(translateHeaders(request, instance.port));
    const lines = headers.map(([name, value]) => `${name}: ${String(value)}\r\n`);
    const upstream = connect({ host: LOOPBACK_ADDRESS, port: instance.port, noDelay: true });
    upstream.write(`GET ${request.url} HTTP/1.1\r\n${lines.join('')}\r\n`, 'latin1');
    upstream.write(head);
    pipeline(socket, upstream, socket, () => {
      socket.destroy();
      upstream.destroy();
    });
  }

  /**
   * Logs the browser in with the backend's current token. The backend replies with a redirect. This method adds the dev
   * server's token and the backend's id to the redirect URL, where page-reconnect.js reads them.
   *
   * @param {IncomingMessage} request
   * @param {ServerResponse} response
   */
  async #logIn(request, response) {
    const { id, port, token } = await this.#backend.waitUntilReady();
    const query = new URLSearchParams({ 'dev-token': this.token, 'dev-backend': id });
    forward(request, response, port, `/?token=${token}`, (location) => location.replace('#', `?${query}#`));
  }
}

/**
 * @param {IncomingMessage} request
 * @param {ServerResponse} response
 * @param {number} port
 * @param {string} path
 * @param {(location: string) => string} rewriteLocation
 */
function forward(request, response, port, path, rewriteLocation = (location) => location) {
  const headers = translateHeaders(request, port);
  const upstream = httpRequest({ host: LOOPBACK_ADDRESS, port, path, method: request.method, headers, agent: false });
  upstream.on('response', (reply) => {
    if (reply.headers.location !== undefined) reply.headers.location = rewriteLocation(reply.headers.location);
    response.writeHead(reply.statusCode ?? 502, reply.headers);
    pipeline(reply, response, () => upstream.destroy());
  });
  upstream.on('error', () => {
    if (!response.headersSent) sendUnavailable(response);
  });
  response.on('close', () => upstream.destroy());
  request.pipe(upstream);
}

/** @param {IncomingMessage} request @param {number} backendPort */
function translateHeaders({ headers, socket }, backendPort) {
  const backendHost = `${LOOPBACK_ADDRESS}:${backendPort}`;
  const isOwnHost = [LOOPBACK_ADDRESS, 'localhost'].some((name) => headers.host === `${name}:${socket.localPort}`);
  if (!isOwnHost) return headers;
  const isOwnOrigin = headers.origin === `http://${headers.host}`;
  return { ...headers, host: backendHost, ...(isOwnOrigin ? { origin: `http://${backendHost}` } : {}) };
}

/** @param {IncomingMessage} request */
function splitTarget({ url = '' }) {
  const [path = '', query] = url.split('?');
  return { path, query: new URLSearchParams(query) };
}

/** @param {string} given @param {string} expected */
function isSameSecret(given, expected) {
  /** @param {string} text */
  const digest = (text) => createHash('sha256').update(text).digest();
  return timingSafeEqual(digest(given), digest(expected));
}

/** @param {ServerResponse} response */
function sendUnavailable(response) {
  response.writeHead(503, { 'Content-Type': 'text/plain; charset=utf-8' });
  response.end('The backend is not running. See the output of `npm run dev`.');
}
