/** Compares the values of a znode for the window's rows, and for the options `--patch` and `--ignore-field`. */

import { sliceText } from '../../base/slice-text.ts';
import { IgnoredFieldMatcher } from '../../model/ignored-fields.ts';
import type { ListedSetting, SettingTexts, ValueDetails } from '../../model/value-details.ts';
import { listLines } from './list-lines.ts';
import { listSettings } from './list-settings.ts';
import { findMarkedSettings, findMarksInValues } from './marked-changes.ts';
import { toMaskedZnode } from './masked-znode.ts';
import type { ComparedValues, PatchRequest, SecretPathTest, ValueComparer } from './ports.ts';

/** A znode beyond one of these limits is listed as one row. */
export const MAX_LISTED_SETTINGS = 50_000;
export const MAX_LISTED_SETTINGS_OF_ZNODE = 1_000;
/** A row has one line. It starts a little before the first difference, if that is too far from the start. */
const MAX_ROW_TEXT_LENGTH = 300;
const ROW_CONTEXT_LENGTH = 40;

function shortenTexts<Texts extends SettingTexts>(texts: Texts): Texts {
  const { a, b } = texts;
  let common = 0;
  while (a !== null && b !== null && common < a.length && a[common] === b[common]) common++;

  const start = a === b || common < MAX_ROW_TEXT_LENGTH - ROW_CONTEXT_LENGTH ? 0 : common - ROW_CONTEXT_LENGTH;
  const end = start + MAX_ROW_TEXT_LENGTH;
  const shorten = (text: string | null): string | null =>
    text && `${start > 0 ? '…' : ''}${sliceText(text, start, end)}${text.length > end ? '…' : ''}`;
  return { ...texts, a: shorten(a), b: shorten(b) };
}

const toRow = ({ unmasked, ...setting }: ListedSetting): ListedSetting => ({
  ...shortenTexts(setting),
  ...(unmasked && { unmasked: shortenTexts(unmasked) }),
});

export interface MarkRules {
  readonly marks: IgnoredFieldMatcher;
  /** Whether a custom format decodes the znode at one of these paths, so that its stored text says nothing. */
  readonly hasCustomFormat: (absolutePaths: readonly string[]) => boolean;
}

function findMarked({ path, absolutePaths, a, b }: ComparedValues, { settings }: ValueDetails, rules: MarkRules) {
  const marks = rules.marks.listAll(path);
  if (marks.length === 0) return [];

  const isOpaque = rules.hasCustomFormat(absolutePaths);
  return settings === undefined || isOpaque
    ? findMarksInValues(marks, [a?.data, b?.data], isOpaque)
    : findMarkedSettings(marks, settings);
}

/** Creates the comparer of one job in the window. With `rules`, it also reports the marked settings that differ. */
export function createRowComparer(rules?: MarkRules): ValueComparer {
  let room = MAX_LISTED_SETTINGS;

  function toRows(details: ValueDetails): ValueDetails {
    if (details.settings === undefined) return details;
    if (details.settings.length > Math.min(room, MAX_LISTED_SETTINGS_OF_ZNODE)) return { wholeValueReason: 'tooMany' };

    room -= details.settings.length;
    return { ...details, settings: details.settings.map(toRow) };
  }

  return function* compareForRows(values) {
    const { a, b } = values;
    const details = a === null || b === null ? {} : yield* listSettings(a.data, b.data, toMaskedZnode(values));

    const marked = rules === undefined ? [] : findMarked(values, details, rules);
    return marked.length === 0 ? toRows(details) : { ...toRows(details), marked };
  };
}

export interface PatchOptions extends PatchRequest {
  readonly isSecretPath: SecretPathTest;
}

const withoutSecrets = ({ id: _id, unmasked: _unmasked, ...masked }: ListedSetting): ListedSetting => masked;

/** Creates the comparer of a `diff`. Its results contain no secret. */
export function createPatchComparer({ patch, ignoredFields, isSecretPath }: PatchOptions): ValueComparer {
  const ignored = new IgnoredFieldMatcher(ignoredFields);

  return function* compareForPatch(values) {
    const { path, a, b } = values;
    const znode = toMaskedZnode(values, isSecretPath);
    const toLines = () => (patch ? listLines(a?.data ?? null, b?.data ?? null, znode) : {});
    if (a === null || b === null) return toLines();

    const { settings, formattingDiffers } = yield* listSettings(a.data, b.data, znode);
    const unmasked = settings?.map((setting) => setting.unmasked ?? setting);
    if (ignored.coversValue(path, unmasked)) return { ignored: true };
    if (settings === undefined || !patch) return toLines();

    const unexpected = settings.filter((setting) => !ignored.coversSetting(path, setting.unmasked ?? setting));
    return {
      settings: unexpected.map(withoutSecrets),
      ...(ignored.isEmpty && formattingDiffers && { formattingDiffers }),
    };
  };
}

/** Describes every change of a value that a job writes, without its secrets. */
export const createChangeComparer = (isSecretPath: SecretPathTest): ValueComparer =>
  createPatchComparer({ patch: true, ignoredFields: [], isSecretPath });
