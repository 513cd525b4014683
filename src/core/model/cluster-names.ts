/** What the name of a server stands for in a Kubernetes cluster, by the rules of the cluster's DNS. */

/** The name of a namespace or a service (RFC 1123). */
export const DNS_LABEL = /^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$/;

export interface ClusterTarget {
  readonly kind: 'service' | 'pod';
  readonly name: string;
  /** Null: that of the connection. */
  readonly namespace: string | null;
}

/** @returns what it may be, the likelier first; nothing for an address, or a name that no cluster has */
export function clusterTargets(host: string): ClusterTarget[] {
  const labels = host.toLowerCase().replace(/\.$/, '').split('.');
  if (host === 'localhost' || !labels.every((label) => DNS_LABEL.test(label))) return [];
  const [name = '', second = null, third = null, fourth] = labels;
  const service = (namespace: string | null): ClusterTarget => ({ kind: 'service', name, namespace });
  const pod = (namespace: string | null): ClusterTarget => ({ kind: 'pod', name, namespace });
  if (fourth === 'svc') return [pod(third)];
  if (third === 'svc') return [service(second)];
  if (third !== null) return fourth === undefined ? [pod(third)] : [];
  // The pods of a StatefulSet end in their number.
  if (/-\d+$/.test(name)) return [pod(null), service(second)];
  return second === null ? [service(null), pod(null)] : [service(second)];
}
