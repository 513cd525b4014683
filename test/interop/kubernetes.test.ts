/** The real kubectl between Zooscope and Apache's server, against a stand-in for the cluster's API. */

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, expect, test, vi } from 'vitest';
import { connectZooKeeper } from '../../src/core/client/connect-zookeeper.ts';
import { fourLetterWord } from '../../src/core/client/four-letter.ts';
import { direct, type KubernetesAccess } from '../../src/app/contract/access.ts';
import { nodeClock } from '../../src/platform/runtime/node-clock.ts';
import { nodeRandom } from '../../src/platform/runtime/node-random.ts';
import { nodeWays } from '../../src/platform/routes/node-way.ts';
import type { Way } from '../../src/app/service/ports.ts';
import { zooscope } from '../e2e/hosts-support.ts';
import { startApp } from '../e2e/support/app.ts';
import { startApacheStandalone } from '../support/apache.ts';
import { startKubeApi, type KubeApi } from '../support/kube-api.ts';
import { removeTemporaryDirectory, temporaryDirectory } from '../support/process-guard.ts';
import { describeWith } from '../support/requirements.ts';
import type { ServersHandle } from '../support/server-group.ts';

const PATIENT = { timeout: 30_000 };
const CURRENT: KubernetesAccess = { context: null, namespace: null, kubeconfig: null };

describeWith(['java', 'zookeeper', 'kubectl'], 'through kubectl port-forward', () => {
  let home: string;
  let server: ServersHandle;
  let kube: KubeApi;
  let way: Way | undefined;

  beforeAll(async () => {
    home = temporaryDirectory();
    server = await startApacheStandalone({ config: { maxSessionTimeout: '60000' } });
    kube = await startKubeApi([Number(server.connectString.split(':')[1])]);
    kube.pods.set('zk-1', 'refuses').set('zk-2', 'pending');
    for (const [name, value] of Object.entries(kube.env)) vi.stubEnv(name, value);
  }, 60_000);
  afterEach(async () => {
    way?.close();
    await vi.waitFor(() => expect([...kube.forwards.values()], 'no kubectl is left').toEqual([]), PATIENT);
  });
  afterAll(async () => {
    kube?.stop();
    await server?.stopAll();
    removeTemporaryDirectory(home);
    vi.unstubAllEnvs();
  });

  function open(access: Partial<KubernetesAccess>): Way {
    way = nodeWays({ random: nodeRandom })({
      name: '',
      access: { ...direct(), kubernetes: { ...CURRENT, ...access } },
      secrets: {},
    });
    return way;
  }

  test('a session outlives its kubectl, and stays in its cluster when the current context changes', async () => {
    const kubeconfig = join(home, 'a kubeconfig; of $mine');
    const config = readFileSync(kube.env.KUBECONFIG, 'utf8');
    writeFileSync(kubeconfig, config);
    const { transport } = open({ kubeconfig });
    const client = connectZooKeeper({
      connectString: 'zk-0.zk-hs.orders.svc.cluster.local:2181',
      transport,
      clock: nodeClock,
      random: nodeRandom,
    });
    await client.create('/large', new Uint8Array(900_000).fill(7));
    const { sessionId } = client;
    const words = await Promise.all(
      [1, 2, 3, 4].map(() =>
        fourLetterWord(transport, nodeClock, client.server ?? { host: '', port: 0 }, 'ruok', { timeoutMs: 30_000 }),
      ),
    );
    expect([new Set(words), [...kube.forwards.values()]]).toEqual([new Set(['imok']), ['zk-0', 'zk-0']]);

    writeFileSync(kubeconfig, config.replace('"current-context":"shop"', '"current-context":"down"'));
    for (const socket of kube.forwards.keys()) socket.destroy();
    const { data } = await vi.waitFor(() => client.getData('/large'), PATIENT);
    expect([data?.length, client.sessionId]).toEqual([900_000, sessionId]);
    await client.close();
  });

  test('a command copies between two clusters whose services have one name', async ({ onTestFinished }) => {
    const second = await startApacheStandalone();
    onTestFinished(() => second.stopAll());
    const other = await startKubeApi([Number(second.connectString.split(':')[1])]);
    onTestFinished(() => other.stop());
    const run = zooscope(home, [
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
    const same = zooscope(home, ['diff', 'zk-0', '/large', second.connectString, '/large', '--kubernetes-from']);
    expect(await same.ended, same.err()).toBe(0);
  });

  test.each([
    ['zk-cs', { context: 'shpo' }, 'KubeConfig: kubectl has no context shpo; name one of down, expired, shop'],
    ['zk-cs', { context: 'down' }, 'KubeUnreachable: the cluster cannot be reached'],
    ['zk-cs', { context: 'expired' }, 'KubeDenied: the cluster does not take your login'],
    ['zk-cs', { namespace: 'vault' }, 'KubeDenied: the cluster does not allow it'],
    ['zoo', {}, 'KubeNotFound: not found in the context shop: service orders/zoo, pod orders/zoo'],
    ['127.0.0.1', {}, 'KubeNotFound: 127.0.0.1 is no name of a service or a pod'],
    ['zk-1', {}, 'PodUnreachable: nothing in the pod listens on port 2181'],
    ['zk-2', {}, 'PodUnreachable: the pod cannot be reached; unable to forward port because pod is not running'],
  ])('%s with %j says why not', async (host, access, expected) => {
    const said = await new Promise<string>((resolve) => {
      const connection = open(access).transport.connect(
        { host, port: 2181 },
        {
          onOpen: () => connection.write(Buffer.from('ruok')),
          onData: () => undefined,
          onClose: (reason, failure) => resolve(`${failure?.code}: ${reason}`),
        },
      );
    });
    expect(said).toContain(expected);
  });

  test('without kubectl a command ends at once', async () => {
    const run = zooscope(home, ['export', 'zk-cs', '/', '-o', join(home, 'x.jsonl'), '--kubernetes'], {
      ZOOSCOPE_KUBECTL: join(home, 'kubectl'),
    });
    expect(await run.ended).not.toBe(0);
    expect(run.err()).toContain('was not found: install kubectl');
  });

  test('an app that is killed takes its kubectl along', async () => {
    const app = await startApp(
      server.connectString,
      { connectString: 'zk-0:2181', access: { ...direct(), kubernetes: CURRENT } },
      home,
    );
    const api = await app.api();
    const [profile] = await api.call('profiles.list', {});
    await api.call('connections.open', { profileId: profile?.id ?? '' });
    await expect.poll(async () => (await api.call('connections.list', {}))[0]?.state, PATIENT).toBe('connected');
    await app.kill();
    await expect.poll(() => kube.forwards.size, PATIENT).toBe(0);
  });
});
