/** What kubectl knows: the contexts of a kubeconfig, and what in a namespace looks like ZooKeeper. */

import type { CancelSignal } from '../../../core/base/signal.ts';
import { UsageError } from '../../../core/model/errors.ts';
import type { KubeContext, Kubernetes, KubernetesAccess, KubeServers } from '../../../app/service/access-ports.ts';
import { DialError } from '../dial.ts';
import { kubeError } from './kubectl-failures.ts';
import { kubectlJson } from './kubectl.ts';

interface KubeConfig {
  readonly 'current-context'?: string;
  readonly contexts?: readonly { readonly name: string; readonly context?: { readonly namespace?: string } }[] | null;
}

/** A pod or a service. */
interface Resource {
  readonly kind: string;
  readonly metadata: {
    readonly name: string;
    readonly namespace: string;
    readonly ownerReferences?: readonly { readonly name: string }[];
  };
  readonly spec: {
    readonly subdomain?: string;
    readonly ports?: readonly { readonly port: number }[];
    readonly containers?: readonly { readonly ports?: readonly { readonly containerPort: number }[] }[];
  };
}

/** Nothing of it is left to what is current. */
export type PinnedAccess = KubernetesAccess & { readonly context: string; readonly namespace: string };

/** ZooKeeper's, the usual ones for TLS, and ClickHouse Keeper's. */
const CLIENT_PORTS = [2181, 2281, 2182, 3181, 9181];
const NAMED_MAX = 10;

async function contextsOf({ kubeconfig }: KubernetesAccess, signal: CancelSignal): Promise<KubeContext[]> {
  const config = (await kubectlJson(
    { kubeconfig, context: null, namespace: null },
    ['config', 'view'],
    signal,
  )) as KubeConfig;
  const contexts = config.contexts ?? [];
  if (contexts.length === 0) throw kubeError('KubeConfig', 'kubectl knows no cluster: name a kubeconfig');
  return contexts.map(({ name, context }) => ({
    name,
    namespace: context?.namespace ?? 'default',
    current: name === config['current-context'],
  }));
}

/** A session must not follow `kubectl config use-context` into another cluster. @throws DialError; CancelledError */
export async function pinContext(access: KubernetesAccess, signal: CancelSignal): Promise<PinnedAccess> {
  const contexts = await contextsOf(access, signal);
  const found = contexts.find(({ name, current }) => (access.context === null ? current : name === access.context));
  if (found !== undefined) return { ...access, context: found.name, namespace: access.namespace ?? found.namespace };
  const all = contexts
    .slice(0, NAMED_MAX)
    .map(({ name }) => name)
    .join(', ');
  if (access.context === null) throw kubeError('KubeConfig', `kubectl has no current context; name one of ${all}`);
  throw kubeError('KubeConfig', `kubectl has no context ${access.context}; name one of ${all}`);
}

async function serversOf(access: KubernetesAccess, signal: CancelSignal): Promise<KubeServers[]> {
  const { items } = (await kubectlJson(await pinContext(access, signal), ['get', 'pods,services'], signal)) as {
    readonly items: readonly Resource[];
  };
  const found = new Map<string, KubeServers>();
  for (const { kind, metadata, spec } of items) {
    const isPod = kind === 'Pod';
    const ports = isPod
      ? spec.containers?.flatMap((container) => container.ports ?? []).map(({ containerPort }) => containerPort)
      : spec.ports?.map(({ port }) => port);
    const name = (isPod ? metadata.ownerReferences?.[0]?.name : undefined) ?? metadata.name;
    // By its whole name a pod stands in the ensemble's configuration, its certificate and its principal.
    const host =
      spec.subdomain === undefined
        ? metadata.name
        : `${metadata.name}.${spec.subdomain}.${metadata.namespace}.svc.cluster.local`;
    for (const port of CLIENT_PORTS.filter((each) => ports?.includes(each))) {
      const key = `${kind} ${name} ${port}`;
      const group = found.get(key) ?? { kind: isPod ? 'pods' : 'service', name, servers: [] };
      group.servers.push(`${host}:${port}`);
      found.set(key, group);
    }
  }
  return [...found.values()];
}

/** For a failure that is met outside of a stream. @throws UsageError in the place of a DialError */
export function throwAsUsage(error: unknown): never {
  throw error instanceof DialError ? new UsageError(error.failure.code, error.message) : error;
}

/** By the installed kubectl. */
export const kubectlLookups: Kubernetes = {
  contexts: (access, signal) => contextsOf(access, signal).catch(throwAsUsage),
  servers: (access, signal) => serversOf(access, signal).catch(throwAsUsage),
};
