/** Tests `zooscope ensemble --engine apache`, and switching the engine on the same directory. */

import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { openEnsembleDirectory } from '#features/local-ensemble/node/directory.ts';
import { readLocalServerConfig } from '#features/local-ensemble/node/read-config.ts';
import { getApacheHome } from '../../support/apache-home.ts';
import { pickFreePorts } from '../../support/ports.ts';
import { createTemporaryDirectory } from '../../support/process-guard.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import { listSoakOnlyCases, pickValueForRegularOrSoakRun } from '../../support/soak.ts';
import {
  expectMembersFoundFromOneAddress,
  readTreeAndExpectServersToAgree,
  isProcessRunning,
  launchEnsemble,
  findProcessesUsingDirectory,
  waitForProcessesToExit,
  writeSampleZnodes,
  type EnsembleLauncherProcess,
  type ZnodeContentsByPath,
} from './launcher-support.ts';
import { pollUntil } from '../server-ensemble/support.ts';

const start = (dir: string, engine: 'embedded' | 'apache', ...extraArgs: string[]): EnsembleLauncherProcess =>
  launchEnsemble(['--dir', dir, '--engine', engine, '--json', ...extraArgs]);

/**
 * Creates an ensemble with quorum and election ports that are reserved for this test. They are unbound between the
 * rounds, so the launcher of a concurrent test could pick the random ones.
 */
async function createEnsembleWithReservedPorts(): Promise<string> {
  const directory = createTemporaryDirectory();
  const ensemble = await openEnsembleDirectory({
    directory,
    servers: 3,
    observers: 1,
    clientPort: 0,
    readConfig: readLocalServerConfig,
  });
  await ensemble.write();
  for (const { peers } of ensemble.layouts) {
    const random = `${peers!.quorumPort}:${peers!.electionPort}`;
    const reserved = (await pickFreePorts(2)).join(':');
    for (const { configFile } of ensemble.layouts)
      writeFileSync(configFile, readFileSync(configFile, 'utf8').replace(random, reserved));
  }
  return directory;
}

type Round = readonly [engine: 'embedded' | 'apache', prefix: string];

/**
 * The rounds of the test, each with a server engine and the path prefix to write under. A round ends with SIGKILL if
 * its prefix starts with `/killed`, and with a clean stop otherwise.
 */
const ROUNDS = pickValueForRegularOrSoakRun<readonly Round[]>({
  regular: [
    ['embedded', '/killed-us'],
    ['apache', '/killed-apache'],
    ['embedded', '/at-last'],
  ],
  soak: [
    ['apache', '/from-apache'],
    ['embedded', '/from-us'],
    ['apache', '/killed-apache'],
    ['embedded', '/killed-us'],
    ['apache', '/at-last'],
  ],
});

describeWithPrerequisites(['java', 'zookeeper', 'kazoo'], "zooscope ensemble with Apache's servers", () => {
  test('keeps the same tree on all servers when the engine is switched back and forth', async () => {
    const dir = await createEnsembleWithReservedPorts();
    let tree: ZnodeContentsByPath | null = null;
    for (const [engine, prefix] of ROUNDS) {
      await using launcher = start(dir, engine, '--client-port', '0', '--observers', '1');
      const ready = await launcher.ready();
      expect(ready.servers.map((server) => server.engine)).toEqual([engine, engine, engine, engine]);
      if (tree !== null) expect(await readTreeAndExpectServersToAgree(ready)).toEqual(tree);
      // Each round has new ports, while the snapshots have the member list of the round before.
      await expectMembersFoundFromOneAddress(ready);
      await writeSampleZnodes(ready.connect, prefix);
      tree = await readTreeAndExpectServersToAgree(ready);
      // Some rounds kill the servers, so that the next engine starts from a log that was not closed cleanly.
      if (!prefix.startsWith('/killed')) {
        expect(await launcher.stop()).toMatchObject({ code: 0, err: '' });
      } else {
        for (const { pid } of ready.servers) process.kill(pid, 'SIGKILL');
        expect(await launcher.ended).toMatchObject({ code: 1 });
      }
      expect(findProcessesUsingDirectory(dir)).toEqual([]);
    }
    expect(Object.keys(tree ?? {})).toEqual(expect.arrayContaining(ROUNDS.map(([, prefix]) => `${prefix}/n00039`)));
  });

  test.each([...listSoakOnlyCases(['embedded', 'apache', '3']), ['apache', 'embedded', '1']] as const)(
    'serves the sample tree created under %s unchanged under %s',
    async (from, to, servers) => {
      const dir = createTemporaryDirectory();
      let tree: ZnodeContentsByPath | null = null;
      for (const engine of [from, to]) {
        await using launcher = start(
          dir,
          engine,
          ...(tree === null ? ['--servers', servers, '--client-port', '0', '--sample'] : []),
        );
        const ready = await launcher.ready();
        const currentTree = await readTreeAndExpectServersToAgree(ready);
        if (tree !== null) expect(currentTree).toEqual(tree);
        tree = currentTree;
        expect(await launcher.stop()).toMatchObject({ code: 0, err: '' });
      }
      expect(Object.keys(tree ?? {})).toEqual(
        expect.arrayContaining([
          '/config/app/features.json',
          '/services/catalogue/instance-1',
          '/locks/nightly-report/lock-0000000000',
          '/queue/job-0000000000',
          '/samples/shared',
          '/samples/binary',
          '/samples/wide/item-200',
          '/kinds/container',
          '/kinds/ttl-one-day',
        ]),
      );
    },
  );

  test('leaves no Java process when the launcher is killed, whether running or starting', async () => {
    const dir = createTemporaryDirectory();
    const running = start(dir, 'apache', '--client-port', '0');
    const { servers } = await running.ready();
    expect(servers.every(({ pid }) => isProcessRunning(pid))).toBe(true);
    running.kill('SIGKILL');
    await waitForProcessesToExit(dir);

    const starting = start(dir, 'apache');
    await pollUntil('one is started', () => findProcessesUsingDirectory(dir, 'QuorumPeerMain').length > 0);
    starting.kill('SIGKILL');
    await waitForProcessesToExit(dir);
  });
});

describeWithPrerequisites(['java', 'zookeeper', 'debianZooKeeper'], 'the Apache installation of an ensemble', () => {
  test.each([
    ['a --zookeeper folder with the layout of a release', ['--zookeeper', getApacheHome()]],
    ['Debian’s package, which is found without a setting', []],
  ])('can be %s', async (_name, args) => {
    const dir = createTemporaryDirectory();
    // The other tests pass JVMFLAGS for a faster start. This one runs Java with the launcher's own options only.
    await using launcher = launchEnsemble(
      ['--dir', dir, '--engine', 'apache', '--json', '--servers', '1', '--client-port', '0', ...args],
      { env: { JVMFLAGS: '', ZOOKEEPER_HOME: '' } },
    );
    const ready = await launcher.ready();
    expect(ready.servers).toHaveLength(1);
    await writeSampleZnodes(ready.connect, '/x');
  });
});
