/** Tests the web host's access control and the headers of its responses. */
// @module-tag slow

import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { WebSocket } from 'ws';
import { silentLogger } from '#core/base/logger.ts';
import {
  MAX_RENDERER_FRAME_BYTES,
  formatBearerHeader,
  buildWebSocketProtocols,
} from '#app/shared/contract/wire-api.ts';
import { encodeMessagePackFrame } from '#app/shared/node/message-pack.ts';
import { CONTENT_SECURITY_POLICY } from '#app/shared/node/security-headers.ts';
import { startWebHost, type WebHost } from '#hosts/web/web-host.ts';
import { createFakeDispatchers, type FakeDispatchers } from '#test/contract/fake-dispatcher.ts';
import { removeTemporaryDirectory, createTemporaryDirectory } from '#test/support/process-guard.ts';
import { logInToWebHost } from '#test/support/web-page.ts';
import { sendHttpRequest, sendRawText, sendUpgradeRequest, type TestHttpResponse } from './http.ts';
import { skipWithoutSymlinks } from '#test/support/platform.ts';

let folder: string;
let host: WebHost;
let backend: FakeDispatchers;
let cookie: string;
let key: string;

beforeEach(async () => {
  folder = createTemporaryDirectory();
  const view = join(folder, 'view');
  mkdirSync(join(view, 'assets'), { recursive: true });
  writeFileSync(join(folder, 'secret.txt'), 'outside');
  writeFileSync(join(view, 'index.html'), '<!doctype html><title>the view</title>');
  writeFileSync(join(view, 'assets', 'index-Ab3_d9Xk.js'), 'export {}');
  writeFileSync(join(view, 'icon.svg'), '<svg xmlns="http://www.w3.org/2000/svg"/>');
  backend = createFakeDispatchers();
  host = await startWebHost({
    createDispatcher: backend.open,
    folder: view,
    host: '127.0.0.1',
    port: 0,
    logger: silentLogger,
  });
  ({ cookie, key } = await logInToWebHost(host.url));
});
afterEach(async () => {
  await host.close();
  removeTemporaryDirectory(folder);
});

const get = (path: string, headers: Record<string, string> = {}): Promise<TestHttpResponse> =>
  sendHttpRequest({ port: host.port, path, headers: { cookie, ...headers } });

/** Returns the header that sends the access key in a WebSocket handshake. */
const protocolHeader = (pageKey: string): Record<string, string> => ({
  'sec-websocket-protocol': buildWebSocketProtocols(pageKey).join(', '),
});

describe('logging in to the web host', () => {
  test('exchanges the token for a cookie and a one-time code for the key', async () => {
    const { status, headers } = await sendHttpRequest({ port: host.port, path: `/?${host.url.split('?')[1]}` });
    expect(status).toBe(303);
    expect(headers.location).toMatch(/^\/#entry=[\w-]{43}$/);
    const authorization = formatBearerHeader(headers.location?.split('=')[1] ?? '');
    expect(await sendHttpRequest({ port: host.port, path: '/key', headers: { authorization } })).toMatchObject({
      status: 401,
    });
    expect(await get('/key', { authorization })).toMatchObject({ status: 200, body: key });
    expect(await get('/key', { authorization })).toMatchObject({ status: 401 });
    expect(await get('/key', { authorization: formatBearerHeader(key) })).toMatchObject({ status: 401 });
    const [set] = headers['set-cookie'] ?? [];
    expect(set).toMatch(new RegExp(`^zooscope-${host.port}=[\\w-]{43}; Path=/; HttpOnly; SameSite=Strict$`));
    const token = new URL(host.url).searchParams.get('token') ?? '';
    expect(token).toMatch(/^[\w-]{43}$/);
    expect(set).not.toContain(token);
  });

  test('accepts each ticket once, and discards the oldest tickets', async () => {
    const status = async (url: string): Promise<number> =>
      (await sendHttpRequest({ port: host.port, path: `/?${url.split('?')[1]}` })).status;
    const first = host.ticketUrl();
    const second = host.ticketUrl();
    expect([await status(first), await status(first), await status(second), await status(host.url)]).toStrictEqual([
      303, 401, 303, 303,
    ]);
    const oldest = host.ticketUrl();
    const rest = Array.from({ length: 16 }, () => host.ticketUrl());
    expect(await status(oldest)).toBe(401);
    expect(await status(rest[0] as string)).toBe(303);
  });

  test('accepts a supplied base64 token as it is pasted, and keeps it out of the URL that is printed', async () => {
    const token = 'q8+Zr/1vTn0+Lk3sXw9bYe==';
    await host.close();
    const options = { createDispatcher: backend.open, folder: join(folder, 'view'), logger: silentLogger };
    host = await startWebHost({ ...options, host: '127.0.0.1', port: 0, token });
    expect(host.url).toBe(`${host.origin}/`);
    const statuses = [token, encodeURIComponent(token), token.slice(1), ''].map(
      async (given) => (await get(`/?token=${given}`)).status,
    );
    expect(await Promise.all(statuses)).toEqual([303, 303, 401, 401]);
  });

  test('rejects an expired ticket', async () => {
    const url = host.ticketUrl();
    const now = Date.now();
    vi.spyOn(Date, 'now').mockReturnValue(now + 121_000);
    try {
      expect((await sendHttpRequest({ port: host.port, path: `/?${url.split('?')[1]}` })).status).toBe(401);
    } finally {
      vi.restoreAllMocks();
    }
  });

  test('serves the UI to a client with the cookie', async () => {
    expect(await get('/')).toMatchObject({ status: 200, body: expect.stringContaining('the view') });
  });

  test.each([
    ['without a cookie', '/', {}],
    ['with a wrong token', '/?token=AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA', {}],
    ['with an empty token', '/?token=', {}],
    ['with two tokens', '/?token=a&token=b', {}],
    ['with a wrong cookie', '/', { cookie: 'zooscope-PORT=AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA' }],
    ['with an empty cookie', '/', { cookie: 'zooscope-PORT=' }],
    ['for a file without a cookie', '/assets/index-Ab3_d9Xk.js', {}],
    ['for the session without a cookie', '/session', {}],
    ['with the token at another path', '/index.html?TOKEN', {}],
  ])('fails with 401 and instructions %s', async (_what, path, headers: Record<string, string>) => {
    const named = Object.fromEntries(
      Object.entries(headers).map(([name, value]) => [name, value.replace('PORT', String(host.port))]),
    );
    const token = host.url.split('?')[1] ?? '';
    const response = await sendHttpRequest({ port: host.port, path: path.replace('TOKEN', token), headers: named });
    expect(response.status).toBe(401);
    expect(response.body).toContain('Open the URL that Zooscope printed');
    expect(response.body).not.toContain('the view');
    expect(response.headers['set-cookie']).toBeUndefined();
  });

  test('does not accept the token as the cookie', async () => {
    const token = new URL(host.url).searchParams.get('token') ?? '';
    expect(await get('/', { cookie: `zooscope-${host.port}=${token}` })).toMatchObject({ status: 401 });
  });

  test('fails if the cookie is sent twice', async () => {
    expect(await get('/', { cookie: `zooscope-${host.port}=x; ${cookie}` })).toMatchObject({ status: 401 });
  });

  test('lets a page check whether its session is still valid', async () => {
    expect(await get('/session', { authorization: formatBearerHeader(key) })).toMatchObject({ status: 204 });
    expect(await get('/session', { authorization: formatBearerHeader('x') })).toMatchObject({ status: 401 });
    expect(
      await sendHttpRequest({ port: host.port, path: '/session', headers: { authorization: formatBearerHeader(key) } }),
    ).toMatchObject({
      status: 401,
    });
  });
});

describe('cross-site protection', () => {
  test.each([
    'evil.example',
    'evil.example:PORT',
    'evil.example:8080',
    '127.0.0.1.evil.example:PORT',
    '127.0.0.2:PORT',
    '[::2]:PORT',
    'a b',
  ])('rejects the Host %j, even with the cookie or the token', async (name) => {
    const header = name.replace('PORT', String(host.port));
    expect(await get('/', { host: header })).toMatchObject({ status: 403 });
    const token = await sendHttpRequest({
      port: host.port,
      path: `/?${host.url.split('?')[1]}`,
      headers: { host: header },
    });
    expect(token).toMatchObject({ status: 403 });
    expect(token.headers['set-cookie']).toBeUndefined();
  });

  test('explains a wrong host name', async () => {
    expect((await get('/', { host: 'tools.example' })).body).toContain('--public-url');
  });

  test('accepts a mapped port, but only from a page on that port', async () => {
    const mapped = { host: 'localhost:8080', cookie: cookie.replace(/-\d+=/, '-8080='), ...protocolHeader(key) };
    const getStatuses = async (origin: string): Promise<number[]> => [
      (await get('/', { ...mapped, origin })).status,
      (await sendUpgradeRequest({ port: host.port, path: '/socket', headers: { ...mapped, origin } })).status,
    ];
    expect(await getStatuses('http://localhost:8080')).toEqual([200, 101]);
    for (const origin of ['http://localhost:8081', 'http://localhost', `http://localhost:${host.port}`, host.origin])
      expect(await getStatuses(origin), origin).toEqual([403, 403]);
  });

  test('the health check needs no credentials and reveals nothing, but other sites cannot use it', async () => {
    const check = (headers = {}) =>
      sendHttpRequest({ port: host.port, path: `/healthz?${host.url.split('?')[1]}`, headers });
    const response = await check();
    expect([response.status, response.body, response.headers['set-cookie']]).toEqual([204, '', undefined]);
    expect((await check({ host: 'evil.example' })).status).toBe(403);
    expect((await check({ origin: 'http://localhost:1' })).status).toBe(403);
  });

  test('accepts localhost for 127.0.0.1', async () => {
    expect(await get('/', { host: `localhost:${host.port}` })).toMatchObject({ status: 200 });
    expect(await get('/', { host: `LOCALHOST:${host.port}` })).toMatchObject({ status: 200 });
  });

  test.each(['http://evil.example', 'null', 'https://127.0.0.1:PORT', 'http://127.0.0.1:1', 'http://localhost:PORT'])(
    'rejects the Origin %j',
    async (origin) => {
      const header = origin.replace('PORT', String(host.port));
      expect(await get('/', { origin: header })).toMatchObject({ status: 403 });
      const upgrade = await sendUpgradeRequest({
        port: host.port,
        path: '/socket',
        headers: { cookie, origin: header },
      });
      expect(upgrade.status).toBe(403);
    },
  );

  test('grants no API access with the cookie alone, because browsers send it to every port of the host', async () => {
    // Browsers send the cookie to every port of a host. A server on another port can therefore obtain the cookie, but
    // not the page's access key.
    const { origin, port } = host;
    const token = new URL(host.url).searchParams.get('token') ?? '';
    const stolen = cookie.split('=')[1] ?? '';
    const guesses = [
      {},
      { 'sec-websocket-protocol': 'zooscope' },
      protocolHeader(''),
      protocolHeader(stolen),
      protocolHeader(token),
      protocolHeader(`${key}x`),
      protocolHeader(key.slice(1)),
    ];
    for (const headers of guesses) {
      expect(
        await sendUpgradeRequest({ port, path: '/socket', headers: { cookie, origin, ...headers } }),
      ).toMatchObject({
        status: 401,
      });
    }
    for (const path of ['/session', '/key']) {
      for (const headers of [
        {},
        { authorization: formatBearerHeader('') },
        { authorization: formatBearerHeader(stolen) },
      ]) {
        const response = await get(path, headers);
        expect(response).toMatchObject({
          status: 401,
          body: expect.stringContaining('Open the URL that Zooscope printed'),
        });
        expect(response.body).not.toContain(key);
      }
    }
    expect(backend.commands).toStrictEqual([]);
  });

  test("opens a socket only for the app's origin with the cookie and the key", async () => {
    const { origin, port } = host;
    const status = async (path: string, headers: Record<string, string>): Promise<number> =>
      (await sendUpgradeRequest({ port, path, headers })).status;
    const proof = protocolHeader(key);
    const opened = await sendUpgradeRequest({ port, path: '/socket', headers: { cookie, origin, ...proof } });
    expect(opened).toMatchObject({ status: 101, headers: { 'sec-websocket-protocol': 'zooscope' } });
    expect(await status('/socket', { origin, ...proof })).toBe(401);
    expect(await status('/socket', { cookie, ...proof })).toBe(403);
    expect(await status('/socket', { cookie, origin, ...proof, host: `evil.example:${port}` })).toBe(403);
    expect(await status('/other', { cookie, origin, ...proof })).toBe(404);
    expect(await status(`/socket?${host.url.split('?')[1]}`, { origin })).toBe(401);
  });
});

describe('web host responses', () => {
  const expectHeaders = ({ headers }: TestHttpResponse): void => {
    expect(headers).toMatchObject({
      'content-security-policy': CONTENT_SECURITY_POLICY,
      'x-content-type-options': 'nosniff',
      'referrer-policy': 'no-referrer',
    });
  };

  test('always carry the security headers', async () => {
    const { port, origin } = host;
    const responses = await Promise.all([
      get('/'),
      get('/icon.svg'),
      get('/assets/index-Ab3_d9Xk.js'),
      get('/session', { authorization: formatBearerHeader(key) }),
      get('/key'),
      get('/missing'),
      get('/', { host: 'evil.example' }),
      sendHttpRequest({ port }),
      sendHttpRequest({ port, path: `/?${host.url.split('?')[1]}` }),
      sendHttpRequest({ port, method: 'POST', headers: { cookie } }),
      sendUpgradeRequest({ port, path: '/socket', headers: { origin } }),
      sendUpgradeRequest({ port, path: '/x', headers: { origin, cookie, ...protocolHeader(key) } }),
    ]);
    expect(responses.map((response) => response.status)).toStrictEqual([
      200, 200, 200, 204, 401, 404, 403, 401, 303, 405, 401, 404,
    ]);
    responses.forEach(expectHeaders);
    expect(await sendRawText(port, 'GET / HTTP/1.1\r\nConnection: close\r\n\r\n')).toMatch(
      /^HTTP\/1\.1 403 [^]*\r\nContent-Security-Policy: /,
    );
    for (const raw of [
      'nonsense\r\n\r\n',
      'GET http://evil.example/ HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n',
    ]) {
      expect(await sendRawText(port, raw)).toContain('Content-Security-Policy: default-src');
    }
  });

  test("have a content security policy that allows only the app's scripts", () => {
    expect(CONTENT_SECURITY_POLICY).toContain("script-src 'self';");
    expect(CONTENT_SECURITY_POLICY).toContain("frame-ancestors 'none'");
    expect(CONTENT_SECURITY_POLICY).not.toContain('unsafe-eval');
  });

  test('disable caching, except for files with a hash in their name', async () => {
    expect((await get('/')).headers['cache-control']).toBe('no-store');
    expect((await get('/icon.svg')).headers['cache-control']).toBe('no-store');
    expect((await get('/assets/index-Ab3_d9Xk.js')).headers['cache-control']).toContain('immutable');
  });

  test('are 405 for methods other than GET and HEAD', async () => {
    for (const method of ['POST', 'PUT', 'DELETE', 'OPTIONS']) {
      expect(await sendHttpRequest({ port: host.port, method, headers: { cookie } })).toMatchObject({ status: 405 });
    }
    expect(await sendHttpRequest({ port: host.port, method: 'HEAD', headers: { cookie } })).toMatchObject({
      status: 200,
      body: '',
    });
  });
});

test.each([
  '/../secret.txt',
  '/..%2fsecret.txt',
  '/%2e%2e/secret.txt',
  '/assets/../../secret.txt',
  '/assets%2f..%2f..%2fsecret.txt',
  '//secret.txt',
  '/..\\secret.txt',
  '/..%5csecret.txt',
  '/assets',
  '/%00',
  '/index.html%00.txt',
  '/%',
])('a path outside the UI files returns 404: %s', async (path) => {
  const response = await get(path);
  expect(response.status).toBe(404);
  expect(response.body).not.toContain('outside');
});

test('a symbolic link that leaves the UI files returns 404', async () => {
  skipWithoutSymlinks();
  symlinkSync(join(folder, 'secret.txt'), join(folder, 'view', 'link.txt'));
  expect((await get('/link.txt')).status).toBe(404);
});

describe('the WebSocket endpoint', () => {
  const openSocket = async (): Promise<WebSocket> => {
    const client = new WebSocket(`${host.origin.replace('http', 'ws')}/socket`, buildWebSocketProtocols(key), {
      origin: host.origin,
      headers: { cookie },
    });
    await new Promise((resolve, reject) => client.once('open', resolve).once('error', reject));
    return client;
  };
  const waitForCloseCode = (client: WebSocket): Promise<number> =>
    new Promise((resolve) => client.once('close', resolve));

  test.each([
    ['text', 'hello', 1008],
    ['bytes that are no value', Buffer.from([0xc1, 0xff]), 1008],
    ['half a value', Buffer.from([0x92, 0x01]), 1008],
    ['nesting without end', Buffer.alloc(10_000, 0x91), 1008],
    ['more than a view may send', Buffer.alloc(MAX_RENDERER_FRAME_BYTES + 1), 1009],
  ])('closes a socket that sends %s, and keeps the others open', async (_what, data, code) => {
    const bad = await openSocket();
    const good = await openSocket();
    const closed = waitForCloseCode(bad);
    bad.send(data);
    expect(await closed).toBe(code);
    expect(good.readyState).toBe(WebSocket.OPEN);
    good.terminate();
  });

  test('closes sockets with code 1001 when the host stops', async () => {
    const client = await openSocket();
    const closed = waitForCloseCode(client);
    await host.close();
    expect(await closed).toBe(1001);
  });

  describe('with a client that does not read', () => {
    const limits = { pauseBytes: 64 * 1024, eventBytesMax: 4 * 1024 * 1024, silentMs: 60_000 };
    const MEGA = 16 * 1024 * 1024;
    const callFrame = (n: number): Uint8Array =>
      encodeMessagePackFrame({ t: 'q', m: 'call', a: [`c${n}`, 'value', { key: 'mega' }], i: `r${n}` });
    let slowBackend: FakeDispatchers;
    let client: WebSocket;

    beforeEach(async () => {
      await host.close();
      slowBackend = createFakeDispatchers({ mega: new Uint8Array(MEGA) });
      host = await startWebHost({
        createDispatcher: slowBackend.open,
        folder: join(folder, 'view'),
        host: '127.0.0.1',
        port: 0,
        logger: silentLogger,
        limits,
      });
      ({ cookie, key } = await logInToWebHost(host.url));
      client = await openSocket();
      client.pause();
    });
    afterEach(() => client.terminate());

    test('reads no further calls until the replies are consumed', async () => {
      let received = 0;
      client.on('message', (data: Buffer) => {
        received += data.length;
      });
      client.send(callFrame(1));
      await vi.waitFor(() => expect(slowBackend.commands).toHaveLength(1));
      for (let n = 2; n <= 6; n++) client.send(callFrame(n));
      // The host must not read calls from the paused client. Wait for a few calls of a second client, so the host has
      // had time to make that mistake.
      const other = await openSocket();
      for (let n = 1; n <= 3; n++) {
        const response = new Promise((resolve) => other.once('message', resolve));
        other.send(encodeMessagePackFrame({ t: 'q', m: 'call', a: ['c', 'echo', {}], i: 'r' }));
        await response;
      }
      other.terminate();
      expect(slowBackend.commands.filter((command) => command === 'value')).toHaveLength(1);
      client.resume();
      await vi.waitFor(() => expect(received).toBeGreaterThan(6 * MEGA), { timeout: 15_000 });
    });

    test('closes the socket when unread events pile up', async () => {
      const closed = waitForCloseCode(client);
      client.send(callFrame(1));
      await vi.waitFor(() => expect(slowBackend.commands).toHaveLength(1));
      for (let i = 0; i < 6; i++) slowBackend.emit('tick', new Uint8Array(1024 * 1024));
      client.resume();
      expect(await closed).toBe(1013);
    });
  });
});

test('startWebHost fails with the error code when the port is in use or the UI is not built', async () => {
  const options = {
    createDispatcher: backend.open,
    folder: join(folder, 'view'),
    host: '127.0.0.1',
    logger: silentLogger,
  };
  await expect(startWebHost({ ...options, port: host.port })).rejects.toMatchObject({ code: 'EADDRINUSE' });
  await expect(startWebHost({ ...options, port: 0, folder: join(folder, 'none') })).rejects.toMatchObject({
    code: 'ENOENT',
  });
});
