/** The handlers of `access.*`. */

import type { AccessPorts } from '../access-ports.ts';
import type { HandlersOf } from '../context.ts';

/** A host without Kerberos or kubectl finds nothing. */
export function accessLookupHandlers({
  kerberos,
  kubernetes,
}: AccessPorts): HandlersOf<'access.kerberosIdentity' | 'access.kubeContexts' | 'access.kubeServers'> {
  return {
    'access.kerberosIdentity': async (access) =>
      (await kerberos?.identity(access)) ?? { principals: [], untilMs: null, problem: null },
    'access.kubeContexts': async (access, { signal }) => (await kubernetes?.contexts(access, signal)) ?? [],
    'access.kubeServers': async (access, { signal }) => (await kubernetes?.servers(access, signal)) ?? [],
  };
}
