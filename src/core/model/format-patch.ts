/** Formats the differing settings or lines of a znode for `--patch`, in the commands and in the console. */

import { escapeValueForDisplay } from './display-escape.ts';
import type { ListedSetting, ValueDetails } from './value-details.ts';

export interface PatchLabels {
  readonly secret: string;
  readonly formatting: string;
  readonly binary: string;
  readonly document: (number: number) => string;
}

/** The labels of the commands and of a saved plan. The console translates its own. */
export const PATCH_LABELS: PatchLabels = {
  secret: 'a masked secret differs',
  formatting: 'the formatting, comments, key order or encoding differ',
  binary: 'binary data',
  document: (number) => `document ${number}`,
};

const SIGNS = { a: '-', b: '+', note: '~' } as const;
const FINAL_LINE_BREAK = /\r?\n$/;

const toLine = (kind: keyof typeof SIGNS, text: string): string => `  ${SIGNS[kind]} ${text}`;

function formatKey({ key, document }: ListedSetting, labels: PatchLabels): string {
  if (document === undefined) return escapeValueForDisplay(key);

  const name = document.name === '' ? '' : `, ${escapeValueForDisplay(document.name)}`;
  return `${escapeValueForDisplay(key)} (${labels.document(document.number)}${name})`;
}

/** Escapes a final space too, because it may be the only difference. */
const escapeLine = (line: string): string => escapeValueForDisplay(line).replace(/ $/, String.raw`\u0020`);

/** A value of several lines, and a YAML list without brackets, start below their key. */
function formatValue(key: string, value: string): string[] {
  const lines = value.replace(FINAL_LINE_BREAK, '').split(/\r?\n/).map(escapeLine);
  if (lines.length === 1 && !value.startsWith('- ')) return [`${key}: ${lines.join('')}`];
  return [`${key}:`, ...lines.map((line) => `  ${line}`)];
}

function formatSetting(setting: ListedSetting, labels: PatchLabels): string[] {
  const key = formatKey(setting, labels);
  const sides = (['a', 'b'] as const).flatMap((side) => {
    const value = setting[side];
    return value === null ? [] : formatValue(key, value).map((line) => toLine(side, line));
  });
  return setting.secretDiffers ? [...sides, toLine('note', labels.secret)] : sides;
}

/** Side A is printed with a minus, and side B with a plus. */
export function formatPatch(details: ValueDetails, labels: PatchLabels): string[] {
  const { settings = [], lines = [] } = details;
  return [
    ...settings.flatMap((setting) => formatSetting(setting, labels)),
    ...lines.map(({ side, line, text }) => toLine(side, `${line}: ${escapeLine(text)}`)),
    ...(details.secretDiffers ? [toLine('note', labels.secret)] : []),
    ...(details.formattingDiffers ? [toLine('note', labels.formatting)] : []),
    ...(details.isBinary ? [toLine('note', labels.binary)] : []),
  ];
}
