/**
 * Tests the data directory of an Apache server: reading it with CLI commands, restoring from it, and inspecting and
 * repairing it after damage.
 */

import { execFileSync } from 'node:child_process';
import { cp, mkdir, mkdtemp, readdir, readFile, rm, truncate, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { ZooKeeper } from '#core/client/api.ts';
import { createDataDirFileSystemWithIndexCache } from '#features/data-dir/node/app-data-dir-file-system.ts';
import { formatHexId } from '#core/model/zxid.ts';
import { startApacheStandalone } from '../../support/apache.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import type { ServerGroupHandle } from '../../support/server-group.ts';
import { toUtf8Bytes, connectTestClient, fromUtf8Bytes } from '../client/support.ts';
import { startInteropApp, pollUntilValueAvailable } from '../services/app.ts';
import { runCliCommand, type CliExitResult } from '../transfer/support.ts';

const IP_ACL = [{ perms: 31, id: { scheme: 'ip', id: '127.0.0.1' } }];
const jvm = ['-Dzookeeper.preAllocSize=64'];

describeWithPrerequisites(['java', 'zookeeper', 'kazoo'], "a server's data directory", () => {
  let group: ServerGroupHandle;
  let owner: ZooKeeper;
  let home = '';
  let dataCopy = '';
  let session = 0n;
  let lateNodeZxid = 0n;
  const run = (...argv: string[]): Promise<CliExitResult> => runCliCommand({ home, auth: null }, ...argv);
  const readValue = async (path: string, client = owner): Promise<string | null> =>
    fromUtf8Bytes((await client.getData(path)).data);

  beforeAll(async () => {
    [group, home] = await Promise.all([startApacheStandalone({ jvm }), mkdtemp(join(tmpdir(), 'zooscope-files-'))]);
    owner = await connectTestClient(group.connectString);
    const culprit = await connectTestClient(group.connectString);
    session = culprit.sessionId;
    for (const path of ['/app', '/app/db', '/app/old']) await owner.create(path, toUtf8Bytes('first'), { acl: IP_ACL });
    await culprit.setData('/app/db', toUtf8Bytes('wrong'), -1);
    await culprit.create('/app/junk', null);
    lateNodeZxid = (await owner.create('/app/old/late', toUtf8Bytes('late'))).stat.czxid;
    await culprit.delete('/app/old/late', -1);
    await owner.delete('/app/old', -1);
    await owner.setData('/app', toUtf8Bytes('newer'), -1);
    await culprit.close();
    dataCopy = join(home, 'data');
    await cp(group.servers[0]?.dataDir ?? '', dataCopy, { recursive: true });
    await mkdir(join(home, 'logs'));
    await writeFile(
      join(home, 'logs/zookeeper_audit.log'),
      `INFO audit: session=${formatHexId(session)}\tuser=10.0.0.9,marta\tip=10.0.0.9\toperation=delete\r\n`,
    );
  });
  afterAll(async () => {
    await owner.close();
    await group.stopAll();
    await rm(home, { recursive: true });
  });

  it('can replace a connect string in commands, also as an archive', async () => {
    execFileSync('tar', ['czf', 'a.tgz', 'data'], { cwd: home });
    execFileSync('python3', ['-m', 'zipfile', '-c', 'a.zip', 'data', 'logs'], { cwd: home });
    expect(
      (await run('find', join(home, 'a.tgz'), '/', '--value', 'late', '--at', formatHexId(lateNodeZxid))).out,
    ).toBe('/app/old/late\n');
    expect((await run('log', join(home, 'a.zip'), '--deletions')).out).toMatch(
      /\/app\/old\/late .* marta, 10\.0\.0\.9/,
    );
    expect((await run('log', dataCopy, '--deletions', '--path', '/app/old/late')).err).toContain(
      '1 setData in /app/db',
    );
    expect((await run('log', dataCopy, '--node', '/app/db')).err).toContain('belonged to marta, 10.0.0.9');
    expect(await run('diff', dataCopy, '/app', group.connectString, '/app')).toMatchObject({ code: 0 });
    expect((await run('move', dataCopy, '/app', group.connectString, '/b')).err).toContain('read-only');
    await truncate(join(home, 'a.tgz'), 400);
    expect((await run('inspect', join(home, 'a.tgz'))).err).toMatch(/^zooscope: .*a\.tgz: .*\n$/);
    expect((await readdir(join(home, 'indexes'))).filter((name) => name.startsWith('unpacked'))).toEqual([]);
  }, 120_000);

  it("lets the app and the CLI undo one session's changes and keep all others", async () => {
    await using app = startInteropApp(
      undefined,
      undefined,
      undefined,
      undefined,
      undefined,
      createDataDirFileSystemWithIndexCache(home),
    );
    owner = await connectTestClient(group.connectString);
    const targetId = await app.open(`${group.connectString}/app`);
    const { connectionId } = await app.call('connections.openFile', { file: dataCopy });
    const work = await app.call('dataDir.planRestore', {
      connectionId,
      targetId,
      request: { what: 'sessionChanges', sessionChanges: { session, path: '/', onlyDeletions: false } },
    });
    await app.call('connections.close', { connectionId });
    await app.call('jobs.write', { connectionId: targetId, work, previewId: null, nodesPerSecondMax: null });
    const { operationId } = await pollUntilValueAvailable('the job', () =>
      app.getEvents('jobs.changed').find(({ endedAtMs }) => endedAtMs !== null),
    );
    expect(await Promise.all(['/app', '/app/db', '/app/old', '/app/old/late'].map((path) => readValue(path)))).toEqual([
      'newer',
      'first',
      'first',
      'late',
    ]);
    expect((await owner.getACL('/app/old')).acl).toEqual(IP_ACL);
    expect((await owner.exists('/app/junk')).stat).toBeNull();
    const request = { connectionId: targetId, operationId: operationId ?? '', indexes: null };
    const undo = await app.call('history.undo', { ...request, conflicts: 'leave' });
    await pollUntilValueAvailable('the undo', async () =>
      (await app.call('jobs.list', {})).some((job) => job.jobId === undo.jobId && job.endedAtMs !== null),
    );
    expect(await readValue('/app/db')).toBe('wrong');
    expect((await owner.exists('/app/junk')).stat).not.toBeNull();
    expect((await owner.exists('/app/old')).stat).toBeNull();
    await run(
      'copy',
      dataCopy,
      '/',
      group.connectString,
      '/',
      '--undo-session',
      formatHexId(session),
      '--policy',
      'overwrite',
      '--remove-extra',
    );
    expect([await readValue('/app'), await readValue('/app/db'), (await owner.exists('/app/junk')).stat]).toEqual([
      'newer',
      'first',
      null,
    ]);
  });

  it("undoes a session's narrowing of an ACL, which a plain copy refuses", async () => {
    owner = await connectTestClient(group.connectString);
    const culprit = await connectTestClient(group.connectString);
    const narrowing = formatHexId(culprit.sessionId);
    const { stat } = await owner.create('/narrowed', null);
    const { acl } = await owner.getACL('/narrowed');
    await culprit.setACL('/narrowed', IP_ACL, -1);
    await culprit.close();
    const copy = join(home, 'narrowed');
    await cp(group.servers[0]?.dataDir ?? '', copy, { recursive: true });
    const command = ['copy', copy, '/narrowed', group.connectString, '/narrowed', '--policy', 'overwrite'];

    expect((await run(...command, '--at', formatHexId(stat.czxid))).code).toBe(2);
    expect((await run(...command, '--undo-session', narrowing)).code).toBe(0);
    expect((await owner.getACL('/narrowed')).acl).toEqual(acl);
  });

  const DAMAGE_CASES: readonly (readonly [string, boolean, string, (folder: string, log: Buffer) => Promise<void>])[] =
    [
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
      ['half a log header', false, 'newer', (folder) => writeFile(join(folder, 'log.ff'), 'ZKLG')],
    ];

  it.each(process.env['ZOOSCOPE_DAMAGES'] === 'all' ? DAMAGE_CASES : DAMAGE_CASES.slice(0, 1))(
    "with %s gets the same verdict as from Apache's server, and can be repaired",
    async (name, starts, value, damage) => {
      const dataDir = join(home, name);
      const repaired = join(home, `${name}, repaired`);
      await cp(dataCopy, dataDir, { recursive: true });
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
      const repairedServer = await startApacheStandalone({ dataDir: repaired, jvm });
      const client = await connectTestClient(repairedServer.connectString);
      expect(await readValue('/app', client).finally(() => client.close().then(() => repairedServer.stopAll()))).toBe(
        value,
      );
    },
    180_000,
  );
});
