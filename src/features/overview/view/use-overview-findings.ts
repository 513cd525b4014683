/** Collects the Overview's findings from data that is already loaded. It sends no request to the servers. */

import { computed, type ComputedRef } from 'vue';
import { compareBySeverity } from '#core/model/severity.ts';
import { getServerName } from '#app/ensemble/view/server-name.ts';
import type { DisplayedServer } from '#app/ensemble/view/use-displayed-servers.ts';
import { useWrongPasswordHint } from '#app/acl/view/use-wrong-password-hint.ts';
import { joinText } from '#app/shared/view/i18n/join-text.ts';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useAppStore } from '#app/shared/view/stores/app.ts';
import { useClusterStore } from '#app/ensemble/view/stores/cluster.ts';
import { useEnsembleStatusStore } from '#app/ensemble/view/stores/status-store.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import { useHealthTextFormatter } from '#app/ensemble/view/status/use-health-text-formatter.ts';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import { listAlertsNotShownInStatus } from '../../health/view/active-alerts.ts';
import { localizeHealthFinding } from '../../health/view/finding-text.ts';
import { useHealthStore } from '../../health/view/store.ts';
import { useLeaderElections } from '../../health/view/elections.ts';
import type { OverviewFinding } from './finding.ts';
import { findPersistentLockHolders } from './persistent-holders.ts';
import { listProductFindings } from './product-findings.ts';
import { useOverviewStore } from './store.ts';

/** An election is listed for this long. */
const RECENT_ELECTION_MS = 24 * 3_600_000;

const { t } = useText();
const { number, shortTime } = useFormat();

/** Returns the findings, most severe first. */
export function useOverviewFindings(
  connectionId: string,
  servers: () => readonly DisplayedServer[],
): ComputedRef<OverviewFinding[]> {
  const elections = useLeaderElections(connectionId);
  const getPasswordHint = useWrongPasswordHint();
  const app = useAppStore();
  return computed(() => {
    const addresses = servers().map(({ address }) => address);
    const election = elections.value.slice(0, 1).filter(({ atMs }) => app.nowMs - atMs < RECENT_ELECTION_MS);
    const findings: OverviewFinding[] = [
      ...listServerFindings(connectionId, servers()),
      ...listLagFindings(connectionId, servers()),
      ...listAlertFindings(connectionId, addresses),
      ...listZnodeFindings(connectionId, getPasswordHint(connectionId)),
      ...listProductFindings(connectionId),
      ...election.map(({ atMs, server, epoch }): OverviewFinding => ({
        key: 'election',
        severity: 'info',
        title: t('overview.election', { time: shortTime(atMs, app.nowMs) }),
        text: joinText(
          server === '' ? '' : t('overview.electedServer', { server: getServerName(connectionId, server, addresses) }),
          epoch === undefined ? '' : t('overview.newEpoch', { epoch }),
        ),
        ...createClusterAction(connectionId, server),
      })),
    ];
    return findings.sort(compareBySeverity);
  });
}

function createClusterAction(connectionId: string, address = ''): Pick<OverviewFinding, 'actionLabel' | 'run'> {
  return {
    actionLabel: t('overview.openCluster'),
    run() {
      if (address !== '') useClusterStore().selectServer(connectionId, address);
      useWorkbenchStore().openView(connectionId, 'cluster');
    },
  };
}

function listServerFindings(connectionId: string, servers: readonly DisplayedServer[]): OverviewFinding[] {
  const summary = useEnsembleStatusStore().of(connectionId);
  if (summary === null || summary.isDeliberate === true) return [];
  const { notes, severity } = summary.health;
  const titles = useHealthTextFormatter().formatNotes(summary);
  // A failure that affects the only server, or all servers, has no note. The status itself is then the finding.
  const groups =
    notes.length === 0 && (severity === 'error' || summary.health.verdict === 'adrift')
      ? [servers.slice(0, 1).map(({ address }) => address)]
      : [];
  // The reason of a server that waits for a leader would repeat the title.
  const isWaiting = (index: number): boolean =>
    notes[index] === undefined
      ? summary.health.verdict === 'singleLeaderless'
      : notes[index].kind === 'outside' && summary.states.get(notes[index].servers[0] ?? '') !== 'up';
  return [...notes.map((note) => note.servers), ...groups].map(([address], index) => ({
    key: `server ${index}`,
    severity: severity === 'error' ? 'error' : 'warning',
    confidence: notes[index]?.via === 'guess' ? 'inferred' : 'confirmed',
    title: titles[index] ?? useHealthTextFormatter().formatLine(summary),
    text: isWaiting(index)
      ? t('hint.notServing')
      : (servers.find((server) => server.address === address)?.reason ?? ''),
    ...createClusterAction(connectionId, address),
  }));
}

/** Lists the lagging servers until their alert fires, which by default takes two minutes. */
function listLagFindings(connectionId: string, servers: readonly DisplayedServer[]): OverviewFinding[] {
  const alerted = listAlertsNotShownInStatus(connectionId).flatMap((alert) =>
    alert.rule === 'lag' ? alert.servers : [],
  );
  return servers
    .filter(({ address, outliers }) => outliers.has('lag') && !alerted.includes(address))
    .map(({ address, name, latest }) => ({
      key: `lag ${address}`,
      severity: 'warning',
      title: t('overview.lagging', { server: name, n: number(latest.lag ?? 0) }),
      text: t('overview.laggingText'),
      ...createClusterAction(connectionId, address),
    }));
}

function listAlertFindings(connectionId: string, addresses: readonly string[]): OverviewFinding[] {
  return listAlertsNotShownInStatus(connectionId).map((alert) => {
    const { title, why } = localizeHealthFinding(connectionId, alert, addresses);
    const { key, severity, confidence } = alert;
    const run = (): void => useHealthStore().show(connectionId, 'alerts');
    return { key: `alert ${key}`, severity, confidence, title, text: why, actionLabel: t('overview.openHealth'), run };
  });
}

function listZnodeFindings(connectionId: string, passwordHint: string): OverviewFinding[] {
  const { usages, unreadable = [] } = useOverviewStore().of(connectionId);
  const createAction = (path: string): Pick<OverviewFinding, 'actionLabel' | 'run'> => ({
    actionLabel: t('overview.openZnode'),
    run: () => useWorkbenchStore().openNode(connectionId, path),
  });
  const paths = unreadable.slice(0, 3).map(escapeForDisplay).join(t('common.list'));
  return [
    ...findPersistentLockHolders(usages ?? []).map(({ path, confidence }): OverviewFinding => ({
      key: `holder ${path}`,
      severity: confidence === 'confirmed' ? 'error' : 'warning',
      confidence,
      title: t('overview.persistentHolder', { path }),
      text: t('overview.persistentHolderText'),
      ...createAction(path),
    })),
    ...unreadable.slice(0, 1).map((path): OverviewFinding => ({
      key: 'unreadable',
      severity: 'warning',
      title: t('overview.unreadable', { paths }),
      text: passwordHint || t('overview.unreadableText'),
      ...createAction(path),
    })),
  ];
}
