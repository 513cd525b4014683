/** Tests the whole backend on real files, without a UI: startup, API calls and shutdown. */

import { readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { silentLogger } from '#core/base/logger.ts';
import { PROFILE_DEFAULTS } from '#app/connections/contract/connections.ts';
import { locateAppFiles } from '#app/shared/node/app-files.ts';
import { composeApp, type ComposedApp } from '#app/backend/node/compose.ts';
import type { ViewerAccess } from '#app/backend/service/viewer-services.ts';
import { openInRunningApp } from '#app/backend/node/ensemble-requests.ts';
import { acquireInstanceLock, askLockHolderToStop, sendToLockHolder } from '#platform/files/instance-lock.ts';
import { posixTest } from '#test/support/platform.ts';
import { serveRendererRpc } from '#app/shared/node/renderer-session.ts';
import { createMemorySecretStore } from '#platform/secrets/memory-secrets.ts';
import { createBackendApiClient, type BackendApiClient } from '#app/shared/view/api/api-client.ts';
import { createMemoryLinkPair } from '#app/shared/view/api/memory-link.ts';
import { removeTemporaryDirectory, createTemporaryDirectory } from '#test/support/process-guard.ts';
import { BACKEND_FEATURES } from '#hosts/features.ts';
import { VIEWER_ACCESS } from '#hosts/web/viewer-access.ts';

let folder: string;
beforeEach(() => {
  folder = createTemporaryDirectory();
});
afterEach(() => removeTemporaryDirectory(folder));

describe('the composed app', () => {
  const apps: ComposedApp[] = [];
  const compose = async (viewerAccess?: ViewerAccess): Promise<ComposedApp> => {
    const files = { ...locateAppFiles(import.meta.dirname), serverEntry: join(folder, 'missing.js') };
    const app = await composeApp({
      host: 'web',
      features: BACKEND_FEATURES,
      files,
      dataDirectory: join(folder, 'data'),
      secrets: createMemorySecretStore(),
      logger: silentLogger,
      viewerAccess,
    });
    apps.push(app);
    return app;
  };
  const connectApi = (app: ComposedApp, createDispatcher = app.createDispatcher): BackendApiClient => {
    const { link, host } = createMemoryLinkPair();
    serveRendererRpc(host, createDispatcher, silentLogger);
    return createBackendApiClient(link);
  };
  afterEach(async () => {
    await Promise.all(apps.splice(0).map((app) => app.close()));
  });

  test('reports its version, host and platform', async () => {
    const { version } = JSON.parse(
      readFileSync(join(locateAppFiles(import.meta.dirname).root, 'package.json'), 'utf8'),
    ) as {
      version: string;
    };
    expect(await connectApi(await compose()).call('app.info', {})).toStrictEqual({
      version,
      host: 'web',
      platform: process.platform,
      serversMayStay: true,
      startProfileId: null,
    });
  });

  test('does not offer to leave servers running when it is an AppImage', async () => {
    vi.stubEnv('APPIMAGE', '/home/ann/Zooscope.AppImage');
    const app = await compose();
    vi.unstubAllEnvs();
    expect(await connectApi(app).call('app.info', {})).toMatchObject({ serversMayStay: false });
  });

  test('persists settings across restarts, and notifies every renderer of a change', async () => {
    const first = await compose();
    const themes: string[] = [];
    connectApi(first).on('settings.changed', (settings) => themes.push(settings.theme));
    await connectApi(first).call('settings.set', { theme: 'dark' });
    await vi.waitFor(() => expect(themes).toStrictEqual(['dark']));
    await first.close();
    expect(await connectApi(await compose()).call('settings.get', {})).toMatchObject({ theme: 'dark' });
  });

  posixTest("gives viewers an SSH login of their own, apart from the owner's", async () => {
    const program = join(folder, 'ssh');
    const record = join(folder, 'ssh.log');
    writeFileSync(record, '');
    writeFileSync(program, `#!/bin/sh\necho "$@" >> '${record}'\nexit 255\n`, { mode: 0o755 });
    vi.stubEnv('ZOOSCOPE_SSH', program);
    const app = await compose(VIEWER_ACCESS);
    const owner = connectApi(app);
    const access = { ...PROFILE_DEFAULTS.access, ssh: { destination: 'bastion.invalid', port: null } };
    const draft = { ...PROFILE_DEFAULTS, id: null, name: 'prod', auth: [], access };
    const { id: profileId } = await owner.call('profiles.save', draft);
    await app.share('prod');
    const countLogins = () => new Set(readFileSync(record, 'utf8').match(/(?<=ControlPath=)\S+\//g)).size;
    for (const [index, api] of [owner, connectApi(app, app.createViewerDispatcher)].entries()) {
      await api.call('connections.open', { profileId });
      await vi.waitFor(() => expect(countLogins()).toBe(index + 1), 20_000);
    }
  });

  test('rejects a call with invalid parameters', async () => {
    const api = connectApi(await compose());
    await expect(api.call('settings.set', { clusterPollMs: -1 })).rejects.toMatchObject({
      failure: { kind: 'usage', code: 'InvalidParams', message: expect.stringContaining('clusterPollMs') },
    });
  });

  test.each(Object.keys(BACKEND_FEATURES))(
    'can load %s without any other feature that waits for a call',
    async (name) => {
      const outcome = await (await compose()).createDispatcher().call('1', `${name}.unknown`, {});
      expect(outcome).toMatchObject({ failure: { code: 'UnknownCommand' } });
    },
  );

  test('opens the connect string from the command line, and saves it only once', async () => {
    const first = await compose();
    await first.selectStartupTarget('127.0.0.1:1,127.0.0.1:2/app');
    const info = await connectApi(first).call('app.info', {});
    const [profile, ...others] = await connectApi(first).call('profiles.list', {});
    expect(others).toStrictEqual([]);
    expect(profile).toMatchObject({ id: info.startProfileId, connectString: '127.0.0.1:1,127.0.0.1:2/app' });
    await first.close();
    const second = await compose();
    await second.selectStartupTarget('127.0.0.1:1,127.0.0.1:2/app');
    expect(await connectApi(second).call('app.info', {})).toMatchObject({ startProfileId: profile?.id });
  });

  test('opens nothing by default when a saved connection exists', async () => {
    const app = await compose();
    const api = connectApi(app);
    await api.call('profiles.save', { ...PROFILE_DEFAULTS, auth: [], id: null, name: 'mine' });
    await app.selectStartupTarget(null);
    expect(await api.call('app.info', {})).toMatchObject({ startProfileId: null });
  });

  test('starts with no connection if the first-run local server fails to start', { tags: 'slow' }, async () => {
    const app = await compose();
    await app.selectStartupTarget(null);
    expect(await connectApi(app).call('app.info', {})).toMatchObject({ startProfileId: null });
  });

  test('queues the ensemble of a later `zooscope open`, and saves a remote one as production', async () => {
    const directory = join(folder, 'data');
    const request = { connect: 'zk1.invalid:2181' };
    expect(await openInRunningApp(directory, request)).toBe(false);
    const app = await compose();
    const showWindow = vi.fn<() => void>();
    const early = openInRunningApp(directory, request);
    app.acceptEnsembleRequests(showWindow);
    expect([await early, await openInRunningApp(directory, { connection: request.connect })]).toEqual([true, true]);
    await expect(openInRunningApp(directory, { connection: 'none' })).rejects.toThrow(/'none'/);
    expect(await sendToLockHolder(directory, '{"connect":1}')).toMatch(/^{"error":"/);
    expect(await sendToLockHolder(directory, 'x'.repeat(300_000))).toBe('');
    expect(await askLockHolderToStop(directory)).toBe('deaf');
    const api = connectApi(app);
    const profiles = await api.call('profiles.list', {});
    expect(profiles).toMatchObject([{ connectString: request.connect, environment: 'production', readOnly: true }]);
    const queued = { kind: 'connection', profileId: profiles[0]?.id };
    expect(await api.call('window.takeOpenRequests', {})).toEqual([queued, queued]);
    expect(showWindow).toHaveBeenCalledTimes(2);
  });

  test('saves a connection for each digest user of `zooscope open`, and keeps the password only in memory', async () => {
    const connect = '127.0.0.1:1';
    const app = await compose();
    const api = connectApi(app);
    await app.selectStartupTarget(connect, { logins: [{ user: 'ann', password: 'S3cret' }] });
    await api.call('app.info', {});
    app.acceptEnsembleRequests(() => undefined);
    for (const user of ['ann', 'bob']) await openInRunningApp(join(folder, 'data'), { connect, logins: [{ user }] });
    const profiles = await api.call('profiles.list', {});
    expect(profiles).toMatchObject(
      ['ann', 'bob'].map((user) => ({ name: `${user}@${connect}`, auth: [{ user, hasSecret: false }] })),
    );
    const required = profiles.map(({ id }) => api.call('connections.requiredSecrets', { profileId: id }));
    expect(await Promise.all(required)).toMatchObject([[{ answered: true }], [{ answered: false }]]);
  });

  posixTest('accepts requests only from its own user', async () => {
    await compose();
    expect(statSync(join(folder, 'data', 'instance.sock')).mode & 0o777).toBe(0o600);
  });

  test('`zooscope open` reports a running app that accepts no requests', async () => {
    const lock = await acquireInstanceLock(folder);
    await expect(openInRunningApp(folder, { connect: 'zk1' })).rejects.toThrow('may be an older version');
    await lock?.release();
  });

  test('locks its data directory until it is closed', async () => {
    const first = await compose();
    await expect(compose()).rejects.toMatchObject({
      code: 'AlreadyRunning',
      message: expect.stringContaining('ZOOSCOPE_HOME'),
    });
    await first.close();
    await first.close();
    await compose();
  });
});
