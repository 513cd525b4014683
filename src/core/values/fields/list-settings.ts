/** Lists the differing settings of two values, with the masks that the editor has on the whole values. */

import { KEY_STEP } from '../../model/setting-address.ts';
import { WHOLE_VALUE_REASONS, type ListedSetting, type ValueDetails } from '../../model/value-details.ts';
import type { TimeSlicedTask } from '../../tasks/time-slicer.ts';
import { decodeValueForTextEditing } from '../editable-text.ts';
import { diffSettings, type SettingDifference, type SettingValue } from './diff-settings.ts';
import {
  findSecretsOfValue,
  listSecrets,
  sliceMaskable,
  sliceMasked,
  type MaskableText,
  type MaskedZnode,
} from '../maskable-text.ts';
import { SECRET_MASK } from '../secrets.ts';

const WORD = /[\p{L}\p{N}]+/gu;
/** The dashes of YAML's list items count, as in `  - id: shop`. */
const INDENTATION = /^[ -]*/;
const LIST_INDEX = /^\[\d+\]$/;

/**
 * Returns those of the given words that occur only below a mask. A key that is readable on either side is no secret,
 * and masking it would hint at a password that contains the same word.
 */
function listHiddenWords(sides: readonly MaskableText[], words: ReadonlySet<string>): string[] {
  const masked = sides
    .flatMap(listSecrets)
    .flatMap((secret) => secret.match(WORD)?.filter((word) => words.has(word)) ?? []);
  if (masked.length === 0) return [];

  const visible = new Set(sides.flatMap((side) => sliceMasked(side).match(WORD) ?? []));
  return masked.filter((word) => !visible.has(word));
}

/** A key can be a secret too, such as a token in a masked JSON object, or the value that identifies a list item. */
function maskKey(key: string, hiddenWords: ReadonlySet<string>): string {
  return key.replace(KEY_STEP, (step) => {
    const isHidden = !LIST_INDEX.test(step) && step.match(WORD)?.some((word) => hiddenWords.has(word));
    if (!isHidden) return step;
    return step.startsWith('[') ? `[${SECRET_MASK}]` : SECRET_MASK;
  });
}

/** Masks the steps of a key that the editor hides in these texts. */
export function maskKeyOfTexts(key: string, texts: readonly string[], znode: MaskedZnode): string {
  const sides = texts.map((text) => findSecretsOfValue(text, znode));
  return maskKey(key, new Set(listHiddenWords(sides, new Set(key.match(WORD)))));
}

/** Removes from the further lines the indentation of the line on which `part` starts, at `start` in `whole`. */
function removeIndentation(part: string, whole: string, start: number): string {
  if (!part.includes('\n')) return part;

  const before = whole.slice(whole.lastIndexOf('\n', start) + 1, start);
  const width = INDENTATION.exec(before)?.[0].length ?? 0;
  return part.replaceAll(`\n${' '.repeat(width)}`, '\n');
}

function readValue(side: MaskableText, value: SettingValue | null) {
  if (value === null) return null;

  const parts = value.ranges.map(({ start, end }) => sliceMaskable(side, start, end));
  const join = (texts: readonly string[]): string =>
    value.ranges.map(({ start }, at) => removeIndentation(texts[at] ?? '', side.text, start)).join('\n');
  return {
    text: join(parts.map(({ text }) => text)),
    masked: join(parts.map((part) => sliceMasked(part))),
    secrets: JSON.stringify(parts.flatMap(listSecrets)),
  };
}

function toListedSetting(
  { id, key, namedKey, document, left, right }: SettingDifference,
  [sideA, sideB]: readonly [MaskableText, MaskableText],
  hiddenWords: ReadonlySet<string>,
): ListedSetting {
  const a = readValue(sideA, left);
  const b = readValue(sideB, right);
  const unmasked = { key, a: a?.text ?? null, b: b?.text ?? null };
  const masked = { key: maskKey(key, hiddenWords), a: a?.masked ?? null, b: b?.masked ?? null };
  const isMasked = masked.key !== key || masked.a !== unmasked.a || masked.b !== unmasked.b;

  return {
    ...masked,
    ...(document && { document: { ...document, name: maskKey(document.name, hiddenWords) } }),
    ...(a && b && a.secrets !== b.secrets && { secretDiffers: true }),
    id,
    ...(namedKey !== undefined && maskKey(namedKey, hiddenWords) === namedKey && { namedKey }),
    ...(isMasked && { unmasked }),
  };
}

/** Masks the keys and values of the differences between two texts, and keeps their order. */
export function* maskSettings(
  differences: readonly SettingDifference[],
  sides: readonly [MaskableText, MaskableText],
): TimeSlicedTask<ListedSetting[]> {
  const names = differences.flatMap(({ key, namedKey = '', document }) => [key, namedKey, document?.name ?? '']);
  const wordsInNames = new Set(names.flatMap((name) => name.match(WORD) ?? []));
  const hiddenWords = new Set(listHiddenWords(sides, wordsInNames));

  const settings: ListedSetting[] = [];
  for (const difference of differences) {
    yield;
    settings.push(toListedSetting(difference, sides, hiddenWords));
  }
  return settings;
}

/** The result has no `settings` if the values cannot be compared by setting. */
export function* listSettings(
  dataA: Uint8Array | null,
  dataB: Uint8Array | null,
  znode: MaskedZnode,
): TimeSlicedTask<ValueDetails> {
  const a = dataA && decodeValueForTextEditing(dataA);
  const b = a && dataB && decodeValueForTextEditing(dataB);
  if (a === null || b === null) return {};

  const diff = yield* diffSettings(a.text, b.text, znode.name);
  if (!diff.isComparable) {
    const wholeValueReason = WHOLE_VALUE_REASONS.find((reason) => reason === diff.reason);
    return wholeValueReason === undefined ? {} : { wholeValueReason };
  }
  if (diff.differences.length === 0) return { settings: [], formattingDiffers: true };

  const sideA = findSecretsOfValue(a.text, znode);
  yield;
  const settings = yield* maskSettings(diff.differences, [sideA, findSecretsOfValue(b.text, znode)]);
  return diff.formattingDiffers || a.layers !== b.layers ? { settings, formattingDiffers: true } : { settings };
}
