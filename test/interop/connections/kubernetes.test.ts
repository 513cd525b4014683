/** Runs the real kubectl between Zooscope and Apache's server, against a fake Kubernetes API. */

import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, expect, test, vi } from 'vitest';
import { toEnglish } from '#core/base/keyed-message.ts';
import { connectZooKeeper } from '#core/client/connect-zookeeper.ts';
import { sendFourLetterCommand } from '#core/client/four-letter.ts';
import { createPlainTcpAccessSettings, type KubectlTunnelSettings } from '#app/connections/contract/access.ts';
import { nodeJsClock } from '#platform/runtime/node-clock.ts';
import { cryptoRandomGenerator } from '#platform/runtime/node-random.ts';
import { createNodeJsRouteFactory } from '#platform/routes/node-route.ts';
import type { ConnectionRoute } from '#app/shared/service/ports.ts';
import { spawnCli } from '../../e2e/cli-process.ts';
import { startWebApp } from '../../e2e/support/app.ts';
import { startApacheStandalone } from '../../support/apache.ts';
import { startFakeKubeApi, type FakeKubeApi } from '../../support/kube-api.ts';
import { removeTemporaryDirectory, createTemporaryDirectory } from '../../support/process-guard.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import type { ServerGroupHandle } from '../../support/server-group.ts';

const LONG_WAIT = { timeout: 30_000 };
const CURRENT_CONTEXT: KubectlTunnelSettings = { context: null, namespace: null, kubeconfig: null };

describeWithPrerequisites(['java', 'zookeeper', 'kubectl'], 'connections through kubectl port-forward', () => {
  let home: string;
  let server: ServerGroupHandle;
  let kube: FakeKubeApi;
  let route: ConnectionRoute | undefined;

  beforeAll(async () => {
    home = createTemporaryDirectory();
    server = await startApacheStandalone({ config: { maxSessionTimeout: '60000' } });
    kube = await startFakeKubeApi([Number(server.connectString.split(':')[1])]);
    kube.pods.set('zk-1', 'refuses').set('zk-2', 'pending');
    for (const [name, value] of Object.entries(kube.env)) vi.stubEnv(name, value);
  }, 60_000);
  afterEach(async () => {
    route?.close();
    await vi.waitFor(() => expect([...kube.forwards.values()], 'no kubectl is left').toEqual([]), LONG_WAIT);
  });
  afterAll(async () => {
    kube?.stop();
    await server?.stopAll();
    removeTemporaryDirectory(home);
    vi.unstubAllEnvs();
  });

  function openRoute(access: Partial<KubectlTunnelSettings>): ConnectionRoute {
    route = createNodeJsRouteFactory({ random: cryptoRandomGenerator })({
      name: '',
      access: { ...createPlainTcpAccessSettings(), kubernetes: { ...CURRENT_CONTEXT, ...access } },
      secrets: {},
    });
    return route;
  }

  test('a session outlives its kubectl, and stays in its cluster when the current context changes', async () => {
    const kubeconfig = join(home, 'a kubeconfig; of $mine');
    const config = readFileSync(kube.env.KUBECONFIG, 'utf8');
    writeFileSync(kubeconfig, config);
    const { transport } = openRoute({ kubeconfig });
    const client = connectZooKeeper({
      connectString: 'zk-0.zk-hs.orders.svc.cluster.local:2181',
      transport,
      clock: nodeJsClock,
      random: cryptoRandomGenerator,
    });
    await client.create('/large', new Uint8Array(900_000).fill(7));
    const { sessionId } = client;
    const replies = await Promise.all(
      [1, 2, 3, 4].map(() =>
        sendFourLetterCommand(transport, nodeJsClock, client.server ?? { host: '', port: 0 }, 'ruok', {
          timeoutMs: 30_000,
        }),
      ),
    );
    expect([new Set(replies), [...kube.forwards.values()]]).toEqual([new Set(['imok']), ['zk-0', 'zk-0']]);

    writeFileSync(kubeconfig, config.replace('"current-context":"shop"', '"current-context":"down"'));
    for (const socket of kube.forwards.keys()) socket.destroy();
    const { data } = await vi.waitFor(() => client.getData('/large'), LONG_WAIT);
    expect([data?.length, client.sessionId]).toEqual([900_000, sessionId]);
    await client.close();
  });

  test('copy works between two clusters whose services have the same name', async ({ onTestFinished }) => {
    const second = await startApacheStandalone();
    onTestFinished(() => second.stopAll());
    const other = await startFakeKubeApi([Number(second.connectString.split(':')[1])]);
    onTestFinished(() => other.stop());
    const run = spawnCli(home, [
      'copy',
      '--kube-context',
      'shop',
      'zk-cs:2181',
      '/large',
      'zk-cs:2181',
      '/large',
      '--kubeconfig-to',
      other.env.KUBECONFIG,
    ]);
    expect(await run.ended, run.err()).toBe(0);
    const same = spawnCli(home, ['diff', 'zk-0', '/large', second.connectString, '/large', '--kubernetes-from']);
    expect(await same.ended, same.err()).toBe(0);
  });

  test.each([
    [
      'zk-cs',
      { context: 'shpo' },
      'KubeConfig: kubectl has no context named shpo. Specify one of these contexts: down, expired, shop',
    ],
    ['zk-cs', { context: 'down' }, 'KubeUnreachable: cannot reach the Kubernetes cluster'],
    ['zk-cs', { context: 'expired' }, 'KubeDenied: the cluster rejected your credentials'],
    ['zk-cs', { namespace: 'vault' }, 'KubeDenied: the cluster denied access'],
    [
      'zoo',
      {},
      'KubeNotFound: no matching service or pod was found in context shop (tried: service orders/zoo, pod orders/zoo',
    ],
    ['127.0.0.1', {}, 'KubeNotFound: 127.0.0.1 is not a valid service or pod name'],
    ['zk-1', {}, 'PodUnreachable: nothing in the pod is listening on localhost:2181'],
    ['zk-2', {}, 'PodUnreachable: cannot reach the pod: unable to forward port because pod is not running'],
  ])('connecting to %s with %j fails with the reason', async (host, access, expected) => {
    const closeReason = await new Promise<string>((resolve) => {
      const connection = openRoute(access).transport.connect(
        { host, port: 2181 },
        {
          onOpen: () => connection.write(Buffer.from('ruok')),
          onData: () => undefined,
          onClose: (reason, failure) => resolve(`${failure?.code}: ${reason && toEnglish(reason)}`),
        },
      );
    });
    expect(closeReason).toContain(expected);
  });

  test('a command fails immediately if kubectl is missing', async () => {
    const run = spawnCli(home, ['export', 'zk-cs', '/', '-o', join(home, 'x.jsonl'), '--kubernetes'], {
      ZOOSCOPE_KUBECTL: join(home, 'kubectl'),
    });
    expect(await run.ended).not.toBe(0);
    expect(run.err()).toContain('was not found. Install kubectl');
  });

  test.each([
    ['SIGINT', ['ls', 'zk-cs', '/'], 130],
    ['SIGTERM', ['export', 'zk-cs', '/', '-o', '-'], 143],
    ['SIGHUP', ['backup', 'run', 'zk-cs:2181', '--to', 'ARCHIVE'], 130],
  ] as const)(
    '%s ends the command %j while it shows a device code, and leaves no plugin',
    async (signal, args, code) => {
      const program = join(home, 'waiting-kubectl');
      const ended = join(home, `plugin-ended-${signal}`);
      const plugin = `(trap ": > '${ended}'; exit" TERM; echo 'Enter ABCD-1234' >&2; sleep 600 & wait) & wait`;
      const script = `#!/bin/sh\n[ "$1" = config ] && exec '${kube.env.ZOOSCOPE_KUBECTL}' "$@"\n${plugin}\n`;
      writeFileSync(program, script, { mode: 0o755 });
      const run = spawnCli(
        home,
        [...args.map((arg) => arg.replace('ARCHIVE', join(home, 'archive'))), '--kubernetes'],
        { ZOOSCOPE_KUBECTL: program },
      );
      await expect.poll(run.err, LONG_WAIT).toContain('login plugin of kubectl, in context shop\n  Enter ABCD-1234\n');
      run.child.kill(signal);
      expect(await run.ended).toBe(code);
      expect(run.err()).not.toContain('not responding');
      await expect.poll(() => existsSync(ended), LONG_WAIT).toBe(true);
    },
  );

  test('kubectl exits when the app is killed', async () => {
    const app = await startWebApp(
      server.connectString,
      { connectString: 'zk-0:2181', access: { ...createPlainTcpAccessSettings(), kubernetes: CURRENT_CONTEXT } },
      home,
    );
    const api = await app.api();
    const [profile] = await api.call('profiles.list', {});
    await api.call('connections.open', { profileId: profile?.id ?? '' });
    await expect.poll(async () => (await api.call('connections.list', {}))[0]?.state, LONG_WAIT).toBe('connected');
    await app.kill();
    await expect.poll(() => kube.forwards.size, LONG_WAIT).toBe(0);
  });
});
