/** Handles the `access.*` calls, which look up Kerberos identities and Kubernetes contexts and servers. */

import type { ConnectionPlatformAdapters } from '#app/shared/service/access-ports.ts';
import type { CommandHandlersFor } from '#app/shared/service/context.ts';
import type { RoutePromptService } from '../prompt-service.ts';

/** Creates the handlers. They return empty results on a host without Kerberos or kubectl support. */
export function createKerberosAndKubeLookupHandlers(
  { kerberos, kubernetes }: ConnectionPlatformAdapters,
  questions: RoutePromptService,
): CommandHandlersFor<'access.kerberosIdentity' | 'access.kubeContexts' | 'access.kubeServers'> {
  return {
    'access.kerberosIdentity': async (access) =>
      (await kerberos?.identity(access)) ?? { principals: [], untilMs: null, problem: null },
    'access.kubeContexts': async (access, { signal }) => (await kubernetes?.contexts(access, signal)) ?? [],
    'access.kubeServers': async (access, { signal }) =>
      (await kubernetes?.servers(access, signal, questions.createPrompter(''))) ?? [],
  };
}
