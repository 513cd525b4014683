/**
 * Tests that a file of a newer release stays untouched, and that the user is told. The tests of exports, backup
 * manifests, saved passwords and rolling restarts cover those files.
 */

import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { createSeededRandom } from '#core/base/random.ts';
import { toEnglish } from '#core/base/keyed-message.ts';
import { UsageError } from '#core/model/errors.ts';
import { readProfiles } from '#app/connections/service/profiles/profiles-service.ts';
import { saveVersionedEntry } from '#app/shared/view/base/stored-entries.ts';
import { runBackup } from '#features/backup/node/run-backup.ts';
import { updateVerificationRecord } from '#features/backup/node/verification-file.ts';
import type { BackupPlatform } from '#features/backup/service/ports.ts';
import { CommandHistory } from '#features/console/service/command-history.ts';
import { openJobFolderOrWarn, openTransferJobFolder } from '#features/transfer/cli/job-folder.ts';
import type { TransferCommand } from '#features/transfer/cli/parsed-command.ts';
import { loadWindowPlacement } from '#hosts/electron/window-state.ts';
import { createJsonFileStore } from '#platform/files/json-file-store.ts';
import { SimulatedServer } from '#test/support/backup/simulated-server.ts';
import { translateBackendMessage } from '#test/support/messages.ts';
import { createTempWorkspace } from '#test/tooling/workspace.ts';
import {
  createFakeEnsembleWithRandomTree,
  createLiveEnsembleSubtreeRef,
  MemoryAppendLog,
  runTransferJob,
} from '../../../core/transfer/engine-helpers.ts';
import { createInMemoryLogFolder } from './memory-logs.ts';
import {
  createMemoryDocumentStore,
  createProfileDraft,
  createServiceHarness,
  type ServiceHarness,
} from './service-harness.ts';

const MESSAGE = /was written by a newer release, in format version 99\..*leaves the file unchanged\. Update Zooscope/;
const NOTICE = { code: 'StoredDocumentNewer', message: expect.stringMatching(MESSAGE) as unknown };
const SAMPLES = join(import.meta.dirname, '../../../../vectors/stored');

/** Saving the settings of a backup needs only paths, and an archive that does not exist yet. */
const BACKUP = {
  suggestArchive: (name) => `/backups/${name}`,
  normalizePath: (path) => path,
  checkArchiveFolder: async (_archive, _isWritten) => undefined,
  describe: (archive) => Promise.reject(new Error(`no ${archive}`)),
} as BackupPlatform;

type StoreName = keyof ServiceHarness['stores'];

/** A call that changes each document. The type makes a new document need an entry. */
const CHANGES: Record<StoreName, (harness: ServiceHarness) => Promise<unknown>> = {
  profiles: (h) => h.call('profiles.save', createProfileDraft()),
  settings: (h) => h.call('settings.set', { theme: 'dark' }),
  bookmarks: (h) => h.call('bookmarks.change', { profileId: 'p', add: { favourites: ['/a'] } }),
  async 'seen-favourites'(h) {
    const connectionId = await h.open();
    const { lineage } = await h.call('unread.load', { connectionId, knownLineage: null });
    return h.call('unread.save', { connectionId, lineage, seen: [{ path: '/a', stamp: null }], forgotten: [] });
  },
  drafts: (h) => h.call('drafts.remove', { ids: [] }),
  'shared-connections': (h) => h.call('sharing.set', { profileId: 'a', isShared: true }),
  'expected-differences': (h) => {
    const subtree = { profileId: 'a', path: '/' };
    return h.call('compare.changeExpected', { pair: [subtree, subtree], add: [{ znode: null, key: 'a' }], remove: [] });
  },
  'custom-formats': (h) =>
    h.call('customFormats.save', { id: null, profileId: null, name: 'a', decoder: 'cat', encoder: null, paths: [] }),
  snapshots: async (h) => h.call('snapshots.take', { connectionId: await h.open(), path: '/' }),
  async backups(h) {
    const { id: profileId } = await h.call('profiles.save', createProfileDraft());
    const { suggested } = await h.call('backup.getSetup', { profileId });
    return h.call('backup.setSetup', { profileId, setup: { ...suggested, kind: 'export' } });
  },
  lab: (h) =>
    h.call('localEnsemble.create', {
      ...{ name: null, servers: 1, observers: 0, clientPort: null },
      ...{ engine: 'embedded', zookeeper: null, stays: false, sampleTree: false },
    }),
};

test.each(Object.keys(CHANGES) as StoreName[])('%s.json is not renamed, and cannot be changed', async (name) => {
  const store = createMemoryDocumentStore({ kind: 'document', value: { schema: 99 } });
  const h = createServiceHarness({ host: 'electron', stores: { [name]: store }, backup: BACKUP });
  await expect(CHANGES[name](h)).rejects.toThrow(MESSAGE);
  expect(await h.call('app.notices', {})).toMatchObject([NOTICE]);
  expect([store.saves, store.aside]).toEqual([0, []]);
  expect([h.localServers.dirs.size, await h.call('jobs.list', {})]).toEqual([0, []]);
});

test('with newer settings and connections, the window can still start and explain', async () => {
  const createStore = () => createMemoryDocumentStore({ kind: 'document', value: { schema: 99 } });
  const h = createServiceHarness({ stores: { settings: createStore(), profiles: createStore() } });
  expect([await h.call('settings.get', {}), await h.call('profiles.list', {})]).toMatchObject([
    { theme: 'system' },
    [],
  ]);
  const notices = await h.call('app.notices', {});
  expect(notices).toMatchObject([NOTICE, NOTICE]);
  expect(translateBackendMessage('zh-CN', notices[0]!.messageKeyed!)).not.toMatch(/\b[a-z]+\b/);
});

test('newer connections store no password for a refused save, and are not a first run', async () => {
  const profiles = createMemoryDocumentStore({ kind: 'document', value: { schema: 99 } });
  const h = createServiceHarness({ stores: { profiles } });
  const set = vi.spyOn(h.secrets, 'set');
  const onStarting = vi.fn();
  const auth = [{ id: null, scheme: 'digest', user: 'ann', secret: 'secret' }];
  await expect(h.call('profiles.save', createProfileDraft({ auth }))).rejects.toThrow(MESSAGE);
  await expect(h.services.createFirstRunEnsemble(onStarting)).rejects.toThrow(MESSAGE);
  expect([set.mock.calls, onStarting.mock.calls]).toEqual([[], []]);
  await expect(readProfiles(profiles)).rejects.toThrow(MESSAGE);
});

test('a removed connection takes its favourites along, even if its newer passwords cannot be changed', async () => {
  const h = createServiceHarness();
  const auth = [{ id: null, scheme: 'digest', user: 'ann', secret: 'secret' }];
  const { id } = await h.call('profiles.save', createProfileDraft({ auth }));
  await h.call('bookmarks.change', { profileId: id, add: { favourites: ['/a'] } });
  vi.spyOn(h.secrets, 'remove').mockRejectedValue(new UsageError('StoreFailed', 'newer'));
  await expect(h.call('profiles.remove', { id })).rejects.toThrow('newer');
  await h.clock.advance(1);
  expect([await h.call('profiles.list', {}), await h.call('bookmarks.list', {})]).toEqual([[], []]);
});

test('a newer undo history is not changed, so no znode is', async () => {
  const h = createServiceHarness();
  h.transfer.history.files.set('index.log', ['{"version":99}']);
  const connectionId = await h.open();
  const znode = { path: '/a', kind: 'persistent', data: null, acl: null, ttlMs: null, parents: false } as const;
  await expect(h.call('node.create', { connectionId, ...znode })).rejects.toThrow(MESSAGE);
  await expect(h.call('history.forget', { operationIds: null })).rejects.toThrow(MESSAGE);
  expect([...h.transfer.history.files]).toEqual([['index.log', ['{"version":99}']]]);
});

test('a newer job is not listed, although its other fields are valid', async () => {
  const h = createServiceHarness();
  const record = JSON.parse(readFileSync(join(SAMPLES, 'e92f4f9e/reviewed.job'), 'utf8')) as object;
  h.transfer.jobs.files.set('new.job', [JSON.stringify({ version: 99, ...record })]);
  h.transfer.jobs.files.set('old.job', [JSON.stringify(record)]);
  expect(await h.call('jobs.list', {})).toHaveLength(1);
  expect(await h.call('app.notices', {})).toMatchObject([NOTICE]);
  expect(h.transfer.jobs.appends).toBe(0);
});

test('a job with a newer progress file stops, and stays resumable so that the file is kept', async () => {
  const log = new MemoryAppendLog(['{"job":99}']);
  const at = createLiveEnsembleSubtreeRef(createFakeEnsembleWithRandomTree(1, 5).source(), '/src');
  const { end } = await runTransferJob({ kind: 'delete', at }, {}, { log });
  expect(end).toMatchObject({ state: 'stopped', resumable: true, changed: 0 });
  expect(end.failure?.message).toMatch(MESSAGE);
  expect(log.lines).toEqual(['{"job":99}']);
});

test("a command leaves its folder alone if a newer release has started the job, even an export's", async () => {
  const home = createTempWorkspace({});
  const command = { task: { verb: 'export', file: join(home, 'a.jsonl') }, settings: {} } as TransferCommand;
  const first = await openTransferJobFolder(home, command);
  await first.log.append(['{"job":99}']);
  await first.release(true);
  await expect(openJobFolderOrWarn(home, command, () => undefined)).rejects.toThrow(MESSAGE);
  expect(readFileSync(join(first.folder, 'job.log'), 'utf8')).toBe('{"job":99}\n');
});

test('newer alert rules cannot be replaced', async () => {
  const folder = createInMemoryLogFolder();
  const messenger = { post: () => Promise.reject(new Error('unused')), hmacSha256: () => '', run: async () => {} };
  const h = createServiceHarness({ monitoring: { folder, messenger } });
  const { id: profileId } = await h.call('profiles.save', createProfileDraft());
  folder.files.set(`c${profileId}.rules`, ['version 99']);
  const { connectionId } = await h.call('connections.open', { profileId });
  await h.clock.advance(100);
  await expect(h.call('health.saveRules', { connectionId, rules: 'watches off' })).rejects.toThrow(MESSAGE);
  expect([...folder.files].filter(([name]) => name.includes('.rules'))).toEqual([
    [`c${profileId}.rules`, ['version 99']],
  ]);
});

test('with a newer console history, commands are kept only in memory', async () => {
  const folder = createInMemoryLogFolder(new Map([['p.log', ['{"version":99,"line":"ls"}']]]));
  const history = new CommandHistory();
  expect(toEnglish((await history.open(folder, 'p')) ?? '')).toMatch(MESSAGE);
  await history.add('get /', { directory: '/', previousDirectory: '/' });
  expect([history.lines, folder.appends]).toEqual([['get /'], 0]);
});

test("a backup archive's newer status stops a run, and its newer verification record is kept", async () => {
  const archive = createTempWorkspace({});
  cpSync(join(SAMPLES, 'cf5cd78b/archive'), archive, { recursive: true });
  const files = ['status.json', 'verification.json'].map((name) => join(archive, name));
  for (const file of files) writeFileSync(file, '{"version":99}');
  const before = readdirSync(archive, { recursive: true });
  const { source } = new SimulatedServer(createSeededRandom(1));
  const options = { archive, source, follow: false, keepMs: null, snapshotIntervalMs: 1, encryptTo: [], hook: null };
  const deps = { cliEntry: '', signal: new AbortController().signal, onEvent: () => undefined };
  await expect(runBackup({ ...options, ...deps })).rejects.toThrow(MESSAGE);
  expect(await updateVerificationRecord(archive, (record) => record)).toBe(false);
  expect(files.map((file) => readFileSync(file, 'utf8'))).toEqual(['{"version":99}', '{"version":99}']);
  expect(readdirSync(archive, { recursive: true })).toEqual(before);
});

test('a newer window position is marked, so that the window does not save its own', async () => {
  const store = createJsonFileStore(join(createTempWorkspace({ 'window.json': '{"schema":99}' }), 'window.json'));
  expect(await loadWindowPlacement(store, [])).toEqual({ bounds: null, maximized: false, isNewer: true });
});

test.each([
  ['{"version":99}', '{"version":99}'],
  ['{"version":1}', '{"version":2}'],
  ['damaged', '{"version":2}'],
])('saving version 2 over the localStorage entry %s leaves %s', (before, after) => {
  let text = before;
  saveVersionedEntry('key', { version: 2 }, { getItem: () => text, setItem: (_key, value) => void (text = value) });
  expect(text).toBe(after);
});
