/** Tests the changes of a subtree since a time with every source of history, while another client writes to Apache's server. */

import { cpSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { findSettingTime, toPastComparison } from '#app/compare/view/changes/subtree-answer.ts';
import { buildJobToResolveDifferences } from '#app/compare/view/stores/difference-job.ts';
import { HISTORY_SOURCES } from '#app/history/contract/timeline.ts';
import { createSeededRandom, randomIntBelow } from '#core/base/random.ts';
import { decodeUtf8, encodeUtf8 } from '#core/base/utf8.ts';
import { getRelativeParent, toAbsolutePath } from '#core/model/relative-path.ts';
import { spawnCli } from '../../e2e/cli-process.ts';
import { startApacheStandalone } from '../../support/apache.ts';
import { startKazoo, type KazooClient } from '../../support/kazoo.ts';
import { createTemporaryDirectory } from '../../support/process-guard.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import type { ServerGroupHandle } from '../../support/server-group.ts';
import { pickValueForRegularOrSoakRun } from '../../support/soak.ts';
import { readTimeline } from '../../support/timeline/read-timeline.ts';
import { describeRows, readAnswer, readAnswerWithoutBase, restore } from '../../support/timeline/subtree-answer.ts';
import { startAppWithFiles, waitForJob } from '../../support/timeline/subtree-answer.ts';
import { pollUntilValueAvailable } from './app.ts';

const FIRST_SEED = Number(process.env['ZOOSCOPE_SEED'] ?? 170);
const SEEDS = Array.from(
  { length: pickValueForRegularOrSoakRun({ regular: 1, soak: 12 }) },
  (_, at) => FIRST_SEED + at,
);
const OPEN = { perms: 31, scheme: 'world', id: 'anyone' };
const EXPORT = { kind: 'export', compression: 'none', overwriteFile: false, acl: true, ephemerals: false } as const;
const OTHER_ARCHIVE = join(import.meta.dirname, '../../vectors/stored/cf5cd78b/archive');

/** Returns a time that no transaction shares. */
async function markTime(): Promise<number> {
  await sleep(5);
  const atMs = Date.now();
  await sleep(5);
  return atMs;
}

let servers: ServerGroupHandle;
let other: KazooClient;

const readText = async (path: string): Promise<string> => (await other.get(path)).data.toString();

async function createTree(root: string, children: Record<string, string>): Promise<void> {
  await other.create(root);
  for (const [name, value] of Object.entries(children)) await other.create(`${root}/${name}`, value);
}

async function runCommand(home: string, ...args: string[]): Promise<void> {
  const run = spawnCli(home, args);
  expect(await run.ended, run.err()).toBe(0);
}

async function openApp(path: string, chroot = '') {
  const { app, home } = startAppWithFiles();
  const connectionId = await app.open(servers.connectString + chroot);
  const znode = { connectionId, path };

  async function takeSnapshot(): Promise<void> {
    await waitForJob(app, { jobId: (await app.call('snapshots.take', znode)).id });
  }

  async function keepHistory(): Promise<void> {
    const { profileId } = (await app.call('connections.list', {}))[0]!;
    const { suggested } = await app.call('backup.getSetup', { profileId });
    const setup = { ...suggested, kind: 'export', subtree: path, archive: join(home, 'archive') } as const;
    await app.call('backup.setSetup', { profileId, setup });
    await app.call('backup.start', { profileId, follow: false });
    const isIdle = async () => (await app.call('backup.tasks', {})).every((task) => !task.isRunning && !task.failure);
    await pollUntilValueAvailable('the backup', isIdle, 120_000);
  }

  const addSource = (file: string, isConfirmed = false) =>
    app.call('history.addSource', { ...znode, file, isConfirmed });
  const addLogs = async () => expect(await addSource(servers.server(1).dataDir)).toMatchObject({ outcome: 'added' });
  const ask = async (sinceMs: number, pointId?: string) => (await readAnswer(app, { ...znode, sinceMs }, pointId))!;
  const listPoints = async () => (await app.call('history.listPoints', znode)).points;
  return { app, home, znode, takeSnapshot, keepHistory, addSource, addLogs, ask, listPoints };
}

type OpenedApp = Awaited<ReturnType<typeof openApp>>;

/** Exports with another data directory, as on another machine. */
async function exportElsewhere(path: string, ...options: string[]): Promise<string> {
  const home = createTemporaryDirectory();
  const file = join(home, 'export.jsonl');
  await runCommand(home, 'export', servers.connectString, path, '-o', file, ...options);
  return file;
}

/** Copies only the newest snapshot and log, as after a purge. They cover too few zxids to be compared by those. */
function copyNewestFiles(dataDir: string, target: string): string {
  const folder = join(dataDir, 'version-2');
  const toZxid = (name: string): number => Number.parseInt(name.split('.')[1]!, 16);
  for (const prefix of ['snapshot.', 'log.']) {
    const names = readdirSync(folder).filter((name) => name.startsWith(prefix));
    const newest = names.toSorted((a, b) => toZxid(a) - toZxid(b)).at(-1)!;
    cpSync(join(folder, newest), join(target, newest));
  }
  return target;
}

/** Changes a tree of two levels at random, mostly as another client, and records what it has touched. */
function createRandomWriter({ app, znode }: OpenedApp, root: string, seed: number) {
  const random = createSeededRandom(seed);
  const pick = <T>(items: readonly T[]): T => items[randomIntBelow(random, items.length)]!;
  const state = new Map<string, { data: string; perms: number; isEphemeral: boolean }>();
  const touched = new Set<string>();
  const lostChildren = new Set<string | null>();
  const { connectionId } = znode;
  let calls = 0;

  async function write(name: string): Promise<void> {
    const path = `${root}/${name}`;
    const shownPath = `${znode.path}/${name}`;
    const old = state.get(name);
    const data = `a: ${pick([1, 2])}\nb: ${pick([1, 2])}\n`;
    const hasChildren = [...state.keys()].some((each) => getRelativeParent(each) === name);
    const action =
      old === undefined
        ? 'create'
        : pick(['set', 'set', 'acl', 'look', ...(hasChildren ? [] : ['delete', 'ownDelete'])]);

    if (action === 'look') {
      const id = `look-${++calls}`;
      await app.call('node.read', { connectionId, path: shownPath, subscription: { id, readsAll: true } });
      await app.call('subscriptions.end', { connectionId, id });
      return;
    }
    touched.add(name);
    if (old === undefined) {
      const isEphemeral = name.includes('/') && pick([true, false, false]);
      await other.create(path, data, { ephemeral: isEphemeral });
      state.set(name, { data, perms: 31, isEphemeral });
    } else if (action === 'set') {
      await other.set(path, data);
      state.set(name, { ...old, data });
    } else if (action === 'acl') {
      const perms = old.perms === 31 ? 29 + 2 * pick([0, 1]) : 31;
      await other.setAcl(path, [
        { ...OPEN, perms: perms | 2 },
        ...(perms === 31 ? [] : [{ perms: 1, scheme: 'ip', id: '10.0.0.1' }]),
      ]);
      state.set(name, { ...old, perms });
    } else {
      const own = { connectionId, path: shownPath, jobId: `delete-${++calls}` };
      if (action === 'delete') await other.delete(path);
      else
        await app.call('node.delete', {
          ...own,
          token: (await app.call('node.deletePreview', { ...own, limit: 10 })).token,
        });
      state.delete(name);
      lostChildren.add(getRelativeParent(name));
    }
  }

  async function change(steps: number): Promise<void> {
    for (let step = 0; step < steps; step++) {
      const parent = `n${randomIntBelow(random, 8)}`;
      await write(state.has(parent) && pick([true, true, false]) ? `${parent}/c${randomIntBelow(random, 3)}` : parent);
    }
  }
  return { state, touched, lostChildren, change };
}

describeWithPrerequisites(['java', 'zookeeper', 'kazoo'], 'the changes of a subtree', () => {
  beforeAll(async () => {
    servers = await startApacheStandalone({ config: { forceSync: 'no' }, jvm: ['-Dzookeeper.preAllocSize=8'] });
    other = await startKazoo(servers.connectString);
  });
  afterAll(async () => {
    await other?.close();
    await servers?.stopAll();
  });

  test.for(SEEDS)('no combination of sources hides a written znode or loses a true row, seed %i', async (seed) => {
    const chroot = `/seed-${seed}`;
    const root = `${chroot}/tree`;
    await other.create(chroot);
    await other.create(root);
    const opened = await openApp('/tree', chroot);
    const { app, home, znode } = opened;
    const { state, touched, lostChildren, change } = createRandomWriter(opened, root, seed);

    const exportOptions = [[], ['--exclude', '**/n1'], ['--redact'], ['--no-acl']][seed % 4]!;
    const exportTree = () =>
      runCommand(home, 'export', servers.connectString, root, '-o', join(home, 'tree.jsonl'), ...exportOptions);
    const stores = [opened.takeSnapshot, exportTree, opened.keepHistory];
    await change(40);
    for (const at of stores.keys()) await stores[(at + seed) % stores.length]!().then(() => change(20));

    const sinceMs = await markTime();
    const before = new Map(state);
    [touched, lostChildren].forEach((each) => each.clear());
    await change(15)
      .then(opened.takeSnapshot)
      .then(() => change(25));
    await opened.addLogs();

    const { historySources } = app.services.graph;
    const allSources = new Map(historySources);
    const answers: { paths: Set<string>; rows: Record<string, string>; base: string | undefined }[] = [];
    for (let mask = 0; mask < 2 ** HISTORY_SOURCES.length; mask++) {
      historySources.clear();
      for (const [bit, name] of HISTORY_SOURCES.entries())
        if (mask & (1 << bit)) historySources.set(name, allSources.get(name)!);

      const answer = await readAnswer(app, { ...znode, sinceMs });
      const compared = answer?.rows.filter(({ action }) => action !== 'leave');
      const paths = compared?.map(({ path }) => path) ?? (await readAnswerWithoutBase(app, { ...znode, sinceMs }));
      answers.push({
        paths: new Set(paths),
        rows: describeRows(compared ?? []),
        base: answer?.question.evidence.origin.kind,
      });
    }
    expect(new Set(answers.map(({ base }) => base))).toEqual(
      new Set([undefined, 'snapshot', 'export', 'backup', 'dataDir']),
    );

    const written: string[] = [];
    for (const name of state.keys())
      if (Number((await other.exists(toAbsolutePath(root, name)))!.mtime) >= sinceMs) written.push(name);
    expect(written.length).toBeGreaterThan(3);

    // A znode that existed only in between is no change, and the row of a deleted child replaces that of its parent.
    const isTrue = (path: string): boolean => touched.has(path) && (before.has(path) || state.has(path));
    const hasChildRow = (parent: string, paths: Set<string>) =>
      [...paths].some((each) => getRelativeParent(each) === parent);
    for (const [mask, { paths }] of answers.entries()) {
      const names = HISTORY_SOURCES.filter((_, bit) => mask & (1 << bit)).join();
      expect(
        written.filter((path) => !paths.has(path)),
        `written, with ${names}`,
      ).toEqual([]);

      for (const [bit, name] of HISTORY_SOURCES.entries()) {
        const more = answers[mask | (1 << bit)]!.paths;
        const lost = [...paths.difference(more)].filter(
          (path) => isTrue(path) || (lostChildren.has(path) && state.has(path) && !hasChildRow(path, more)),
        );
        expect(lost, `${name} added to ${names}`).toEqual([]);
      }
    }

    const { rows } = answers.at(-1)!;
    const differs = (path: string): boolean => JSON.stringify(before.get(path)) !== JSON.stringify(state.get(path));
    const isPersistent = (path: string): boolean => !before.get(path)?.isEphemeral && !state.get(path)?.isEphemeral;
    expect(
      Object.keys(rows)
        .filter((path) => !rows[path]!.startsWith('!'))
        .sort(),
    ).toEqual([...touched].filter(differs).filter(isPersistent).sort());
    expect([...touched].filter(isTrue).filter((path) => !(path in rows))).toEqual([]);
  });

  test('a value that was set back is listed as written, and one that changed only earlier is not', async () => {
    await createTree('/stale', { flag: 'on', early: 'a', quiet: 'q' });
    const { takeSnapshot, ask } = await openApp('/stale');
    await takeSnapshot();
    await other.set('/stale/flag', 'fixed');
    await other.set('/stale/early', 'b');
    await other.create('/stale/young', 'a');
    const sinceMs = await markTime();
    await other.set('/stale/flag', 'on');
    await other.set('/stale/young', 'b');

    expect(describeRows((await ask(sinceMs)).rows)).toEqual({ flag: '!change rewritten', young: '!change written' });
  });

  test('a znode that was recreated with another value says so, and restores the old value', async () => {
    await createTree('/replaced', { flag: 'on' });
    const { app, takeSnapshot, ask } = await openApp('/replaced');
    await takeSnapshot();
    const sinceMs = await markTime();
    await other.delete('/replaced/flag');
    await other.create('/replaced/flag', 'off');

    const { rows, question } = await ask(sinceMs);
    expect(describeRows(rows)).toEqual({ flag: 'change data created' });
    await restore(app, question, [{ path: 'flag', below: false }]);
    expect(await readText('/replaced/flag')).toBe('on');
  });

  test('a setting has a range of times, until another source has the version in between', async () => {
    await createTree('/yaml', { 'app.yaml': 'a: 1\nb: 1\n' });
    const { app, takeSnapshot, ask, listPoints } = await openApp('/yaml');
    await takeSnapshot();
    const [base] = await listPoints();
    await other.set('/yaml/app.yaml', 'a: 2\nb: 1\n');
    const sinceMs = await markTime();
    await takeSnapshot();
    const toMs = Number((await other.set('/yaml/app.yaml', 'a: 2\nb: 2\n')).mtime);

    const { rows, question, further } = await ask(sinceMs);
    expect(describeRows(rows)).toEqual({ 'app.yaml': 'change data b' });
    const id = rows[0]!.settings![0]!.id!;
    expect(rows[0]!.hasUnlistedSettings).toBe(true);
    expect(findSettingTime(rows[0]!, id, question, further)).toMatchObject({ fromMs: toMs, toMs });
    expect(findSettingTime(rows[0]!, id, question, null)).toEqual({ fromMs: base!.atMs, toMs });

    await restore(app, question, [{ path: 'app.yaml', below: false, settings: [id] }]);
    expect(await readText('/yaml/app.yaml')).toBe('a: 2\nb: 1\n');
  });

  test('ephemeral znodes that have gone show at their parent, and as deleted with logs', async () => {
    await createTree('/service', { providers: '', quiet: '' });
    const provider = await startKazoo(servers.connectString);
    for (const name of ['p1', 'p2']) await provider.create(`/service/providers/${name}`, '', { ephemeral: true });
    await other.create('/service/quiet/lock', '', { ephemeral: true });
    const { takeSnapshot, keepHistory, addLogs, ask } = await openApp('/service');
    await takeSnapshot();
    const afterSnapshotMs = await markTime();
    await keepHistory();
    const sinceMs = await markTime();
    expect((await ask(sinceMs)).rows).toEqual([]);
    await provider.close();

    for (const [atMs, kind] of [
      [afterSnapshotMs, 'snapshot'],
      [sinceMs, 'backup'],
    ] as const) {
      const { rows, question } = await ask(atMs);
      expect(question.evidence).toMatchObject({ origin: { kind }, omits: ['ephemerals'] });
      expect(describeRows(rows)).toEqual({ providers: '!change lostChildren' });
    }
    await addLogs();
    expect(describeRows((await ask(sinceMs)).rows)).toEqual({ 'providers/p1': '!remove', 'providers/p2': '!remove' });
  });

  test('an exported backup gives versions inside its subtree, and no note outside it', async () => {
    await createTree('/kept', { flag: 'on' });
    await other.create('/unkept');
    const { app, znode, keepHistory } = await openApp('/kept');
    await keepHistory();
    await other.set('/kept/flag', 'off');

    const inside = await readTimeline(app, { ...znode, path: '/kept/flag' });
    expect(inside.rows).toContainEqual(expect.objectContaining({ kind: 'create', data: encodeUtf8('on') }));
    expect([inside.notes, (await readTimeline(app, { ...znode, path: '/unkept' })).notes]).toEqual([[], []]);
  });

  test('a znode that locks us out has a changed ACL, and a deleted root can be restored', async () => {
    await createTree('/gone', { flag: 'on', vault: 'x' });
    const { app, takeSnapshot, ask } = await openApp('/gone');
    await takeSnapshot();
    const sinceMs = await markTime();
    await other.setAcl('/gone/vault', [{ perms: 31, scheme: 'digest', id: 'owner:hash' }]);
    expect(describeRows((await ask(sinceMs)).rows)).toEqual({ vault: '!change lockedOut' });

    for (const path of ['/gone/vault', '/gone/flag', '/gone']) await other.delete(path);
    const { rows, question } = await ask(sinceMs);
    expect(describeRows(rows)).toEqual({ '': 'remove', flag: 'remove', vault: 'remove' });
    await restore(
      app,
      question,
      rows.map(({ path }) => ({ path, below: false })),
    );
    expect(await readText('/gone/flag')).toBe('on');
  });

  test('an export of / from another machine is proven, gives versions below a chroot, and can be forgotten', async () => {
    await createTree('/team', { config: '', 'config/flag': 'on' });
    const file = await exportElsewhere('/');
    await other.set('/team/config/flag', 'off');
    const { app, znode, addSource, ask, listPoints } = await openApp('/config', '/team');

    const added = await addSource(file);
    const [point] = await listPoints();
    expect(added).toEqual({ outcome: 'added', point });
    const { rows, question } = await ask(point!.atMs, point!.id);
    expect(describeRows(rows)).toEqual({ flag: 'change data' });
    const { rows: versions } = await readTimeline(app, { ...znode, path: '/config/flag' });
    expect(versions.flatMap((row) => ('data' in row && row.data ? decodeUtf8(row.data) : []))).toEqual(['on']);

    await restore(app, question, [{ path: 'flag', below: false }]);
    expect(await readText('/team/config/flag')).toBe('on');
    await app.call('history.forgetSource', { file });
    expect((await listPoints()).map(({ kind }) => kind)).toEqual(['own']);
  });

  test('a file without evidence needs a confirmation and deletes nothing, and a contradicting one is refused', async () => {
    await createTree('/proof', { flag: 'on' });
    const { home, addSource, ask } = await openApp('/proof');
    const own = await exportElsewhere('/proof');
    const foreign = join(home, 'foreign.jsonl');
    const staging = await startApacheStandalone({ config: { forceSync: 'no', snapCount: '4' } });
    onTestFinished(() => staging.stopAll());
    await runCommand(home, 'import', own, staging.connectString, '/proof');
    await runCommand(home, 'export', staging.connectString, '/proof', '-o', foreign);
    await other.create('/proof/older');

    expect(await addSource(foreign, true)).toEqual({ outcome: 'contradicts', file: foreign, below: '' });
    expect(await addSource(staging.server(1).dataDir, true)).toMatchObject({ outcome: 'contradicts' });
    await runCommand(home, 'sh', staging.connectString, '-c', 'set /proof/flag on; '.repeat(20));
    const recent = copyNewestFiles(staging.server(1).dataDir, join(home, 'recent'));
    expect(await addSource(recent)).toMatchObject({ outcome: 'contradicts' });
    expect(await addSource(OTHER_ARCHIVE)).not.toMatchObject({ outcome: 'added' });
    await other.create('/beside');
    expect(await addSource(await exportElsewhere('/beside'))).toMatchObject({ outcome: 'absent' });

    const plain = join(home, 'zk-shell.json');
    await markTime();
    writeFileSync(plain, JSON.stringify({ '/proof/flag': { content: btoa('old'), acls: [] } }));
    const sinceMs = await markTime();
    await other.create('/proof/newer');
    expect(await addSource(plain)).toMatchObject({ outcome: 'unproven' });
    expect(await addSource(plain, true)).toMatchObject({ outcome: 'added' });
    const { rows, question } = await ask(sinceMs);
    const exact = await ask(question.evidence.atMs);
    expect(describeRows(rows)).toEqual({ newer: '!create created', older: 'leave omitted' });
    expect(describeRows(exact.rows)).toMatchObject({ flag: 'change data' });
  });

  test('a redacted export restores its known settings, and never a placeholder or a deletion', async () => {
    const provider = encodeURIComponent('dubbo://10.0.0.1/a?token=abc123');
    await createTree('/shop', {
      'db.yaml': 'pool: 1\npassword: one\n',
      password: 'one',
      token: 'one',
      [provider]: '',
    });
    const file = await exportElsewhere('/shop', '--redact');
    const { app, addSource, ask, takeSnapshot } = await openApp('/shop');
    await addSource(file);
    const sinceMs = await markTime();
    await other.set('/shop/db.yaml', 'pool: 2\npassword: two\n');
    await other.set('/shop/password', 'two');

    const { rows, question } = await ask(sinceMs);
    const expected = { 'db.yaml': 'change data pool', password: '!change written', [provider]: 'leave omitted' };
    expect(describeRows(rows)).toEqual(expected);

    const everything = await restore(app, question, [{ path: '', below: true }]);
    expect(everything.filter(({ action }) => action !== 'leave' && action !== 'same')).toEqual([]);
    await restore(app, question, [{ path: 'db.yaml', below: false, settings: [rows[0]!.settings![0]!.id!] }]);
    expect([await readText('/shop/db.yaml'), await readText('/shop/password')]).toEqual([
      'pool: 1\npassword: two\n',
      'two',
    ]);
    expect(await other.children('/shop')).toHaveLength(4);

    // A complete state stays the base, although the redacted one is nearer.
    await takeSnapshot();
    await addSource(await exportElsewhere('/shop', '--redact'));
    expect((await ask(await markTime())).question.evidence.origin.kind).toBe('snapshot');
  });

  test('a nearer export without ACLs does not make a restored znode public', async () => {
    await createTree('/private', { vault: 'x' });
    const acl = [{ perms: 31, scheme: 'ip', id: '127.0.0.1' }];
    await other.setAcl('/private/vault', acl);
    const { app, addSource, ask, takeSnapshot } = await openApp('/private');
    await takeSnapshot();
    await addSource(await exportElsewhere('/private', '--no-acl'));
    const sinceMs = await markTime();
    await other.delete('/private/vault');

    await restore(app, (await ask(sinceMs)).question, [{ path: 'vault', below: false }]);
    expect(await other.getAcl('/private/vault')).toMatchObject({ acl });
  });

  test('the export of a selection restores its values', async () => {
    await createTree('/chosen', { flag: 'on', unchosen: 'x' });
    const { app, home, znode, ask, listPoints } = await openApp('/chosen');
    const only = [{ path: 'flag', below: false }];
    const work = { ...EXPORT, ...znode, file: join(home, 'chosen.jsonl'), only };
    await waitForJob(app, await app.call('jobs.read', { work, dryRun: false }));
    const point = await pollUntilValueAvailable('the export', async () => (await listPoints())[0]);
    await other.set('/chosen/flag', 'off');

    const { rows, question } = await ask(point.atMs);
    expect(describeRows(rows)).toEqual({ flag: 'change data', unchosen: 'leave omitted' });
    await restore(app, question, [{ path: '', below: true }]);
    expect([await readText('/chosen/flag'), await readText('/chosen/unchosen')]).toEqual(['on', 'x']);
  });

  test('an export that is overwritten after it became the base is neither compared nor restored', async () => {
    await createTree('/nightly', { flag: 'on' });
    const { app, addSource, ask } = await openApp('/nightly');
    const file = await exportElsewhere('/nightly');
    await addSource(file);
    await other.set('/nightly/flag', 'off');
    const comparison = toPastComparison((await ask(await markTime())).question, 'base');
    cpSync(await exportElsewhere('/nightly'), file);

    for (const work of [comparison, buildJobToResolveDifferences(comparison, 'b', [{ path: 'flag', below: false }])!])
      expect((await app.callExpectingFailure('jobs.read', { work, dryRun: true })).message).toContain('replaced');
  });

  test('an export that could not read a znode does not claim that it was absent', async () => {
    await createTree('/denied', { vault: 'x' });
    await other.setAcl('/denied/vault', [{ ...OPEN, perms: 30 }]);
    const { app, home, znode } = await openApp('/denied/vault');
    await spawnCli(home, ['export', servers.connectString, '/denied', '-o', join(home, 'denied.jsonl')]).ended;
    await other.setAcl('/denied/vault', [OPEN]);

    const { evidence } = await app.call('history.findEvidence', { ...znode, sinceMs: await markTime() });
    expect(evidence).toMatchObject({ origin: { kind: 'export' }, lacksUnreadable: true });
  });

  test('the deleted children of a drained queue cost no request each', async () => {
    const names = Array.from({ length: 40 }, (_, at) => `item-${at}`);
    await createTree('/queue', Object.fromEntries(names.map((name) => [name, ''])));
    const sinceMs = await markTime();
    const { app, znode, takeSnapshot } = await openApp('/queue');
    await takeSnapshot();
    for (const name of names.slice(1)) await other.delete(`/queue/${name}`);

    const earlier = await app.listOperations(znode.connectionId);
    const deleted = await app.call('history.listDeleted', { ...znode, sinceMs, base: null, listed: [] });
    expect(deleted.map(({ path }) => path).sort()).toEqual(names.slice(1).sort());
    expect((await app.listOperations(znode.connectionId)).length - earlier.length).toBeLessThan(10);
  });

  test('the files of a copy that has moved on are refused, and unproven logs never delete', async () => {
    await createTree('/cloned', { flag: 'on' });
    const { app, home, addSource, ask, takeSnapshot } = await openApp('/cloned');
    const dataDir = join(home, 'clone');
    cpSync(join(servers.server(1).dataDir, 'version-2'), join(dataDir, 'version-2'), { recursive: true });
    await using clone = await startApacheStandalone({ config: { forceSync: 'no' }, dataDir });
    const file = join(home, 'elsewhere', 'clone.jsonl');
    await runCommand(home, 'sh', clone.connectString, '-c', `create /c; ${'set /c a; '.repeat(20)}`);
    await runCommand(dirname(file), 'export', clone.connectString, '/cloned', '-o', file);
    expect(await addSource(file)).toMatchObject({ outcome: 'contradicts' });

    const { target } = app.services.graph.connections.get((await app.call('connections.list', {}))[0]!.connectionId);
    await app.services.graph.knownFiles.add({
      kind: 'dataDir',
      file: servers.server(1).dataDir,
      target,
      isConfirmed: true,
    });
    const sinceMs = await markTime();
    await other.create('/cloned/young');
    expect(describeRows((await ask(sinceMs)).rows)).toEqual({ young: '!create created' });

    await takeSnapshot();
    const laterMs = await markTime();
    await other.set('/cloned/flag', 'off');
    expect((await ask(laterMs)).question.evidence.origin.kind).toBe('snapshot');
  });

  test('an added archive that is encrypted gives its versions and its state once it is unlocked', async () => {
    await createTree('/sealed', { flag: 'on' });
    const { app, home, znode, addSource, ask } = await openApp('/sealed/flag');
    const key = { archive: join(home, 'sealed'), identityFile: join(home, 'key.txt') };
    const { recipient } = await app.call('backup.generateKey', key);
    await runCommand(
      home,
      'backup',
      'run',
      servers.connectString,
      '--to',
      key.archive,
      '--subtree',
      '/sealed',
      '--encrypt-to',
      recipient,
    );
    const sinceMs = await markTime();
    await other.set('/sealed/flag', 'off');

    expect(await addSource(key.archive)).toMatchObject({ outcome: 'added', point: { kind: 'backup' } });
    expect((await readTimeline(app, znode)).notes).toMatchObject([{ kind: 'locked', origin: { name: key.archive } }]);
    expect((await app.call('history.findEvidence', { ...znode, sinceMs })).skipped).toMatchObject([{ kind: 'locked' }]);

    await app.call('backup.unlock', key);
    expect((await readTimeline(app, znode)).rows).toContainEqual(expect.objectContaining({ data: encodeUtf8('on') }));
    await restore(app, (await ask(sinceMs)).question, [{ path: '', below: false }]);
    expect(await readText('/sealed/flag')).toBe('on');
  });

  test('a copy of a data directory that ends before the time is the base', async () => {
    await createTree('/copied', { flag: 'on' });
    const { home, addSource, ask } = await openApp('/copied');
    cpSync(servers.server(1).dataDir, join(home, 'copy'), { recursive: true });
    await other.create('/copied/early');
    const sinceMs = await markTime();
    await other.set('/copied/flag', 'off');

    expect(await addSource(join(home, 'copy'))).toMatchObject({ outcome: 'added', point: { kind: 'logs' } });
    const { rows, question } = await ask(sinceMs);
    expect([question.evidence.kind, describeRows(rows)]).toEqual(['point', { flag: 'change data' }]);
  });

  test('the exports of the window, the console and the command are points, which need no request and no file', async () => {
    await createTree('/listed', { flag: 'on' });
    const { app, home, znode, takeSnapshot, listPoints } = await openApp('/listed');
    const toFile = (name: string): string => join(home, `${name}.jsonl`);
    const window = toFile('window');
    const panel = toFile('panel');
    const shell = toFile('shell');
    const command = toFile('command');
    const toCopy = (file: string): string => `cp -r /listed json://${file.replaceAll('/', '!')}/`;
    const work = { ...EXPORT, ...znode, file: window };
    await waitForJob(app, await app.call('jobs.read', { work, dryRun: false }));
    await app.call('console.run', {
      consoleId: 'a',
      connectionId: znode.connectionId,
      text: toCopy(panel),
      language: 'en',
    });
    await runCommand(home, 'sh', servers.connectString, '-c', toCopy(shell));
    await runCommand(home, 'export', servers.connectString, '/listed', '-o', command);
    for (let count = 0; count < 3; count++) await takeSnapshot();
    await pollUntilValueAvailable('all points', async () => (await listPoints()).length === 7);

    const input = vi.spyOn(app.ports.transfer.files, 'input');
    const requests = await app.listOperations(znode.connectionId);
    expect((await listPoints()).map(({ kind, file }) => (kind === 'export' ? file : kind))).toEqual([
      window,
      panel,
      shell,
      command,
      'snapshot',
      'snapshot',
      'snapshot',
    ]);
    expect([input.mock.calls, await app.listOperations(znode.connectionId)]).toEqual([[], requests]);

    rmSync(window);
    writeFileSync(shell, 'replaced');
    expect((await listPoints()).filter(({ kind }) => kind === 'export').map(({ file }) => file)).toEqual([
      panel,
      command,
    ]);
  });
});
