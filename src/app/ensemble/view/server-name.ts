/** Names a server in the same way everywhere in the window. */

import { useText } from '../../shared/view/i18n/use-text.ts';
import { getShortServerName } from '../core/server-names.ts';
import { useEnsembleStatusStore, type EnsembleHealthSummary } from './stores/status-store.ts';

export const formatServerId = (id: bigint | number): string => useText().t('cluster.serverName', { id: String(id) });

/**
 * Returns a server's short host name, such as `zk-3`. Servers that share a host, as in a local ensemble, are `Server 3`,
 * or their address while the myid is unknown.
 *
 * @param others Further addresses from which the name must differ, such as those of former members.
 */
export function formatServerName(
  summary: Pick<EnsembleHealthSummary, 'states' | 'memberIds'> | null,
  address: string,
  others: readonly string[] = [],
): string {
  const name = getShortServerName(address, [...(summary?.states.keys() ?? []), ...others]);
  const id = summary?.memberIds?.get(address);
  return name === address && id !== undefined ? formatServerId(id) : name;
}

/** Like `formatServerName`, for a server of an open connection. The result is reactive. */
export const getServerName = (connectionId: string, address: string, others?: readonly string[]): string =>
  formatServerName(useEnsembleStatusStore().of(connectionId), address, others);
