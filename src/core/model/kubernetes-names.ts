/** Maps a server's host name to a Kubernetes service or pod, following the naming rules of the cluster DNS. */

/** Matches a valid name of a Kubernetes namespace or service (RFC 1123). */
export const DNS_LABEL_PATTERN = /^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$/;

export interface KubernetesTarget {
  readonly kind: 'service' | 'pod';
  readonly name: string;
  /** The namespace, or null for the one that is configured for the connection. */
  readonly namespace: string | null;
}

/**
 * Returns the services and pods that the host name may refer to, most likely first. The list is empty for an IP
 * address, and for a name that is not valid in cluster DNS.
 */
export function guessKubernetesTargets(host: string): KubernetesTarget[] {
  const labels = host.toLowerCase().replace(/\.$/, '').split('.');
  if (host === 'localhost' || !labels.every((label) => DNS_LABEL_PATTERN.test(label))) return [];
  const [name = '', second = null, third = null, fourth] = labels;
  const service = (namespace: string | null): KubernetesTarget => ({ kind: 'service', name, namespace });
  const pod = (namespace: string | null): KubernetesTarget => ({ kind: 'pod', name, namespace });
  if (fourth === 'svc') return [pod(third)];
  if (third === 'svc') return [service(second)];
  if (third !== null) return fourth === undefined ? [pod(third)] : [];
  // A name that ends with a number, such as `zk-0`, is probably a pod of a StatefulSet.
  if (/-\d+$/.test(name)) return [pod(null), service(second)];
  return second === null ? [service(null), pod(null)] : [service(second)];
}
