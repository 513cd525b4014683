/** Words the evidence, its cost, and the time and the authors of each change. */

import type { Evidence, LoggedChange, SkippedEvidence } from '#app/history/contract/evidence.ts';
import type { TimelineOrigin } from '#app/history/contract/timeline.ts';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import type { PastFact } from '#core/model/past-facts.ts';
import { formatHexId } from '#core/model/zxid.ts';
import type { CompareRow } from '../compare-rows.ts';
import type { NoteColumn, PastResult } from '../difference-text.ts';
import type { ChangesPlan } from '../stores/changes.ts';
import { findChangeTime, getModifiedMs, matchOwnWrites } from './change-facts.ts';
import './messages.ts';
import {
  countWrites,
  findSettingTime,
  isExactBase,
  type FurtherEvidence,
  type SubtreeQuestion,
} from './subtree-answer.ts';

const { t, count, translateBackend } = useText();
const format = useFormat();

function formatOrigin({ kind, name }: TimelineOrigin): string {
  if (kind === 'snapshot')
    return name ? t('changesSince.origins.namedSnapshot', { name }) : t('changesSince.origins.snapshot');
  if (kind === 'export') return t('changesSince.origins.export', { name: name?.split(/[\\/]/).at(-1) ?? '' });
  return t(kind === 'backup' ? 'changesSince.origins.backup' : 'changesSince.origins.dataDir');
}

export function describeEvidence({ evidence, sinceMs }: ChangesPlan): string {
  if (evidence === null) return t('changesSince.evidence.stats', { time: format.dateTime(sinceMs) });

  const params = { source: formatOrigin(evidence.origin), time: format.dateTime(evidence.atMs) };
  if (evidence.kind === 'logs') return t('changesSince.evidence.logs', params);
  return t(evidence.atMs >= sinceMs ? 'changesSince.evidence.chosen' : 'changesSince.evidence.point', params);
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

export const formatBaseLabel = ({ origin, atMs }: Evidence): string =>
  t(origin.kind === 'export' ? 'changesSince.exportLabel' : 'changesSince.snapshotLabel', {
    time: formatChangeTime(atMs),
  });

export const formatLoggedAuthors = (changes: readonly LoggedChange[]): string =>
  [...new Set(changes.toReversed().map(formatSession))].join('; ');

function formatSession({ session, client }: LoggedChange): string {
  if (session === 0n) return t('changesSince.server');
  return client === null ? formatHexId(session) : `${formatHexId(session)}, ${client}`;
}

const formatLoggedChange = (each: LoggedChange): string =>
  [formatChangeTime(each.atMs), t(`changesSince.kinds.${each.change}`), formatSession(each)].join(' · ');

function describeChange({ item, path }: CompareRow, { evidence }: SubtreeQuestion, further: FurtherEvidence | null) {
  const authors = further?.authors;
  const logged = authors?.logged.get(path);
  const { own, share } = matchOwnWrites(item.stats?.a ?? null, item.stats?.b ?? null, authors?.own.get(path));
  const atMs = findChangeTime(item, own, logged);
  const afterMs = further?.deleted.get(path)?.seenMs ?? evidence.confirmedMs;
  const time = atMs === null ? t('changesSince.after', { time: formatChangeTime(afterMs) }) : formatChangeTime(atMs);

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

/** A setting shares the time in its znode's row only if the last write has certainly changed it. */
function describeSettingTime(
  { item, setting }: CompareRow,
  question: SubtreeQuestion,
  further: FurtherEvidence | null,
) {
  const { fromMs, toMs } = findSettingTime(item, setting?.id, question, further);
  if (fromMs < toMs) return t('changesSince.between', { from: formatChangeTime(fromMs), to: formatChangeTime(toMs) });
  return countWrites(item) === 1 ? '' : formatChangeTime(toMs);
}

function listChangeColumns(
  question: SubtreeQuestion,
  further: FurtherEvidence | null,
  znodes: readonly CompareRow[],
): NoteColumn[] {
  function describe(row: CompareRow) {
    if (row.kind === 'setting')
      return { time: describeSettingTime(row, question, further), author: '', details: undefined };
    const isChange = row.kind === 'znode' && row.item.action !== 'leave' && row.item.action !== 'same';
    return isChange ? describeChange(row, question, further) : undefined;
  }
  const toColumn = (key: 'time' | 'author'): NoteColumn => ({
    key,
    label: t(`changesSince.columns.${key}`),
    kind: key === 'time' ? 'whole' : 'text',
    text: (row) => describe(row)?.[key] ?? '',
    title: (row) => describe(row)?.details,
  });

  const isRecorded = ({ path }: CompareRow) => further?.authors.own.has(path) || further?.authors.logged.has(path);
  const hasAuthors = znodes.some((row) => isRecorded(row) && describe(row)?.author);
  return hasAuthors ? [toColumn('time'), toColumn('author')] : [toColumn('time')];
}

function describeFact(fact: PastFact, { item }: CompareRow, question: SubtreeQuestion): string {
  if (fact === 'created' && item.kind === 'ephemeral') return t('changesSince.live.ephemeral');
  if (fact === 'created') return t(item.stats?.a ? 'changesSince.facts.recreated' : 'changesSince.kinds.create');

  // After an older base, the value may have been another one at the time.
  const isValueKnown = isExactBase(question) || countWrites(item) === 1;
  return t(`changesSince.facts.${fact === 'rewritten' && !isValueKnown ? 'written' : fact}`);
}

function describePastRow(row: CompareRow, text: string, question: SubtreeQuestion): string {
  const { action, kind, facts = [], cannotRestore } = row.item;
  if (row.kind !== 'znode') return text;
  if (action === 'remove') return kind === 'ephemeral' ? t('changesSince.facts.deletedEphemeral') : text;

  const hasDifference = cannotRestore !== true && !facts.includes('omitted');
  const texts = facts.map((fact) => describeFact(fact, row, question));
  return [...(hasDifference ? [text] : []), ...texts].filter(Boolean).join(' · ');
}

export const hasOnlyLostChildren = ({ item: { action, facts = [] } }: CompareRow): boolean =>
  action !== 'remove' && facts.length > 0 && facts.every((fact) => fact === 'lostChildren');

/** Says why a row cannot be ticked. It returns undefined for any other row. */
export function explainRow(row: CompareRow, evidence: Evidence): string | undefined {
  const { kind, reason, facts = [], cannotRestore } = row.item;
  if (reason === 'unreadable') return t('changesSince.why.unreadable');
  if (cannotRestore !== true && !facts.includes('omitted')) return undefined;
  if (kind === 'ephemeral') return t('changesSince.why.ephemeral');
  if (facts.includes('lockedOut') || facts.includes('unreadable')) return t('changesSince.why.unreadable');
  if (!hasOnlyLostChildren(row)) return t('changesSince.why.noValue');
  return t(evidence.kind === 'logs' ? 'changesSince.why.laterChildren' : 'changesSince.why.lostChildren');
}

function describeOmissions(omits: Evidence['omits'], message: 'uncompared' | 'withoutAcls'): string | undefined {
  if (omits.length === 0) return undefined;

  const what = omits.map((each) => t(`changesSince.omissions.${each}`)).join(t('common.list'));
  return t(`changesSince.${message}`, { what });
}

/** The stats reveal the ephemeral znodes that a base lacks, so the rows need no warning about those. */
function warnOfOmissions({ omits }: Evidence): string | undefined {
  const unseen = omits.filter((each) => each !== 'ephemerals');
  return describeOmissions(unseen, omits.includes('acls') ? 'withoutAcls' : 'uncompared');
}

/** @param hasEarlier Whether differences from before the time are hidden. */
export function describePastResult(
  question: SubtreeQuestion,
  further: FurtherEvidence | null,
  znodes: readonly CompareRow[],
  hasEarlier: boolean,
): PastResult {
  const { evidence, sinceMs } = question;
  return {
    notes: listChangeColumns(question, further, znodes),
    hint: t('changesSince.selectHint'),
    allClear: t(hasEarlier ? 'changesSince.allEarlier' : 'changesSince.none', { time: formatChangeTime(sinceMs) }),
    uncompared: describeOmissions(evidence.omits, 'uncompared'),
    warning: warnOfOmissions(evidence),
    describe: (row, text) => describePastRow(row, text, question),
    hasDiff: (row) =>
      explainRow(row, evidence) === undefined || (row.item.action === 'remove' && row.item.stats?.a != null),
  };
}
