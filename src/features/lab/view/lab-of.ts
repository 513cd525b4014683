/** Which connections have a lab. */

import type { ConnectionState } from '../../../app/contract/connections.ts';
import type { Lab } from '../../local-ensemble/contract.ts';
import { useLocalEnsemblesStore } from '../../local-ensemble/view/store.ts';

/** The local ensemble that a connection leads to, if it may be broken from there. */
export function labOf(connection: ConnectionState | undefined): Lab | undefined {
  return connection?.readOnly === false
    ? useLocalEnsemblesStore().labs.find(({ profileId }) => profileId === connection.profileId)
    : undefined;
}
