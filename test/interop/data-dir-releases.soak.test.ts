/** Data directories that real Apache servers wrote: they open, and the advice of `inspect` gets a server started again. */

import { mkdirSync, readdirSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { CreateMode } from '../../src/core/model/create-mode.ts';
import { inspectFiles } from '../../src/features/data-dir/core/inspect.ts';
import { newestTree } from '../../src/features/data-dir/core/moments.ts';
import { PastSessions } from '../../src/features/data-dir/service/past-sessions.ts';
import type { RememberedSessions } from '../../src/features/sessions/service/remembered.ts';
import { startApacheRelease } from '../support/apache-maven.ts';
import { apacheLauncher, startApacheStandalone } from '../support/apache.ts';
import { openDataDir, summariseVerdict, watch } from '../support/inspect-data-dir.ts';
import { removeTemporaryDirectory, temporaryDirectory } from '../support/process-guard.ts';
import { describeWith } from '../support/requirements.ts';
import { startServers } from '../support/server-group.ts';
import { bytes, readyClient, text } from './client-support.ts';

const jvm = ['-Dzookeeper.preAllocSize=64'];

function createHome(): string {
  const home = temporaryDirectory('releases-');
  onTestFinished(() => removeTemporaryDirectory(home));
  return home;
}

const inspect = async (home: string, path: string) => inspectFiles(await openDataDir(home, path), watch);

describeWith(['java', 'zookeeper'], 'a data directory of Apache', () => {
  test.each(['3.4.14', '3.9.7', '3.10.0'])('%s opens, and its ordinary server log names a client', async (release) => {
    const home = createHome();
    await using group = await startApacheRelease(release, { jvm: [...jvm, '-Dzookeeper.snapCount=20'] });
    const server = group.server(1);
    const client = await readyClient(group.connectString);
    const { sessionId } = client;
    await client.addAuth('digest', bytes('ann:secret'));
    await client.create('/app', null);
    for (let index = 0; index < 50; index++) await client.create(`/app/${index}`, bytes(release));
    await client.create('/app/live', null, { mode: CreateMode.EPHEMERAL });
    await client.multi([{ type: 2, request: { path: '/app/0', version: -1 } }]);
    await client.close();
    await server.stop();
    writeFileSync(join(server.dataDir, 'zookeeper.log'), server.log());

    const dir = await openDataDir(home, server.dataDir);
    const { tree, precision } = await newestTree(dir, watch);
    expect([precision, tree.children('/app')?.length, text(tree.node('/app/49')?.data ?? null)]).toEqual([
      'exact',
      49,
      release,
    ]);
    expect([dir.logs.length > 1, dir.skipped]).toEqual([true, []]);
    expect(summariseVerdict(await inspectFiles(dir, watch))).toBe('starts confirmed');
    const identity = await new PastSessions(dir, {} as RememberedSessions).identify(sessionId, watch);
    expect(identity.address).toMatch(/^127\.0\.0\.1:\d+$/);
  });

  test('with a closeSession of 2.4 MB starts only with the jute.maxbuffer that inspect names', async () => {
    const home = createHome();
    const dataDir = join(home, 'data');
    await using group = await startApacheStandalone({ dataDir, jvm });
    const client = await readyClient(group.connectString);
    for (let index = 0; index < 24; index++)
      await client.create(`/${index}`.padEnd(100_000, 'e'), null, { mode: CreateMode.EPHEMERAL });
    await client.close();
    await group.server(1).stop();

    const inspection = await inspect(home, dataDir);
    expect(summariseVerdict(inspection)).toBe('fails inferred tooLarge > repairedCopy');
    await expect(group.server(1).start()).rejects.toThrow();
    expect(group.server(1).log()).toContain(`Unreasonable length = ${inspection.problems[0]?.bytes}`);
    await using raised = await startApacheStandalone({
      dataDir,
      jvm: [`-Djute.maxbuffer=${inspection.problems[0]?.bytes}`],
    });
    expect(await raised.server(1).mode()).toBe('standalone');
  });

  test('with a separate dataLogDir is copied from the leader once both version-2 folders are moved away', async () => {
    const home = createHome();
    const dataLogDir = join(home, 'logs');
    mkdirSync(dataLogDir);
    const member = { kind: 'apache', launcher: apacheLauncher } as const;
    const members = [{ ...member, config: { dataLogDir } }, member, member];
    await using group = await startServers({ name: 'resync', quorum: true, members, jvm });
    const server = group.server(1);
    const writer = await readyClient(server.connectString);
    await writer.create('/app', bytes('kept'));
    await writer.close();
    await server.stop();
    const [log = ''] = readdirSync(join(dataLogDir, 'version-2'));
    writeFileSync(join(dataLogDir, 'version-2', log), 'this is no transaction log');
    expect((await inspect(home, server.configFile)).remedies).toContain('resync');

    for (const folder of [server.dataDir, dataLogDir])
      renameSync(join(folder, 'version-2'), join(folder, 'moved-away'));
    await server.start();
    const reader = await readyClient(server.connectString);
    expect(text((await reader.getData('/app').finally(() => reader.close())).data)).toBe('kept');
  });
});
