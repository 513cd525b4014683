/** Words the evidence, its cost, and the time and the authors of each change. */

import type { Evidence, LoggedChange, SkippedEvidence } from '#app/history/contract/evidence.ts';
import type { TimelineOrigin } from '#app/history/contract/timeline.ts';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { formatHexId } from '#core/model/zxid.ts';
import type { CompareRow } from '../compare-rows.ts';
import type { NoteColumn } from '../difference-text.ts';
import type { ChangeAuthors, ChangesPlan } from '../stores/changes.ts';
import { findChangeTime, getModifiedMs, matchOwnWrites } from './change-facts.ts';
import './messages.ts';

const { t, count, translateBackend } = useText();
const format = useFormat();

function formatOrigin({ kind, name }: TimelineOrigin): string {
  if (kind === 'snapshot')
    return name ? t('changesSince.origins.namedSnapshot', { name }) : t('changesSince.origins.snapshot');
  return t(kind === 'backup' ? 'changesSince.origins.backup' : 'changesSince.origins.dataDir');
}

export function describeEvidence({ evidence, sinceMs }: ChangesPlan): string {
  if (evidence === null) return t('changesSince.evidence.stats', { time: format.dateTime(sinceMs) });

  const params = { source: formatOrigin(evidence.origin), time: format.dateTime(evidence.atMs) };
  return t(`changesSince.evidence.${evidence.kind}`, params);
}

export const describeSkipped = ({ kind, origin, detail = '', detailKeyed }: SkippedEvidence): string =>
  t(`changesSince.skipped.${kind === 'noLogs' || kind === 'truncated' ? 'partial' : kind}`, {
    source: formatOrigin(origin),
    detail: translateBackend(detailKeyed ?? detail),
  });

function describeLoad({ bytes, transactions }: Evidence, scan: string): string {
  const size = format.bytes(bytes);
  return transactions === 0
    ? t('changesSince.cost.file', { scan, size })
    : count('changesSince.cost.logs', transactions, { scan, size });
}

export function describeCost({ evidence, nodes }: ChangesPlan): string {
  const reads = evidence === null ? 'stats' : 'values';
  const scan = nodes === null ? t(`changesSince.cost.${reads}OfAll`) : count(`changesSince.cost.${reads}`, nodes);
  return evidence === null ? scan : describeLoad(evidence, scan);
}

/** Leaves out today's date. */
export function formatChangeTime(atMs: number): string {
  return format.date(atMs) === format.date(Date.now()) ? format.time(atMs) : format.dateTime(atMs);
}

function formatSession({ session, client }: LoggedChange): string {
  if (session === 0n) return t('changesSince.server');
  return client === null ? formatHexId(session) : `${formatHexId(session)}, ${client}`;
}

const formatLoggedChange = (each: LoggedChange): string =>
  [formatChangeTime(each.atMs), t(`changesSince.kinds.${each.change}`), formatSession(each)].join(' · ');

function describeChange({ item, path }: CompareRow, authors: ChangeAuthors | null) {
  const logged = authors?.logged.get(path);
  const { own, share } = matchOwnWrites(item.stats?.a ?? null, item.stats?.b ?? null, authors?.own.get(path));
  const atMs = findChangeTime(item, own, logged);
  const time = atMs === null ? t('common.unknown') : formatChangeTime(atMs);

  const changes = logged?.latest.toReversed() ?? [];
  const isAfterLogs = changes[0] !== undefined && (getModifiedMs(item) ?? 0) > changes[0].atMs;
  const names = [
    ...(share === null ? [] : [t(`changesSince.${share}`)]),
    ...(isAfterLogs ? [t('common.unknown')] : []),
    ...new Set(changes.map(formatSession)),
  ];
  return {
    time: logged && logged.count > 1 ? count('changesSince.lastOf', logged.count, { time }) : time,
    author: share === 'own' ? t('changesSince.own') : names.join('; '),
    details: changes.map(formatLoggedChange).join('\n') || undefined,
  };
}

/** The rows of a znode's settings share the time and the author in its own row. */
export function listChangeColumns(authors: ChangeAuthors | null): NoteColumn[] {
  const describe = (row: CompareRow) =>
    row.kind === 'znode' && row.item.stats ? describeChange(row, authors) : undefined;
  const toColumn = (key: 'time' | 'author'): NoteColumn => ({
    key,
    label: t(`changesSince.columns.${key}`),
    kind: key === 'time' ? 'whole' : 'text',
    text: (row) => describe(row)?.[key] ?? '',
    title: (row) => describe(row)?.details,
  });

  const hasAuthors = authors !== null && authors.own.size + authors.logged.size > 0;
  return hasAuthors ? [toColumn('time'), toColumn('author')] : [toColumn('time')];
}
