/** Builds the columns of the sessions table. Columns for information that the servers do not report are omitted. */

import { computed, type ComputedRef } from 'vue';
import type { ClientSession, SessionsReport } from '../contract.ts';
import { visible } from '../../../core/model/visible-text.ts';
import { formatId } from '../../../core/model/zxid.ts';
import { useFormat } from '../../../app/view/i18n/use-format.ts';
import { useText } from '../../../app/view/i18n/use-text.ts';
import type { Column } from '../../../app/view/components/patterns/table-rows.ts';
import { loadOf } from './session-text.ts';

type SessionColumn = Column<ClientSession>;
const byText =
  (of: (row: ClientSession) => string | null) =>
  (one: ClientSession, other: ClientSession): number =>
    (of(one) ?? '~').localeCompare(of(other) ?? '~', undefined, { numeric: true });
const most =
  (of: (row: ClientSession) => number | null) =>
  (one: ClientSession, other: ClientSession): number =>
    (of(other) ?? -1) - (of(one) ?? -1);

/** Formats a count for a cell. Zero and unknown counts leave the cell empty. */
const formatCount = (value: number | null): string => (value === null || value === 0 ? '' : useFormat().number(value));

const createClientColumn = (): SessionColumn => ({
  key: 'who',
  label: useText().t('sessions.column.who'),
  width: 'minmax(110px, 1.4fr)',
  compare: byText((row) => row.who),
});

const createEphemeralsColumn = (): SessionColumn => ({
  key: 'ephemerals',
  label: useText().t('sessions.column.ephemerals'),
  width: '84px',
  numeric: true,
  spare: true,
  text: (row) => formatCount(row.ephemerals),
  compare: most((row) => row.ephemerals),
});

/** Creates the columns for an ensemble in which at least one server lists its clients. */
function createFullColumns(all: SessionsReport): SessionColumn[] {
  const { t } = useText();
  const rates = all.sessions.some(({ perSecond }) => perSecond !== null);
  return [
    createClientColumn(),
    {
      key: 'machine',
      label: t('sessions.column.machine'),
      width: 'minmax(130px, 1fr)',
      mono: true,
      compare: byText((row) => row.address),
    },
    {
      key: 'server',
      label: t('sessions.column.server'),
      width: 'minmax(90px, .9fr)',
      mono: true,
      spare: true,
      text: ({ server, beganOn }) => server ?? beganOn ?? '',
      compare: byText((row) => row.server),
    },
    {
      key: 'since',
      label: t('sessions.column.since'),
      width: '100px',
      numeric: true,
      compare: (one, other) => (one.sinceMs ?? 0) - (other.sinceMs ?? 0),
    },
    {
      key: 'load',
      label: t(rates ? 'sessions.column.load' : 'sessions.column.total'),
      width: '116px',
      numeric: true,
      compare: most(loadOf),
    },
    createEphemeralsColumn(),
    ...(all.watchesAtMs === null
      ? []
      : [
          {
            key: 'watches',
            label: t('sessions.column.watches'),
            width: '64px',
            numeric: true,
            spare: true,
            text: ({ watches }: ClientSession) => formatCount(watches),
            compare: most((row) => row.watches),
          },
        ]),
  ];
}

/**
 * Creates the columns for an ensemble in which no server lists its clients, so sessions are known only from their
 * ephemeral znodes.
 */
function createLimitedColumns(all: SessionsReport): SessionColumn[] {
  const { t } = useText();
  const columns: SessionColumn[] = [
    createClientColumn(),
    {
      key: 'machine',
      label: t('sessions.column.says'),
      width: 'minmax(130px, 1fr)',
      mono: true,
      compare: byText((row) => row.says),
    },
    {
      key: 'began',
      label: t('sessions.column.began'),
      width: 'minmax(90px, .9fr)',
      mono: true,
      text: ({ beganOn }) => beganOn ?? '',
      compare: byText((row) => row.beganOn),
    },
    {
      key: 'session',
      label: t('sessions.column.session'),
      width: '150px',
      mono: true,
      spare: true,
      text: ({ session }) => formatId(session),
    },
    createEphemeralsColumn(),
    {
      key: 'among',
      label: t('sessions.column.among'),
      width: 'minmax(120px, 2fr)',
      mono: true,
      text: ({ nodes }) => visible(nodes[0] ?? ''),
    },
  ];
  const knowsFirstServer = all.sessions.some(({ beganOn }) => beganOn !== null);
  return columns.filter(({ key }) => key !== 'began' || knowsFirstServer);
}

export function useSessionColumns(report: () => SessionsReport | null): ComputedRef<readonly SessionColumn[]> {
  return computed(() => {
    const all = report();
    if (all === null) return [];
    return all.servers.some(({ toldBy }) => toldBy !== null) ? createFullColumns(all) : createLimitedColumns(all);
  });
}
