/** Decides in which Kubernetes context and namespace a restart command runs, and refuses one that would leave them. */

import type { AccessSettings } from '#app/connections/contract/access.ts';
import type { KeyedMessage } from '#core/base/keyed-message.ts';
import { UsageError } from '#core/model/errors.ts';
import { guessKubernetesTargets } from '#core/model/kubernetes-names.ts';
import { applyAddressOverrides, type HostPort } from '#core/model/server-address.ts';
import { listPlaceholders } from './restart-command.ts';
import { restartMessages } from './restart-messages.ts';

/** Where a server was checked. */
export interface KubernetesScope {
  readonly kubeconfig: string | null;
  readonly context: string;
  readonly namespace: string;
  /** The server's name in the cluster. */
  readonly host: string;
}

export interface CheckedEnsemble {
  /** The settings of the route, with the Kubernetes context and namespace to which it is pinned. */
  readonly access?: AccessSettings | undefined;
  readonly servers: readonly HostPort[];
}

/** A call of a Kubernetes client. The group has its options, without those of a program that it runs in a pod. */
const CLIENT_CALL = /(?<![\w.-])(?:kubectl|oc|helm)(?:\.exe)?["']?(?=\s)(?=((?:\$\([^)]*\)|.)*?)(?:\s--\s|[;&|]|$))/gm;
const SCOPE_OPTION =
  /\s(?:--(?:kube-)?(context|namespace|kubeconfig|cluster|server)[=\s]|-([ns])=?)\s*("[^"]*"|'[^']*'|[^\s"'`)]+)/g;
const KUBECONFIG_ASSIGNMENT = /\bKUBECONFIG=("[^"]*"|'[^']*'|[^\s;&"']*)/g;
const CONTEXT_SWITCH = /\b(?:use-context|set-context|kubectx|kubens)\b/;
/** A client that runs after one of these may not get the KUBECONFIG variable that selects the scope. */
const LOSES_ENVIRONMENT =
  /(?<![\w.-])(?:(?:sudo|doas|su|ssh|docker|podman|wsl|minikube|microk8s)[\s.]|env\s+-|unset\s+KUBECONFIG|KUBECONFIG=)/;

const refuse = (message: KeyedMessage): UsageError => new UsageError('MaintenanceRefused', message);
const unquote = (text: string): string => text.replace(/^["']|["']$/g, '');

/**
 * Returns the scope of the command for one server, or undefined if the connection does not use Kubernetes.
 *
 * @throws UsageError if the scope is unknown, or the command selects another one.
 */
export function resolveCommandScope(
  template: string,
  server: { readonly host: string; readonly port: number | null },
  { access, servers }: CheckedEnsemble,
): KubernetesScope | undefined {
  const usesPod = listPlaceholders(template).includes('pod');
  if (access?.kubernetes === undefined) {
    if (usesPod) throw refuse(restartMessages.needsKubernetes({ placeholder: '{pod}' }));
    return undefined;
  }

  const { kubeconfig, context, namespace } = access.kubernetes;
  if (context === null || namespace === null) throw refuse(restartMessages.unknownContext());

  const { host } = applyAddressOverrides({ host: server.host, port: server.port ?? 0 }, access.addresses);
  const [target] = guessKubernetesTargets(host);
  if (usesPod && (target?.kind !== 'pod' || target.name !== guessKubernetesTargets(server.host)[0]?.name))
    throw refuse(restartMessages.unknownPod({ host: server.host }));

  // A short name from the configuration is relative to the servers' namespace, which may not be the connection's.
  const isElsewhere = (other: HostPort): boolean =>
    (guessKubernetesTargets(applyAddressOverrides(other, access.addresses).host)[0]?.namespace ?? namespace) !==
    namespace;
  if (target?.namespace == null && servers.some(isElsewhere)) throw refuse(restartMessages.unknownNamespace({ host }));

  const scope = { kubeconfig, context, namespace: target?.namespace ?? namespace, host };
  checkCommandStaysInScope(template.replaceAll('\\\n', ' '), scope);
  return scope;
}

/** Catches the usual mistakes. It is not a shell parser, and cannot see what a script does. */
function checkCommandStaysInScope(command: string, { kubeconfig, context, namespace }: KubernetesScope): void {
  const expected: Readonly<Record<string, string | null>> = { kubeconfig, context, namespace };
  const refuseOption = (text: string): UsageError =>
    refuse(restartMessages.otherScope({ option: text.trim(), context, namespace }));
  const contextSwitch = CONTEXT_SWITCH.exec(command);
  if (contextSwitch !== null) throw refuseOption(contextSwitch[0]);
  for (const [text, file = ''] of command.matchAll(KUBECONFIG_ASSIGNMENT))
    if (unquote(file) !== kubeconfig || command.search(CLIENT_CALL) < 0) throw refuseOption(text);
  for (const { index, 1: options = '' } of command.matchAll(CLIENT_CALL)) {
    const given = new Set<string>();
    for (const [text, long, short, value = ''] of options.matchAll(SCOPE_OPTION)) {
      const name = long ?? (short === 'n' ? 'namespace' : 'server');
      if (unquote(value) !== expected[name]) throw refuseOption(text);
      given.add(name);
    }
    const allNamespaces = /\s(?:-A|--all-namespaces)\b/.exec(options);
    if (allNamespaces !== null) throw refuseOption(allNamespaces[0]);
    const needsOptions = given.has('kubeconfig') || LOSES_ENVIRONMENT.test(command.slice(0, index));
    if (needsOptions && !(given.has('context') && given.has('namespace')))
      throw refuse(restartMessages.scopeNotInherited({ context, namespace }));
  }
}
