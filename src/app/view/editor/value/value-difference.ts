/**
 * Describes what saving a value would change. The result is two texts to show side by side. If a text diff would be
 * meaningless or too slow, the result is the first differing byte instead.
 */

import { formatJson } from '../../../../core/values/json-text.ts';
import { ROW_BYTES, hexLines } from './hex-text.ts';
import { lineMeasures, withLineEnding, type LineEnding, type TextForm } from './text-form.ts';
import { detect, type Detected, type TextKind } from './value-kind.ts';
import { editorGuards } from './view-mode.ts';
import { formatXml } from './xml-layout.ts';

/** Changes that a side-by-side diff does not show. */
export interface UnseenChange {
  readonly lineEnding: { readonly from: LineEnding; readonly to: LineEnding } | null;
  readonly bom: 'added' | 'removed' | null;
}

export type ValueDifference =
  | {
      readonly kind: 'text';
      readonly before: string;
      readonly after: string;
      readonly language: TextKind;
      /** Whether both texts were pretty-printed for display because they are stored with long lines. */
      readonly laidOut: boolean;
      readonly unseen: UnseenChange;
    }
  /** Both values are null or empty. */
  | { readonly kind: 'none' }
  /** The text is the same, apart from its line endings or byte order mark. */
  | { readonly kind: 'form'; readonly unseen: UnseenChange }
  | {
      readonly kind: 'place';
      /** The offset of the first differing byte. */
      readonly at: number;
      /** A hex dump of the old value, starting at the row of that offset. */
      readonly before: string;
      readonly after: string;
    };

type Data = Uint8Array | null;

/** A longer line does not fit in one side of the diff, so JSON and XML with such lines are pretty-printed. */
const READABLE_LINE_UNITS = 54;
const SHOWN_BYTES = 3 * ROW_BYTES;

const isNothing = (data: Data): boolean => data === null || data.length === 0;
const NO_TEXT: TextForm = { text: '', bom: false, lineEnding: 'none' };

export function valueDifference(before: Data, after: Data): ValueDifference {
  if (isNothing(before) && isNothing(after)) return { kind: 'none' };
  const old = detect(before);
  const next = detect(after);
  return asTexts(old, next) ?? firstPlace(before ?? new Uint8Array(0), after ?? new Uint8Array(0));
}

/** Returns null if either value is binary, or is too large for a line diff. */
function asTexts(old: Detected, next: Detected): ValueDifference | null {
  const from = textOf(old);
  const to = textOf(next);
  if (from === null || to === null) return null;
  const unseen = unseenChange(from, to);
  if (withLineEnding(from.text, 'lf') === withLineEnding(to.text, 'lf')) return { kind: 'form', unseen };
  const laidOut = inReadableLines(old, next);
  const [a, b] = laidOut ?? [from.text, to.text];
  if (!editorGuards(a).language || !editorGuards(b).language) return null;
  const kind = to.text === '' ? old.kind : next.kind;
  const language = kind === 'null' || kind === 'empty' || kind === 'binary' ? 'text' : kind;
  return { kind: 'text', before: a, after: b, language, laidOut: laidOut !== null, unseen };
}

function textOf({ kind, form }: Detected): TextForm | null {
  if (kind === 'binary') return null;
  return form ?? NO_TEXT;
}

function unseenChange(from: TextForm, to: TextForm): UnseenChange {
  const bothHave = from.lineEnding !== 'none' && to.lineEnding !== 'none';
  return {
    lineEnding: bothHave && from.lineEnding !== to.lineEnding ? { from: from.lineEnding, to: to.lineEnding } : null,
    bom: from.bom === to.bom || from.text === '' || to.text === '' ? null : to.bom ? 'added' : 'removed',
  };
}

/**
 * Pretty-prints both texts. Returns null unless they have the same format, contain long lines, and still differ
 * afterwards.
 */
function inReadableLines(old: Detected, next: Detected): readonly [string, string] | null {
  const format =
    old.kind !== next.kind ? null : next.kind === 'json' ? formatJson : next.kind === 'xml' ? formatXml : null;
  const from = old.form?.text ?? '';
  const to = next.form?.text ?? '';
  if (format === null || Math.max(lineMeasures(from).longest, lineMeasures(to).longest) <= READABLE_LINE_UNITS)
    return null;
  const a = format(from);
  const b = format(to);
  return a === null || b === null || a === b ? null : [a, b];
}

function firstPlace(before: Uint8Array, after: Uint8Array): ValueDifference {
  let at = 0;
  while (at < before.length && at < after.length && before[at] === after[at]) at++;
  const from = at - (at % ROW_BYTES);
  return { kind: 'place', at, before: hexLines(before, SHOWN_BYTES, from), after: hexLines(after, SHOWN_BYTES, from) };
}
