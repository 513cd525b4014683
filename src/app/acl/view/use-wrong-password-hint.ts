/**
 * Provides a hint for "access denied" errors. If the session has digest credentials, the most likely cause is a wrong
 * password.
 */

import { useText } from '../../shared/view/i18n/use-text.ts';
import { useCredentialsStore } from './stores/credentials.ts';

/**
 * Returns a function that gives the wrong-password hint for a connection. The hint is empty if the connection has no
 * digest credentials.
 */
export function useWrongPasswordHint(): (connectionId: string) => string {
  const { t } = useText();
  const credentials = useCredentialsStore();
  return (connectionId) => {
    const users = credentials.digestUsersOf(connectionId).join(t('common.list'));
    return users === '' ? '' : t('node.denied.password', { users });
  };
}
