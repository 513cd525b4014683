/** Runs the built app end to end on its embedded servers. This needs neither Java nor a browser. */

import { join } from 'node:path';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { decodeUtf8, encodeUtf8 } from '../../src/base/text.ts';
import type { Api } from '../../src/view/api/api-client.ts';
import { zooscope } from '../e2e/hosts-support.ts';
import { startApp, type WebApp } from '../e2e/support/app.ts';
import { enterWeb } from '../support/web-page.ts';

const PATIENCE = { timeout: 30_000, interval: 100 };

let app: WebApp;
let api: Api;
let connectionId: string;
let hosts: string;

beforeAll(async () => {
  app = await startApp(null);
  api = await app.api();
  const [profile] = await api.call('profiles.list', {});
  hosts = profile!.connectString;
  ({ connectionId } = await api.call('connections.open', { profileId: profile!.id }));
  await vi.waitFor(() => api.call('node.stat', { connectionId, path: '/' }), PATIENCE);
});
afterAll(() => app?.stop());

async function runCommand(...args: string[]): Promise<string> {
  const run = zooscope(app.home, args);
  expect(await run.ended, run.err()).toBe(0);
  return run.out();
}

test('the first start elects one leader among three local servers', async () => {
  await vi.waitFor(async () => {
    const { servers } = await api.call('cluster.status', { connectionId });
    expect(servers.map(({ role }) => role).sort()).toEqual(['follower', 'follower', 'leader']);
  }, PATIENCE);
});

test('the page and its script are served with the token, and not without it', async () => {
  const { origin } = new URL(app.url);
  const headers = { cookie: (await enterWeb(app.url)).cookie };
  const page = await (await fetch(origin, { headers })).text();
  const script = /<script[^>]* src="([^"]+)"/.exec(page)?.[1];
  expect(script).toMatch(/\.js$/);
  const response = await fetch(new URL(script!, origin), { headers });
  expect(await response.text()).toContain('connections.open');
  expect((await fetch(origin)).ok).toBe(false);
});

test('a value saved through the app survives an export and an import on the command line', async () => {
  await runCommand('sh', hosts, '-c', 'create /smoke draft');
  // The app's session may be on a server that has not applied the create yet.
  const { stat } = await vi.waitFor(
    () => api.call('node.read', { connectionId, path: '/smoke', watch: false }),
    PATIENCE,
  );
  const saved = await api.call('node.write', {
    connectionId,
    path: '/smoke',
    data: encodeUtf8('配置'),
    version: stat.version,
  });
  expect(saved.kind).toBe('written');

  const file = join(app.home, 'smoke.jsonl');
  await runCommand('export', hosts, '/smoke', '-o', file);
  await runCommand('import', file, hosts, '/smoke-copy');
  const copy = await vi.waitFor(
    () => api.call('node.read', { connectionId, path: '/smoke-copy', watch: false }),
    PATIENCE,
  );
  expect(decodeUtf8(copy.data!)).toBe('配置');
});
