/** Where nodes are denied although a digest user is logged in, the likeliest cause is the password. */

import { useText } from '../../i18n/use-text.ts';
import { useCredentialsStore } from '../../stores/credentials.ts';

/** @returns the sentence that says so; empty without such a user */
export function usePasswordDoubt(): (connectionId: string) => string {
  const { t } = useText();
  const credentials = useCredentialsStore();
  return (connectionId) => {
    const users = credentials.digestUsersOf(connectionId).join(t('common.list'));
    return users === '' ? '' : t('node.denied.password', { users });
  };
}
