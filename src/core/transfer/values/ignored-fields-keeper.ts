/** Applies the arguments of `--ignore-field` to a job, and finds those that match nothing. */

import { IgnoredFieldMatcher } from '../../model/ignored-field-matcher.ts';
import { addRelativeZnodes, ANY_KEY, formatIgnoredField, type IgnoredField } from '../../model/ignored-fields.ts';
import { splitKey, type KeyPart } from '../../model/setting-address.ts';
import type { TimeSlicedTask } from '../../tasks/time-slicer.ts';
import { formatNamedKey } from '../../values/fields/key-tree.ts';
import { maskKeyOfTexts } from '../../values/fields/list-settings.ts';
import { isChanged, listProtectedSettings, type SettingSide } from '../../values/fields/protected-settings.ts';
import { SECRET_MASK } from '../../values/secrets.ts';
import { MAX_SUGGESTIONS, type NearMiss } from '../findings.ts';
import { getZnodeVersionKey } from '../write/before-images.ts';
import { keepIgnoredSettings } from './keep-ignored.ts';
import { splitPath } from './list-items.ts';
import { changesData, type ValueChange } from './map-pairs.ts';
import { toMaskedZnode } from './masked-znode.ts';
import { createNearMissTest, type NearMissTest } from './near-misses.ts';
import type { IgnoredFieldsKeeper, InspectedValue } from './ports.ts';
import { isNamedLikeFile, listNamingFields, splitZnodePath } from './protected-znodes.ts';
import { createNameTest, decodeText, isFullyRead, readSide, readSides } from './read-sides.ts';

/** An argument has several fields if its znode may be a relative or an absolute path. */
interface Argument {
  readonly text: string;
  readonly fields: readonly IgnoredField[];
  readonly nearMissTests: readonly NearMissTest[];
}

const EVERY_SETTING = [splitKey('*')];

const joinNames = (parts: readonly KeyPart[]): string => parts.map(({ name }) => name).join('.');

/** @param roots The absolute paths of the job's live subtrees. */
export function createIgnoredFieldsKeeper(
  typed: readonly IgnoredField[],
  roots: readonly string[],
): IgnoredFieldsKeeper {
  const all = typed.map((field): Argument => {
    const fields = addRelativeZnodes([field], roots);
    return { text: formatIgnoredField(field), fields, nearMissTests: fields.map(createNearMissTest) };
  });
  const matcher = new IgnoredFieldMatcher(all.flatMap(({ fields }) => fields));
  let unmatched = all;
  const keyNames = new Set(typed.map(({ key }) => joinNames(splitKey(key))));
  const namesAtRoot = new Set<string>();

  function* inspect(change: ValueChange): TimeSlicedTask<InspectedValue | void> {
    const name = joinNames(splitPath(change.path));
    if (keyNames.has(name)) namesAtRoot.add(name);

    if (unmatched.length > 0) {
      const matched = yield* listMatchedFields(matcher, change, new Set(unmatched.flatMap(({ fields }) => fields)));
      unmatched = unmatched.filter(({ fields }) => !fields.some((field) => matched.has(field)));
    }
    if (!changesData(change)) return;

    const kept = yield* keepIgnoredSettings(matcher, change);
    const { a: target, b: source } = change;
    const written = source && kept?.data !== undefined ? { ...source, data: kept.data } : source;
    const nearMisses = unmatched.length === 0 ? [] : yield* findNearMisses(unmatched, { ...change, b: written });
    if (kept === undefined) return nearMisses.length === 0 ? undefined : { nearMisses };

    const { keepsZnode, partialKeys } = kept;
    const version = target === null ? '' : getZnodeVersionKey(target);
    const ignored = { version, keys: [...new Set(kept.changed)].join(', '), keepsZnode, partialKeys };
    return { ignored, nearMisses, ...(written !== null && written !== source && { source: written }) };
  }

  const listUnmatched = (): string[] => [...new Set(unmatched.map(({ text }) => text))];
  const beginsAtRoot = (key: string): boolean => namesAtRoot.has(joinNames(splitKey(key)));
  return { inspect, listUnmatched, beginsAtRoot };
}

/** A text without settings that has the key's last name counts only if it changes, because the job is then refused. */
function* listMatchedFields(
  matcher: IgnoredFieldMatcher,
  change: ValueChange,
  wanted: ReadonlySet<IgnoredField>,
): TimeSlicedTask<Set<IgnoredField>> {
  const isSetting = [change.a, change.b].some((record) => record?.data?.length || record?.stat?.numChildren === 0);
  const naming = isSetting ? yield* listNamingFields(matcher, change) : [];
  const matched = new Set(naming.map(({ field }) => field));

  const protections = matcher.listAll(change.path).filter(({ field }) => wanted.has(field));
  for (const text of protections.length === 0 ? [] : new Set([change.a, change.b].map(decodeText))) {
    const hasName = createNameTest([text ?? '']);
    const candidates = protections.filter(({ field }) => hasName(field.key));
    if (candidates.length === 0) continue;

    const side = yield* readSide(text, change.absolutePaths);
    const isRefused = !isFullyRead(side) && changesData(change);
    for (const { field, parts } of candidates)
      if (isRefused || listProtectedSettings([parts], side.documents, []).length > 0) matched.add(field);
  }
  return matched;
}

function* findNearMisses(unmatched: readonly Argument[], change: ValueChange): TimeSlicedTask<NearMiss[]> {
  const { path } = change;
  const [old, next] = yield* readSides(change);
  if (!changesData(change) || (old.text === '' && next.text === '')) return [];

  const [ofZnode = []] = splitZnodePath(change);
  const changed = listProtectedSettings(EVERY_SETTING, old.documents, next.documents).filter(isChanged);
  const inValue = changed.map(({ a, b }) => ((a ?? b) as SettingSide).parts);
  const mask = (key: string): string => maskKeyOfTexts(key, [old.text ?? '', next.text ?? ''], toMaskedZnode(change));
  const wholeZnode = formatIgnoredField({ znode: path, key: ANY_KEY });

  const found: NearMiss[] = [];
  for (const { text, fields, nearMissTests } of unmatched) {
    yield;
    const isNear = (key: readonly KeyPart[]) =>
      nearMissTests.some((test) => test({ path, parts: [...ofZnode, ...key], key }));
    const keys = inValue.filter(isNear);
    const meansZnode = isNear([]) && (keys.length === 0 || !isNamedLikeFile(path));

    const shown = keys.slice(0, MAX_SUGGESTIONS + 1).map((key) => mask(formatNamedKey(key)));
    const znode = fields[0]?.znode === null ? null : path;
    const isUsable = !meansZnode && shown.every((key) => !key.includes(SECRET_MASK));
    const suggestions = isUsable ? shown.map((key) => formatIgnoredField({ znode, key })) : [wholeZnode];
    for (const suggestion of suggestions) found.push({ argument: text, suggestion });
  }
  return found;
}
