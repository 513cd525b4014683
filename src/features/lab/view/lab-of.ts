/** Which connections have a lab. */

import type { ConnectionState } from '../../../contract/connections.ts';
import type { Lab } from '../../../contract/local-ensemble.ts';
import { useLocalEnsemblesStore } from '../../stores/local-ensembles.ts';

/** The local ensemble that a connection leads to, if it may be broken from there. */
export function labOf(connection: ConnectionState | undefined): Lab | undefined {
  return connection?.readOnly === false
    ? useLocalEnsemblesStore().labs.find(({ profileId }) => profileId === connection.profileId)
    : undefined;
}
