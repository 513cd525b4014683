/** Summarizes both versions of a znode in one line each, for the table of differences. */

import { sliceText } from '#core/base/slice-text.ts';
import { formatAcl, type Acl } from '#core/model/acl.ts';
import { escapeValueForDisplay } from '#core/model/display-escape.ts';
import { getSequenceCounter } from '#core/model/sequence-counters.ts';
import type { SettingTexts } from '#core/model/value-details.ts';
import { formatSequenceSuffix } from '#core/model/znode-path.ts';
import { SECRET_MASK } from '#core/values/secrets.ts';
import { maskHiddenSecrets, type HiddenSecrets } from '../../values/view/hidden-secrets.ts';
import { removeLineBreak, findTrailingWhitespace, toSummaryLine } from '../../values/view/trailing-whitespace.ts';
import { buildValueDiffSides } from '../../values/view/layered-value.ts';
import { decodeUtf8Text } from '../../values/view/utf8-text.ts';
import type { TransferZnodeDetails, TransferZnodeResult } from '../../jobs/view/stores/jobs.ts';

const MAX_SUMMARY_LENGTH = 300;
/** This much of what two values have in common stays visible before their difference. */
const CONTEXT_LENGTH = 4;

export type ZnodePair = Readonly<Record<'a' | 'b', TransferZnodeDetails | null>>;

export type ZnodeSummary =
  | { readonly kind: 'text'; readonly text: string; readonly trailing?: string | undefined }
  | { readonly kind: 'absent' | 'notSet' | 'noData' | 'empty' | 'unknown' }
  | { readonly kind: 'binary'; readonly bytes: number }
  | { readonly kind: 'mode'; readonly mode: TransferZnodeDetails['kind'] };

/** Formats an ACL entry without the password hash of a digest. */
const formatAclBriefly = (acl: Acl): string =>
  formatAcl(acl.id.scheme === 'digest' ? { ...acl, id: { ...acl.id, id: acl.id.id.split(':')[0] ?? '' } } : acl);

/** Returns the start of a text that a narrow cell may cut, because the other text has it too. */
export function findCommonStart(text: string, other: string): string {
  let common = 0;
  while (common < text.length && text[common] === other[common]) common++;
  return text === other || common < 3 * CONTEXT_LENGTH ? '' : sliceText(text, 0, common - CONTEXT_LENGTH);
}

/** Returns the first differing line. If the masked texts are equal, the difference is probably in the first secret. */
function findLineToShow(a: readonly string[], b: readonly string[]): number {
  const longer = a.length >= b.length ? a : b;
  const getContent = (line: string | undefined) => line && removeLineBreak(line);
  const candidates = [
    longer.findIndex((_line, index) => getContent(a[index]) !== getContent(b[index])),
    longer.findIndex((_line, index) => a[index] !== b[index]),
    longer.findIndex((line) => line.includes(SECRET_MASK)),
  ];
  return candidates.find((at) => at !== -1) ?? 0;
}

/**
 * Summarizes what differs: the first differing line of the data, or else the ACL or the create mode.
 */
export function summarizeDifference(
  pair: ZnodePair,
  differences: TransferZnodeResult['differences'],
  hidden: HiddenSecrets | null,
): Record<'a' | 'b', ZnodeSummary> {
  const sides = buildValueDiffSides([pair.a?.data ?? null, pair.b?.data ?? null]);
  const texts = sides.map(({ data }) => (data === null ? '' : decodeUtf8Text(data)?.text));
  // Masking comes first, because a secret can span several lines.
  const masks = hidden && { ...hidden, stored: texts[0] };
  const [a, b] = texts.map((text) => (text === undefined ? null : maskHiddenSecrets(text, masks).split(/(?<=\n)/)));
  const lineAt = findLineToShow(a ?? [], b ?? []);

  function summarize(
    node: TransferZnodeDetails | null,
    lines: readonly string[] | null | undefined,
    otherLine = '',
  ): ZnodeSummary {
    if (node === null) return { kind: 'absent' };
    if (differences[0] === 'acl')
      return node.acl === null
        ? { kind: 'unknown' }
        : { kind: 'text', text: escapeValueForDisplay(node.acl.map(formatAclBriefly).join(', ')) };
    if (differences[0] === 'kind') return { kind: 'mode', mode: node.kind };
    if (differences[0] === 'counter' && node.stat !== null)
      return { kind: 'text', text: formatSequenceSuffix(getSequenceCounter(node.stat)) };

    if (node.data === null || node.data.length === 0) return { kind: node.data === null ? 'noData' : 'empty' };
    if (!lines) return { kind: 'binary', bytes: node.data.length };

    const summaryLine = toSummaryLine(lines[lineAt] ?? '', otherLine, lines.length === 1);
    const line = summaryLine.trimEnd();
    // A line that is too long starts shortly before its difference.
    const start = line.length > MAX_SUMMARY_LENGTH ? findCommonStart(line, otherLine).length : 0;

    const isCut = lines.length > 1 || lineAt > 0 || line.length > start + MAX_SUMMARY_LENGTH;
    const shown = escapeValueForDisplay(sliceText(line, start, start + MAX_SUMMARY_LENGTH));
    return {
      kind: 'text',
      text: `${start > 0 ? '…' : ''}${shown}${isCut ? ' …' : ''}`,
      trailing: findTrailingWhitespace(summaryLine),
    };
  }
  return { a: summarize(pair.a, a, b?.[lineAt]), b: summarize(pair.b, b, a?.[lineAt]) };
}

/** Summarizes one side of a differing setting. A map or a list is joined into one line. */
export function summarizeSetting(setting: SettingTexts, side: 'a' | 'b'): ZnodeSummary {
  const text = setting[side];
  if (text === null) return { kind: 'notSet' };
  if (text === '') return { kind: 'empty' };

  const line = text.trimEnd().replace(/\s*\n\s*/g, ' ');
  const trailing = text.includes('\n') ? undefined : findTrailingWhitespace(text);
  return { kind: 'text', text: escapeValueForDisplay(line), trailing };
}
