/** Connects through a real kube-apiserver, with RBAC and a credential plugin. The programs come from conda-forge. */

import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import { createPlainTcpAccessSettings } from '#app/connections/contract/access.ts';
import { spawnCli } from '../../e2e/cli-process.ts';
import { startWebApp } from '../../e2e/support/app.ts';
import { startApacheStandalone } from '../../support/apache.ts';
import { startKubeCluster, type KubeCluster } from '../../support/kube-cluster.ts';
import { createTemporaryDirectory, removeTemporaryDirectory } from '../../support/process-guard.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import type { ServerGroupHandle } from '../../support/server-group.ts';

const script = new URL('../../../scripts/testing/tools.mjs', import.meta.url).href;
const { installFromCondaForge } = (await import(script)) as {
  installFromCondaForge: (name: string, ...packages: string[]) => string;
};

const LONG_WAIT = { timeout: 60_000 };
const DEVICE_CODE = 'Open https://login.example/device and enter ABCD-1234';
const CREDENTIAL =
  '{"apiVersion":"client.authentication.k8s.io/v1beta1","kind":"ExecCredential","status":{"token":"anna"}}';
/** The credential plugins. `device` waits until the test has created the file `token`. */
const PLUGINS = {
  device: `[ -e "$0/token" ] || echo '${DEVICE_CODE}' >&2; echo $$ > "$0/pid"
    until [ -e "$0/token" ]; do sleep 0.2; done; echo '${CREDENTIAL}'`,
  silent: 'echo $$ > "$0/pid"; exec sleep 600',
  expired: 'echo "ERROR: session expired" >&2; exit 1',
};

describeWithPrerequisites(['java', 'zookeeper', 'openssl'], 'connections through a real Kubernetes API server', () => {
  let home: string;
  let server: ServerGroupHandle;
  let cluster: KubeCluster;
  let env: Record<string, string>;

  beforeAll(async () => {
    home = createTemporaryDirectory();
    const programs = join(installFromCondaForge('kubernetes', 'kubernetes-server', 'kubernetes-client', 'etcd'), 'bin');
    server = await startApacheStandalone();
    cluster = await startKubeCluster(programs, Number(server.connectString.split(':')[1]));
    const apiVersion = 'client.authentication.k8s.io/v1beta1';
    const users = [
      ...['anna', 'minimal', 'getter'].map((name) => ({ name, user: { token: name } })),
      ...Object.entries(PLUGINS).map(([name, script]) => ({
        name,
        user: { exec: { apiVersion, command: 'sh', args: ['-c', script, home] } },
      })),
    ];
    const contexts = users.map(({ name }) => ({ name, context: { cluster: 'real', user: name, namespace: 'orders' } }));
    const config = { apiVersion: 'v1', kind: 'Config', clusters: [{ name: 'real', cluster: cluster.entry }] };
    env = {
      KUBECONFIG: join(home, 'kubeconfig'),
      KUBECACHEDIR: join(home, 'cache'),
      ZOOSCOPE_KUBECTL: join(programs, 'kubectl'),
    };
    writeFileSync(join(home, 'kubeconfig'), JSON.stringify({ ...config, users, contexts }));
  }, 600_000);
  beforeEach(() => rmSync(join(home, 'token'), { force: true }));
  afterAll(async () => {
    await cluster?.stop();
    await server?.stopAll();
    removeTemporaryDirectory(home);
  });

  const list = (context: string, host = 'zk-cs') =>
    spawnCli(home, ['ls', `${host}:2181`, '/', '--kube-context', context], env);
  const isPluginRunning = (): boolean => {
    try {
      return !/\) Z /.test(readFileSync(`/proc/${readFileSync(join(home, 'pid'), 'utf8').trim()}/stat`, 'utf8'));
    } catch {
      return false;
    }
  };

  test('a user with only the documented permissions reaches a service', async () => {
    const run = list('minimal');
    expect([await run.ended, run.out()], run.err()).toEqual([0, '[zookeeper]\n']);
  });

  test.each([
    ['minimal', 'scaled-down', 'the service has no pods'],
    ['anna', 'scaled-down', 'the service has no pods'],
    ['anna', 'external', 'without a selector'],
    ['getter', 'zk-cs', 'You need the "get" and "list" permissions'],
    ['expired', 'zk-cs', 'the login plugin of kubectl failed (ERROR: session expired)'],
  ])('the context %s with the service %s fails with the reason', async (context, host, expected) => {
    const run = list(context, host);
    expect(await run.ended).toBe(3);
    expect(run.err()).toContain(expected);
  });

  test('a command prints the device code, and continues after the login', async () => {
    const run = list('device');
    await expect.poll(run.err, LONG_WAIT).toContain(DEVICE_CODE);
    writeFileSync(join(home, 'token'), '');
    expect([await run.ended, run.out()], run.err()).toEqual([0, '[zookeeper]\n']);
  });

  test.each([
    ['SIGINT', 'device', 130],
    ['SIGTERM', 'silent', 143],
  ] as const)('%s ends a command and its plugin %s', async (signal, context, exitCode) => {
    const run = list(context);
    await expect.poll(run.err, LONG_WAIT).toContain('waiting for the login plugin of kubectl');
    expect(isPluginRunning()).toBe(true);
    run.child.kill(signal);
    expect(await run.ended).toBe(exitCode);
    await expect.poll(isPluginRunning, LONG_WAIT).toBe(false);
  });

  test('the app shows the device code until the login is complete', async ({ onTestFinished }) => {
    for (const [name, value] of Object.entries(env)) vi.stubEnv(name, value);
    const kubernetes = { context: 'device', namespace: null, kubeconfig: null };
    const access = { ...createPlainTcpAccessSettings(), kubernetes };
    const app = await startWebApp(server.connectString, { connectString: 'zk-0:2181', access }, home);
    onTestFinished(() => app.kill());
    const api = await app.api();
    const [profile] = await api.call('profiles.list', {});
    await api.call('connections.open', { profileId: profile?.id ?? '' });
    const listNotices = async () => (await api.call('questions.list', {})).map(({ text }) => text);
    await expect.poll(listNotices, LONG_WAIT).toEqual([DEVICE_CODE]);
    writeFileSync(join(home, 'token'), '');
    await expect.poll(async () => (await api.call('connections.list', {}))[0]?.state, LONG_WAIT).toBe('connected');
    expect(await listNotices()).toEqual([]);
  });
});
