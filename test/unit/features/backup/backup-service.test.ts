/** Tests the set-ups and tasks of the Backups view on a fake platform. */

import { readFileSync } from 'node:fs';
import { expect, test, vi } from 'vitest';
import { createPlainTcpAccessSettings, type AccessSettings } from '#app/connections/contract/access.ts';
import { CancelledError, UsageError } from '#core/model/errors.ts';
import { waitForAbort } from '#core/tasks/cancel.ts';
import type { ArchiveOverview, BackupSetup } from '#features/backup/contract.ts';
import { suggestSetup, toHistorySetup } from '#features/backup/core/setup.ts';
import type { BackupPlatform, BackupRunRequest } from '#features/backup/service/ports.ts';
import { parseCliArguments } from '#test/support/command-line.ts';
import {
  createMemoryDocumentStore,
  createProfileDraft,
  createServiceHarness,
} from '../../app/shared/service/service-harness.ts';

const STORED = JSON.parse(
  readFileSync(new URL('../../../vectors/stored/fc0e6815/backups.json', import.meta.url), 'utf8'),
) as { schema: number; setups: (BackupSetup & { profileId: string })[] };
const { profileId: STORED_PROFILE_ID, ...SETUP } = STORED.setups[0]!;

const SHOP_ARCHIVE = { contents: 'exports', subtree: '/shop', snapshots: [{}] } as ArchiveOverview;

function startApp(backups = createMemoryDocumentStore(), profiles = createMemoryDocumentStore()) {
  const running = new Set<BackupRunRequest>();
  const unused = () => expect.unreachable();
  const backup: BackupPlatform = {
    dataDirectory: '/home',
    getLauncher: () => ({ command: ['zooscope'], user: 'ann', searchPath: '/bin' }),
    suggestArchive: (name) => `/backups/${name}`,
    adaptToHost: (command) => command,
    normalizePath: (path) => path,
    getLocalDataDir: unused,
    checkArchiveFolder: async () => undefined,
    checkRecipient: unused,
    generateKey: unused,
    describe: async (archive) => (archive === '/of-shop' ? SHOP_ARCHIVE : null),
    hasOnlyStates: unused,
    listStates: unused,
    unlock: unused,
    async runWorker(name, request, { signal }) {
      if (name === 'verify') throw new UsageError('BadOptions', 'wrong key');
      running.add(request as BackupRunRequest);
      await waitForAbort(signal);
      running.delete(request as BackupRunRequest);
      throw new CancelledError();
    },
  };
  return { app: createServiceHarness({ backup, stores: { backups, profiles } }), backups, profiles, running };
}

async function createApp() {
  const { app, backups, profiles, running } = startApp();
  const { id: profileId } = await app.call('profiles.save', createProfileDraft({ name: 'orders' }));
  return { app, backups, profileId, profiles, running };
}

test('the stored sample opens, and is written back unchanged', async () => {
  const { backups, profiles, profileId } = await createApp();
  const value = { ...STORED, setups: [{ ...SETUP, profileId }] };
  backups.stored = { kind: 'document', value };
  const { app } = startApp(backups, profiles);
  expect((await app.call('backup.getSetup', { profileId })).saved).toEqual(SETUP);
  await app.call('backup.setSetup', { profileId, setup: SETUP });
  expect([backups.saves, backups.stored]).toEqual([1, { kind: 'document', value }]);
  expect(JSON.stringify(app.stores.profiles.stored)).not.toContain('rclone');
});

test('keeping history has its subtree in the cron line, and replaces neither a backup nor another subtree', async () => {
  const { app, profileId } = await createApp();
  const setup = toHistorySetup((await app.call('backup.getSetup', { profileId })).suggested, '/config');
  const save = (archive: string) => ({ profileId, setup: { ...setup, archive }, isNew: true });

  expect((await app.fail('backup.setSetup', save('/of-shop'))).message).toContain('holds exports of /shop');
  await app.call('backup.setSetup', save(setup.archive));
  expect((await app.call('backup.unattended', { profileId })).cron).toMatch(/orders-config .*--subtree \/config/);

  expect((await app.fail('backup.setSetup', save('/new'))).message).toContain('already has a backup');
  expect((await app.call('backup.getSetup', { profileId })).saved?.archive).toBe('/backups/orders-config');
});

test.each<[string, Partial<AccessSettings>, Partial<BackupSetup>]>([
  ['localhost:2181', {}, { kind: 'local', host: '' }],
  ['zk1:2181,zk2:2181/app', {}, { kind: 'ssh', host: 'zk1' }],
  ['127.0.0.1', { ssh: { destination: 'ops@zk1', port: 2222 } }, { kind: 'ssh', host: 'ops@zk1:2222' }],
  [
    'zk-0.zk-hs:2181',
    { kubernetes: { context: null, namespace: 'a', kubeconfig: null } },
    { kind: 'kubectl', host: 'zk-0' },
  ],
])('the suggested source for %s follows its route', (connectString, access, expected) => {
  const route = { connectString, access: { ...createPlainTcpAccessSettings(), ...access } };
  expect(suggestSetup(route, '/backups', null)).toMatchObject(expected);
});

test.each<Partial<BackupSetup>>([
  { kind: 'local' },
  { kind: 'ssh' },
  { kind: 'kubectl', host: 'zk-0', container: 'zk' },
  { kind: 'admin', host: 'zk1:8080' },
  { kind: 'export' },
])('the command line accepts the generated command for $kind', async (changes) => {
  const { app, profileId } = await createApp();
  await app.call('backup.setSetup', { profileId, setup: { ...SETUP, ...changes, hook: 'sync' } });
  const { systemd } = await app.call('backup.unattended', { profileId });
  const args = /^ExecStart=zooscope (.*)$/m.exec(systemd)![1]!.split(' ');
  expect(args).toEqual(expect.arrayContaining(['--follow', '/backups/orders', '7d', 'sync']));
  expect(parseCliArguments(args, '0.0.0')).not.toHaveProperty('exitCode');
});

test('a continuous backup restarts with new settings, and stops when its connection is removed', async () => {
  const { app, backups, profileId, running } = await createApp();
  await app.call('backup.setSetup', { profileId, setup: SETUP });
  await app.call('backup.start', { profileId, follow: true });
  expect((await app.fail('backup.start', { profileId, follow: false })).code).toBe('JobRunning');
  await app.call('backup.setSetup', { profileId, setup: { ...SETUP, keepDays: 30 } });
  expect([...running]).toMatchObject([{ follow: true, setup: { keepDays: 30 } }]);
  await app.call('profiles.remove', { id: profileId });
  await vi.waitFor(async () => expect(await app.call('backup.tasks', {})).toEqual([]));
  expect([running.size, backups.stored]).toEqual([0, { kind: 'document', value: { schema: 1, setups: [] } }]);
});

test('a second connection may read an archive, but not write it', async () => {
  const { app, profileId } = await createApp();
  await app.call('backup.setSetup', { profileId, setup: SETUP });
  const other = { profileId: (await app.call('profiles.save', createProfileDraft())).id };
  expect((await app.fail('backup.setSetup', { ...other, setup: SETUP })).message).toContain('the connection orders');
  await app.call('backup.setSetup', { ...other, setup: { ...SETUP, kind: 'external' } });
  expect((await app.fail('backup.start', { ...other, follow: false })).message).toContain('no backup source');
});

test('a failed task stays listed until it is dismissed', async () => {
  const { app } = await createApp();
  await app.call('backup.verify', { archive: '/a', identityFile: '' });
  await vi.waitFor(async () =>
    expect(await app.call('backup.tasks', {})).toMatchObject([{ isRunning: false, failure: { message: 'wrong key' } }]),
  );
  await app.call('backup.stop', { archive: '/a', kind: 'verify' });
  expect(await app.call('backup.tasks', {})).toEqual([]);
});

test('a continuous backup resumes with the app until the user stops it', async () => {
  const { app, backups, profiles, profileId } = await createApp();
  await app.call('backup.setSetup', { profileId, setup: SETUP });
  await app.call('backup.start', { profileId, follow: true });
  const sample = readFileSync(new URL('../../../vectors/stored/37e52c0c/backups.json', import.meta.url), 'utf8');
  expect(backups.stored).toEqual({
    kind: 'document',
    value: JSON.parse(sample.replace(STORED_PROFILE_ID, profileId)) as unknown,
  });
  const second = startApp(backups, profiles);
  await vi.waitFor(() => expect([...second.running]).toMatchObject([{ follow: true, requireArchive: true }]));
  await second.app.call('backup.stop', { archive: SETUP.archive, kind: 'follow' });
  const third = startApp(backups, profiles).app;
  await third.call('backup.getSetup', { profileId });
  expect(await third.call('backup.tasks', {})).toEqual([]);
});
