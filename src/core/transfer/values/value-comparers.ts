/** Compares the values of a znode for the window's rows, and for the options `--patch` and `--ignore-field`. */

import { IgnoredFieldMatcher } from '../../model/ignored-fields.ts';
import type { ListedSetting, ValueDetails } from '../../model/value-details.ts';
import { listSettings } from '../../values/fields/list-settings.ts';
import { createRowLimiter } from '../../values/fields/setting-rows.ts';
import { listLines } from './list-lines.ts';
import { findMarkedSettings, findMarksInValues } from './marked-changes.ts';
import { toMaskedZnode } from './masked-znode.ts';
import type { ComparedValues, PatchRequest, SecretPathTest, ValueComparer } from './ports.ts';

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
    ? findMarksInValues(marks, absolutePaths, [a?.data, b?.data], isOpaque)
    : findMarkedSettings(marks, settings);
}

/** Creates the comparer of one job in the window. With `rules`, it also reports the marked settings that differ. */
export function createRowComparer(rules?: MarkRules): ValueComparer {
  const toRows = createRowLimiter();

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
