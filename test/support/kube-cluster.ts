/**
 * A real etcd and kube-apiserver on loopback, with RBAC and a stand-in for the kubelet. The namespace `orders` has the
 * pod zk-0, its service zk-cs, and two services without pods.
 */

import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { vi } from 'vitest';
import { serveKubectlPortForward } from './kube-forwarding.ts';
import { pickFreePorts } from './ports.ts';
import { createTemporaryDirectory, killChildOnExit, removeTemporaryDirectory } from './process-guard.ts';

export interface KubeCluster {
  /** The `cluster` entry of a kubeconfig. */
  readonly entry: object;
  stop(): Promise<void>;
}

/** The permissions of each user, whose token is their name. `minimal` has those that the manual asks for. */
const VERBS = { anna: ['get', 'list', 'watch'], minimal: ['get', 'list'], getter: ['get'] };
const run = promisify(execFile);

const defineObject = (kind: string, name: string, rest: object): object => ({
  apiVersion: kind.startsWith('Role') ? 'rbac.authorization.k8s.io/v1' : 'v1',
  kind,
  metadata: { name, namespace: 'orders', labels: { app: 'zk' } },
  ...rest,
});

const listObjects = (kubeletPort: number): object[] => [
  defineObject('Namespace', 'orders', {}),
  defineObject('Node', 'node', {
    status: {
      addresses: [{ type: 'InternalIP', address: '127.0.0.1' }],
      daemonEndpoints: { kubeletEndpoint: { Port: kubeletPort } },
    },
  }),
  defineObject('Pod', 'zk-0', { spec: { nodeName: 'node', containers: [{ name: 'zk', image: 'zookeeper' }] } }),
  ...Object.entries({ 'zk-cs': { app: 'zk' }, 'scaled-down': { app: 'none' }, external: undefined }).map(
    ([name, selector]) => defineObject('Service', name, { spec: { selector, ports: [{ port: 2181 }] } }),
  ),
  ...Object.entries(VERBS).flatMap(([name, verbs]) => [
    defineObject('Role', name, {
      rules: [
        { apiGroups: [''], resources: ['pods', 'services'], verbs },
        { apiGroups: [''], resources: ['pods/portforward'], verbs: ['create'] },
      ],
    }),
    defineObject('RoleBinding', name, {
      subjects: [{ kind: 'User', name }],
      roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'Role', name },
    }),
  ]),
];

/**
 * @param programs The folder of etcd, kube-apiserver and kubectl.
 * @param podPort The port on 127.0.0.1 that serves as every port of the pod.
 */
export async function startKubeCluster(programs: string, podPort: number): Promise<KubeCluster> {
  const folder = createTemporaryDirectory('zooscope-cluster-');
  const key = join(folder, 'key.pem');
  const cert = join(folder, 'cert.pem');
  const tokens = join(folder, 'tokens.csv');
  const request = 'req -x509 -newkey rsa:2048 -nodes -subj /CN=cluster -addext subjectAltName=IP:127.0.0.1';
  await run('openssl', [...request.split(' '), '-keyout', key, '-out', cert]);
  const users = Object.keys(VERBS).map((name) => `${name},${name},${name}\n`);
  writeFileSync(tokens, `admin,admin,admin,system:masters\n${users.join('')}`);
  const kubelet = createServer({ key: readFileSync(key), cert: readFileSync(cert) }).on('upgrade', (_, socket) => {
    socket.on('error', () => undefined).on('end', () => socket.destroy());
    serveKubectlPortForward(socket, podPort);
  });
  await once(kubelet.listen(0, '127.0.0.1').unref(), 'listening');
  const [apiPort, clientPort, peerPort] = await pickFreePorts(3);
  const etcd = `http://127.0.0.1:${clientPort}`;
  const server = `https://127.0.0.1:${apiPort}`;
  const children = Object.entries({
    etcd: `--data-dir=etcd --listen-client-urls=${etcd} --advertise-client-urls=${etcd} --listen-peer-urls=http://127.0.0.1:${peerPort}`,
    'kube-apiserver': `--etcd-servers=${etcd} --bind-address=127.0.0.1 --advertise-address=127.0.0.1 --secure-port=${apiPort}
      --tls-cert-file=cert.pem --tls-private-key-file=key.pem --token-auth-file=tokens.csv --authorization-mode=RBAC
      --service-account-issuer=cluster --service-account-key-file=key.pem --service-account-signing-key-file=key.pem
      --endpoint-reconciler-type=none --disable-admission-plugins=ServiceAccount
      --kubelet-preferred-address-types=InternalIP --service-cluster-ip-range=10.0.0.0/24`,
  }).map(([name, args]) => spawn(join(programs, name), args.split(/\s+/), { cwd: folder, stdio: 'ignore' }));
  children.forEach(killChildOnExit);
  const exited = Promise.all(children.map((child) => once(child, 'exit')));
  const admin = [`--server=${server}`, `--certificate-authority=${cert}`, '--token=admin', '--cache-dir=cache'];
  const kubectl = (...args: string[]) =>
    run(join(programs, 'kubectl'), [...admin, ...args], { cwd: folder, env: { HOME: folder } });
  await vi.waitFor(() => kubectl('get', '--raw=/readyz'), { timeout: 180_000, interval: 1_000 });
  const items = listObjects((kubelet.address() as AddressInfo).port);
  writeFileSync(join(folder, 'objects.json'), JSON.stringify({ apiVersion: 'v1', kind: 'List', items }));
  await kubectl('create', '--validate=false', '--filename=objects.json');
  await kubectl(
    'patch',
    'pod/zk-0',
    '--namespace=orders',
    '--subresource=status',
    '--patch={"status":{"phase":"Running"}}',
  );
  return {
    entry: { server, 'certificate-authority': cert },
    async stop() {
      for (const child of children) child.kill('SIGKILL');
      await exited;
      kubelet.close();
      removeTemporaryDirectory(folder);
    },
  };
}
