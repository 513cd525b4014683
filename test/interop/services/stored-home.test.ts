/**
 * Tests that data stored by earlier commits still opens completely: a settings folder with its connections, local
 * ensemble and history, and export files. test/vectors/stored has one sample folder for each commit that introduced a
 * format version.
 */

import { execFileSync } from 'node:child_process';
import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { silentLogger } from '#core/base/logger.ts';
import { locateAppFiles } from '#app/shared/node/app-files.ts';
import { openAppSecrets } from '#app/secrets/node/app-secrets.ts';
import { composeApp, type ComposedApp } from '#app/backend/node/compose.ts';
import { serveRendererRpc } from '#app/shared/node/renderer-session.ts';
import { cryptoRandomGenerator } from '#platform/runtime/node-random.ts';
import { createJsonFileStore } from '#platform/files/json-file-store.ts';
import { createMemorySecretStore } from '#platform/secrets/memory-secrets.ts';
import { planConnectionImport } from '#features/connection-files/service/import-plan.ts';
import { parseSavedSshSecret } from '#platform/routes/ssh/saved-secret.ts';
import { createConnectionSecretsProvider } from '#app/connections/service/profiles/required-secrets.ts';
import { createProfilesService, readProfiles } from '#app/connections/service/profiles/profiles-service.ts';
import { createBackendApiClient, type BackendApiClient } from '#app/shared/view/api/api-client.ts';
import { createMemoryLinkPair } from '#app/shared/view/api/memory-link.ts';
import { getEmbeddedServerScriptPath } from '../../support/embedded.ts';
import { removeTemporaryDirectory, createTemporaryDirectory } from '../../support/process-guard.ts';
import { pollUntilValueAvailable } from './app.ts';
import { BACKEND_FEATURES } from '#hosts/features.ts';

const getSampleDir = (commit: string): string => join(import.meta.dirname, '../../vectors/stored', commit);

async function openHome(home: string) {
  const files = { ...locateAppFiles(import.meta.dirname), serverEntry: getEmbeddedServerScriptPath() };
  const app = await composeApp({
    host: 'web',
    features: BACKEND_FEATURES,
    files,
    dataDirectory: home,
    secrets: createMemorySecretStore(),
    logger: silentLogger,
  });
  const { link, host } = createMemoryLinkPair();
  serveRendererRpc(host, app.createDispatcher, silentLogger);
  return { app, api: createBackendApiClient(link) };
}

describe('stored by commit 55e0064', () => {
  /**
   * The path where the sample home folder was originally created. Its files contain this path, so the test replaces it.
   */
  const ORIGINAL_HOME = '/tmp/zs-released/home';
  let folder: string;
  let app: ComposedApp;
  let api: BackendApiClient;
  let connectionId: string;

  beforeAll(async () => {
    folder = createTemporaryDirectory();
    execFileSync('tar', ['xzf', join(getSampleDir('55e0064'), 'home.tar.gz'), '-C', folder]);
    const home = join(folder, 'home');
    const filesWithPaths = readdirSync(home, { recursive: true, encoding: 'utf8' }).filter((file) =>
      /lab\.json$|zoo\.cfg$/.test(file),
    );
    for (const file of filesWithPaths)
      writeFileSync(join(home, file), readFileSync(join(home, file), 'utf8').replaceAll(ORIGINAL_HOME, home));
    ({ app, api } = await openHome(home));
  });
  afterAll(async () => {
    await app?.close();
    removeTemporaryDirectory(folder);
  });

  const waitForJob = (jobId: string) =>
    pollUntilValueAvailable('the job ends', async () =>
      (await api.call('jobs.list', {})).find((job) => job.jobId === jobId && job.endedAtMs !== null),
    );
  const readText = async (path: string): Promise<string> =>
    new TextDecoder().decode((await api.call('node.read', { connectionId, path })).data ?? undefined);

  test('its connections load, and keep their direct route', async () => {
    const profiles = await api.call('profiles.list', {});
    expect(profiles.map(({ name }) => name)).toEqual(['Local ensemble', 'orders production']);
    expect(profiles[1]).toMatchObject({
      group: 'Shop',
      readOnly: true,
      connectString: '127.0.0.1:30999,[::1]:30998/orders',
      auth: [{ user: 'ops', scheme: 'digest' }],
      access: { tls: null, sasl: null, ssh: null },
    });
  });

  test('its ensemble starts with its data', async () => {
    const [profile] = await api.call('profiles.list', {});
    ({ connectionId } = await api.call('connections.open', { profileId: profile!.id }));
    await pollUntilValueAvailable(
      'connected',
      async () => (await api.call('connections.list', {}))[0]?.state === 'connected',
      30_000,
    );
    expect(await readText('/readme')).toContain('ZooKeeper');
  }, 60_000);

  test.each([
    ['samples.jsonl', '/samples'],
    ['config.jsonl.gz', '/config'],
  ])('its export %s equals the subtree that it was exported from', async (file, path) => {
    const a = { kind: 'file', file: join(getSampleDir('55e0064'), file), below: '' } as const;
    const work = { kind: 'compare', a, b: { kind: 'live', connectionId, path }, ephemerals: false, acl: true } as const;
    const { counts, state } = await waitForJob((await api.call('jobs.read', { work, dryRun: false })).jobId);
    expect({ state, ...counts }).toMatchObject({ state: 'done', create: 0, change: 0, remove: 0, fail: 0 });
    expect(counts.same).toBeGreaterThan(5);
  });

  test('its history can be undone, once the user confirms the servers that it does not name', async () => {
    const { operations } = await api.call('history.list', {
      profileId: null,
      path: null,
      below: false,
      from: 0,
      count: 10,
    });
    expect(operations.map(({ kind, path }) => `${kind} ${path}`)).toEqual([
      'delete /services',
      'setData /config/app/greeting',
    ]);
    const undo = async (index: number, confirmTarget = true) =>
      waitForJob(
        (
          await api.call('history.undo', {
            connectionId,
            operationId: operations[index]!.operationId,
            indexes: null,
            conflicts: 'leave',
            confirmTarget,
          })
        ).jobId,
      );
    await expect(undo(0, false)).rejects.toThrow('without its servers');
    expect(await undo(0)).toMatchObject({ state: 'done', counts: { create: 6, leave: 0, fail: 0 } });
    const before = await readText('/config/app/greeting');
    expect(await undo(1)).toMatchObject({ state: 'done', counts: { change: 1, leave: 0, fail: 0 } });
    expect(await readText('/config/app/greeting')).not.toBe(before);
  });
});

test('a connection that commit 9dc9b09 stored opens with its route and passwords', async () => {
  const home = createTemporaryDirectory();
  cpSync(getSampleDir('9dc9b09'), home, { recursive: true });
  const vault = openAppSecrets({ dataDirectory: home, logger: silentLogger });
  await vault.storage.unlock('opens the sample');
  const notices = { add: () => undefined, list: () => [] };
  const [profile] = await createProfilesService(
    createJsonFileStore(join(home, 'profiles.json')),
    vault,
    cryptoRandomGenerator,
    notices,
    () => undefined,
  ).list();
  expect(profile).toMatchObject({
    name: 'orders production',
    environment: 'production',
    readOnly: true,
    connectString: 'zk-1.orders.internal:2281,zk-2.orders.internal:2281/orders',
    access: {
      tls: {
        trustFile: '/etc/orders/authority.pem',
        certificateFile: '/home/ann/ann.p12',
        keyFile: null,
        accepted: [{ server: 'zk-2.orders.internal:2281' }],
      },
      sasl: { mechanism: 'DIGEST-MD5', user: 'ann' },
      ssh: { destination: 'ops@bastion.example.com', port: 2222 },
      addresses: [{ name: 'zk-1.orders.internal', address: '10.0.3.11' }],
    },
  });
  expect(await createConnectionSecretsProvider(vault).secrets(profile!)).toMatchObject({
    credentials: [{ scheme: 'digest', user: 'ops', secret: 'of ops' }],
    accessSecrets: { certificateFile: 'of the file', sasl: 'of ann', ssh: 'of the host' },
  });
  removeTemporaryDirectory(home);
});

test('an SSH secret that commit 3950f027 stored opens with its kind', async () => {
  const home = createTemporaryDirectory();
  cpSync(getSampleDir('3950f027'), home, { recursive: true });
  const vault = openAppSecrets({ dataDirectory: home, logger: silentLogger });
  await vault.storage.unlock('opens the sample');
  const notices = { add: () => undefined, list: () => [] };
  const store = createJsonFileStore(join(home, 'profiles.json'));
  const [profile] = await createProfilesService(store, vault, cryptoRandomGenerator, notices, () => undefined).list();
  const { accessSecrets } = await createConnectionSecretsProvider(vault).secrets(profile!);
  expect(parseSavedSshSecret(accessSecrets.ssh!)).toEqual({ text: 'of the key', kind: 'passphrase' });
  removeTemporaryDirectory(home);
});

test('a Kerberos and Kubernetes connection that commit e4e35dc stored opens, and so does its export', async () => {
  const home = createTemporaryDirectory();
  cpSync(getSampleDir('e4e35dc'), home, { recursive: true });
  const notices = { add: () => undefined, list: () => [] };
  const [profile] = await createProfilesService(
    createJsonFileStore(join(home, 'profiles.json')),
    createMemorySecretStore(),
    cryptoRandomGenerator,
    notices,
    () => undefined,
  ).list();
  const [exported] = planConnectionImport(readFileSync(join(home, 'zooscope-connections.json')), [], undefined).entries;
  const expected = {
    name: 'orders',
    group: 'shop',
    readOnly: true,
    connectString: 'zk-0:2181,zk-1:2181/hbase',
    auth: [{ scheme: 'digest', user: 'ops' }],
    access: {
      kerberos: {
        principal: 'anna@ORDERS.TEST',
        keytab: '/etc/anna.keytab',
        serverPrincipal: 'zk/_HOST@ORDERS.TEST',
        configFile: '/etc/orders.conf',
      },
      kubernetes: { context: 'shop', namespace: 'orders', kubeconfig: '/etc/kubeconfig' },
    },
  };
  expect([profile, exported?.draft]).toMatchObject([expected, expected]);
  removeTemporaryDirectory(home);
});

test('a proxied connection that commit 0900cde6 stored opens, and so does its export', async () => {
  const folder = getSampleDir('0900cde6');
  const [profile] = await readProfiles(createJsonFileStore(join(folder, 'profiles.json')));
  const { entries } = planConnectionImport(readFileSync(join(folder, 'zooscope-connections.json')), [], undefined);
  const expected = { access: { proxy: { protocol: 'socks5', host: 'gate.example.com', port: 1080, user: 'ann' } } };
  expect([profile, entries[0]?.draft]).toMatchObject([expected, expected]);
});

test.each([
  ['b38d5c57', 9],
  ['31b51295', 12],
])('the data folder that %s left after the journey opens whole', async (commit, operationCount) => {
  const home = createTemporaryDirectory();
  execFileSync('tar', ['xzf', join(getSampleDir(commit), 'home.tar.gz'), '-C', home]);
  const { app, api } = await openHome(home);
  onTestFinished(() => app.close().then(() => removeTemporaryDirectory(home)));
  expect((await api.call('profiles.list', {})).at(-1)).toMatchObject({ name: 'orders', auth: [{ user: 'operator' }] });
  expect(await api.call('bookmarks.list', {})).toMatchObject([{ watches: [{ path: '/config/orders/db.properties' }] }]);
  expect((await api.call('jobs.list', {})).map(({ state }) => state)).toEqual(['done', 'done', 'done']);
  const history = await api.call('history.list', { profileId: null, path: null, below: false, from: 0, count: 20 });
  expect(history.operations).toHaveLength(operationCount);
  const [snapshot] = await api.call('snapshots.list', {});
  expect(snapshot).toMatchObject({ path: '/config/orders', content: { nodes: 9 } });
});
