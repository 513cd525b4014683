/** Tests `delete --where` and `--keep-counters` on Apache's server. The soak test covers other releases. */

import { join } from 'node:path';
import { expect, test } from 'vitest';
import { CreateMode } from '#core/model/create-mode.ts';
import { getSequenceCounter } from '#core/model/sequence-counters.ts';
import { startApacheStandalone } from '../../support/apache.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import { toUtf8Bytes } from '../client/support.ts';
import { createSequential, createWithCounter, defineCleanupTests, useCleanupFixture } from './cleanup-suite.ts';
import { getTransferTestJvmOptions, NO_FSYNC_CONFIG, runCliCommand } from './support.ts';

describeWithPrerequisites(['java', 'zookeeper', 'kazoo'], 'filtered deletion and sequence counters', () => {
  const jvm = [...getTransferTestJvmOptions(), '-Dzookeeper.enforceQuota=true'];
  const fixture = useCleanupFixture(() => startApacheStandalone({ jvm, config: NO_FSYNC_CONFIG }));
  const run = (...args: string[]) => runCliCommand(fixture.options, ...args);
  const readCounter = async (path: string): Promise<number> => {
    const { stat } = await fixture.client.exists(path);
    return stat === null ? -1 : getSequenceCounter(stat);
  };
  defineCleanupTests(fixture);

  test('a data directory keeps the counters of TTL, container and read-only parents', async () => {
    const { client, hosts } = fixture;
    await client.create('/kinds', null);
    await client.create('/kinds/ttl', null, { mode: CreateMode.PERSISTENT_WITH_TTL, ttlMs: 3_600_000n });
    await client.create('/kinds/container', null, { mode: CreateMode.CONTAINER });
    await client.create('/kinds/frozen', null);
    const names = ['ttl', 'container', 'frozen'];
    for (const name of names) {
      for (let index = 0; index < 3; index++) await createSequential(client, `/kinds/${name}`);
      await client.delete(`/kinds/${name}/n-0000000000`, 0);
    }
    const readOnly = [{ perms: 1, id: { scheme: 'world', id: 'anyone' } }];
    await client.setACL('/kinds/frozen', readOnly, 0);
    const { dataDir } = fixture.servers.server(1);
    const copied = await run('copy', join(dataDir, 'version-2'), '/kinds', hosts, '/kinds-copy', '--keep-counters');
    expect(copied).toMatchObject({ code: 0 });
    expect(await Promise.all(names.map((name) => readCounter(`/kinds-copy/${name}`)))).toEqual([3, 3, 3]);
    expect((await client.getACL('/kinds-copy/frozen')).acl).toEqual(readOnly);
  });

  test('a hard quota needs room for only one child, and a full one is reported', async () => {
    const { client, hosts } = fixture;
    await createWithCounter(client, '/counted', 3);
    for (const limit of [1, 2]) {
      await client.create(`/limit${limit}`, null);
      const quota = `/zookeeper/quota/limit${limit}`;
      await client.create(quota, null);
      await client.create(
        `${quota}/zookeeper_limits`,
        toUtf8Bytes(`count=-1,bytes=-1=;byteHardLimit=-1;countHardLimit=${limit}`),
      );
      await client.create(`${quota}/zookeeper_stats`, toUtf8Bytes('count=0,bytes=0'));
    }
    const full = await run('copy', hosts, '/counted', hosts, '/limit1', '--keep-counters');
    expect([full.code, full.out]).toEqual([1, expect.stringContaining('QuotaExceeded')]);
    expect((await run('copy', hosts, '/counted', hosts, '/limit2', '--keep-counters')).code).toBe(0);
    expect([await readCounter('/limit1'), await readCounter('/limit2')]).toEqual([0, 3]);
  });

  test('a move has one line of caveats, which names a counter that a quota or the user has reset', async () => {
    const { client, hosts } = fixture;
    const quota = '/zookeeper/quota/full';
    await client.create(quota, null);
    await client.create(
      `${quota}/zookeeper_limits`,
      toUtf8Bytes('count=-1,bytes=-1=;byteHardLimit=-1;countHardLimit=1'),
    );
    await client.create(`${quota}/zookeeper_stats`, toUtf8Bytes('count=0,bytes=0'));
    const cases = [
      ['/kept', [], 40, /^zooscope: container and TTL .*\n$/],
      ['/reset', ['--no-keep-counters'], 0, /^zooscope: warning: .*\/reset \(source 40, target 0\).* TTL .*\n$/],
      ['/full', [], 0, /^zooscope: warning: .*\/full \(source 40, target 0\).*quotas.* TTL .*\n$/],
    ] as const;
    for (const [target, flags, counter, caveats] of cases) {
      await createWithCounter(client, '/queue', 40);
      const archive = join(fixture.options.home, `${target}.jsonl`);
      const { code, err } = await run('move', hosts, '/queue', hosts, target, '--archive', archive, ...flags);
      expect([code, err]).toEqual([0, expect.stringMatching(caveats)]);
      expect([await readCounter('/queue'), await readCounter(target)]).toEqual([-1, counter]);
    }
  });
});
