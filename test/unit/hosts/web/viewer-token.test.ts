/** Tests the view-only token, and that a supplied token keeps its browsers signed in. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { silentLogger } from '#core/base/logger.ts';
import { buildWebSocketProtocols, formatBearerHeader } from '#app/shared/contract/wire-api.ts';
import { createWebSocketLink } from '#app/shared/view/api/websocket-link.ts';
import { readSuppliedTokens } from '#hosts/cli/access-token.ts';
import type { PublicUrl } from '#hosts/web/public-url.ts';
import { API_PATHS, MAX_BROWSER_CLIENTS, startWebHost } from '#hosts/web/web-host.ts';
import { createFakeDispatchers } from '#test/contract/fake-dispatcher.ts';
import { createTemporaryDirectory } from '#test/support/process-guard.ts';
import { createWebSocketLinkOptions, logInToWebHost, type WebHostCredentials } from '#test/support/web-page.ts';
import { sendHttpRequest, sendUpgradeRequest } from './http.ts';

const OWNER = 'owner-8f2c61d09ab34e75';
const VIEWER = 'viewer-31b7e9a4c6d2058f';

async function start(token = OWNER, viewerToken: string | null = VIEWER, publicUrl?: PublicUrl) {
  const folder = createTemporaryDirectory();
  writeFileSync(join(folder, 'index.html'), '<!doctype html>');
  const forOwner = vi.fn(createFakeDispatchers().open);
  const forViewer = vi.fn(createFakeDispatchers().open);
  const viewers = viewerToken === null ? undefined : { token: viewerToken, createDispatcher: forViewer };
  const host = await startWebHost({
    createDispatcher: forOwner,
    folder,
    exports: folder,
    host: '127.0.0.1',
    port: 0,
    token,
    viewers,
    publicUrl,
    logger: silentLogger,
  });
  onTestFinished(() => host.close());
  const request = async (path: string, { cookie, key }: WebHostCredentials, method = 'GET') =>
    (
      await fetch(host.origin + path, {
        method,
        headers: { cookie, authorization: formatBearerHeader(key), connection: 'close' },
      })
    ).status;
  /** Returns the backend that a WebSocket with these credentials reaches. */
  async function connect(credentials: WebHostCredentials): Promise<string> {
    for (const mock of [forOwner, forViewer]) mock.mockClear();
    const link = createWebSocketLink(createWebSocketLinkOptions(host.origin, () => credentials));
    await vi.waitUntil(() => link.state.kind !== 'connecting', 30_000);
    link.close();
    return 'owner'.repeat(forOwner.mock.calls.length) + 'viewer'.repeat(forViewer.mock.calls.length);
  }
  return { host, request, connect, logIn: (secret: string) => logInToWebHost(`${host.origin}/?token=${secret}`) };
}

test('of all routes, a viewer gets only the page and the checks', { tags: 'slow' }, async () => {
  const { request, logIn } = await start();
  const viewer = await logIn(VIEWER);
  const served: string[] = [];
  for (const path of ['/', ...API_PATHS])
    for (const method of ['GET', 'POST'])
      if (![401, 403, 405].includes(await request(`${path}?name=a&code=a`, viewer, method)))
        served.push(`${method} ${path}`);
  expect(served).toEqual(['GET /', 'GET /session', 'GET /healthz', 'GET /sign-in.js', 'GET /window-limit']);
  expect(await request('/files?name=a.jsonl', await logIn(OWNER), 'POST')).toBe(200);
});

test('each token reaches its own backend, and their credentials cannot be mixed', { tags: 'slow' }, async () => {
  const { connect, logIn } = await start();
  const owner = await logIn(OWNER);
  const viewer = await logIn(VIEWER);
  expect(JSON.stringify([owner, viewer])).not.toMatch(/8f2c61d0|31b7e9a4/);
  expect([await connect(owner), await connect(viewer)]).toEqual(['owner', 'viewer']);
  expect([await connect({ ...owner, key: viewer.key }), await connect({ ...viewer, key: owner.key })]).toEqual([
    '',
    '',
  ]);
});

test.each([
  [OWNER, VIEWER, ['owner', 'viewer']],
  [`${OWNER}2`, VIEWER, ['', 'viewer']],
  [OWNER, null, ['owner', '']],
  [VIEWER, OWNER, ['', '']],
])(
  'after a restart with the tokens %s and %s, the browsers reach %j',
  { tags: 'slow' },
  async (token, viewerToken, expected) => {
    const { host, logIn } = await start();
    const owner = await logIn(OWNER);
    const viewer = await logIn(VIEWER);
    const next = await start(token, viewerToken);
    const move = ({ cookie, key }: WebHostCredentials) => ({
      key,
      cookie: cookie.replace(`-${host.port}=`, `-${next.host.port}=`),
    });
    expect([await next.connect(move(owner)), await next.connect(move(viewer))]).toEqual(expected);
  },
);

test('the view-only token must be as strong as the first, differ from it, and exist for --share', () => {
  const read = (token?: string) => readSuppliedTokens({ ZOOSCOPE_TOKEN: OWNER, ZOOSCOPE_VIEWER_TOKEN: token }, true);
  expect(read(VIEWER)).toEqual({ token: OWNER, viewerToken: VIEWER });
  expect(() => read('short')).toThrow('ZOOSCOPE_VIEWER_TOKEN must have');
  for (const token of [OWNER, `${OWNER}-view`]) expect(() => read(token)).toThrow('must differ');
  expect(() => read()).toThrow('--share needs');
});

const PUBLIC_URL = { origin: 'https://tools.example', basePath: '/' };
const BY_PROXY = { host: 'tools.example', accept: 'text/html', 'x-zooscope-viewer-token': VIEWER };

test("a proxy's header signs a viewer in for 30 days, but a WebSocket needs the cookie, the key and the origin", async () => {
  const { port } = (await start(OWNER, VIEWER, PUBLIC_URL)).host;
  const page = await sendHttpRequest({ port, headers: BY_PROXY });
  const [setCookie = ''] = page.headers['set-cookie'] ?? [];
  expect([page.status, setCookie]).toEqual([200, expect.stringContaining('; Max-Age=2592000;')]);
  expect(JSON.stringify(page)).not.toContain(VIEWER);
  const cookie = setCookie.split(';')[0]!;
  const code = /name="zooscope-entry" content="(.+?)"/.exec(page.body)?.[1] ?? '';
  const { body: key } = await sendHttpRequest({
    port,
    path: '/key',
    headers: { ...BY_PROXY, cookie, 'x-zooscope-key': code },
  });
  expect(key).toMatch(/^viewer\./);
  const all = { cookie, origin: PUBLIC_URL.origin, 'sec-websocket-protocol': buildWebSocketProtocols(key).join(', ') };
  const statuses = ['', ...Object.keys(all)].map(async (omitted) => {
    const headers = Object.fromEntries(Object.entries({ ...BY_PROXY, ...all }).filter(([name]) => name !== omitted));
    return (await sendUpgradeRequest({ port, path: '/socket', headers })).status;
  });
  expect(await Promise.all(statuses)).toEqual([101, 401, 403, 401]);
  // The browser may have kept the cookie and lost the key.
  expect((await sendHttpRequest({ port, headers: { ...BY_PROXY, cookie } })).body).toContain('zooscope-entry');
});

test("the page loads of other viewers do not evict a viewer's entry code, which works once", async () => {
  const { port } = (await start(OWNER, VIEWER, PUBLIC_URL)).host;
  const page = await sendHttpRequest({ port, headers: BY_PROXY });
  for (let load = 0; load < 40; load++) await sendHttpRequest({ port, headers: BY_PROXY });

  const cookie = page.headers['set-cookie']?.[0]?.split(';')[0] ?? '';
  const code = /name="zooscope-entry" content="(.+?)"/.exec(page.body)?.[1] ?? '';
  const request = { port, path: '/key', headers: { ...BY_PROXY, cookie, 'x-zooscope-key': code } };
  expect((await sendHttpRequest(request)).status).toBe(200);
  expect((await sendHttpRequest(request)).status).toBe(401);
});

test(
  "the proxy's header counts only on a page load, with the view-only token and the public host",
  { tags: 'slow' },
  async () => {
    const { port } = (await start(OWNER, VIEWER, PUBLIC_URL)).host;
    const withoutPublicUrl = (await start()).host.port;
    for (const request of [
      { headers: { 'x-zooscope-viewer-token': OWNER } },
      { headers: { 'x-zooscope-viewer-token': `${VIEWER}0` } },
      { headers: { host: 'localhost' } },
      { headers: { host: 'localhost' }, port: withoutPublicUrl },
      { headers: { accept: '*/*' } },
      { headers: { 'sec-fetch-dest': 'iframe' } },
      { method: 'POST' },
      { path: '/session' },
      { path: '/index.html' },
      { path: '/?token=wrong' },
    ]) {
      const { status, headers } = await sendHttpRequest({
        port,
        ...request,
        headers: { ...BY_PROXY, ...request.headers },
      });
      expect([status, headers['set-cookie']], JSON.stringify(request)).toEqual([401, undefined]);
    }
  },
);

test('an owner signs in through that proxy for one browser session, and its header leaves the sign-in alone', async () => {
  const { port } = (await start(OWNER, VIEWER, PUBLIC_URL)).host;
  const entry = await sendHttpRequest({ port, path: `/?token=${OWNER}`, headers: BY_PROXY });
  const [setCookie = ''] = entry.headers['set-cookie'] ?? [];
  expect([entry.status, setCookie.includes('Max-Age')]).toEqual([303, false]);
  const page = await sendHttpRequest({ port, headers: { ...BY_PROXY, cookie: setCookie.split(';')[0]! } });
  expect([page.status, page.headers['set-cookie'], page.body]).toEqual([200, undefined, '<!doctype html>']);
});

test("the page names the limit on tabs only once the viewers have reached it, and the owner's tabs are apart", async () => {
  const { host, logIn, connect } = await start();
  const viewer = await logIn(VIEWER);
  const get = (path: string) =>
    sendHttpRequest({ port: host.port, path, headers: { cookie: viewer.cookie, 'x-zooscope-key': viewer.key } });
  const openTab = async () => {
    const link = createWebSocketLink(createWebSocketLinkOptions(host.origin, () => viewer));
    onTestFinished(() => link.close());
    await vi.waitUntil(() => link.state.kind === 'open', 30_000);
  };
  await Promise.all(Array.from({ length: MAX_BROWSER_CLIENTS - 1 }, openTab));
  expect((await get('/session')).headers['x-zooscope-window-limit']).toBeUndefined();
  expect(await get('/window-limit')).toMatchObject({ status: 303, headers: { location: '/' } });
  await openTab();
  expect(await get('/session')).toMatchObject({ status: 204, headers: { 'x-zooscope-window-limit': '64' } });
  expect(await get('/window-limit')).toMatchObject({ status: 503, body: expect.stringContaining('64 browser tabs') });
  expect([await connect(viewer), await connect(await logIn(OWNER))]).toEqual(['', 'owner']);
});
