/**
 * What people stored with earlier commits opens whole: a settings folder with its connections, local ensemble and history,
 * and exports. The samples are in test/vectors/stored, one folder for each commit that brought a new format version.
 */

import { execFileSync } from 'node:child_process';
import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { silentLogger } from '../../src/core/base/logger.ts';
import { appFiles } from '../../src/app/node/app-files.ts';
import { openAppSecrets } from '../../src/app/node/app-secrets.ts';
import { composeApp, type App } from '../../src/app/node/compose.ts';
import { serveView } from '../../src/app/node/view-session.ts';
import { nodeRandom } from '../../src/platform/runtime/node-random.ts';
import { nodeStore } from '../../src/platform/files/node-store.ts';
import { memorySecrets } from '../../src/platform/secrets/memory-secrets.ts';
import { planImport } from '../../src/app/service/profiles/files/import-plan.ts';
import { parseSavedSecret } from '../../src/platform/routes/ssh/saved-secret.ts';
import { createNeeds } from '../../src/app/service/profiles/needs.ts';
import { createProfiles } from '../../src/app/service/profiles/profiles-service.ts';
import { createApi, type Api } from '../../src/app/view/api/api-client.ts';
import { memoryPair } from '../../src/app/view/api/memory-link.ts';
import { embeddedEntry } from '../support/embedded.ts';
import { removeTemporaryDirectory, temporaryDirectory } from '../support/process-guard.ts';
import { until } from './services-app.ts';
import { BACKEND_FEATURES } from '../../src/hosts/features.ts';

const samples = (commit: string): string => join(import.meta.dirname, '../vectors/stored', commit);

describe('stored by commit 55e0064', () => {
  /** Where the folder was when it was stored; its files name it. */
  const WAS = '/tmp/zs-released/home';
  let folder: string;
  let app: App;
  let api: Api;
  let connectionId: string;

  beforeAll(async () => {
    folder = temporaryDirectory();
    execFileSync('tar', ['xzf', join(samples('55e0064'), 'home.tar.gz'), '-C', folder]);
    const home = join(folder, 'home');
    const naming = readdirSync(home, { recursive: true, encoding: 'utf8' }).filter((file) =>
      /lab\.json$|zoo\.cfg$/.test(file),
    );
    for (const file of naming)
      writeFileSync(join(home, file), readFileSync(join(home, file), 'utf8').replaceAll(WAS, home));
    const files = { ...appFiles(import.meta.dirname), serverEntry: embeddedEntry() };
    app = await composeApp({
      host: 'web',
      features: BACKEND_FEATURES,
      files,
      dataDirectory: home,
      secrets: memorySecrets(),
      logger: silentLogger,
    });
    const { link, host } = memoryPair();
    serveView(host, app.openDoor, silentLogger);
    api = createApi(link);
  });
  afterAll(async () => {
    await app?.close();
    removeTemporaryDirectory(folder);
  });

  const ended = (jobId: string) =>
    until('the job ends', async () =>
      (await api.call('jobs.list', {})).find((job) => job.jobId === jobId && job.endedAtMs !== null),
    );
  const textAt = async (path: string): Promise<string> =>
    new TextDecoder().decode((await api.call('node.read', { connectionId, path, watch: false })).data ?? undefined);

  test('the connections are there, and take no other way than before', async () => {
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
    await until('connected', async () => (await api.call('connections.list', {}))[0]?.state === 'connected', 30_000);
    expect(await textAt('/readme')).toContain('ZooKeeper');
  }, 60_000);

  test.each([
    ['samples.jsonl', '/samples'],
    ['config.jsonl.gz', '/config'],
  ])('its export %s is equal to what it was made of', async (file, path) => {
    const a = { kind: 'file', file: join(samples('55e0064'), file), below: '' } as const;
    const work = { kind: 'compare', a, b: { kind: 'live', connectionId, path }, ephemerals: false, acl: true } as const;
    const { counts, state } = await ended((await api.call('jobs.read', { work, dryRun: false })).jobId);
    expect({ state, ...counts }).toMatchObject({ state: 'done', create: 0, change: 0, remove: 0, fail: 0 });
    expect(counts.same).toBeGreaterThan(5);
  });

  test('its history can be undone', async () => {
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
    const undo = async (at: number) =>
      ended(
        (
          await api.call('history.undo', {
            connectionId,
            operationId: operations[at]!.operationId,
            indexes: null,
            conflicts: 'leave',
          })
        ).jobId,
      );
    expect(await undo(0)).toMatchObject({ state: 'done', counts: { create: 6, leave: 0, fail: 0 } });
    const before = await textAt('/config/app/greeting');
    expect(await undo(1)).toMatchObject({ state: 'done', counts: { change: 1, leave: 0, fail: 0 } });
    expect(await textAt('/config/app/greeting')).not.toBe(before);
  });
});

test('stored by commit 9dc9b09: a connection with its way and its passwords', async () => {
  const home = temporaryDirectory();
  cpSync(samples('9dc9b09'), home, { recursive: true });
  const vault = openAppSecrets({ dataDirectory: home, logger: silentLogger });
  await vault.keeping.unlock('opens the sample');
  const notices = { add: () => undefined, list: () => [] };
  const [profile] = await createProfiles(
    nodeStore(join(home, 'profiles.json')),
    vault,
    nodeRandom,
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
  expect(await createNeeds(vault).secrets(profile!)).toMatchObject({
    credentials: [{ scheme: 'digest', user: 'ops', secret: 'of ops' }],
    accessSecrets: { certificateFile: 'of the file', sasl: 'of ann', ssh: 'of the host' },
  });
  removeTemporaryDirectory(home);
});

test('an SSH secret that commit 3950f027 stored opens with its kind', async () => {
  const home = temporaryDirectory();
  cpSync(samples('3950f027'), home, { recursive: true });
  const vault = openAppSecrets({ dataDirectory: home, logger: silentLogger });
  await vault.keeping.unlock('opens the sample');
  const notices = { add: () => undefined, list: () => [] };
  const store = nodeStore(join(home, 'profiles.json'));
  const [profile] = await createProfiles(store, vault, nodeRandom, notices, () => undefined).list();
  const { accessSecrets } = await createNeeds(vault).secrets(profile!);
  expect(parseSavedSecret(accessSecrets.ssh!)).toEqual({ text: 'of the key', kind: 'passphrase' });
  removeTemporaryDirectory(home);
});

test('stored by commit e4e35dc: a connection by Kerberos and Kubernetes, and its export', async () => {
  const home = temporaryDirectory();
  cpSync(samples('e4e35dc'), home, { recursive: true });
  const notices = { add: () => undefined, list: () => [] };
  const [profile] = await createProfiles(
    nodeStore(join(home, 'profiles.json')),
    memorySecrets(),
    nodeRandom,
    notices,
    () => undefined,
  ).list();
  const [exported] = planImport(readFileSync(join(home, 'zooscope-connections.json')), [], undefined).entries;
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
