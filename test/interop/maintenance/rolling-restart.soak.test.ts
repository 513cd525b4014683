/** The acceptance tests of `zooscope cluster can-stop` and `restart`. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { spawnCli, type CliProcess } from '../../e2e/cli-process.ts';
import { startApacheReleaseEnsemble } from '../../support/apache-maven.ts';
import { startApacheEnsemble } from '../../support/apache.ts';
import { startBastion } from '../../support/bastion.ts';
import { startFakeKubeApi } from '../../support/kube-api.ts';
import { startLockLoad } from '../../support/lock-load.ts';
import { createTemporaryDirectory, removeTemporaryDirectory } from '../../support/process-guard.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import { startRestartControl } from '../../support/restart-control.ts';
import { expectExit, ONLY_SRVR, waitFor } from './restart-support.ts';

const home = createTemporaryDirectory();
afterAll(() => removeTemporaryDirectory(home));

const cluster = (...args: string[]): CliProcess => spawnCli(home, ['cluster', ...args]);

describeWithPrerequisites(['java', 'zookeeper', 'kazoo', 'curator'], 'five Apache servers under load', () => {
  test('are restarted without a lost write or session, although Zooscope is killed in every phase of every step', async () => {
    await using ensemble = await startApacheEnsemble({ servers: 5, config: ONLY_SRVR });
    await using load = await startLockLoad(ensemble.connectString);
    using control = await startRestartControl(ensemble);
    const restart = () =>
      cluster('restart', ensemble.connectString, '--exec', control.command, '--settle', '2s', '--json');

    const [hung, other] = await ensemble.followers();
    await hung!.pause();
    await expectExit(cluster('can-stop', ensemble.connectString, '--server', String(other!.id)), 3, /is not serving/);
    const waiting = cluster('can-stop', ensemble.connectString, '--server', String(other!.id), '--wait', '2m');
    await waitFor(() => expect(waiting.err()).toContain('waiting:'));
    hung!.resume();
    await expectExit(waiting, 0);

    // Each run is killed at the first of these events that has not yet ended a run for that server.
    const fatalEvents = ['preChecksPassed', 'runCommand', 'down', 'restarted', 'postChecksPassed'];
    const kills = new Set<string>();
    for (;;) {
      const run = restart();
      run.child.stdout?.on('data', () => {
        const lines = run.out().split('\n').slice(0, -1);
        const { id, event } = JSON.parse(lines.at(-1) ?? '{}') as { id?: number; event?: string };
        const isLastEvent = event === 'postChecksPassed' && control.restarts.length === 5;
        if (run.child.killed || isLastEvent || !fatalEvents.includes(event ?? '') || kills.has(`${id} ${event}`))
          return;
        kills.add(`${id} ${event}`);
        run.child.kill('SIGKILL');
      });
      if ((await run.ended) === 'SIGKILL') continue;
      await expectExit(run, 0);
      break;
    }
    expect(control.restarts.map(({ id }) => id).sort()).toEqual([1, 2, 3, 4, 5]);
    expect(control.restarts.map(({ mode }) => mode)).toEqual([
      'follower',
      'follower',
      'follower',
      'follower',
      'leader',
    ]);
    expect(control.hasOverlapped).toBe(false);
    expect(kills.size).toBeGreaterThanOrEqual(15);
    console.info(`killed ${kills.size} times; ${await load.stopAndVerify()} acknowledged writes`);
  }, 600_000);
});

describeWithPrerequisites(['java', 'zookeeper', 'sshd', 'kubectl'], 'zooscope cluster', () => {
  test('gives the same verdict for every spelling of the servers and over every route', async () => {
    await using ensemble = await startApacheEnsemble({ servers: 3, observers: 1, config: ONLY_SRVR });
    const { connectString, servers } = ensemble;
    const canStop = (hosts: string, id = '1') => cluster('can-stop', hosts, '--server', id);
    await expectExit(canStop(`${connectString}/missing/chroot`), 0);
    await expectExit(canStop(`${connectString},localhost:${(await ensemble.leader()).clientPort}`), 0);
    await expectExit(canStop(`${servers[0]!.connectString},${servers[1]!.connectString}`), 4, /server 3 was not found/);
    await expectExit(canStop(connectString, '9'), 4, /not a member/);
    await expectExit(canStop(connectString, 'two'), 2);

    const bastion = await startBastion();
    onTestFinished(() => bastion.stop());
    const ssh = ['cluster', 'can-stop', connectString, '--server', '1', '--ssh', bastion.addHost('bastion')];
    await expectExit(spawnCli(home, ssh, { ZOOSCOPE_SSH_CONFIG: bastion.configFile }), 0);
    const kube = await startFakeKubeApi(servers.map(({ clientPort }) => clientPort));
    onTestFinished(() => kube.stop());
    const pods = ['cluster', 'can-stop', 'zk-0,zk-1,zk-2,zk-3', '--server', '1', '--kubernetes'];
    await expectExit(spawnCli(home, pods, kube.env), 0);

    await ensemble.server(4).kill();
    await expectExit(canStop(connectString), 0);
  });
});

describeWithPrerequisites(['java', 'maven'], 'ZooKeeper 3.4', () => {
  test('has an unknown verdict without --zoo-cfg, and can be restarted with it', async () => {
    await using ensemble = await startApacheReleaseEnsemble('3.4.14', { servers: 3, config: ONLY_SRVR });
    using control = await startRestartControl(ensemble);
    await expectExit(cluster('can-stop', ensemble.connectString, '--server', '1'), 4, /--zoo-cfg/);
    const file = join(home, 'zoo.cfg');
    const lines = ensemble.servers.map(({ id }) => `server.${id} = 127.0.0.1:${id}:${id}\r\n`);
    writeFileSync(file, `\ufeff${lines.join('')}`, 'utf16le');
    await expectExit(
      cluster('restart', ensemble.connectString, '--zoo-cfg', file, '--exec', control.command, '--settle', '0'),
      0,
    );
    expect(control.restarts.map(({ mode }) => mode)).toEqual(['follower', 'follower', 'leader']);
  });
});
