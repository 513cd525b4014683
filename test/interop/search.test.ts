/** Search, space, changes to many and quotas on an Apache server, with kazoo and zkCli as witnesses. */

import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { zooscope } from '../e2e/hosts-support.ts';
import { startApacheStandalone } from '../support/apache.ts';
import { startKazoo, type KazooClient } from '../support/kazoo.ts';
import { removeTemporaryDirectory, temporaryDirectory } from '../support/process-guard.ts';
import { describeWith } from '../support/requirements.ts';
import type { ServersHandle } from '../support/server-group.ts';
import { startApp, until, type RealApp } from './services-app.ts';
import { runCliOnce } from './zkcli.ts';

const TREE = `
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
const SEVENS = Array.from({ length: 30 }, (_, group) => `/big/g${String(group).padStart(2, '0')}/n007`);
const NO_LIMITS = { count: null, bytes: null, countHardLimit: null, byteHardLimit: null };

describeWith(['java', 'zookeeper', 'kazoo'], 'finding and changing many on a real server', () => {
  let group: ServersHandle;
  let app: RealApp;
  let kazoo: KazooClient;
  let connectionId = '';
  let home = '';

  beforeAll(async () => {
    group = await startApacheStandalone({ config: { enforceQuota: 'true' } });
    app = startApp();
    kazoo = await startKazoo(group.connectString);
    home = temporaryDirectory('search');
    connectionId = await app.open(group.connectString);
    await kazoo.run(TREE);
  });
  afterAll(async () => {
    await kazoo?.close();
    await app?.close();
    await group?.stopAll();
    removeTemporaryDirectory(home);
  });

  const asked = (filter: string, nodesPerSecondMax: number | null = null) => ({
    connectionId,
    walkId: filter,
    filter,
    zoneMinutes: 0,
    nodesPerSecondMax,
  });
  const eventsOf = (walkId: string) => app.told('search.progress').filter((event) => event.walkId === walkId);
  const search = async (filter: string) => ({
    ...(await app.call('search.run', asked(filter))),
    paths: eventsOf(filter).flatMap(({ hits }) => hits.map(({ path }) => path)),
  });
  const measure = (path: string, sample: boolean) =>
    app.call('search.measure', { connectionId, walkId: 'space', nodesPerSecondMax: null, path, sample });
  async function cli(...argv: string[]): Promise<{ code: number | string; out: string; err: string }> {
    const run = zooscope(home, argv);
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
    await until('undone', () =>
      app
        .told('history.operation')
        .some(({ operationId, state }) => operationId === newest!.operationId && state === 'undone'),
    );
  }

  test('values are found, and what may not be read is named', async () => {
    expect(await search('value db-7')).toMatchObject({
      paths: ['/app/pool.json', ...SEVENS],
      unreadablePaths: ['/closed/secret'],
    });
  });

  test('nothing is read that the filter has decided', async () => {
    expect(await search('below /big/g01 name n00? value db-7')).toMatchObject({ nodes: 401, values: 10, found: 1 });
    expect(await search('not below /big size > 512 kB')).toMatchObject({ nodes: 10, values: 0, paths: ['/app/large'] });
  });

  test('owners by machine, and ACLs; what no server tells is refused', async () => {
    expect((await search('below /app owner 127.0.0.1')).paths).toEqual(['/app/live']);
    expect((await search('below /q acl world can write')).paths).toEqual(['/q', '/q/a', '/q/a/b']);
    expect((await app.fail('search.run', asked('kind container'))).code).toBe('KindsUnknown');
    expect((await app.fail('search.run', asked('below /nowhere'))).code).toBe('NoNode');
  });

  test('it stands still while paused, goes on at another pace, and tells no more hits than the window keeps', async () => {
    const walkId = 'below /big';
    const running = app.call('search.run', asked(walkId, 100));
    await until('a first hit', () => eventsOf(walkId).some(({ hits }) => hits.length > 0));
    await app.call('search.steer', { walkId, paused: true, nodesPerSecondMax: null });
    await delay(700);
    expect(eventsOf(walkId).at(-1)?.counts.nodes).toBeLessThan(1_000);
    await app.call('search.steer', { walkId, paused: false, nodesPerSecondMax: null });
    expect([(await running).found, eventsOf(walkId).flatMap(({ hits }) => hits).length]).toEqual([12_031, 10_000]);
  });

  test('it ends with its connection', async () => {
    const own = await app.open(group.connectString, { name: 'other' });
    const running = app.fail('search.run', { ...asked('slow', 10), connectionId: own });
    await until('under way', () => eventsOf('slow').some(({ counts }) => counts.nodes > 0));
    await app.call('connections.close', { connectionId: own });
    expect((await running).kind).toBe('cancelled');
  });

  test('space is counted, and a sample of a tenth says the same of an even tree', async () => {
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

  test('an ACL for many is not written over a change of somebody else, and is undone as one', async () => {
    const acl = [{ perms: 17, id: { scheme: 'world', id: 'anyone' } }];
    const shown = async () =>
      (await app.call('bulkEdit.read', { connectionId, paths: SEVENS, part: 'acl' })).nodes.flatMap((node) =>
        node.kind === 'acl' ? [{ path: node.path, aversion: node.stat.aversion, czxid: node.stat.czxid }] : [],
      );
    const perms = (): Promise<unknown> =>
      kazoo.run('result = list({zk.get_acls(path)[0][0].perms for path in args})', SEVENS);
    const nodes = await shown();
    await kazoo.setAcl(SEVENS[3]!, (await kazoo.getAcl(SEVENS[3]!)).acl);
    expect(await app.call('bulkEdit.writeAcl', { connectionId, acl, nodes })).toMatchObject({
      written: 0,
      changed: [SEVENS[3]],
    });
    expect(await app.call('bulkEdit.writeAcl', { connectionId, acl, nodes: await shown() })).toMatchObject({
      written: 30,
      refused: [],
    });
    expect(await perms()).toEqual([17]);
    await undoNewest();
    expect(await perms()).toEqual([31]);
    await app.call('bulkEdit.writeAcl', {
      connectionId,
      acl: [{ ...acl[0]!, perms: 15 }],
      nodes: (await shown()).slice(0, 1),
    });
    expect(await app.call('bulkEdit.writeAcl', { connectionId, acl, nodes: await shown() })).toMatchObject({
      written: 29,
      refused: [{ code: 'NoAuth' }],
    });
    expect(
      (await app.call('history.list', { profileId: null, path: null, below: false, from: 0, count: 1 })).operations,
    ).toMatchObject([{ nodes: 29 }]);
    await undoNewest();
  });

  test('chosen nodes are deleted in one transaction; one that was changed since stays', async () => {
    const at = { connectionId, path: '/big', jobId: 'delete' };
    const preview = async (): Promise<string> =>
      (await app.call('node.deletePreview', { ...at, only: ['g00/n007', 'g01/n007'], limit: 100 })).token;
    expect((await app.call('node.delete', { ...at, token: await preview() })).deleted).toBe(2);
    expect(await kazoo.run('result = zk.exists("/big/g00").pzxid == zk.exists("/big/g01").pzxid')).toBe(true);
    await undoNewest();
    const token = await preview();
    await kazoo.set('/big/g01/n007', 'host=db-7\n');
    expect(await app.call('node.delete', { ...at, token })).toMatchObject({
      deleted: 1,
      left: [{ path: '/big/g01/n007' }],
    });
    expect(app.told('history.operation').at(-1)).toMatchObject({ kind: 'delete', nodes: 1 });
    await undoNewest();
  });

  test('a quota is enforced by the server and read by zkCli; none lies within another; its removal is undone', async () => {
    const at = { connectionId, path: '/q/a' };
    const limits = { ...NO_LIMITS, bytes: 500, countHardLimit: 2 };
    const quotas = async () => (await app.call('quotas.list', { connectionId, path: '/' })).quotas;
    await app.call('quotas.write', { ...at, limits, shown: null });
    // Not by kazoo 2.8, which hangs on this answer.
    expect(JSON.stringify(await runCliOnce(group.connectString, ['create', '/q/a/c']))).toMatch(/quota has exceeded/i);
    expect(JSON.stringify(await runCliOnce(group.connectString, ['listquota', '/q/a']))).toMatch(
      /bytes=500.*countHardLimit=2/,
    );
    expect(await quotas()).toMatchObject([{ path: '/q/a', limits, used: { count: 2, bytes: 0 } }]);
    for (const path of ['/q', '/q/a/b'])
      expect((await app.fail('quotas.write', { connectionId, path, limits, shown: null })).message).toContain(
        '/q/a has a quota',
      );
    expect((await app.fail('quotas.write', { ...at, limits, shown: 1n })).code).toBe('BadVersion');
    await app.call('quotas.write', {
      ...at,
      limits: { ...limits, countHardLimit: 3 },
      shown: (await quotas())[0]!.mzxid,
    });
    await kazoo.create('/q/a/c');
    await app.call('quotas.write', { ...at, limits: NO_LIMITS, shown: (await quotas())[0]!.mzxid });
    expect(await kazoo.run('result = zk.get_children("/zookeeper/quota")')).toEqual([]);
    expect(await quotas()).toEqual([]);
    await undoNewest();
    expect(await quotas()).toMatchObject([{ limits: { countHardLimit: 3 }, used: { count: 3 } }]);
  });

  test('find prints a path a line, and says by its exit code whether it saw all', async () => {
    const { connectString } = group;
    expect(
      await cli('find', connectString, '/big', '--name', 'n00*', '--value', 'db-7', '--limit', '2', '--quiet'),
    ).toEqual({ code: 0, out: `${SEVENS[0]}\n${SEVENS[1]}\n`, err: '' });
    expect(
      JSON.parse((await cli('find', connectString, '/app', 'value $.hosts[0] = db-7', '--json')).out),
    ).toMatchObject({ path: '/app/pool.json', stat: { dataLength: 19, ephemeralOwner: '0x0' } });
    expect(await cli('find', connectString, '/closed', 'value x')).toMatchObject({
      code: 1,
      out: '',
      err: expect.stringContaining('/closed/secret'),
    });
    expect(await cli('find', connectString, '/', 'size > lots')).toMatchObject({
      code: 2,
      err: expect.stringContaining('  size > lots\n         ^^^^'),
    });
  });

  test('find and du go through an export as through its ensemble', async () => {
    const file = join(home, 'app.jsonl');
    await cli('export', group.connectString, '/app', '-o', file);
    expect((await cli('find', '--file', file, '/', '--value', 'db-7')).out).toBe('/pool.json\n');
    expect(JSON.parse((await cli('du', '--file', file, '--depth', '0', '--json')).out)).toMatchObject({
      path: '/',
      bytes: 900_019,
      nodes: 3,
    });
    expect(await cli('du', group.connectString, '/app')).toMatchObject({
      code: 0,
      out: expect.stringMatching(/\/app\n.*\/app\/large\n/),
      err: expect.stringContaining('86% of jute.maxbuffer'),
    });
  });
});
