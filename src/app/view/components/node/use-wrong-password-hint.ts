/** If access is denied although the session has digest credentials, the most likely cause is a wrong password. */

import { useText } from '../../i18n/use-text.ts';
import { useCredentialsStore } from '../../stores/credentials.ts';

/** @returns A function that gives the hint for a connection, or an empty string if it has no digest credentials. */
export function useWrongPasswordHint(): (connectionId: string) => string {
  const { t } = useText();
  const credentials = useCredentialsStore();
  return (connectionId) => {
    const users = credentials.digestUsersOf(connectionId).join(t('common.list'));
    return users === '' ? '' : t('node.denied.password', { users });
  };
}
