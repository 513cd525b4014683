/** Tests the view-only token, and that a supplied token keeps its browsers signed in. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { silentLogger } from '#core/base/logger.ts';
import { formatBearerHeader } from '#app/shared/contract/wire-api.ts';
import { createWebSocketLink } from '#app/shared/view/api/websocket-link.ts';
import { readSuppliedTokens } from '#hosts/cli/access-token.ts';
import { API_PATHS, startWebHost } from '#hosts/web/web-host.ts';
import { createFakeDispatchers } from '#test/contract/fake-dispatcher.ts';
import { createTemporaryDirectory } from '#test/support/process-guard.ts';
import { createWebSocketLinkOptions, logInToWebHost, type WebHostCredentials } from '#test/support/web-page.ts';

const OWNER = 'owner-8f2c61d09ab34e75';
const VIEWER = 'viewer-31b7e9a4c6d2058f';

async function start(token = OWNER, viewerToken: string | null = VIEWER) {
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

test('of all routes, a viewer gets only the page and the checks', async () => {
  const { request, logIn } = await start();
  const viewer = await logIn(VIEWER);
  const served: string[] = [];
  for (const path of ['/', ...API_PATHS])
    for (const method of ['GET', 'POST'])
      if (![401, 403, 405].includes(await request(`${path}?name=a&code=a`, viewer, method)))
        served.push(`${method} ${path}`);
  expect(served).toEqual(['GET /', 'GET /session', 'GET /healthz']);
  expect(await request('/files?name=a.jsonl', await logIn(OWNER), 'POST')).toBe(200);
});

test('each token reaches its own backend, and their credentials cannot be mixed', async () => {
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
])('after a restart with the tokens %s and %s, the browsers reach %j', async (token, viewerToken, expected) => {
  const { host, logIn } = await start();
  const owner = await logIn(OWNER);
  const viewer = await logIn(VIEWER);
  const next = await start(token, viewerToken);
  const move = ({ cookie, key }: WebHostCredentials) => ({
    key,
    cookie: cookie.replace(`-${host.port}=`, `-${next.host.port}=`),
  });
  expect([await next.connect(move(owner)), await next.connect(move(viewer))]).toEqual(expected);
});

test('the view-only token must be as strong as the first, differ from it, and exist for --share', () => {
  const read = (token?: string) => readSuppliedTokens({ ZOOSCOPE_TOKEN: OWNER, ZOOSCOPE_VIEWER_TOKEN: token }, true);
  expect(read(VIEWER)).toEqual({ token: OWNER, viewerToken: VIEWER });
  expect(() => read('short')).toThrow('ZOOSCOPE_VIEWER_TOKEN must have');
  for (const token of [OWNER, `${OWNER}-view`]) expect(() => read(token)).toThrow('must differ');
  expect(() => read()).toThrow('--share needs');
});
