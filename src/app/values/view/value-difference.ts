/** Turns two values into the texts that every diff compares, and notes what those texts do not show. */

import { detectSingleLineJsonStyle, formatJson, formatSingleLineJson } from '#core/values/json-text.ts';
import type { ValueLayerName } from '#core/values/layers.ts';
import { HEX_ROW_BYTES, formatHexDump } from './hex-text.ts';
import { buildValueDiffSides } from './layered-value.ts';
import { convertLineEndings, type DecodedText, type LineEnding } from './utf8-text.ts';
import { detectValueKind, type ValueKind } from './value-kind.ts';
import { MAX_BYTES_TO_OPEN_AS_TEXT, type ResolvedViewMode } from './view-mode.ts';
import { formatXml } from './xml-layout.ts';

export type Pair<T> = readonly [before: T, after: T];
export const mapPair = <T, U>([before, after]: Pair<T>, map: (side: T) => U): Pair<U> => [map(before), map(after)];

export type DiffNote =
  | { readonly key: 'identical' | 'onlyEncoding' | 'formatted' | 'spacing' | 'bomAdded' | 'bomRemoved' | 'partial' }
  | { readonly key: 'firstDifference'; readonly at: number }
  | { readonly key: 'lineEnding'; readonly from: LineEnding; readonly to: LineEnding };

export interface DiffInput {
  readonly values: Pair<Uint8Array | null>;
  /** The layers with which one of the values was edited. By default, they are detected. */
  readonly layers?: readonly ValueLayerName[] | undefined;
  /** Whether the user may edit the second text. It is then formatted only if its layout can be restored. */
  readonly isEditable?: boolean;
}

interface ComparedTexts {
  readonly texts: Pair<string>;
  readonly mode: ResolvedViewMode;
  readonly notes: readonly DiffNote[];
  /** Converts an edit of the second text back to its stored layout, if it was formatted. */
  readonly restoreLayout?: ((edited: string) => string) | undefined;
}

const MAX_HEX_BYTES = 128 * 1024;
const NO_BYTES = new Uint8Array();
const NO_TEXT: DecodedText = { text: '', bom: false, lineEnding: 'none' };
/** A short list of scalars stays on the line of its name, as in `"17": [1,2,3]`. */
const SHORT_LIST = /\[\n(?:[^\n]*[^[{\n]\n){1,12}? *\]/g;

function formatOneLine(text: string, kind: ValueKind): string | null {
  if (text === '' || text.trim().includes('\n')) return text;
  if (kind === 'json') return formatJson(text)?.replace(SHORT_LIST, (list) => list.replace(/\n */g, '')) ?? null;
  return kind === 'xml' ? formatXml(text) : null;
}

function compareTexts([from, to]: Pair<DecodedText>, kind: ValueKind, isEditable: boolean): ComparedTexts {
  const mode = kind === 'null' || kind === 'empty' || kind === 'binary' ? 'text' : kind;
  const texts = [from.text, to.text] as const;
  const hasBoth = !texts.includes('');

  const notes: DiffNote[] = [];
  const hasSameLines = convertLineEndings(from.text, 'lf') === convertLineEndings(to.text, 'lf');
  const hasOtherEnding = from.lineEnding !== to.lineEnding && ![from.lineEnding, to.lineEnding].includes('none');
  if (hasSameLines ? from.text !== to.text : hasOtherEnding)
    notes.push({ key: 'lineEnding', from: from.lineEnding, to: to.lineEnding });
  if (from.bom !== to.bom) notes.push({ key: to.bom ? 'bomAdded' : 'bomRemoved' });

  const [a, b] = mapPair(texts, (text) => formatOneLine(text, kind));
  // Formatting must not hide a change of only whitespace.
  if (a === null || b === null || a === b || (a === from.text && b === to.text)) return { texts, mode, notes };

  const [oldStyle, style] = mapPair(texts, detectSingleLineJsonStyle);
  if (isEditable && b !== to.text && style === null) return { texts, mode, notes };
  notes.push({ key: hasBoth && JSON.stringify(oldStyle) !== JSON.stringify(style) ? 'spacing' : 'formatted' });
  const restoreLayout = (edited: string): string => (style && formatSingleLineJson(edited, style)) ?? edited;
  return { texts: [a, b], mode, notes, restoreLayout };
}

/** Lays out a further text as the two compared ones are. Returns undefined if they are hex dumps. */
export function formatLikeCompared(text: string, { mode, restoreLayout }: ComparedTexts): string | undefined {
  if (mode === 'hex') return undefined;
  const isFormatted = restoreLayout !== undefined;
  return isFormatted ? (formatOneLine(text, mode) ?? undefined) : text;
}

/** Returns -1 for equal bytes. */
function findFirstDifference([before, after]: Pair<Uint8Array>): number {
  let at = 0;
  while (at < before.length && before[at] === after[at]) at++;
  return at === before.length && at === after.length ? -1 : at;
}

function compareBytes(contents: Pair<Uint8Array>, at: number): ComparedTexts {
  const isPartial = contents.some(({ length }) => length > MAX_HEX_BYTES);
  const from = isPartial ? at - (at % HEX_ROW_BYTES) : 0;
  const notes: DiffNote[] = at > 0 ? [{ key: 'firstDifference', at }] : [];
  if (isPartial) notes.push({ key: 'partial' });
  return { texts: mapPair(contents, (bytes) => formatHexDump(bytes, MAX_HEX_BYTES, from)), mode: 'hex', notes };
}

export function computeValueDifference({ values, layers, isEditable = false }: DiffInput) {
  const sides = buildValueDiffSides(values, layers);
  const contents = mapPair(sides, ({ data }) => data ?? NO_BYTES);
  const at = findFirstDifference(contents);
  const isHuge = contents.some(({ length }) => length > MAX_BYTES_TO_OPEN_AS_TEXT);
  const [old, next] = mapPair(contents, (bytes) => detectValueKind(isHuge ? null : bytes));
  const compared =
    isHuge || old.kind === 'binary' || next.kind === 'binary'
      ? compareBytes(contents, at)
      : compareTexts([old.form ?? NO_TEXT, next.form ?? NO_TEXT], (next.form ? next : old).kind, isEditable);
  const notes = [...compared.notes];
  if (at === -1 && values.some((data) => data?.length)) {
    const isStoredAlike = findFirstDifference(mapPair(values, (data) => data ?? NO_BYTES)) === -1;
    notes.push({ key: isStoredAlike ? 'identical' : 'onlyEncoding' });
  }
  return { ...compared, notes, sides };
}
