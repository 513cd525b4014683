/** What the connection dialog looks up, so that nobody has to type it: a Kerberos ticket, Kubernetes' contexts and servers. */

import * as v from 'valibot';
import { KerberosAccess, KubernetesAccess } from './access.ts';
import { command } from './define.ts';

/** Who would log in. All is empty where that cannot be told before a login. */
export const KerberosIdentity = v.object({
  /** The ticket's, or those of the keytab. */
  principals: v.array(v.string()),
  /** When the ticket ends. */
  untilMs: v.nullable(v.number()),
  /** One clause, with what to do. */
  problem: v.nullable(v.string()),
});
export type KerberosIdentity = v.InferOutput<typeof KerberosIdentity>;

export const KubeContext = v.object({ name: v.string(), namespace: v.string(), current: v.boolean() });
export type KubeContext = v.InferOutput<typeof KubeContext>;

/** A service, or the pods of one set, with a port of ZooKeeper's. */
export const KubeServers = v.object({
  kind: v.picklist(['service', 'pods']),
  name: v.string(),
  servers: v.array(v.string()),
});
export type KubeServers = v.InferOutput<typeof KubeServers>;

export const accessLookupCommands = {
  /** Reads the ticket cache or the keytab; asks no KDC. */
  'access.kerberosIdentity': command('read', KerberosAccess, KerberosIdentity),
  /** Reads the kubeconfig; asks no cluster. */
  'access.kubeContexts': command('read', KubernetesAccess, v.array(KubeContext)),
  /** Lists the pods and services of the namespace. Cancellable. */
  'access.kubeServers': command('read', KubernetesAccess, v.array(KubeServers)),
};
