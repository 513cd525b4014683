/**
 * The Kerberos and kubectl queries that the connection dialog sends to the backend. Each call throws ApiError if it
 * fails.
 */

import type { KerberosAccess, KubernetesAccess } from '../../contract/access.ts';
import { getBackend } from './backend.ts';

export const connectionAccessApi = {
  kerberosIdentity: (access: KerberosAccess, signal: AbortSignal) =>
    getBackend().call('access.kerberosIdentity', access, { signal }),
  kubeContexts: (access: KubernetesAccess, signal: AbortSignal) =>
    getBackend().call('access.kubeContexts', access, { signal }),
  kubeServers: (access: KubernetesAccess, signal: AbortSignal) =>
    getBackend().call('access.kubeServers', access, { signal }),
};
