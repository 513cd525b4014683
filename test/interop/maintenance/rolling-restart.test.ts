/**
 * Tests `zooscope cluster` on the commonest installation of Apache ZooKeeper: a static configuration without client
 * ports, and only `srvr`. rolling-restart.soak.test.ts has the acceptance test under load.
 */

import { expect, onTestFinished, test } from 'vitest';
import { spawnCli } from '../../e2e/cli-process.ts';
import { startApacheEnsemble } from '../../support/apache.ts';
import { createTemporaryDirectory, removeTemporaryDirectory } from '../../support/process-guard.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import { startRestartControl } from '../../support/restart-control.ts';
import { waitFor } from './restart-support.ts';

describeWithPrerequisites(['java', 'zookeeper'], 'zooscope cluster', () => {
  test('resumes a restart that was killed while its command ran, and refuses a stop while a follower is down', async () => {
    const home = createTemporaryDirectory();
    onTestFinished(() => removeTemporaryDirectory(home));
    await using ensemble = await startApacheEnsemble({ servers: 3, config: { '4lw.commands.whitelist': 'srvr' } });
    using control = await startRestartControl(ensemble);
    const cluster = (command: string, ...args: string[]) =>
      spawnCli(home, ['cluster', command, ensemble.connectString, ...args]);
    const restart = () => cluster('restart', '--exec', control.command, '--settle', '0');

    const first = restart();
    control.beforeStop = async () => {
      control.beforeStop = () => Promise.resolve();
      const concurrent = restart();
      expect(await concurrent.ended, concurrent.err()).toBe(5);
      first.child.kill('SIGKILL');
      await new Promise<void>((resolve) => (releaseCommand = resolve));
    };
    let releaseCommand = (): void => undefined;
    expect(await first.ended, first.err()).toBe('SIGKILL');
    const resumed = restart();
    await waitFor(() => expect(resumed.out()).toContain('Waiting for the restart command of the interrupted run'));
    releaseCommand();
    expect(await resumed.ended, resumed.out() + resumed.err()).toBe(0);
    expect(control.restarts.map(({ mode }) => mode)).toEqual(['follower', 'follower', 'leader']);
    expect(control.restarts.map(({ id }) => id).sort()).toEqual([1, 2, 3]);
    expect(control.hasOverlapped).toBe(false);

    const [down, other] = await ensemble.followers();
    await down!.kill();
    const status = cluster('status');
    const refused = cluster('can-stop', '--server', String(other!.id), '--json');
    const approved = cluster('can-stop', '--server', String(down!.id));
    expect(await Promise.all([status.ended, refused.ended, approved.ended])).toEqual([0, 3, 0]);
    expect(JSON.parse(refused.out())).toMatchObject({ id: other!.id, verdict: 'unsafe' });
    expect(status.out()).toMatch(new RegExp(`^${down!.id} +${down!.connectString} +- +down .* yes$`, 'm'));
    expect(status.out()).toMatch(new RegExp(`^${other!.id} +${other!.connectString} +follower +synced .* no$`, 'm'));
  });
});
