/** Tests how `zooscope cluster restart` restarts a server: with a command, by hand, or by itself. */

import { join } from 'node:path';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { spawnCli, type CliProcess } from '../../e2e/cli-process.ts';
import { startApacheEnsemble, startApacheStandalone } from '../../support/apache.ts';
import { createTemporaryDirectory, removeTemporaryDirectory } from '../../support/process-guard.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import { expectExit, ONLY_SRVR, waitFor } from './restart-support.ts';

const home = createTemporaryDirectory();
afterAll(() => removeTemporaryDirectory(home));

const cluster = (...args: string[]): CliProcess => spawnCli(home, ['cluster', ...args]);

describeWithPrerequisites(['java', 'zookeeper'], 'zooscope cluster restart', () => {
  test('stops at a command that fails or does nothing, and then waits for restarts by hand', async () => {
    await using ensemble = await startApacheEnsemble({ servers: 3, config: ONLY_SRVR });
    const restart = (...args: string[]) => cluster('restart', ensemble.connectString, '--settle', '0', ...args);
    await expectExit(
      restart('--exec', 'echo {host} {port}', '--dry-run'),
      0,
      /leader +echo 127\.0\.0\.1 \d+\n\nDry run/,
    );
    await expectExit(restart('--resume'), 2, /no unfinished/);
    await expectExit(restart('--exec', 'echo no access && exit 7'), 1, /\| no access.*exit code 7/s);
    await expectExit(restart('--exec', 'true', '--step-timeout', '2s'), 1, /has not restarted/);

    const manual = restart();
    for (let step = 0; step < 3; step++) {
      const findRequest = () => [...manual.out().matchAll(/Restart this server \(myid (\d)\)/g)][step]?.[1];
      await waitFor(() => expect(findRequest(), manual.out() + manual.err()).toBeDefined());
      await ensemble.server(Number(findRequest())).restart();
    }
    await expectExit(manual, 0, /All 3 servers/);
  });

  test('refuses to stop a standalone server', async () => {
    await using standalone = await startApacheStandalone();
    await expectExit(cluster('can-stop', standalone.connectString, '--server', '1'), 3, /standalone/);
    await expectExit(cluster('restart', standalone.connectString, '--exec', 'true'), 3, /standalone/);
    await expectExit(cluster('status', standalone.connectString), 0, /standalone/);
  });

  test('restarts a local ensemble without a command', async () => {
    const local = spawnCli(home, ['ensemble', '--client-port', '0', '--dir', join(home, 'local')]);
    onTestFinished(async () => void (local.child.kill('SIGTERM'), await local.ended));
    await waitFor(() => expect(local.out()).toContain('\n'));
    await expectExit(cluster('restart', local.out().trim(), '--settle', '0'), 0, /by Zooscope.*All 3 servers/s);
    expect(local.err()).not.toContain('exited');
  });
});
