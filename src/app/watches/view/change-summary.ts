/** Reduces a change of a text value to one line: the changed key of JSON or properties, or the first changed line. */

import { sliceText, truncateText } from '#core/base/slice-text.ts';
import { findChangedLines } from '#core/model/line-diff.ts';
import { findJsonSyntaxProblem, minifyJson } from '#core/values/json-text.ts';
import { detectTextKind } from '#core/values/text-kind.ts';
import { excerptChange, findCommonName, findFirstDifference } from '../../values/view/change-excerpt.ts';
import { toSummaryLine } from '../../values/view/trailing-whitespace.ts';
import { sliceMasked, type MaskableText } from '#core/values/maskable-text.ts';
import { toMaskableText, type MaskingMode } from './value-text.ts';

const MAX_SUMMARY_LENGTH = 120;
/** Every visible row compares its values, so the comparison gives up early. */
const MAX_LINE_EDITS = 200;
const JSON_TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"|[{}[\],:]|[^\s{}[\],:"]+/g;
const PROPERTY_LINE = /^([ \t]*)([^\s=:#!]+)([ \t]*[=:][ \t]*)(.*)$/gm;

export interface ChangeSummary {
  /** The key whose value is shown, or null if the value has no keys. */
  readonly key: string | null;
  /** Null if the key does not exist on this side. */
  readonly before: string | null;
  readonly after: string | null;
  /** The number of other keys that changed. */
  readonly otherKeys: number;
  /** The number of other lines that changed, if the summary shows a line. It is `many` if they were not counted. */
  readonly otherLines?: number | 'many' | undefined;
}

/** The position of a key's value in the text. */
interface Field {
  readonly start: number;
  readonly end: number;
}

/** Lists the scalars of valid JSON by their dotted paths. The text is not parsed, so long numbers keep their digits. */
function listJsonFields(source: MaskableText): Map<string, Field> {
  const fields = new Map<string, Field>();
  /** For each open container, its key, the current member, and the current index if it is an array. */
  const stack: { readonly key: string; member: string; index: number | null }[] = [];
  let previous = '';
  for (const { 0: token, index: start } of source.text.matchAll(JSON_TOKEN)) {
    const end = start + token.length;
    const top = stack.at(-1);
    const member = top === undefined || top.index === null ? `.${top?.member ?? ''}` : `[${top.index}]`;
    const key = top === undefined ? '' : sliceText((top.key + member).replace(/^\./, ''), -MAX_SUMMARY_LENGTH);
    if (token === '{' || token === '[') stack.push({ key, member: '', index: token === '[' ? 0 : null });
    else if (token === '}' || token === ']') stack.pop();
    else if (token === ',' && top !== undefined && top.index !== null) top.index++;
    else if (top?.index === null && (previous === '{' || previous === ','))
      top.member = sliceMasked(source, start + 1, end - 1);
    else if (token !== ':' && token !== ',') fields.set(key, { start, end });
    previous = token;
  }
  return fields;
}

function listPropertyFields(source: MaskableText): Map<string, Field> {
  const fields = new Map<string, Field>();
  for (const { index, 0: line, 1: indent = '', 2: key = '', 4: value = '' } of source.text.matchAll(PROPERTY_LINE)) {
    const keyStart = index + indent.length;
    const end = index + line.length;
    fields.set(sliceMasked(source, keyStart, keyStart + key.length), { start: end - value.length, end });
  }
  return fields;
}

const isJsonContainer = (text: string): boolean => /^\s*[{[]/.test(text) && findJsonSyntaxProblem(text) === null;

function summarizeFields(before: MaskableText, after: MaskableText): ChangeSummary | null {
  const texts = [before.text, after.text];
  const isJson = texts.every(isJsonContainer);
  if (!isJson && !texts.every((text) => detectTextKind(text) === 'properties')) return null;

  const listFields = isJson ? listJsonFields : listPropertyFields;
  const oldFields = listFields(before);
  const newFields = listFields(after);

  const raw = ({ text }: MaskableText, field?: Field): string | undefined =>
    field && text.slice(field.start, field.end);
  const changed = [...new Set([...newFields.keys(), ...oldFields.keys()])].filter(
    (key) => raw(before, oldFields.get(key)) !== raw(after, newFields.get(key)),
  );
  const [key] = changed;
  if (key === undefined) return null;

  const show = (source: MaskableText, field?: Field): string | null =>
    field === undefined ? null : sliceMasked(source, field.start, field.end);
  const sides = shortenPair(show(before, oldFields.get(key)), show(after, newFields.get(key)));
  return { key: truncate(key), ...sides, otherKeys: changed.length - 1 };
}

const truncate = (text: string): string => truncateText(text, MAX_SUMMARY_LENGTH);

function shortenPair(before: string | null, after: string | null): Pick<ChangeSummary, 'before' | 'after'> {
  const shorten = (text: string | null, other: string | null): string | null =>
    text && truncate(other === null ? text : excerptChange(text, other));
  return { before: shorten(before, after), after: shorten(after, before) };
}

/** Returns the masked line at an offset, with its line break. */
function getLineAt(source: MaskableText, offset: number): { readonly text: string; readonly isWholeValue: boolean } {
  const start = offset === 0 ? 0 : source.text.lastIndexOf('\n', offset - 1) + 1;
  const end = source.text.indexOf('\n', offset) + 1 || source.text.length;
  return { text: sliceMasked(source, start, end), isWholeValue: end - start === source.text.length };
}

/** A replaced line counts once. */
function countOtherChangedLines(oldText: string, newText: string): number | 'many' {
  const splitLines = (text: string): string[] => text.replace(/\r?\n$/, '').split(/\r?\n/);
  const oldLines = splitLines(oldText);
  const newLines = splitLines(newText);
  const { before, after, isExact } = findChangedLines(oldLines, newLines, MAX_LINE_EDITS);
  if (!isExact) return 'many';

  let changed = 0;
  for (let left = 0, right = 0; left < oldLines.length || right < newLines.length;) {
    const isRemoved = before.has(left);
    const isAdded = after.has(right);
    if (isRemoved || isAdded) changed++;
    if (isRemoved || !isAdded) left++;
    if (isAdded || !isRemoved) right++;
  }

  return Math.max(0, changed - 1);
}

export function summarizeTextChange(oldText: string, newText: string, mode: MaskingMode): ChangeSummary {
  const before = toMaskableText(oldText, mode);
  const after = toMaskableText(newText, mode);
  const byKey = mode === 'all' ? null : summarizeFields(before, after);
  if (byKey !== null) return byKey;

  let offset = oldText === newText ? 0 : findFirstDifference(oldText, newText);
  // If one text only appends lines to the other, show the first of those lines.
  const appended =
    offset === Math.min(oldText.length, newText.length) ? oldText.slice(offset) + newText.slice(offset) : '';
  if (appended.startsWith('\n') && appended.trim() !== '') offset++;

  const oldLine = getLineAt(before, offset);
  const newLine = getLineAt(after, offset);
  const show = ({ text, isWholeValue }: typeof oldLine, compared: string): string =>
    toSummaryLine(text, compared, isWholeValue) || (isWholeValue ? '' : '…');
  const from = show(oldLine, newLine.text);
  const to = show(newLine, oldLine.text);

  const name = findCommonName(from, to);
  const key = name.replace(/[\s=:]+$/, '') || null;
  const sides = shortenPair(from.slice(name.length), to.slice(name.length));
  return { key, ...sides, otherKeys: 0, otherLines: countOtherChangedLines(oldText, newText) };
}

/** Returns the start of a single value on one line. */
export function summarizeText(text: string, mode: MaskingMode): string {
  const masked = sliceMasked(toMaskableText((isJsonContainer(text) && minifyJson(text)) || text, mode));
  const [first = '', second] = masked.trim().split(/\r?\n/, 2);
  return truncate(second === undefined ? toSummaryLine(masked, '', true) : `${first} …`);
}
