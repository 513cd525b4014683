/** Applies protections where each key is a znode. There, `db/password` and `db.password` are the setting `db.password`. */

import type { IgnoredFieldMatcher, Protection } from '../../model/ignored-field-matcher.ts';
import { ANY_KEY, ANY_ZNODES, type IgnoredField } from '../../model/ignored-fields.ts';
import { getRelativeParent } from '../../model/relative-path.ts';
import {
  matchesPart,
  mayMatchPart,
  relateKey,
  toSuffix,
  type KeyPart,
  type PartMatcher,
} from '../../model/setting-address.ts';
import type { TimeSlicedTask } from '../../tasks/time-slicer.ts';
import { identifyItem, listNameFields } from '../../values/fields/item-names.ts';
import { listProtectedSettings } from '../../values/fields/protected-settings.ts';
import { toPropertyName } from '../config-files/keys.ts';
import { splitPath } from './list-items.ts';
import type { ComparedValues } from './ports.ts';
import { readSides } from './read-sides.ts';

/** A protection, and the key that a znode has for it. */
interface Candidate extends Protection {
  readonly key: readonly KeyPart[];
}

const FILE_NAME = /\.(?:ya?ml|json|properties|xml)$/i;
const JSON_OR_SEVERAL_LINES = /^\{|\n/;

export const isNamedLikeFile = (path: string): boolean => FILE_NAME.test(path);

const endsWithWildcard = ({ parts }: Protection): boolean => parts.at(-1)?.kind === 'any';

export const splitZnodePath = ({ path, items }: ComparedValues): KeyPart[][] =>
  items?.splitPath(path) ?? [splitPath(path)];

/**
 * The root of an application's keys is unknown, so a key may begin at any ancestor. One such as `shop.*` must begin
 * below the compared root, or it would cover all of `/shop`. A key of an ancestor's protection begins there.
 */
function listCandidates(matcher: IgnoredFieldMatcher, values: ComparedValues): Candidate[] {
  const { path, absolutePaths } = values;
  const own = matcher.listAll(path).filter(({ field, parts }) => field.key !== ANY_KEY && parts.length > 0);
  const depth = splitPath(path).length;
  const roots = own.length === 0 ? [] : absolutePaths.map(splitPath).map((all) => all.slice(0, all.length - depth));

  return splitZnodePath(values).flatMap((key) => {
    const candidates = own.flatMap((each): Candidate[] => {
      if (endsWithWildcard(each) && each.field.znode === path) return [];
      const keys = endsWithWildcard(each) ? [key] : [key, ...roots.map((root) => [...root, ...key])];
      return keys.map((full) => ({ field: each.field, parts: toSuffix(each.parts), key: full }));
    });

    for (let parent = getRelativeParent(path); parent !== null; parent = getRelativeParent(parent))
      for (const each of matcher.listOwn(parent))
        if (each.field.key !== ANY_KEY) candidates.push({ ...each, key: key.slice(splitPath(parent).length) });
    return candidates;
  });
}

export interface NamingField {
  readonly field: IgnoredField;
  /** Set if the field may be meant for another list item, or only for the settings in a value like this one. */
  readonly isUncertain: boolean;
  /** Set if the field names only the end of the relative path, as `server.port` does for `management/server/port`. */
  readonly isPartial: boolean;
}

/** Returns the fields that protect the whole value of a znode. */
export function* listNamingFields(matcher: IgnoredFieldMatcher, values: ComparedValues): TimeSlicedTask<NamingField[]> {
  const named = matcher.listForValue(values.path).map((field) => ({ field, isUncertain: false, isPartial: false }));
  const isNamed = ({ parts, key }: Candidate, matches: PartMatcher) => relateKey(parts, key, matches) === 'exact';

  const candidates = listCandidates(matcher, values).filter((each) => isNamed(each, mayMatchPart));
  for (const [field, group] of Map.groupBy(candidates, (each) => each.field)) {
    const kind = yield* classifyValue(values, group[0] as Candidate);
    if (kind === 'document') continue;

    const isUncertain = kind === 'unclear' || !group.some((each) => isNamed(each, matchesPart));
    const isWhole = (each: Candidate): boolean =>
      each.parts.length > splitPath(values.path).length || isNamed({ ...each, parts: toAnchored(each) }, mayMatchPart);
    named.push({ field, isUncertain, isPartial: !group.some(isWhole) });
  }
  return named;
}

const toAnchored = ({ parts }: Protection): KeyPart[] => parts.map((part) => ({ ...part, deep: false }));

/**
 * Says whether a znode whose path fits a protection is that key, or a document with keys of its own. `mail.*` does not
 * mean all of `mail.yml`. A password such as `a=b` can also be read as a setting, so that alone says nothing.
 */
function* classifyValue(values: ComparedValues, candidate: Candidate): TimeSlicedTask<'key' | 'document' | 'unclear'> {
  const sides = (yield* readSides(values)).filter(({ documents }) => documents.length > 0);
  if (sides.some(({ documents }) => listProtectedSettings([toAnchored(candidate)], documents, []).length > 0))
    return 'document';
  if (!endsWithWildcard(candidate)) return 'key';

  if (isNamedLikeFile(values.path)) return 'document';
  return sides.some(({ text }) => JSON_OR_SEVERAL_LINES.test(text?.trim() ?? '')) ? 'unclear' : 'key';
}

/** Whether a list item that contains the znode gets another name. One whose name is protected too keeps it. */
export function* isInRenamedItem(matcher: IgnoredFieldMatcher, values: ComparedValues): TimeSlicedTask<boolean> {
  const [a = [], b = []] = splitZnodePath(values).map((parts) => parts.filter(({ kind }) => kind === 'index'));

  for (const [at, { 0: index, index: start }] of [...values.path.matchAll(/\[\d+\]/g)].entries()) {
    const first = a[at]?.fields;
    const second = b[at]?.fields;
    if (first === undefined || second === undefined) continue;

    const names = [first, second].map(identifyItem);
    if (names.includes('') || names[0] === names[1]) continue;

    const item = values.path.slice(0, start + index.length + 1);
    for (const field of listNameFields((name) => first.has(name))) {
      const nameZnode = { path: item + field, absolutePaths: [], a: null, b: null, items: values.items };
      if ((yield* listNamingFields(matcher, nameZnode)).length === 0) return true;
    }
  }
  return false;
}

/**
 * If a znode names its list item, returns the fields that protect something in that item. Another name would give those
 * settings to another item.
 *
 * @param includesNameless Whether a field counts that may apply anywhere, as one for every znode `uri` does.
 */
export function listFieldsOfItem(matcher: IgnoredFieldMatcher, values: ComparedValues, includesNameless: boolean) {
  const { path } = values;
  if (!path.includes('[') || !namesItem(values)) return [];

  const item = toPropertyName(path).replace(/[^.]*$/, '');
  const isInItem = (znode: string): boolean =>
    toPropertyName(znode).startsWith(item) || (includesNameless && znode.includes(`${ANY_ZNODES}/`));
  const byPath = matcher.znodes.filter(isInItem).flatMap((znode) => matcher.listOwn(znode));

  const byKey = listCandidates(matcher, values).filter(({ parts, key }) =>
    parts.some((part, at) => {
      const head = parts.slice(0, at + 1);
      const isItemStep = part.kind !== 'name' && at < parts.length - 1 && head.some(({ kind }) => kind === 'name');
      return isItemStep && relateKey(toClosed(head), key.slice(0, -1), mayMatchPart) === 'exact';
    }),
  );
  return [...new Set([...byPath, ...byKey].map(({ field }) => field))];
}

/** A final wildcard would stand for more than one part. An item without conditions matches exactly one. */
const toClosed = (parts: readonly KeyPart[]): KeyPart[] =>
  parts.map((part, at) =>
    part.kind === 'any' && at === parts.length - 1 ? { ...part, kind: 'item', fields: new Map() } : part,
  );

function namesItem(values: ComparedValues): boolean {
  return splitZnodePath(values).some((parts) => {
    const [item, field] = parts.slice(-2);
    const has = (name: string): boolean => name === field?.text || item?.fields?.has(name) === true;
    const isUsed = values.items === undefined || item?.fields !== undefined;
    return item?.kind === 'index' && isUsed && listNameFields(has).includes(field?.text ?? '');
  });
}
