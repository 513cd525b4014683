/** Builds the columns of the sessions table. Columns for information that the servers do not report are omitted. */

import { computed, type ComputedRef } from 'vue';
import type { ClientSession, SessionsReport } from '../contract.ts';
import { formatHexId } from '#core/model/zxid.ts';
import { getShortServerName } from '#app/ensemble/core/server-names.ts';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import type { TableColumn } from '#app/shared/view/components/patterns/table-rows.ts';
import { getSessionRequestLoad } from './session-text.ts';

type SessionColumn = TableColumn<ClientSession>;
const compareByText =
  (getValue: (row: ClientSession) => string | null) =>
  (one: ClientSession, other: ClientSession): number =>
    (getValue(one) ?? '~').localeCompare(getValue(other) ?? '~', undefined, { numeric: true });
const compareDescending =
  (getValue: (row: ClientSession) => number | null) =>
  (one: ClientSession, other: ClientSession): number =>
    (getValue(other) ?? -1) - (getValue(one) ?? -1);

/** Formats a count for a cell. Zero and unknown counts leave the cell empty. */
const formatCount = (value: number | null): string => (value === null || value === 0 ? '' : useFormat().number(value));

const createClientColumn = (): SessionColumn => ({
  key: 'who',
  label: useText().t('sessions.column.who'),
  compare: compareByText((row) => row.who),
});

const createEphemeralsColumn = (): SessionColumn => ({
  key: 'ephemerals',
  label: useText().t('sessions.column.ephemerals'),
  numeric: true,
  spare: true,
  text: (row) => formatCount(row.ephemerals),
  compare: compareDescending((row) => row.ephemerals),
});

/** The label has the time of the list, which a poll does not repeat. */
function createWatchColumns({ watchesAtMs }: SessionsReport): SessionColumn[] {
  if (watchesAtMs === null) return [];
  const { t } = useText();
  const { time, number } = useFormat();
  return [
    {
      key: 'watches',
      label: t('sessions.column.watches', { time: time(watchesAtMs) }),
      numeric: true,
      text: ({ watches }) => (watches === null ? t('common.unknown') : number(watches)),
      compare: compareDescending((row) => row.watches),
    },
  ];
}

/** Creates the columns for an ensemble in which at least one server lists its clients. */
function createFullColumns(sessionsReport: SessionsReport): SessionColumn[] {
  const { t } = useText();
  const hasRates = sessionsReport.sessions.some(({ perSecond }) => perSecond !== null);
  return [
    createClientColumn(),
    {
      key: 'machine',
      kind: 'whole',
      label: t('sessions.column.machine'),
      mono: true,
      compare: compareByText((row) => row.address),
    },
    {
      key: 'server',
      kind: 'whole',
      label: t('sessions.column.server'),
      mono: true,
      spare: true,
      text: ({ server, originServer }) => server ?? originServer ?? '',
      compare: compareByText((row) => row.server),
    },
    {
      key: 'since',
      label: t('sessions.column.since'),
      spare: true,
      importance: 1,
      numeric: true,
      compare: (one, other) => (one.sinceMs ?? 0) - (other.sinceMs ?? 0),
    },
    {
      key: 'load',
      label: t(hasRates ? 'sessions.column.load' : 'sessions.column.total'),
      spare: true,
      importance: 1,
      numeric: true,
      compare: compareDescending(getSessionRequestLoad),
    },
    createEphemeralsColumn(),
    ...createWatchColumns(sessionsReport),
  ];
}

/**
 * Creates the columns for an ensemble in which no server lists its clients, so sessions are known only from their
 * ephemeral znodes.
 */
function createLimitedColumns(sessionsReport: SessionsReport): SessionColumn[] {
  const { t } = useText();
  const addresses = sessionsReport.servers.map(({ server }) => server);
  const columns: SessionColumn[] = [
    createClientColumn(),
    {
      key: 'machine',
      kind: 'whole',
      label: t('sessions.column.hostFromData'),
      mono: true,
      compare: compareByText((row) => row.hostFromData),
    },
    {
      key: 'began',
      kind: 'whole',
      label: t('sessions.column.began'),
      mono: true,
      text: ({ originServer }) => (originServer === null ? '' : getShortServerName(originServer, addresses)),
      compare: compareByText((row) => row.originServer),
    },
    {
      key: 'session',
      kind: 'whole',
      label: t('sessions.column.session'),
      mono: true,
      spare: true,
      text: ({ session }) => formatHexId(session),
    },
    createEphemeralsColumn(),
    ...createWatchColumns(sessionsReport),
    {
      key: 'among',
      spare: true,
      label: t('sessions.column.among'),
      mono: true,
      path: ({ nodes }) => nodes[0] ?? '',
    },
  ];
  const knowsFirstServer = sessionsReport.sessions.some(({ originServer }) => originServer !== null);
  return columns.filter(({ key }) => key !== 'began' || knowsFirstServer);
}

export function useSessionTableColumns(report: () => SessionsReport | null): ComputedRef<readonly SessionColumn[]> {
  return computed(() => {
    const sessionsReport = report();
    if (sessionsReport === null) return [];
    return sessionsReport.servers.some(({ listSource }) => listSource !== null)
      ? createFullColumns(sessionsReport)
      : createLimitedColumns(sessionsReport);
  });
}
