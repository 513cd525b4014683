/**
 * Provides a hint for "access denied" errors. If the session has digest credentials, the most likely cause is a wrong
 * password.
 */

import { useText } from '../../shared/view/i18n/use-text.ts';
import { useConnectionsStore } from '../../connections/view/stores/connections.ts';

const DIGEST_PREFIX = 'digest:';

/**
 * Returns a function that gives the wrong-password hint for a connection. The hint is empty if the connection has no
 * digest credentials.
 */
export function useWrongPasswordHint(): (connectionId: string) => string {
  const { t } = useText();
  const connections = useConnectionsStore();
  return (connectionId) => {
    const users = (connections.byId.get(connectionId)?.identities ?? [])
      .filter((identity) => identity.startsWith(DIGEST_PREFIX))
      .map((identity) => identity.slice(DIGEST_PREFIX.length))
      .join(t('common.list'));
    return users === '' ? '' : t('node.denied.password', { users });
  };
}
