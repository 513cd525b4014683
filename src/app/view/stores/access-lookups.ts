/** Kerberos and kubectl queries that the connection dialog sends to the host. Every call throws ApiError on failure. */

import type { KerberosAccess, KubernetesAccess } from '../../contract/access.ts';
import { backend } from './backend.ts';

export const accessLookups = {
  kerberosIdentity: (access: KerberosAccess, signal: AbortSignal) =>
    backend().call('access.kerberosIdentity', access, { signal }),
  kubeContexts: (access: KubernetesAccess, signal: AbortSignal) =>
    backend().call('access.kubeContexts', access, { signal }),
  kubeServers: (access: KubernetesAccess, signal: AbortSignal) =>
    backend().call('access.kubeServers', access, { signal }),
};
