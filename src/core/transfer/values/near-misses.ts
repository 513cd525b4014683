/** Recognises an `--ignore-field` that was probably meant for a setting, but does not name it. */

import { isWithinEditDistance } from '../../base/spelling.ts';
import { IgnoredFieldMatcher } from '../../model/ignored-field-matcher.ts';
import { ANY_KEY, formatIgnoredField, LIST_SEPARATOR, type IgnoredField } from '../../model/ignored-fields.ts';
import { isInRelativeSubtree } from '../../model/relative-path.ts';
import {
  formatKey,
  matchesPart,
  relateKey,
  relaxSpelling,
  splitKey,
  toSuffix,
  type KeyPart,
} from '../../model/setting-address.ts';
import { isSecretName } from '../../values/secrets.ts';

export interface ChangedSetting {
  /** The relative path of its znode. */
  readonly path: string;
  /** The parts of that path, and then those of the key within the value, if the value has settings. */
  readonly parts: readonly KeyPart[];
  /** Only the parts of the key within the value. */
  readonly key: readonly KeyPart[];
}

export type NearMissTest = (setting: ChangedSetting) => boolean;

/** Matches what users type in place of the dot between two names. */
const WRONG_SEPARATOR = /[/\\:]+/g;

/** `db1` and `db2` are two things. */
const isTypo = (a: string, b: string): boolean =>
  a === b || (isWithinEditDistance(1, a, b) && a.replace(/\d/g, '') !== b.replace(/\d/g, ''));

export function createNearMissTest(field: IgnoredField): NearMissTest {
  const { znode, key } = field;
  const byKey = key.split(LIST_SEPARATOR).map(createKeyTest);
  const isNearZnode = createZnodeTest(field);

  // `db:password` and `/a:x,/b:y` are parsed as a znode and a key.
  const pieces = znode === null ? [] : formatIgnoredField(field).split(LIST_SEPARATOR);
  const asWhole = pieces.map((piece) => createKeyTest(piece.replace(/:\*$/, '')));

  // The right key in any other znode shows that the path is the mistake.
  const suffix = znode === null || key === ANY_KEY ? null : toSuffix(splitKey(key));

  return (setting) =>
    asWhole.some((test) => test(setting)) ||
    (suffix !== null && endsLike(suffix, setting.parts)) ||
    (isNearZnode(setting.path) && byKey.some((test) => test(setting)));
}

function createKeyTest(typed: string): NearMissTest {
  const text = typed
    .replace(/=[^\]]*$/, '')
    .replace(WRONG_SEPARATOR, '.')
    .replace(/^\.|\.$/g, '');
  if (text === '') return () => false;

  const wanted = splitKey(text);
  if (wanted.some(({ kind, name }) => kind === 'name' && /[*?]/.test(name))) {
    const pieces = relaxSpelling(text).split(/\.?[*?]+\.?/);
    return ({ parts }) => containsInOrder(relaxSpelling(formatKey(parts)), pieces);
  }

  const suffix = toSuffix(wanted);
  const dotted = relaxSpelling(text);
  return ({ parts, key }) =>
    relateKey(wanted, parts) === 'group' ||
    endsWithSecretKey(wanted, parts) ||
    endsWithSecretKey(wanted, key) ||
    suffix.some((misspelled) => endsLike(suffix, parts, misspelled)) ||
    endsLike(
      suffix,
      parts.filter(({ kind }) => kind === 'name'),
    ) ||
    isTypo(dotted, relaxSpelling(formatKey(parts.slice(-wanted.length - 1))));
}

/**
 * Recognises `spring.db.password` for `db.password`. Shorter or other keys do not count, because a shared list may name
 * `mail.password` or `management.server.port` for a service that changes `password` or `server.port`.
 */
const endsWithSecretKey = (wanted: readonly KeyPart[], key: readonly KeyPart[]): boolean =>
  key.length > 1 && isSecretName(key.at(-1)?.text ?? '') && endsLike(toSuffix(key), wanted);

/** @param misspelled The one part that may have a typo. */
function endsLike(suffix: readonly KeyPart[], parts: readonly KeyPart[], misspelled?: KeyPart): boolean {
  const matches = (wanted: KeyPart, part: KeyPart): boolean =>
    matchesPart(wanted, part) || (wanted === misspelled && wanted.kind === 'name' && isTypo(wanted.name, part.name));
  return relateKey(suffix, parts, matches) === 'exact';
}

function containsInOrder(text: string, pieces: readonly string[]): boolean {
  let at = 0;
  return pieces.every((piece) => {
    const found = text.indexOf(piece, at);
    at = found + piece.length;
    return found !== -1;
  });
}

/**
 * Accepts the named znode, and one that the user may have meant: in another folder below it or above it, with a file
 * extension, by a glob or with a typo. Any other path may belong to another service.
 */
function createZnodeTest(field: IgnoredField): (path: string) => boolean {
  if (field.znode === null) return () => true;

  const matcher = new IgnoredFieldMatcher([field]);
  const named = field.znode.replaceAll('\\', '/').replace(/^\.\//, '').toLowerCase();
  return (relative) => {
    const path = relative.toLowerCase();
    if (matcher.listAll(relative).length > 0 || isTypo(named, path)) return true;
    if (named.includes('*')) return containsInOrder(`/${path}`, named.split(/\*+\/?/));
    return isInRelativeSubtree(path, named) || `/${path}.`.includes(`/${named}.`);
  };
}
