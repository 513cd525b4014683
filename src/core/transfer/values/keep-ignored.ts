/**
 * Leaves the settings of `--ignore-field` as the target has them. The source's value is replaced by one with the
 * target's settings, so the guards, the transaction and the undo are those of any other write.
 */

import type { IgnoredFieldMatcher } from '../../model/ignored-field-matcher.ts';
import { ANY_KEY, formatIgnoredField } from '../../model/ignored-fields.ts';
import { formatKey } from '../../model/setting-address.ts';
import type { TimeSlicedTask } from '../../tasks/time-slicer.ts';
import { formatNamedKey } from '../../values/fields/key-tree.ts';
import { keepSettings } from '../../values/fields/keep-settings.ts';
import { maskKeyOfTexts } from '../../values/fields/list-settings.ts';
import {
  hasAmbiguousIndex,
  isChanged,
  isProtected,
  listProtectedSettings,
  type ProtectedSetting,
  type SettingSide,
} from '../../values/fields/protected-settings.ts';
import { editStoredSettings } from './copy-settings.ts';
import type { ValueChange } from './map-pairs.ts';
import { toMaskedZnode } from './masked-znode.ts';
import { isInRenamedItem, listFieldsOfItem, listNamingFields, type NamingField } from './protected-znodes.ts';
import { createNameTest, isFullyRead, readSides } from './read-sides.ts';

export interface KeptSettings {
  /** The data to write. It is absent if that is the source's. */
  readonly data?: Uint8Array | null;
  /** Set if the znode is a protected setting, and is therefore neither deleted nor overwritten. */
  readonly keepsZnode?: true;
  /** The keys because of which the znode is kept, if each matches only the end of its path. */
  readonly partialKeys?: readonly string[] | undefined;
  /** The ignored settings that the write still changes, or may change. */
  readonly changed: readonly string[];
}

const SAME_ORDER = 'give the list the same order on both sides';
/** The rest is not shown, and masking a key reads the whole value. */
const MAX_NAMED_KEYS = 5;

/** Returns undefined if no protection concerns the znode. */
export function* keepIgnoredSettings(
  matcher: IgnoredFieldMatcher,
  change: ValueChange,
): TimeSlicedTask<KeptSettings | undefined> {
  const naming = yield* listNamingFields(matcher, change);
  if (naming.length > 0) return yield* keepZnode(matcher, change, naming);

  const ofItem = change.a === null ? [] : listFieldsOfItem(matcher, change, false);
  if (ofItem.length > 0)
    return { changed: [`it names the list item of ${ofItem.map(formatIgnoredField).join(', ')}; ${SAME_ORDER}`] };
  return matcher.listAll(change.path).length === 0 ? undefined : yield* keepInValue(matcher, change);
}

function* keepZnode(
  matcher: IgnoredFieldMatcher,
  change: ValueChange,
  naming: readonly NamingField[],
): TimeSlicedTask<KeptSettings> {
  const { a: target, b: source } = change;
  const keys = naming.map(({ field }) => field.key);
  if (target === null) return { changed: source?.data?.length ? keys : [] };
  // An empty parent is no setting. It stays only if one of its descendants does.
  if (source === null && !target.data?.length && target.stat?.numChildren) return { changed: [] };

  if (naming.every(({ isUncertain }) => isUncertain))
    return { changed: [`${keys.join(', ')} may mean this znode; /${change.path}:* keeps it`] };
  if (yield* isInRenamedItem(matcher, change)) {
    const changed = [`its list item has another name in the source; ${SAME_ORDER}`];
    // `ZNODE:*` names the znode itself, whichever item it belongs to.
    return keys.includes(ANY_KEY) ? { changed, keepsZnode: true, data: target.data } : { changed };
  }

  const kept = { changed: [], partialKeys: naming.every(({ isPartial }) => isPartial) ? keys : undefined };
  return source === null ? { ...kept, keepsZnode: true } : { ...kept, data: target.data };
}

function* keepInValue(matcher: IgnoredFieldMatcher, change: ValueChange): TimeSlicedTask<KeptSettings> {
  const { path, a: target, b: source } = change;
  const all = matcher.listAll(path);
  const protections = all.map(({ parts }) => parts);

  const kept = target && source && (yield* keepStoredSettings(matcher, change, true));
  const data = kept && 'data' in kept ? kept.data : undefined;
  const [old, next] = yield* readSides(source && data !== undefined ? { ...change, b: { ...source, data } } : change);

  const isUnlisted =
    kept === null
      ? !isFullyRead(target === null ? next : old)
      : 'reason' in kept && kept.reason === 'settingsUnreadable';
  if (isUnlisted) return { changed: all.map(({ field }) => field.key).filter(createNameTest([old.text, next.text])) };

  const changed = listProtectedSettings(protections, old.documents, next.documents).filter(isChanged);
  const ambiguous = changed.filter((each) => hasAmbiguousIndex(each) && isProtected(each.a));
  const mask = (key: string): string => maskKeyOfTexts(key, [old.text ?? '', next.text ?? ''], toMaskedZnode(change));
  const shown = (ambiguous.length > 0 ? ambiguous : changed).slice(0, MAX_NAMED_KEYS);
  return { ...(data !== undefined && { data }), changed: shown.map((each) => describeSetting(each, mask)) };
}

/** Returns the data of `b` with the protected settings of `a`. */
export function* keepStoredSettings(matcher: IgnoredFieldMatcher, values: ValueChange, addsMissing: boolean) {
  const { path, a, b, absolutePaths } = values;
  const protections = matcher.listAll(path).map(({ parts }) => parts);
  const sides = { source: a?.data ?? null, target: b?.data ?? null, absolutePaths };
  return yield* editStoredSettings(sides, (old, next, name) =>
    keepSettings(old, next, name, { protections, addsMissing }),
  );
}

function describeSetting(setting: ProtectedSetting, mask: (key: string) => string): string {
  const { parts } = (setting.a ?? setting.b) as SettingSide;
  const [indexed, named] = [formatKey(parts), formatNamedKey(parts)].map(mask) as [string, string];
  if (!hasAmbiguousIndex(setting)) return named;

  const problem = `${indexed} is another list item in the source`;
  return named === indexed ? problem : `${problem}; use ${named}`;
}
