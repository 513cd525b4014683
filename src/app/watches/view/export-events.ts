/** Formats watch events as CSV. Secrets are always masked, because the file is likely to be shared. */

import { formatCsvForExcel } from '#core/base/csv.ts';
import { formatHexId } from '#core/model/zxid.ts';
import { isSecretName, maskSecretsInText, SECRET_MASK } from '#core/values/secrets.ts';
import type { EventFeedEntry, GapComparisonSummary } from '../contract/watches.ts';
import type { SequencedLogGap } from '../../shared/view/stores/entry-log.ts';
import { decodeWatchedValue } from './value-text.ts';
import { maskZnodeNames } from '#core/values/readable-names.ts';

const COLUMNS = ['time', 'event', 'path', 'old_value', 'new_value', 'old_version', 'new_version', 'zxid', 'notes'];
/** The largest cell that Excel accepts has 32,767 characters. */
const MAX_CELL_LENGTH = 32_000;

function formatComparison({ changes, unknown, skipped }: GapComparisonSummary): string {
  if (skipped) return `changes while disconnected unknown: ${skipped}`;
  return `net changes found: ${changes}; paths that could not be compared: ${unknown}`;
}

function formatEntry(entry: EventFeedEntry, isSecret: (path: string) => boolean): string[] {
  const { path, beforeStat, afterStat } = entry;
  const notes: string[] = [];
  const formatValue = (name: string, data: Uint8Array | null | undefined, wasRead: boolean): string => {
    const text = data ? decodeWatchedValue(data) : null;
    if (data && data.length > 0 && (isSecretName(path ?? '') || isSecret(path ?? ''))) return SECRET_MASK;
    const masked = text === null ? '' : maskSecretsInText(text, path ?? '');
    if (data === null) notes.push(`${name} is null`);
    else if (data === undefined && wasRead) notes.push(`${name} not retained`);
    else if (data && text === null) notes.push(`${name} is binary, ${data.length} bytes`);
    else if (masked.length > MAX_CELL_LENGTH) notes.push(`${name} truncated`);
    return masked.slice(0, MAX_CELL_LENGTH);
  };
  const values = [
    formatValue('old value', entry.before, beforeStat !== undefined),
    formatValue('new value', entry.after, afterStat !== undefined),
  ];
  if (beforeStat === undefined && ['NodeDataChanged', 'NodeDeleted'].includes(entry.type))
    notes.push('old value unknown');
  if (entry.beforeOutdated) notes.push('other writes may have occurred between the old value and this event');
  if (entry.afterMissing) notes.push(`new value unknown: ${entry.afterMissing}`);
  if (entry.whileDisconnected) notes.push('while disconnected');
  if (entry.comparison) notes.push(formatComparison(entry.comparison));
  else if (entry.kind === 'gap') notes.push('events may have been missed');
  const zxid = entry.zxid ?? afterStat?.mzxid;
  return [
    new Date(entry.atMs).toISOString(),
    entry.type,
    maskZnodeNames(path ?? ''),
    ...values,
    String(beforeStat?.version ?? ''),
    String(afterStat?.version ?? ''),
    zxid === undefined ? '' : formatHexId(zxid),
    notes.join('; '),
  ];
}

/**
 * @param rows The rows, oldest first.
 * @param isSecret Returns whether the whole value of a znode is a secret.
 */
export function formatWatchEventsAsCsv(
  rows: readonly (EventFeedEntry | SequencedLogGap)[],
  isSecret: (path: string) => boolean,
): string {
  const lines = rows.map((row) =>
    'missing' in row
      ? ['', 'dropped', '', '', '', '', '', '', `${row.toSeq - row.fromSeq + 1} entries dropped`]
      : formatEntry(row, isSecret),
  );
  return formatCsvForExcel(COLUMNS, lines);
}
