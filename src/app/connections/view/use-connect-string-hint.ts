/** Provides the hint below the connect string field, such as the number of servers and the chroot. */

import { computed, type ComputedRef } from 'vue';
import { validateConnectString } from './connect-string.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { createEmptyProfileDraft, useProfilesStore } from './stores/profiles.ts';
import type { ProfileForm } from './profile-form.ts';

export function useConnectStringHint(form: ProfileForm, isNew: () => boolean): ComputedRef<string> {
  const { t, count } = useText();
  const profiles = useProfilesStore();
  return computed(() => {
    // For a new connection, the field is prefilled with a default address, so its placeholder text is not visible. Show
    // a hint for new connections instead.
    if (isNew() && form.connectString === createEmptyProfileDraft().connectString)
      return t('connection.connectStringHintNew');
    if (profiles.byId(form.id ?? '')?.labId != null) return t('connection.connectStringHintLocal');
    const parsed = validateConnectString(form.connectString);
    if (!parsed.ok) return t('hint.checkConnectString');
    const servers = count('connection.servers', parsed.servers.length);
    if (parsed.chroot === null) return t('connection.connectStringHint', { servers });
    return t('connection.connectStringHintChroot', { servers, chroot: parsed.chroot });
  });
}
