/**
 * Leaves the settings of `--ignore-field` as the target has them. The source's value is replaced by one with the
 * target's settings, so the guards, the transaction and the undo are those of any other write.
 */

import { ANY_KEY, IgnoredFieldMatcher, type IgnoredField } from '../../model/ignored-fields.ts';
import type { ListedSetting, MarkedChange } from '../../model/value-details.ts';
import type { TimeSlicedTask } from '../../tasks/time-slicer.ts';
import { decodeValueForTextEditing } from '../../values/editable-text.ts';
import { getZnodeVersionKey } from '../write/before-images.ts';
import { chooseSyntaxName, copyStoredSettings } from './copy-settings.ts';
import { FieldFinder } from './find-fields.ts';
import { listSettings } from '../../values/fields/list-settings.ts';
import { changesData, type ValueChange } from './map-pairs.ts';
import { findMarkedSettings, findMarksInValues } from './marked-changes.ts';
import { toMaskedZnode } from './masked-znode.ts';
import type { IgnoredFieldsKeeper } from './ports.ts';

interface KeptSettings {
  /** The data to write. It is absent if that is the source's. */
  readonly data?: Uint8Array | null;
  /** The ignored settings that the write still changes, or may change. */
  readonly changed: readonly MarkedChange[];
}

export function createIgnoredFieldsKeeper(fields: readonly IgnoredField[]): IgnoredFieldsKeeper {
  const matcher = new IgnoredFieldMatcher(fields);

  return function* (change) {
    const { path, a: target, b: source } = change;
    if (!changesData(change) || !matcher.appliesTo(path)) return;

    const { data, changed }: KeptSettings =
      target === null || source === null
        ? { changed: yield* findInZnode(matcher, change) }
        : yield* keepIgnoredSettings(matcher, change, target.data, source.data);
    const keys = [...new Set(changed.map(({ key }) => key))].join(', ');
    const ignored = { version: target === null ? '' : getZnodeVersionKey(target), keys };
    return source === null || data === undefined ? { ignored } : { ignored, source: { ...source, data } };
  };
}

/** Finds the ignored settings of a znode that is created or deleted. */
function* findInZnode(matcher: IgnoredFieldMatcher, change: ValueChange): TimeSlicedTask<MarkedChange[]> {
  const { path, absolutePaths, a, b } = change;
  const data = (a ?? b)?.data;
  if (!data?.length) return [];

  const fields = matcher.listAll(path);
  const text = decodeValueForTextEditing(data)?.text;
  const finder = text === undefined ? null : yield* FieldFinder.read(text, chooseSyntaxName(absolutePaths));
  if (finder === null) return findMarksInValues(fields, absolutePaths, [data], false);
  return fields.filter(({ key }) => finder.has(key));
}

export function* keepIgnoredSettings(
  matcher: IgnoredFieldMatcher,
  change: ValueChange,
  target: Uint8Array | null,
  source: Uint8Array | null,
): TimeSlicedTask<KeptSettings> {
  const { path, absolutePaths } = change;
  const fields = matcher.listAll(path);
  const { settings } = yield* listSettings(target, source, toMaskedZnode(change));
  if (settings === undefined) {
    if (fields.some(({ key }) => key === ANY_KEY)) return { data: target, changed: [] };
    return { changed: findMarksInValues(fields, absolutePaths, [target, source], false) };
  }

  // A key that only the source has would get its placeholder, so it stays a hazard.
  const isKept = (setting: ListedSetting): boolean =>
    setting.a !== null && matcher.list(path, (setting.unmasked ?? setting).key).length > 0;
  const ids = settings.filter(isKept).flatMap(({ id }) => id ?? []);
  const merged = yield* copyStoredSettings({ source: target, target: source, ids, absolutePaths });
  if ('reason' in merged) return { changed: findMarkedSettings(fields, settings) };

  const written = settings.filter((setting) => !isKept(setting));
  return { data: merged.data, changed: findMarkedSettings(fields, written) };
}
