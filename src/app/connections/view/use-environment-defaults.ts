/** Makes a new connection's environment follow its address, and any connection's colour and read-only setting follow that. */

import { reactive, watch } from 'vue';
import { getEnvironmentDefaults, isRemoteEnsemble, type ProfileDraft } from '../contract/connections.ts';
import type { ProfileForm } from './profile-form.ts';

/** Returns which fields the user has set. These no longer follow. */
export function useEnvironmentDefaults(form: ProfileForm, draft: ProfileDraft) {
  // Only the duplicate of a saved connection is new and has a name.
  const isSet = reactive({ environment: draft.name !== '', readOnly: false });
  // Only the user makes a saved read-only connection writable.
  const staysReadOnly = draft.id !== null && draft.readOnly;
  watch(
    () => form.environment,
    (environment, before) => {
      const { colour, readOnly } = getEnvironmentDefaults(environment);
      if (form.colour === getEnvironmentDefaults(before).colour) form.colour = colour;
      if (!isSet.readOnly) form.readOnly = readOnly || staysReadOnly;
    },
    { flush: 'sync' },
  );
  watch(
    () => isRemoteEnsemble(form.connectString, form.access.route !== 'direct'),
    (isRemote) => isSet.environment || (form.environment = isRemote ? 'production' : draft.environment),
    { immediate: true },
  );
  return isSet;
}
