/** What the connection dialog asks of the host's Kerberos and kubectl. All of it throws ApiError. */

import type { KerberosAccess, KubernetesAccess } from '../../contract/access.ts';
import { backend } from './backend.ts';

/** They keep no state. */
export const accessLookups = {
  kerberosIdentity: (access: KerberosAccess, signal: AbortSignal) =>
    backend().call('access.kerberosIdentity', access, { signal }),
  kubeContexts: (access: KubernetesAccess, signal: AbortSignal) =>
    backend().call('access.kubeContexts', access, { signal }),
  kubeServers: (access: KubernetesAccess, signal: AbortSignal) =>
    backend().call('access.kubeServers', access, { signal }),
};
