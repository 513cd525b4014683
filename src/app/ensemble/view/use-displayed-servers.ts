/** Provides a connection's servers as the cards of the Overview and the rows of the Cluster view show them. */

import { computed, type ComputedRef } from 'vue';
import type { ServerStatus } from '../contract/cluster.ts';
import { isHaltedByUser } from '../core/poll-result.ts';
import { buildServerRows, type ServerRow } from '../core/server-rows.ts';
import { useFormat } from '../../shared/view/i18n/use-format.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useAppStore } from '../../shared/view/stores/app.ts';
import { findServerOutliers, useClusterStore, type ServerOutlierKind } from './stores/cluster.ts';
import { useConnectionsStore } from '../../connections/view/stores/connections.ts';
import { useEnsembleStatusStore } from './stores/status-store.ts';
import { useHealthTextFormatter } from './status/use-health-text-formatter.ts';
import { formatServerId, getServerName } from './server-name.ts';
import { serverControlProviders, type ServerControls } from './extensions.ts';

export interface DisplayedServer extends ServerRow {
  /** Whether the name is like `Server 2`, which does not say where the server is. */
  readonly isNamedById: boolean;
  /** The name for screen readers, which includes the address. */
  readonly label: string;
  /** Null unless this app runs the server. */
  readonly controls: ServerControls | null;
  /** `neutral` is for a server that the user stopped, killed or paused, or whose state has not been queried. */
  readonly variant: 'success' | 'warning' | 'danger' | 'neutral';
  readonly stateLabel: string;
  /** What is wrong with the server, or null if it is online or no cause is known. */
  readonly reason: string | null;
  /** A text with the time of the values if they are not current, and otherwise null. */
  readonly lastKnownText: string | null;
  readonly outliers: ReadonlySet<ServerOutlierKind>;
}

function getVariant({ state }: ServerRow, controls: ServerControls | null): DisplayedServer['variant'] {
  if ((controls !== null && isHaltedByUser(controls)) || state === 'pending') return 'neutral';
  if (state === 'up') return 'success';
  return (state === 'down' && controls?.state !== 'starting') || state === 'unreachable' ? 'danger' : 'warning';
}

export function useDisplayedServers(connectionId: () => string): ComputedRef<DisplayedServer[]> {
  const { t } = useText();
  const { time, dateTime, date } = useFormat();
  const { explainFailure } = useHealthTextFormatter();
  const app = useAppStore();
  const cluster = useClusterStore();
  const connections = useConnectionsStore();
  const ensembleStatus = useEnsembleStatusStore();
  const controlFinders = serverControlProviders.items.map((useProvider) => useProvider());
  const profileId = computed(() => connections.byId.get(connectionId())?.profileId ?? '');
  const formatTime = (atMs: number): string => (date(atMs) === date(app.nowMs) ? time(atMs) : dateTime(atMs));

  function explainAttempt(attempt: ServerStatus | null, state: ServerRow['state']): string {
    if (attempt === null) return t('cluster.unreached.noAddress');
    const address = attempt.server;
    if (attempt.reach === 'up' && state === 'pending') return t('cluster.unreached.otherServer', { address });
    return t('cluster.unreached.failed', { address, reason: explainFailure(state, attempt) ?? '' });
  }

  /** A member that was not found has only a placeholder for its address. */
  function getName({ address, name, unreached }: ServerRow, addresses: readonly string[]): string {
    if (unreached === undefined) return getServerName(connectionId(), address, addresses);
    return name === address ? formatServerId(unreached.id) : name;
  }

  return computed(() => {
    const { status } = cluster.of(connectionId());
    if (status === null) return [];
    const addresses = status.servers.map(({ server }) => server);
    return buildServerRows(status, ensembleStatus.of(connectionId())?.states ?? new Map()).map((row) => {
      const controls = controlFinders.flatMap((find) => find(profileId.value, row.address) ?? [])[0] ?? null;
      const processState = controls?.state ?? 'running';
      const { unreached } = row;
      const reason =
        row.isLive && row.state === 'up'
          ? null
          : unreached
            ? explainAttempt(unreached.attempt, row.state)
            : (controls?.downReason ?? explainFailure(row.state, row.latest));
      const stateKey =
        unreached && row.state === 'pending' ? 'cluster.unreached.state' : (`status.state.${row.state}` as const);
      const name = getName(row, addresses);
      const isNamedById = name !== row.name;
      return {
        ...row,
        name,
        isNamedById,
        label: isNamedById ? `${name} (${row.address})` : row.address,
        myid: controls === null ? row.myid : BigInt(controls.id),
        controls,
        variant: getVariant(row, controls),
        stateLabel: t(processState === 'running' ? stateKey : `cluster.process.${processState}`),
        reason: reason?.replace(/^./, (letter) => letter.toUpperCase()) ?? null,
        lastKnownText:
          row.isLive || row.values === null ? null : t('cluster.lastKnown', { time: formatTime(row.values.atMs) }),
        outliers: row.isLive ? findServerOutliers(row.latest, status.servers) : new Set(),
      };
    });
  });
}

/** Lists the commands that the member table needs and that a server refuses. */
export const listDisabledCommands = ({ latest, values }: ServerRow): ('srvr' | 'mntr')[] =>
  (['srvr', 'mntr'] as const).filter((command) =>
    [latest, values].some(
      (each) => each?.refused.includes(command) && (command === 'srvr' || values?.usesAdminServer !== true),
    ),
  );
