/** Formats the values of a server in the same way for cards, table rows and the inspector. */

import { formatHexId } from '#core/model/zxid.ts';
import { joinText } from '../../shared/view/i18n/join-text.ts';
import { useFormat } from '../../shared/view/i18n/use-format.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import type { ServerOutlierKind } from './stores/cluster.ts';
import type { DisplayedServer } from './use-displayed-servers.ts';

/** The columns of the member table after myid, server and role. */
export const VALUE_FIELDS = [
  'zxid',
  'epoch',
  'lag',
  'uptime',
  'version',
  'connections',
  'outstanding',
  'latency',
  'roundTrip',
  'nodes',
  'watches',
] as const;
export type ServerValueField = (typeof VALUE_FIELDS)[number];

/** The columns that a narrow table omits first. The inspector shows them. */
export const SECONDARY_FIELDS: readonly ServerValueField[] = ['latency', 'roundTrip', 'nodes', 'watches'];
/** The further columns that the table omits, in this order, if it would overflow. The inspector shows them too. */
export const OPTIONAL_FIELDS: readonly ServerValueField[] = [
  'version',
  'uptime',
  'connections',
  'outstanding',
  'epoch',
];
export const NO_VALUE = '–';

const { t } = useText();
const { number, duration, span } = useFormat();

/** Below 10 ms, one decimal place is needed to distinguish the servers. */
const formatLatency = (ms: number): string =>
  t('cluster.milliseconds', { value: number(ms < 10 ? Math.round(ms * 10) / 10 : Math.round(ms)) });

function formatOptional<T>(value: T | null | undefined, format: (value: T) => string): string {
  return value === null || value === undefined ? NO_VALUE : format(value);
}

/** Returns the text of a value, or a dash if the server did not report it. */
export function formatServerField({ values, isLive, newEpochSync }: DisplayedServer, field: ServerValueField): string {
  switch (field) {
    case 'zxid':
      return formatOptional(values?.zxid, formatHexId);
    case 'lag':
      // The other servers have moved on since the last report, so an old lag would understate the real one.
      if (!isLive) return NO_VALUE;
      return newEpochSync === null ? formatOptional(values?.lag, number) : t(`cluster.newEpoch.${newEpochSync}`);
    case 'uptime':
      return formatOptional(values?.figures?.['uptime'], span);
    case 'version':
      return values?.version ?? NO_VALUE;
    case 'latency':
      return formatOptional(values?.latencyMs?.avg, formatLatency);
    case 'roundTrip':
      return formatOptional(values?.roundTripMs, duration);
    case 'nodes':
      return formatOptional(values?.nodeCount, number);
    case 'watches':
      return formatOptional(values?.watchCount, number);
    default:
      return formatOptional(values?.[field], number);
  }
}

export const formatLatencyRange = ({ values }: DisplayedServer): string =>
  formatOptional(values?.latencyMs, ({ min, max }) => `${formatLatency(min)} / ${formatLatency(max)}`);

/** Returns the zxid as `epoch:counter`, or undefined if it has no epoch. */
export const formatZxidParts = ({ values }: DisplayedServer): string | undefined =>
  values?.epoch == null ? undefined : `${values.epoch}:${values.counter}`;

export const isOutlierField = ({ outliers }: DisplayedServer, field: ServerValueField): boolean =>
  (outliers as ReadonlySet<string>).has(field);

/** Returns the tooltip of a value: why it is highlighted or missing, or more detail. */
export function explainServerField(server: DisplayedServer, field: ServerValueField): string | undefined {
  if (isOutlierField(server, field)) return t(`cluster.outlier.${field as ServerOutlierKind}`);
  if (field === 'zxid') return formatZxidParts(server);
  if (field === 'latency') return `${t('cluster.field.latencyRange')}${t('common.colon')}${formatLatencyRange(server)}`;
  if ((field === 'lag' || field === 'epoch') && server.newEpochSync !== null)
    return explainNewEpoch(server.newEpochSync);
  if ((field === 'uptime' || field === 'watches') && server.values?.refused.includes('mntr'))
    return useText().count('cluster.disabled.title', 1, { command: 'mntr', servers: server.name });
  return field === 'uptime' ? t('cluster.help.uptime') : undefined;
}

export const explainNewEpoch = (sync: 'synced' | 'unconfirmed'): string =>
  joinText(t('cluster.newEpoch.note'), t(`cluster.newEpoch.${sync}Help`));
