/** Compares the values of a znode for the window's rows, and for the options `--patch` and `--ignore-field`. */

import { IgnoredFieldMatcher } from '../../model/ignored-field-matcher.ts';
import type { ListedSetting, ValueDetails } from '../../model/value-details.ts';
import { listSettings } from '../../values/fields/list-settings.ts';
import { createRowLimiter } from '../../values/fields/setting-rows.ts';
import type { MaskedZnode } from '../../values/maskable-text.ts';
import { keepStoredSettings } from './keep-ignored.ts';
import { listLines } from './list-lines.ts';
import { findMarkedChanges } from './marked-changes.ts';
import { toMaskedZnode } from './masked-znode.ts';
import type { ComparedValues, PatchRequest, SecretPathTest, ValueComparer } from './ports.ts';
import { listNamingFields } from './protected-znodes.ts';

export interface MarkRules {
  readonly marks: IgnoredFieldMatcher;
  /** Whether a custom format decodes the znode at one of these paths, so that its stored text says nothing. */
  readonly hasCustomFormat: (absolutePaths: readonly string[]) => boolean;
}

/** Creates the comparer of one job in the window. With `rules`, it also reports the marked settings that differ. */
export function createRowComparer(rules?: MarkRules): ValueComparer {
  const toRows = createRowLimiter();

  return function* compareForRows(values) {
    const { a, b } = values;
    const details: ValueDetails =
      a === null || b === null ? {} : yield* listSettings(a.data, b.data, toMaskedZnode(values));

    const isOpaque = (): boolean => rules?.hasCustomFormat(values.absolutePaths) === true;
    const marked = rules ? yield* findMarkedChanges(rules.marks, values, details.settings, isOpaque) : [];
    return marked.length === 0 ? toRows(details) : { ...toRows(details), marked };
  };
}

export interface PatchOptions extends PatchRequest {
  readonly isSecretPath: SecretPathTest;
}

const withoutSecrets = ({ id: _id, namedKey: _name, unmasked: _unmasked, ...masked }: ListedSetting): ListedSetting =>
  masked;

/** Creates the comparer of a `diff`. Its results contain no secret. */
export function createPatchComparer({ patch, ignoredFields, isSecretPath }: PatchOptions): ValueComparer {
  const ignored = new IgnoredFieldMatcher(ignoredFields);

  return function* compareForPatch(values) {
    const { path, a, b } = values;
    const znode = toMaskedZnode(values, isSecretPath);
    const toLines = () => (patch ? listLines(a?.data ?? null, b?.data ?? null, znode) : {});
    if (a === null || b === null) return toLines();

    if (!ignored.isEmpty && (yield* listNamingFields(ignored, values)).some(({ isUncertain }) => !isUncertain))
      return { ignored: true };

    const { settings, formattingDiffers } = yield* listUnexpectedSettings(ignored, values, znode);
    if (ignored.coversValue(path, settings)) return { ignored: true };
    if (settings === undefined || !patch) return toLines();

    const unexpected = settings.filter((setting) => !ignored.coversSetting(path, setting));
    return {
      settings: unexpected.map(withoutSecrets),
      ...(ignored.isEmpty && formattingDiffers && { formattingDiffers }),
    };
  };
}

/** An ignored setting may be inside a listed one, such as a list. Then `b` is compared with the value that `a` has there. */
function* listUnexpectedSettings(ignored: IgnoredFieldMatcher, values: ComparedValues, znode: MaskedZnode) {
  const { path, a, b } = values;
  const listed = yield* listSettings(a?.data ?? null, b?.data ?? null, znode);
  if (ignored.listAll(path).length === 0 || ignored.coversValue(path, listed.settings ?? [])) return listed;

  const kept = yield* keepStoredSettings(ignored, values, false);
  return 'reason' in kept || kept.data === b?.data ? listed : yield* listSettings(a?.data ?? null, kept.data, znode);
}

/** Describes every change of a value that a job writes, without its secrets. */
export const createChangeComparer = (isSecretPath: SecretPathTest): ValueComparer =>
  createPatchComparer({ patch: true, ignoredFields: [], isSecretPath });
