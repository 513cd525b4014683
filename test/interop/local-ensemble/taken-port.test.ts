/** A local ensemble's connection uses only the servers that run on its data, whatever else listens on their ports. */

import { join } from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import type { LocalEnsembleOptions } from '#features/local-ensemble/contract.ts';
import { isPortFree } from '#features/local-ensemble/node/ports.ts';
import { startWebApp } from '../../e2e/support/app.ts';
import { apacheLauncher, getFastStartJvmOptions, startApacheStandalone } from '../../support/apache.ts';
import { embeddedServerLauncher } from '../../support/embedded.ts';
import { startFaultProxy } from '../../support/fault-proxy.ts';
import { createLocalEnsembleOptions } from '../../support/local-ensemble-options.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import type { ServerGroupHandle } from '../../support/server-group.ts';
import { pollUntilValueAvailable } from '../services/app.ts';
import { runCliCommand, spawnProcess } from '../transfer/support.ts';

const WAIT_MS = 60_000;

async function openLocalEnsemble(options: Partial<LocalEnsembleOptions>) {
  const app = await startWebApp('127.0.0.1:1');
  onTestFinished(() => app.stop());
  const api = await app.api();
  const ensemble = await api.call('localEnsemble.create', createLocalEnsembleOptions({ name: 'mine', ...options }));
  const { connectionId } = await api.call('connections.open', { profileId: ensemble.profileId });

  const readState = async () =>
    (await api.call('connections.list', {})).find((each) => each.connectionId === connectionId)!;
  const waitForState = (description: string, matches: (state: Awaited<ReturnType<typeof readState>>) => boolean) =>
    pollUntilValueAvailable(description, async () => matches(await readState()), WAIT_MS);
  return {
    api,
    ensemble,
    ports: ensemble.connectString!.split(',').map((address) => Number(address.split(':')[1])),
    run: (...args: string[]) => runCliCommand({ home: app.home, auth: null }, ...args),
    waitUntilConnected: () => waitForState('connected', ({ state }) => state === 'connected'),
    waitForReason: (text: string) => waitForState(text, ({ reason }) => reason?.includes(text) === true),
  };
}

describeWithPrerequisites(['java', 'zookeeper'], 'a local ensemble whose port leads to another server', () => {
  let other: ServerGroupHandle;
  beforeAll(async () => {
    vi.stubEnv('JVMFLAGS', getFastStartJvmOptions().join(' '));
    other = await startApacheStandalone();
  });
  afterAll(async () => {
    vi.unstubAllEnvs();
    await other.stopAll();
  });

  const forwardPort = (port: number) =>
    startFaultProxy({ port: Number(other.connectString.split(':')[1]) }, { listenOn: { host: '127.0.0.1', port } });

  test.each([
    ['embedded', embeddedServerLauncher],
    ['apache', apacheLauncher],
  ] as const)(
    'is not used by its tab or its name, until its %s server is started by hand',
    async (engine, launcher) => {
      const { api, ensemble, ports, run, waitUntilConnected, waitForReason } = await openLocalEnsemble({ engine });
      await waitUntilConnected();
      expect(await run('create', '--connection', 'mine', '/own')).toMatchObject({ code: 0 });

      await api.call('localEnsemble.stop', { ensembleId: ensemble.ensembleId });
      await waitForReason('the local server is stopped');

      const forward = await forwardPort(ports[0]!);
      onTestFinished(() => forward.close());
      await waitForReason('another program has taken its port');
      const refused = { code: expect.toSatisfy((code) => code !== 0), err: expect.stringContaining('taken its port') };
      expect(await run('create', '--connection', 'mine', '/misplaced')).toMatchObject(refused);
      expect(await run('delete', '--connection', 'mine', '/misplaced', '--yes')).toMatchObject(refused);
      // A typed address leads to whatever listens there.
      expect(await run('ls', ensemble.connectString!, '/')).toMatchObject({ code: 0, out: '[zookeeper]\n' });
      await forward.close();

      const { command, args } = launcher(join(ensemble.dataDir, 'server-1', 'zoo.cfg'), []);
      const server = spawnProcess(command, args);
      onTestFinished(async () => void (server.child.kill('SIGKILL'), await server.ended));
      await waitUntilConnected();
      expect(await run('ls', '--connection', 'mine', '/')).toMatchObject({ code: 0, out: '[own, zookeeper]\n' });
    },
    180_000,
  );

  test('keeps using its remaining servers after a crash, and shows no other server as its member', async () => {
    const { api, ensemble, ports, run, waitUntilConnected } = await openLocalEnsemble({ servers: 3 });
    await api.call('localEnsemble.killServer', { ensembleId: ensemble.ensembleId, serverId: 1 });
    await pollUntilValueAvailable('a free port', () => isPortFree(ports[0]!));
    await using _forward = await forwardPort(ports[0]!);
    await waitUntilConnected();

    const script = 'create -s /n-; connect; '.repeat(12);
    expect(await run('sh', '--connection', 'mine', '-c', script)).toMatchObject({ code: 0 });
    expect((await run('ls', other.connectString, '/')).out).toBe('[zookeeper]\n');
    const { out, err } = await run('sh', '--connection', 'mine', '-c', 'srvr --all');
    expect(out + err).toContain('taken its port');
    expect(out).not.toContain('standalone');
  }, 180_000);
});
