/** Tests what a search by name and `ls -R` cost Apache servers that are large or short of memory. */

import { afterAll, expect, test } from 'vitest';
import { connect } from '#hosts/library/client.ts';
import { spawnCli } from '../../e2e/cli-process.ts';
import { startFaultProxy } from '../../support/fault-proxy.ts';
import { FATAL_LIST, startFragileEnsemble } from '../../support/fragile-ensemble.ts';
import { listDubboPaths } from '../../support/mixed-tree.ts';
import { createTemporaryDirectory, removeTemporaryDirectory } from '../../support/process-guard.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import { EMPTY_TIGHT_TREE, TIGHT_PATHS } from '../../support/tight-rig-tree.ts';
import { TrafficMeter } from '../../support/traffic-meter.ts';
import { listTreePaths } from '../../sim/distant/server.ts';

type Ensemble = Awaited<ReturnType<typeof startFragileEnsemble>>;

const TIMEOUT_MS = 300_000;
const home = createTemporaryDirectory();
afterAll(() => removeTemporaryDirectory(home));

/** Runs a command against the first server, whose address replaces `SERVER`. */
async function run({ group }: Ensemble, ...args: string[]) {
  const meter = new TrafficMeter();
  await using proxy = await startFaultProxy({ port: group.server(1).clientPort }, { meter });
  using traffic = meter.record();
  const cli = spawnCli(
    home,
    args.map((arg) => arg.replace('SERVER', proxy.connectString)),
  );
  const code = await cli.ended;
  return { code, out: cli.out(), err: cli.err(), exchanges: traffic.exchanges };
}

async function expectNoDeath(ensemble: Ensemble): Promise<void> {
  const client = await connect(ensemble.group.connectString);
  await client.sync('/').finally(() => client.close());
  expect(ensemble.countOutOfMemoryErrors()).toBe(0);
}

describeWithPrerequisites(['java', 'zookeeper'], 'a walk that needs only names', () => {
  test(
    'gets no reply above 256 KiB in a Dubbo tree, and a nearly full server survives',
    async () => {
      const paths = [
        ...listDubboPaths('/dubbo', { services: 20 }),
        ...listDubboPaths('/after-unused', { unusedServices: 150, services: 18 }),
      ];
      const tree = { ...EMPTY_TIGHT_TREE, paths, largeValues: 45, heapMegabytes: 64 };
      await using ensemble = await startFragileEnsemble({ tree, voters: 1 });

      for (const root of ['/dubbo', '/dubbo', '/after-unused', '/after-unused']) {
        const { code, err, exchanges } = await run(ensemble, 'find', 'SERVER', root, '--name', 'absent');
        expect(code, err).toBe(0);
        expect(err).toContain(`no matches in ${root === '/dubbo' ? '1,701' : '2,281'} znodes`);
        expect(Math.max(...exchanges.map(({ replyBytes }) => replyBytes))).toBeLessThan(256 * 1024);
      }
      await expectNoDeath(ensemble);
    },
    TIMEOUT_MS,
  );

  test(
    'stops at its limit without a later list that would end the server',
    async () => {
      // The one parent among the children of /app is hard to find, so the search looks for parents elsewhere.
      const paths = [...listTreePaths('/app', [1_900]), ...listTreePaths('/app/n950', [1_900]), '/app/n900/wanted'];
      await using ensemble = await startFragileEnsemble({ tree: { ...FATAL_LIST, paths }, voters: 1 });

      for (const args of [
        ['find', 'SERVER', '/', '--name', 'wanted', '--limit', '1'],
        ['sh', 'SERVER', '-c', 'find / --name wanted --limit 1'],
      ]) {
        const { code, out, err, exchanges } = await run(ensemble, ...args);
        expect({ code, out }, err).toEqual({ code: 0, out: '/app/n900/wanted\n' });
        const lists = exchanges.filter(({ operation }) => operation !== 'exists');
        expect(lists.flatMap(({ paths }) => paths)).not.toContain(TIGHT_PATHS.locks);
      }
      await expectNoDeath(ensemble);
    },
    TIMEOUT_MS,
  );

  test(
    'counts a subtree below a chroot only if it is a large part of the server',
    async () => {
      const paths = [...listTreePaths('/small', [30, 40]), ...listTreePaths('/large', [100, 50])];
      const tree = { ...EMPTY_TIGHT_TREE, paths, leakedLocks: 100_000 };
      await using ensemble = await startFragileEnsemble({ tree, voters: 1 });

      for (const { chroot, znodes, counts } of [
        { chroot: '/small', znodes: 1_231, counts: 0 },
        { chroot: '/large', znodes: 5_101, counts: 1 },
      ]) {
        const { code, out, err, exchanges } = await run(ensemble, 'sh', `SERVER${chroot}`, '-c', 'ls -R /');
        expect(code, err).toBe(0);
        expect(out.trim().split('\n')).toHaveLength(znodes);
        expect(exchanges.filter(({ operation }) => operation === 'getAllChildrenNumber')).toHaveLength(counts);
      }
    },
    TIMEOUT_MS,
  );
});
