/** Restarts servers through a fake Kubernetes API, while kubectl's current context changes. */

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { createPlainTcpAccessSettings } from '#app/connections/contract/access.ts';
import { writeScopedKubeconfig } from '#features/maintenance/node/scoped-kubeconfig.ts';
import { spawnCli } from '../../e2e/cli-process.ts';
import { startWebApp } from '../../e2e/support/app.ts';
import { startEmbeddedEnsemble } from '../../support/embedded.ts';
import { startFakeKubeApi } from '../../support/kube-api.ts';
import { createTemporaryDirectory, removeTemporaryDirectory } from '../../support/process-guard.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import { startRestartControl } from '../../support/restart-control.ts';

const LONG_WAIT = { timeout: 120_000, interval: 500 };
const PODS = 'zk-0,zk-1,zk-2';
/** Unlike a pod, the embedded server can restart between two polls of its port, which proves no restart. */
const POD_DOWNTIME_MS = 1_000;
/** Records where the real kubectl would send the request. */
const KUBECTL_STAND_IN = `#!/bin/sh
scope=$("$ZOOSCOPE_KUBECTL" config view --minify -o 'jsonpath={.current-context} {..namespace}')
echo "$scope $*" >> "$0.log"
`;

async function setUp(ports: readonly number[]) {
  const home = createTemporaryDirectory();
  const kube = await startFakeKubeApi(ports);
  for (const [name, value] of Object.entries(kube.env)) vi.stubEnv(name, value);
  onTestFinished(() => {
    kube.stop();
    vi.unstubAllEnvs();
    removeTemporaryDirectory(home);
  });
  const config = JSON.parse(readFileSync(kube.env.KUBECONFIG, 'utf8')) as object;
  const contexts = ['staging', 'production'].map((name) => ({ name, context: { cluster: 'shop', namespace: 'web' } }));
  const useContext = (name: string): void =>
    writeFileSync(kube.env.KUBECONFIG, JSON.stringify({ ...config, contexts, 'current-context': name }));
  useContext('staging');
  return { home, useContext };
}

describeWithPrerequisites(['kubectl'], 'a restart command on a Kubernetes connection', () => {
  test('stays in the checked context and namespace in the window, after a reconnect and on resume', async () => {
    await using ensemble = await startEmbeddedEnsemble({ servers: 3 });
    using control = await startRestartControl(ensemble, POD_DOWNTIME_MS);
    const { home, useContext } = await setUp(ensemble.servers.map(({ clientPort }) => clientPort));
    const standIn = join(home, 'kubectl');
    writeFileSync(standIn, KUBECTL_STAND_IN, { mode: 0o755 });
    const command = `${standIn} delete pod {pod} && ${control.command}`;
    const access = {
      ...createPlainTcpAccessSettings(),
      kubernetes: { context: null, namespace: 'orders', kubeconfig: null },
    };
    const app = await startWebApp(ensemble.connectString, { name: 'pods', connectString: PODS, access }, home);
    onTestFinished(async () => void (await app.end()));
    const api = await app.api();
    const [profile] = await api.call('profiles.list', {});
    const { connectionId } = await api.call('connections.open', { profileId: profile!.id });
    const readPlan = () => api.call('maintenance.restartPlan', { connectionId });
    await expect.poll(async () => (await readPlan()).problem, LONG_WAIT).toBeNull();

    useContext('production');
    const settings = { method: 'command', command, stepTimeoutMs: 120_000, settleMs: 0, confirmLeader: false } as const;
    const elsewhere = `${standIn} --context production delete pod {pod}`;
    await expect(
      api.call('maintenance.startRestart', {
        connectionId,
        settings: { ...settings, command: elsewhere },
        resume: false,
      }),
    ).rejects.toThrow('checked in the context staging');
    control.beforeStop = async () => {
      if (control.restarts.length === 1) await api.call('connections.reopen', { connectionId });
      else await api.call('maintenance.pauseRestart', { connectionId, on: true });
    };
    await api.call('maintenance.startRestart', { connectionId, settings, resume: false });
    await expect.poll(async () => (await readPlan()).run?.state, LONG_WAIT).toBe('paused');
    expect(control.restarts).toHaveLength(2);
    await app.end();

    const restart = async (...args: string[]) => {
      const cli = spawnCli(home, ['cluster', 'restart', ...args]);
      return [await cli.ended, cli.out() + cli.err()];
    };
    expect(
      await restart(
        PODS,
        '--kube-context=staging',
        '--kube-namespace=orders',
        '--dry-run',
        '--resume',
        '--exec',
        elsewhere,
      ),
    ).toEqual([2, expect.stringContaining('checked in the context staging')]);
    expect(await restart('--connection', 'pods', '--resume')).toEqual([2, expect.stringContaining('no unfinished')]);
    useContext('staging');
    control.beforeStop = () => Promise.resolve(useContext('production'));
    expect(await restart('--connection', 'pods', '--resume')).toEqual([0, expect.stringContaining('All 3 servers')]);
    expect(readFileSync(`${standIn}.log`, 'utf8').trim().split('\n')).toEqual(
      control.restarts.map(({ id }) => `staging orders delete pod zk-${id - 1}`),
    );
  });

  test('is refused if its context, kubeconfig or namespace cannot be selected', async () => {
    const { home } = await setUp([]);
    const scope = { kubeconfig: null, context: 'staging', namespace: 'web', host: 'zk-0.zk-hs' };
    const write = (changes: object) => writeScopedKubeconfig(join(home, 'scope'), { ...scope, ...changes });
    await write({});
    await expect(write({ context: 'gone' })).rejects.toThrow('context');
    await expect(write({ kubeconfig: join(home, 'a:b') })).rejects.toThrow('cannot be listed');
    const findsEverything = join(home, 'kubectl');
    writeFileSync(findsEverything, '#!/bin/sh\necho {}\n', { mode: 0o755 });
    vi.stubEnv('ZOOSCOPE_KUBECTL', findsEverything);
    await expect(write({})).rejects.toThrow('is ambiguous');
  });
});
