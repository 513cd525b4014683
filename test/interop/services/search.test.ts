/**
 * Tests search, space usage, bulk edit and quotas on an Apache server, and verifies the results with kazoo and zkCli.
 */

import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { spawnCli } from '../../e2e/cli-process.ts';
import { startApacheStandalone } from '../../support/apache.ts';
import { startKazoo, type KazooClient } from '../../support/kazoo.ts';
import { ORDINARY_VALUES } from '../../support/ordinary-values.ts';
import { removeTemporaryDirectory, createTemporaryDirectory } from '../../support/process-guard.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import type { ServerGroupHandle } from '../../support/server-group.ts';
import { startInteropApp, pollUntilValueAvailable, type InteropTestApp } from './app.ts';
import { runZkCliOnce } from '../console/zkcli.ts';

const TREE_SCRIPT = `
from kazoo.security import make_digest_acl
for path in ['/big', '/app', '/closed', '/q/a/b']:
    zk.ensure_path(path)
for group in range(30):
    t = zk.transaction()
    t.create('/big/g%02d' % group)
    for n in range(400):
        t.create('/big/g%02d/n%03d' % (group, n), b'host=db-7\\n' if n == 7 else b'host=db-1\\n')
    t.commit()
zk.create('/app/large', b'x' * 900000)
zk.create('/app/pool.json', b'{"hosts": ["db-7"]}')
zk.create('/app/live', b'', ephemeral=True)
zk.create('/closed/secret', b'db-7', acl=[make_digest_acl('a', 'b', all=True)])
`;
const DB7_PATHS = Array.from({ length: 30 }, (_, group) => `/big/g${String(group).padStart(2, '0')}/n007`);
const NO_LIMITS = { count: null, bytes: null, countHardLimit: null, byteHardLimit: null };

describeWithPrerequisites(['java', 'zookeeper', 'kazoo'], 'search and bulk edit on a real server', () => {
  let group: ServerGroupHandle;
  let app: InteropTestApp;
  let kazoo: KazooClient;
  let connectionId = '';
  let home = '';

  beforeAll(async () => {
    group = await startApacheStandalone({ config: { enforceQuota: 'true' } });
    app = startInteropApp();
    kazoo = await startKazoo(group.connectString);
    home = createTemporaryDirectory('search');
    connectionId = await app.open(group.connectString);
    await kazoo.run(TREE_SCRIPT);
  });
  afterAll(async () => {
    await kazoo?.close();
    await app?.close();
    await group?.stopAll();
    removeTemporaryDirectory(home);
  });

  const searchParams = (filter: string, nodesPerSecondMax: number | null = null) => ({
    connectionId,
    scanId: filter,
    filter,
    zoneMinutes: 0,
    nodesPerSecondMax,
  });
  const getProgressEvents = (scanId: string) =>
    app.getEvents('search.progress').filter((event) => event.scanId === scanId);
  const search = async (filter: string) => ({
    ...(await app.call('search.run', searchParams(filter))),
    paths: getProgressEvents(filter).flatMap(({ hits }) => hits.map(({ path }) => path)),
  });
  const measure = (path: string, sample: boolean) =>
    app.call('search.measure', { connectionId, scanId: 'space', nodesPerSecondMax: null, path, sample });
  async function runCli(...argv: string[]): Promise<{ code: number | string; out: string; err: string }> {
    const run = spawnCli(home, argv);
    return { code: await run.ended, out: run.out(), err: run.err() };
  }
  async function undoNewest(): Promise<void> {
    const {
      operations: [newest],
    } = await app.call('history.list', { profileId: null, path: null, below: false, from: 0, count: 1 });
    await app.call('history.undo', {
      connectionId,
      operationId: newest!.operationId,
      indexes: null,
      conflicts: 'leave',
    });
    await pollUntilValueAvailable('undone', () =>
      app
        .getEvents('history.operation')
        .some(({ operationId, state }) => operationId === newest!.operationId && state === 'undone'),
    );
  }

  test('finds values, and lists the znodes that it cannot read', async () => {
    expect(await search('value db-7')).toMatchObject({
      paths: ['/app/pool.json', ...DB7_PATHS],
      unreadablePaths: ['/closed/secret'],
    });
  });

  test('reads no value that the filter does not need', async () => {
    expect(await search('below /big/g01 name n00? value db-7')).toMatchObject({ nodes: 401, values: 10, found: 1 });
    expect(await search('not below /big size > 512 kB')).toMatchObject({ nodes: 10, values: 0, paths: ['/app/large'] });
  });

  test('filters by owner address and by ACL, and rejects a filter on znode kinds that servers do not report', async () => {
    expect((await search('below /app owner 127.0.0.1')).paths).toEqual(['/app/live']);
    expect((await search('below /q acl world can write')).paths).toEqual(['/q', '/q/a', '/q/a/b']);
    expect((await app.callExpectingFailure('search.run', searchParams('kind container'))).code).toBe('KindsUnknown');
    expect((await app.callExpectingFailure('search.run', searchParams('below /nowhere'))).code).toBe('NoNode');
  });

  test('pauses, resumes at another rate, and emits no more hits than the UI keeps', async () => {
    const scanId = 'below /big';
    const running = app.call('search.run', searchParams(scanId, 100));
    await pollUntilValueAvailable('a first hit', () => getProgressEvents(scanId).some(({ hits }) => hits.length > 0));
    await app.call('search.control', { scanId, paused: true, nodesPerSecondMax: null });
    await delay(700);
    expect(getProgressEvents(scanId).at(-1)?.counts.nodes).toBeLessThan(1_000);
    await app.call('search.control', { scanId, paused: false, nodesPerSecondMax: null });
    expect([(await running).found, getProgressEvents(scanId).flatMap(({ hits }) => hits).length]).toEqual([
      12_031, 10_000,
    ]);
  });

  test('cancels a search when its connection closes', async () => {
    const otherId = await app.open(group.connectString, { name: 'other' });
    const running = app.callExpectingFailure('search.run', { ...searchParams('slow', 10), connectionId: otherId });
    await pollUntilValueAvailable('the search is in progress', () =>
      getProgressEvents('slow').some(({ counts }) => counts.nodes > 0),
    );
    await app.call('connections.close', { connectionId: otherId });
    expect((await running).kind).toBe('cancelled');
  });

  test('measures space, and a 10% sample of a uniform tree gives the same total', async () => {
    const whole = await measure('/big', false);
    const sample = await measure('/big', true);
    expect(whole).toMatchObject({ estimated: false, total: { nodes: 12_031, bytes: 120_000 } });
    expect(whole.lists[0]).toEqual({ path: '/big/g00', children: 400, bytes: 20 + 400 * 8 });
    expect(whole.subtrees.filter(({ nodes }) => nodes === 401)).toHaveLength(30);
    expect(sample).toMatchObject({ estimated: true, total: whole.total, counts: { nodes: 1_031 } });
    expect(await measure('/app', true)).toMatchObject({
      estimated: false,
      total: { nodes: 4, bytes: 900_019, ephemerals: 1 },
    });
  });

  test("a bulk ACL write does not overwrite another client's change, and is undone as one operation", async () => {
    const acl = [{ perms: 17, id: { scheme: 'world', id: 'anyone' } }];
    const readAclVersions = async () =>
      (await app.call('bulkEdit.read', { connectionId, paths: DB7_PATHS, part: 'acl' })).nodes.flatMap((node) =>
        node.kind === 'acl' ? [{ path: node.path, aversion: node.stat.aversion, czxid: node.stat.czxid }] : [],
      );
    const readPerms = (): Promise<unknown> =>
      kazoo.run('result = list({zk.get_acls(path)[0][0].perms for path in args})', DB7_PATHS);
    const nodes = await readAclVersions();
    await kazoo.setAcl(DB7_PATHS[3]!, (await kazoo.getAcl(DB7_PATHS[3]!)).acl);
    expect(await app.call('bulkEdit.writeAcl', { connectionId, acl, nodes })).toMatchObject({
      written: 0,
      changed: [DB7_PATHS[3]],
    });
    expect(await app.call('bulkEdit.writeAcl', { connectionId, acl, nodes: await readAclVersions() })).toMatchObject({
      written: 30,
      refused: [],
    });
    expect(await readPerms()).toEqual([17]);
    await undoNewest();
    expect(await readPerms()).toEqual([31]);
    await app.call('bulkEdit.writeAcl', {
      connectionId,
      acl: [{ ...acl[0]!, perms: 15 }],
      nodes: (await readAclVersions()).slice(0, 1),
    });
    expect(await app.call('bulkEdit.writeAcl', { connectionId, acl, nodes: await readAclVersions() })).toMatchObject({
      written: 29,
      refused: [{ code: 'NoAuth' }],
    });
    expect(
      (await app.call('history.list', { profileId: null, path: null, below: false, from: 0, count: 1 })).operations,
    ).toMatchObject([{ nodes: 29 }]);
    await undoNewest();
  });

  test('deletes selected znodes in one transaction, and keeps one that changed after the preview', async () => {
    const target = { connectionId, path: '/big', jobId: 'delete' };
    const preview = async (): Promise<string> =>
      (await app.call('node.deletePreview', { ...target, only: ['g00/n007', 'g01/n007'], limit: 100 })).token;
    expect((await app.call('node.delete', { ...target, token: await preview() })).deleted).toBe(2);
    expect(await kazoo.run('result = zk.exists("/big/g00").pzxid == zk.exists("/big/g01").pzxid')).toBe(true);
    await undoNewest();
    const token = await preview();
    await kazoo.set('/big/g01/n007', 'host=db-7\n');
    expect(await app.call('node.delete', { ...target, token })).toMatchObject({
      deleted: 1,
      left: [{ path: '/big/g01/n007' }],
    });
    expect(app.getEvents('history.operation').at(-1)).toMatchObject({ kind: 'delete', nodes: 1 });
    await undoNewest();
  });

  test('writes a quota that the server enforces and zkCli reads, refuses nested quotas, and undoes a removal', async () => {
    const target = { connectionId, path: '/q/a' };
    const limits = { ...NO_LIMITS, bytes: 500, countHardLimit: 2 };
    const listQuotas = async () => (await app.call('quotas.list', { connectionId, path: '/' })).quotas;
    await app.call('quotas.write', { ...target, limits, shown: null });
    // Use zkCli, because kazoo 2.8 hangs on the QuotaExceeded error.
    expect(JSON.stringify(await runZkCliOnce(group.connectString, ['create', '/q/a/c']))).toMatch(
      /quota has exceeded/i,
    );
    expect(JSON.stringify(await runZkCliOnce(group.connectString, ['listquota', '/q/a']))).toMatch(
      /bytes=500.*countHardLimit=2/,
    );
    expect(await listQuotas()).toMatchObject([{ path: '/q/a', limits, used: { count: 2, bytes: 0 } }]);
    for (const path of ['/q', '/q/a/b'])
      expect(
        (await app.callExpectingFailure('quotas.write', { connectionId, path, limits, shown: null })).message,
      ).toContain('/q/a already has a quota');
    expect((await app.callExpectingFailure('quotas.write', { ...target, limits, shown: 1n })).code).toBe('BadVersion');
    await app.call('quotas.write', {
      ...target,
      limits: { ...limits, countHardLimit: 3 },
      shown: (await listQuotas())[0]!.mzxid,
    });
    await kazoo.create('/q/a/c');
    await app.call('quotas.write', { ...target, limits: NO_LIMITS, shown: (await listQuotas())[0]!.mzxid });
    expect(await kazoo.run('result = zk.get_children("/zookeeper/quota")')).toEqual([]);
    expect(await listQuotas()).toEqual([]);
    await undoNewest();
    expect(await listQuotas()).toMatchObject([{ limits: { countHardLimit: 3 }, used: { count: 3 } }]);
  });

  test('find prints its last match if the limit stops it during a later, slow value', async () => {
    await kazoo.create('/limit', 'needle');
    await kazoo.create('/limit/slow', 'nedl '.repeat(4_000));
    await kazoo.create('/limit/a', 'needle');
    const file = join(home, 'limit.jsonl');
    await runCli('export', group.connectString, '/limit', '-o', file);

    const found = await runCli('find', '--file', file, '/', '--regex', '[a-z]{6}|[a-z ]{900}\\d', '--limit', '2');
    expect([found.code, found.out]).toEqual([0, '/\n/a\n']);
  });

  test('find prints one path per line, and its exit code says whether it could read everything', async () => {
    const { connectString } = group;
    expect(
      await runCli('find', connectString, '/big', '--name', 'n00*', '--value', 'db-7', '--limit', '2', '--quiet'),
    ).toEqual({ code: 0, out: `${DB7_PATHS[0]}\n${DB7_PATHS[1]}\n`, err: '' });
    expect(
      JSON.parse((await runCli('find', connectString, '/app', 'value $.hosts[0] = db-7', '--json')).out),
    ).toMatchObject({ path: '/app/pool.json', stat: { dataLength: 19, ephemeralOwner: '0x0' } });
    expect(await runCli('find', connectString, '/closed', 'value x')).toMatchObject({
      code: 1,
      out: '',
      err: expect.stringContaining('/closed/secret'),
    });
    expect(await runCli('find', connectString, '/', 'size > lots')).toMatchObject({
      code: 2,
      err: expect.stringContaining('  size > lots\n         ^^^^'),
    });
  });

  test('find and grep match escaped text unless --no-unescape is given, and --where selects the same', async () => {
    const { connectString } = group;
    await kazoo.create('/escaped');
    await kazoo.create('/escaped/a', ORDINARY_VALUES['/config/orders/stored.properties']);
    await kazoo.create('/escaped/b', 'replica=db7:3306');
    await kazoo.create('/escaped/c', 'replica=db8\\:3306');
    const find = (...args: string[]) => runCli('find', connectString, '/escaped', ...args);
    const grep = (...args: string[]) => runCli('sh', connectString, 'grep', ...args, '/escaped', 'db7:3306', 'false');
    const deleteWhere = async (filter: string) => {
      await runCli('delete', connectString, '/escaped', '--where', filter, '--yes');
      return kazoo.run('result = sorted(zk.get_children("/escaped"))');
    };
    const stored = { code: 0, out: '/escaped/b\n', err: '' };
    const both = { code: 0, out: '/escaped/a\n/escaped/b\n', err: '' };

    expect(await find('value db7:3306')).toEqual(both);
    expect(await find('value db7:3306', '--unescape')).toEqual(both);
    expect(await find('value db7:3306', '--no-unescape')).toEqual(stored);
    expect((await find('not value db7:3306')).out).toBe('/escaped\n/escaped/c\n');
    expect(await grep()).toEqual(both);
    expect(await grep('--unescape')).toEqual(both);
    expect(await grep('--no-unescape')).toEqual(stored);

    expect(await deleteWhere('not value "db7:3306"')).toEqual(['a', 'b']);
    expect(await deleteWhere('value "db7\\:3306"')).toEqual(['b']);
  });

  test('find and du work on an export file as on a live ensemble', async () => {
    const file = join(home, 'app.jsonl');
    await runCli('export', group.connectString, '/app', '-o', file);
    expect((await runCli('find', '--file', file, '/', '--value', 'db-7')).out).toBe('/pool.json\n');
    expect(JSON.parse((await runCli('du', '--file', file, '--depth', '0', '--json')).out)).toMatchObject({
      path: '/',
      bytes: 900_019,
      nodes: 3,
    });
    expect(await runCli('du', group.connectString, '/app')).toMatchObject({
      code: 0,
      out: expect.stringMatching(/\/app\n.*\/app\/large\n/),
      err: expect.stringContaining('86% of jute.maxbuffer'),
    });
  });
});
