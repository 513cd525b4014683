/**
 * Loads the identities with which a session is authenticated. The UI needs them to expand `auth` ACL entries, and to
 * warn if a new ACL would lock the user out.
 */

import { shallowRef, watch, type ShallowRef } from 'vue';
import type { SessionIdentities } from '#core/model/acl-rights.ts';
import { getBackend } from '#app/shared/view/stores/backend.ts';
import { isViewer } from '#app/shared/view/base/viewer.ts';

/**
 * Provides the session's identities, which are null until they have loaded. Callers must not offer to write until then.
 *
 * @param trigger The identities are reloaded whenever this value changes to something other than null.
 */
export function useSessionIdentities(
  connectionId: string,
  trigger: () => unknown,
): Readonly<ShallowRef<SessionIdentities | null>> {
  const identities = shallowRef<SessionIdentities | null>(null);
  watch(
    trigger,
    async (value) => {
      if (value === null || isViewer()) return;
      // The call fails only if the connection is closed or the app is unreachable, which the window already shows.
      identities.value = await getBackend()
        .call('acl.identities', { connectionId })
        .catch(() => identities.value);
    },
    { immediate: true },
  );
  return identities;
}
