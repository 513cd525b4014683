/** The files of an Apache server: read by commands, put back into it, and damaged, judged and repaired. */

import { execFileSync } from 'node:child_process';
import { cp, mkdir, mkdtemp, readdir, readFile, rm, truncate, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { ZooKeeper } from '../../src/core/client/api.ts';
import { appDataDisk } from '../../src/features/data-dir/node/app-data-disk.ts';
import { formatId } from '../../src/core/model/zxid.ts';
import { startApacheStandalone } from '../support/apache.ts';
import { describeWith } from '../support/requirements.ts';
import type { ServersHandle } from '../support/server-group.ts';
import { bytes, readyClient, text } from './client-support.ts';
import { startApp, until } from './services-app.ts';
import { cli, type Ended } from './transfer-support.ts';

const GUARDED = [{ perms: 31, id: { scheme: 'ip', id: '127.0.0.1' } }];
const jvm = ['-Dzookeeper.preAllocSize=64'];

describeWith(['java', 'zookeeper', 'kazoo'], "a server's files", () => {
  let group: ServersHandle;
  let owner: ZooKeeper;
  let home = '';
  let data = '';
  let session = 0n;
  let before = 0n;
  const run = (...argv: string[]): Promise<Ended> => cli({ home, auth: null }, ...argv);
  const valueOf = async (path: string, client = owner): Promise<string | null> =>
    text((await client.getData(path)).data);

  beforeAll(async () => {
    [group, home] = await Promise.all([startApacheStandalone({ jvm }), mkdtemp(join(tmpdir(), 'zooscope-files-'))]);
    owner = await readyClient(group.connectString);
    const culprit = await readyClient(group.connectString);
    session = culprit.sessionId;
    for (const path of ['/app', '/app/db', '/app/old']) await owner.create(path, bytes('first'), { acl: GUARDED });
    await culprit.setData('/app/db', bytes('wrong'), -1);
    await culprit.create('/app/junk', null);
    before = (await owner.create('/app/old/late', bytes('late'))).stat.czxid;
    await culprit.delete('/app/old/late', -1);
    await owner.delete('/app/old', -1);
    await owner.setData('/app', bytes('newer'), -1);
    await culprit.close();
    data = join(home, 'data');
    await cp(group.servers[0]?.dataDir ?? '', data, { recursive: true });
    await mkdir(join(home, 'logs'));
    await writeFile(
      join(home, 'logs/zookeeper_audit.log'),
      `INFO audit: session=${formatId(session)}\tuser=10.0.0.9,marta\tip=10.0.0.9\toperation=delete\r\n`,
    );
  });
  afterAll(async () => {
    await owner.close();
    await group.stopAll();
    await rm(home, { recursive: true });
  });

  it('stand for a connect string, also packed', async () => {
    execFileSync('tar', ['czf', 'a.tgz', 'data'], { cwd: home });
    execFileSync('python3', ['-m', 'zipfile', '-c', 'a.zip', 'data', 'logs'], { cwd: home });
    expect((await run('find', join(home, 'a.tgz'), '/', '--value', 'late', '--at', formatId(before))).out).toBe(
      '/app/old/late\n',
    );
    expect((await run('log', join(home, 'a.zip'), '--deletions')).out).toMatch(
      /\/app\/old\/late .* marta, 10\.0\.0\.9/,
    );
    expect((await run('log', data, '--deletions', '--path', '/app/old/late')).err).toContain(
      '1 setData at or below /app/db',
    );
    expect((await run('log', data, '--node', '/app/db')).err).toContain('was marta, 10.0.0.9');
    expect(await run('diff', data, '/app', group.connectString, '/app')).toMatchObject({ code: 0 });
    expect((await run('move', data, '/app', group.connectString, '/b')).err).toContain('only read');
    await truncate(join(home, 'a.tgz'), 400);
    expect((await run('inspect', join(home, 'a.tgz'))).err).toMatch(/^zooscope: .*a\.tgz: .*\n$/);
    expect((await readdir(join(home, 'indexes'))).filter((name) => name.startsWith('unpacked'))).toEqual([]);
  }, 120_000);

  it('undo what one session did, and leave what others did', async () => {
    await using app = startApp(undefined, undefined, undefined, undefined, undefined, appDataDisk(home));
    owner = await readyClient(group.connectString);
    const targetId = await app.open(`${group.connectString}/app`);
    const { connectionId } = await app.call('connections.openFile', { file: data });
    const work = await app.call('dataDir.planPutBack', {
      connectionId,
      targetId,
      wish: { what: 'deeds', deeds: { session, path: '/', onlyDeletions: false } },
    });
    await app.call('connections.close', { connectionId });
    await app.call('jobs.write', { connectionId: targetId, work, previewId: null, nodesPerSecondMax: null });
    const { operationId } = await until('the job', () =>
      app.told('jobs.changed').find(({ endedAtMs }) => endedAtMs !== null),
    );
    expect(await Promise.all(['/app', '/app/db', '/app/old', '/app/old/late'].map((path) => valueOf(path)))).toEqual([
      'newer',
      'first',
      'first',
      'late',
    ]);
    expect((await owner.getACL('/app/old')).acl).toEqual(GUARDED);
    expect((await owner.exists('/app/junk')).stat).toBeNull();
    const request = { connectionId: targetId, operationId: operationId ?? '', indexes: null };
    const undo = await app.call('history.undo', { ...request, conflicts: 'leave' });
    await until('the undo', async () =>
      (await app.call('jobs.list', {})).some((job) => job.jobId === undo.jobId && job.endedAtMs !== null),
    );
    expect(await valueOf('/app/db')).toBe('wrong');
    expect((await owner.exists('/app/junk')).stat).not.toBeNull();
    expect((await owner.exists('/app/old')).stat).toBeNull();
    await run(
      'copy',
      data,
      '/',
      group.connectString,
      '/',
      '--undo-session',
      formatId(session),
      '--policy',
      'overwrite',
      '--remove-extra',
    );
    expect([await valueOf('/app'), await valueOf('/app/db'), (await owner.exists('/app/junk')).stat]).toEqual([
      'newer',
      'first',
      null,
    ]);
  });

  const DAMAGES: readonly (readonly [string, boolean, string, (folder: string, log: Buffer) => Promise<void>])[] = [
    [
      'a wrong checksum',
      false,
      'first',
      (folder, log) => writeFile(join(folder, 'log.1'), log.fill(1, log.indexOf('newer'), log.indexOf('newer') + 1)),
    ],
    [
      'half a transaction',
      true,
      'first',
      (folder, log) => writeFile(join(folder, 'log.1'), log.fill(0, log.indexOf('newer'))),
    ],
    ['no snapshot', false, 'newer', (folder) => rm(join(folder, 'snapshot.0'))],
    ['an unfinished snapshot', true, 'newer', (folder) => writeFile(join(folder, 'snapshot.5'), 'ZKSN and no more')],
    ['a log without a header', false, 'newer', (folder) => writeFile(join(folder, 'log.ff'), '')],
  ];

  it.each(process.env['ZOOSCOPE_DAMAGES'] === 'all' ? DAMAGES : DAMAGES.slice(0, 1))(
    'with %s are judged as Apache does, and repaired',
    async (name, starts, value, damage) => {
      const dataDir = join(home, name);
      const repaired = join(home, `${name}, repaired`);
      await cp(data, dataDir, { recursive: true });
      await damage(join(dataDir, 'version-2'), await readFile(join(dataDir, 'version-2/log.1')));
      expect(JSON.parse((await run('inspect', dataDir, '--json', '--repair-to', repaired)).out)).toMatchObject({
        starts,
      });
      expect(
        await startApacheStandalone({ dataDir, jvm }).then(
          (started) => started.stopAll().then(() => true),
          () => false,
        ),
      ).toBe(starts);
      const mended = await startApacheStandalone({ dataDir: repaired, jvm });
      const client = await readyClient(mended.connectString);
      expect(await valueOf('/app', client).finally(() => client.close().then(() => mended.stopAll()))).toBe(value);
    },
    180_000,
  );
});
