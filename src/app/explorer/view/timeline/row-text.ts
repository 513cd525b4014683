/** Describes the rows of a znode's timeline. */

import { formatAclIdentity } from '#app/acl/view/acl-text.ts';
import type { TimelineNote, TimelineOrigin } from '#app/history/contract/timeline.ts';
import type { ChangeRow, GapRow, TimelineRow } from '#app/history/core/merge-timeline.ts';
import '#app/history/view/timeline-messages.ts';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import type { ChangeDescription } from '#app/watches/view/event-text.ts';
import { formatPerms, type Acl } from '#core/model/acl.ts';
import { formatHexId } from '#core/model/zxid.ts';

export const isChangeRow = (row: TimelineRow): row is ChangeRow => row.kind !== 'gap' && row.kind !== 'unconfirmed';

export const hasAuthor = ({ isOwn, session }: ChangeRow): boolean => isOwn || session !== null;

/** Whether the row's value is only in memory. */
export const isOnlyObserved = ({ origins, data, acl }: ChangeRow): boolean =>
  (data !== undefined || acl !== undefined) && origins.every(({ kind }) => kind === 'window' || kind === 'watch');

/** Lists the columns that have something to say. The sources do only once a file is among them. */
export function listColumns(rows: readonly TimelineRow[]) {
  const changes = rows.filter(isChangeRow);
  const hasFile = changes.some(({ origins }) => origins.some(({ name }) => name !== undefined));
  const isShown = { time: true, version: true, change: true, author: changes.some(hasAuthor), source: hasFile };
  return (['time', 'version', 'change', 'author', 'source'] as const).filter((column) => isShown[column]);
}

export const formatVersion = ({ kind, version }: ChangeRow): string =>
  useText().t(`timeline.versions.${kind}`, { n: String(version) });

export function formatTime(atMs: number): string {
  const { time, dateTime } = useFormat();
  return new Date(atMs).toDateString() === new Date().toDateString() ? time(atMs) : dateTime(atMs);
}

export function describeTime({ atMs, seenAtMs }: ChangeRow): string {
  const { t } = useText();
  if (atMs !== null) return formatTime(atMs);
  return seenAtMs === null ? t('timeline.unknown') : t('timeline.before', { time: formatTime(seenAtMs) });
}

/** @param isComplete Whether to name the session even if its client is known. */
export function describeAuthor({ isOwn, session, client }: ChangeRow, isComplete = false): string {
  const { t } = useText();
  if (session === 0n) return t('timeline.server');
  const id = session && formatHexId(session);
  const parts = [isOwn ? t('timeline.you') : client, isComplete && id ? t('timeline.session', { id }) : id];
  const known = parts.filter((part) => typeof part === 'string');
  return (isComplete ? known.join(' · ') : known[0]) || t('timeline.unknown');
}

function formatOrigin({ kind, name }: TimelineOrigin): string {
  return [useText().t(`timeline.origins.${kind}`), name].filter(Boolean).join(' ');
}

/** @param isComplete Whether to name the snapshots and the files. */
export function describeOrigins({ origins }: ChangeRow, isComplete = false): string {
  const names = origins.map((origin) => formatOrigin(isComplete ? origin : { kind: origin.kind }));
  return [...new Set(names)].join(', ') || useText().t('timeline.inferred');
}

export function describeNote({ kind, origin, detail = '', detailKeyed }: TimelineNote): string {
  const { t, translateBackend } = useText();
  return t(`timeline.notes.${kind}`, { source: formatOrigin(origin), detail: translateBackend(detailKeyed ?? detail) });
}

export function describeGap(gap: GapRow): string {
  const { t } = useText();
  if (!('from' in gap)) return t(`timeline.gaps.${gap.of}`);
  const range = { from: String(gap.from), to: String(gap.to) };
  return t(`timeline.gaps.${gap.of}${gap.from === gap.to ? 'One' : ''}`, range);
}

/** Lists the entries of an ACL without their password hashes. */
export const formatAclEntries = (acl: readonly Acl[]): string[] =>
  acl.map(({ id, perms }) => `${formatAclIdentity(id, acl)} ${formatPerms(perms)}`);

/** Names the entries that an ACL change removed and added, or all entries if that would not describe the change. */
export function describeAclRow(acl: readonly Acl[], previous: readonly Acl[] | undefined): ChangeDescription {
  const { t } = useText();
  const before = previous && formatAclEntries(previous);
  const after = formatAclEntries(acl);
  const removed = before?.filter((entry) => !after.includes(entry)) ?? [];
  const added = after.filter((entry) => before?.includes(entry) !== true);
  const isDifferent = removed.length + added.length > 0;
  // Naming the identity only once leaves room for its permissions.
  const [from, to] = [removed, added].map((entries) => entries.length === 1 && entries[0]?.replace(/ \S*$/, ''));
  const key = from && from === to ? from : null;
  const toSide = (entries: string[]) => ({
    text: entries.join(', ').slice(key === null ? 0 : key.length + 1) || t('timeline.noEntry'),
    isValue: entries.length > 0,
  });
  return {
    key,
    before: toSide(isDifferent ? removed : after),
    after: toSide(isDifferent ? added : after),
    otherKeys: 0,
  };
}
