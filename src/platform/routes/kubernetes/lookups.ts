/**
 * Uses kubectl to list the contexts of a kubeconfig, and the pods and services in a namespace that look like ZooKeeper.
 */

import { kubernetesMessages } from '#core/messages/kubernetes.ts';
import { getErrorText, prefixMessage } from '#core/base/keyed-message.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import { UsageError } from '#core/model/errors.ts';
import { explainFileConversion } from '#core/values/file-conversion.ts';
import type {
  KubeContext,
  KubernetesDiscovery,
  KubectlTunnelSettings,
  KubeServerGroup,
} from '#app/shared/service/access-ports.ts';
import { localHomeDirectoryAccess } from '../../files/home-folder.ts';
import { DialError } from '../dial.ts';
import type { LoginNoticeChannels } from '../login-wait.ts';
import { createKubernetesError } from './kubectl-failures.ts';
import { runKubectlJson, VIEW_KUBECONFIG_ARGS } from './kubectl.ts';

interface KubeConfig {
  readonly 'current-context'?: string;
  readonly contexts?: readonly { readonly name: string; readonly context?: { readonly namespace?: string } }[] | null;
}

interface PodOrService {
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

/**
 * Kubernetes settings with an explicit context and namespace, so that they do not depend on kubectl's current context.
 */
export type KubernetesAccessWithExplicitContext = KubectlTunnelSettings & {
  readonly context: string;
  readonly namespace: string;
};

/** ZooKeeper's default client port, the ports commonly used for TLS, and ClickHouse Keeper's port. */
const CLIENT_PORTS = [2181, 2281, 2182, 3181, 9181];
const MAX_CONTEXTS_IN_MESSAGE = 10;
const MAX_KUBECONFIG_BYTES = 16 * 1024 * 1024;

/** For a kubeconfig that is still encoded or compressed, kubectl reports only the error of its parser. */
async function rethrowKubeconfigError(error: unknown, file: string | null): Promise<never> {
  if (file === null || !(error instanceof DialError) || error.failure.code !== 'KubeConfig') throw error;
  const cause = await localHomeDirectoryAccess.read(file, MAX_KUBECONFIG_BYTES).then(explainFileConversion, () => null);
  if (cause === null) throw error;
  throw createKubernetesError(
    'KubeConfig',
    kubernetesMessages.invalidKubeconfig({ detail: prefixMessage(file, cause) }),
  );
}

async function listContexts({ kubeconfig }: KubectlTunnelSettings, signal: CancelSignal): Promise<KubeContext[]> {
  const config = (await runKubectlJson(
    { kubeconfig, context: null, namespace: null },
    VIEW_KUBECONFIG_ARGS,
    signal,
  ).catch((error: unknown) => rethrowKubeconfigError(error, kubeconfig))) as KubeConfig;
  const contexts = config.contexts ?? [];
  if (contexts.length === 0) throw createKubernetesError('KubeConfig', kubernetesMessages.noContexts());
  return contexts.map(({ name, context }) => ({
    name,
    namespace: context?.namespace ?? 'default',
    current: name === config['current-context'],
  }));
}

/**
 * Returns the settings with an explicit context and namespace, so that a later `kubectl config use-context` cannot move
 * a session to another cluster.
 *
 * @throws DialError if kubectl fails or the context does not exist.
 * @throws CancelledError if the signal is aborted.
 */
export async function resolveKubernetesContext(
  access: KubectlTunnelSettings,
  signal: CancelSignal,
): Promise<KubernetesAccessWithExplicitContext> {
  const contexts = await listContexts(access, signal);
  const found = contexts.find(({ name, current }) => (access.context === null ? current : name === access.context));
  if (found !== undefined) return { ...access, context: found.name, namespace: access.namespace ?? found.namespace };
  const contextNames = contexts
    .slice(0, MAX_CONTEXTS_IN_MESSAGE)
    .map(({ name }) => name)
    .join(', ');
  if (access.context === null)
    throw createKubernetesError('KubeConfig', kubernetesMessages.noCurrentContext({ contexts: contextNames }));
  throw createKubernetesError(
    'KubeConfig',
    kubernetesMessages.unknownContext({ context: access.context, contexts: contextNames }),
  );
}

async function discoverServers(
  access: KubectlTunnelSettings,
  signal: CancelSignal,
  channels: LoginNoticeChannels,
): Promise<KubeServerGroup[]> {
  const { items } = (await runKubectlJson(
    await resolveKubernetesContext(access, signal),
    ['get', 'pods,services'],
    signal,
    channels,
  )) as {
    readonly items: readonly PodOrService[];
  };
  const found = new Map<string, KubeServerGroup>();
  for (const { kind, metadata, spec } of items) {
    const isPod = kind === 'Pod';
    const ports = isPod
      ? spec.containers?.flatMap((container) => container.ports ?? []).map(({ containerPort }) => containerPort)
      : spec.ports?.map(({ port }) => port);
    const name = (isPod ? metadata.ownerReferences?.[0]?.name : undefined) ?? metadata.name;
    // Use the pod's fully qualified name, because the ensemble's configuration, the certificate and the Kerberos
    // principal use that name.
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

/**
 * Rethrows an error, and converts a DialError to a UsageError. Use this where kubectl runs as a one-off query, and not
 * to open a connection to a server.
 */
function rethrowDialErrorAsUsageError(error: unknown): never {
  throw error instanceof DialError ? new UsageError(error.failure.code, getErrorText(error)) : error;
}

/**
 * Replaces "the current context" with its name. Jobs and consoles open their routes later, and must not follow a
 * `kubectl config use-context` to another cluster.
 */
export const pinKubernetesContext: KubernetesDiscovery['pinContext'] = async (access) => {
  if (access.kubernetes === undefined) return access;
  const resolving = resolveKubernetesContext(access.kubernetes, new AbortController().signal);
  return { ...access, kubernetes: await resolving.catch(rethrowDialErrorAsUsageError) };
};

/** Lists Kubernetes contexts and ZooKeeper servers with the installed kubectl. */
export const kubectlContextAndServerLister: KubernetesDiscovery = {
  pinContext: pinKubernetesContext,
  contexts: (access, signal) => listContexts(access, signal).catch(rethrowDialErrorAsUsageError),
  servers: (access, signal, ask) => discoverServers(access, signal, { ask }).catch(rethrowDialErrorAsUsageError),
};
