/** Describes a feed entry for the Watch events list. */

import { escapeControlCharacters } from '#core/model/display-escape.ts';
import { formatZnodePath } from '#core/values/readable-names.ts';
import { summarizeText, summarizeTextChange, type ChangeSummary } from './change-summary.ts';
import { decodeWatchedValue, findDamagedFormat, type MaskingMode } from './value-text.ts';
import { useFormat } from '../../shared/view/i18n/use-format.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { findTrailingWhitespace } from '../../values/view/trailing-whitespace.ts';
import type { EventFeedEntry } from './stores/feed.ts';

/** One side of a change: either text from the value, or a note that says why there is none. */
export interface ChangeSide {
  readonly text: string;
  readonly isValue: boolean;
  /** Symbols for the whitespace that follows `text`. */
  readonly trailing?: string | undefined;
}

export interface ChangeDescription {
  readonly key: string | null;
  readonly before: ChangeSide;
  readonly after: ChangeSide;
  readonly otherKeys: number;
  readonly otherLines?: ChangeSummary['otherLines'];
}

type ChangedValues = Pick<EventFeedEntry, 'type' | 'before' | 'after' | 'beforeStat' | 'afterStat' | 'afterMissing'>;

/** Whether an entry is an event of the user's watches that has an old or a new value, known or not. */
export const hasValueChange = ({ watchId, type }: EventFeedEntry): boolean =>
  watchId !== null && ['NodeCreated', 'NodeDataChanged', 'NodeDeleted'].includes(type);

/** Returns a short label for the entry's type. An unknown type is shown untranslated. */
export function formatEventType({ kind, type }: EventFeedEntry): string {
  return useText().tryTranslate(`watches.${kind === 'write' ? 'writeTypes' : 'eventTypes'}.${type}`) ?? type;
}

/** Says why one side of an event has no data. Returns null if it has data. */
export function describeMissingValue(entry: ChangedValues, side: 'before' | 'after'): string | null {
  const { t } = useText();
  const stat = side === 'before' ? entry.beforeStat : entry.afterStat;
  if (entry.type === (side === 'before' ? 'NodeCreated' : 'NodeDeleted')) return t('watches.value.absent');
  if (entry[side] !== undefined) return null;
  if (stat !== undefined) return t('watches.value.notRetained', { size: useFormat().bytes(stat.dataLength) });
  return side === 'after' && entry.afterMissing ? t(`watches.value.${entry.afterMissing}`) : t('watches.value.unknown');
}

function describeBinaryValue(data: Uint8Array): string {
  const { t } = useText();
  const size = useFormat().bytes(data.length);
  const form = findDamagedFormat(data);
  return form === null ? t('watches.value.binary', { size }) : t('watches.value.damaged', { form, size });
}

export function describeChange(entry: ChangedValues, mode: MaskingMode): ChangeDescription {
  const { t } = useText();
  const toSide = (text: string | null): ChangeSide =>
    text === null || text === ''
      ? { text: t(text === null ? 'watches.value.notSet' : 'watches.value.empty'), isValue: false }
      : { text: escapeControlCharacters(text.trimEnd()), isValue: true, trailing: findTrailingWhitespace(text) };
  const [oldText = null, newText = null] = [entry.before, entry.after].map((data) => data && decodeWatchedValue(data));
  if (oldText && newText) {
    const { key, before, after, ...others } = summarizeTextChange(oldText, newText, mode);
    return { key: key && escapeControlCharacters(key), before: toSide(before), after: toSide(after), ...others };
  }
  const describeSide = (side: 'before' | 'after', text: string | null): ChangeSide => {
    if (text !== null) return toSide(summarizeText(text, mode));
    const data = entry[side];
    const note = data ? describeBinaryValue(data) : t('watches.value.null');
    return { text: describeMissingValue(entry, side) ?? note, isValue: false };
  };
  return { key: null, before: describeSide('before', oldText), after: describeSide('after', newText), otherKeys: 0 };
}

/** Returns the text for the Change column of an entry that has no values. */
export function describeEntryDetail({ kind, watchId, detail, detailKeyed, server, path }: EventFeedEntry): string {
  const { t, translateBackend } = useText();
  if (kind === 'watch') return watchId === null ? t('watches.events.appWatch') : '';
  const showsServer = server !== null && path === null && !detail?.includes(server);
  return [detail === null ? '' : translateBackend(detailKeyed ?? detail), showsServer ? server : '']
    .filter((part) => part !== '')
    .join(' · ');
}

export function describeComparison(comparison: NonNullable<EventFeedEntry['comparison']>): string {
  const { t, count } = useText();
  const { changes, unknown, unknownPaths, skipped } = comparison;
  if (skipped) return t(`watches.comparison.${skipped}`);
  if (unknown === 0) return changes === 0 ? t('watches.comparison.none') : count('watches.comparison.changes', changes);
  const names = unknownPaths.map(formatZnodePath);
  if (unknown > names.length) names.push('…');
  const warning = count('watches.comparison.unknown', unknown, { paths: names.join(', ') });
  return changes === 0 ? warning : count('watches.comparison.partial', changes, { warning });
}

export function formatVersions({ beforeStat, afterStat, beforeOutdated, type }: EventFeedEntry): string {
  if (beforeStat && afterStat)
    return useText().t('watches.events.versions', { from: beforeStat.version, to: afterStat.version });
  return String(afterStat?.version ?? (type === 'NodeDeleted' && !beforeOutdated ? beforeStat?.version : null) ?? '');
}
