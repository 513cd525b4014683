/**
 * The address of a setting, such as `db.hosts[0]`, `$["a.b"]`, `routes[id=shop].uri`, `hosts[*]` or `$..host`.
 *
 * Reading and writing follow the steps of an address exactly (`selectFields`). A protection must never miss, so it
 * compares parts instead. Those are the same whether a key is nested, dotted or in brackets, and however Spring spells it.
 */

export interface AddressStep {
  /** The key or list index to select, or null to select all of them. */
  readonly key: string | number | null;
  /** Whether the step matches at any depth (`..`). */
  readonly deep: boolean;
  /** Set if the key selects a list item by its fields, as `id=shop` does. */
  readonly isItem?: true;
}
export type SettingAddress = readonly AddressStep[];

const QUOTED_KEY = String.raw`"(?<double>[^"]*)"|'(?<single>[^']*)'`;
/**
 * Matches an unquoted field name. A name that starts with a quote or ends with a backslash is rejected. Such input
 * usually means that the user tried to escape a dot with the wrong syntax.
 */
const NAME = String.raw`(?<name>(?![\s"'])[^.[\]]+(?<![\s\\]))`;
const BRACKETED_NAME = String.raw`[\p{L}_][\p{L}\p{N}_.-]*`;
const DOT_STEP = new RegExp(String.raw`(?<dots>\.\.?)(?:${QUOTED_KEY}|${NAME})`, 'y');
const BRACKET_STEP = new RegExp(
  String.raw`(?<dots>\.{0,2})\[(?:(?<index>\d+)|${QUOTED_KEY}|(?<name>\*|${BRACKETED_NAME})|(?<item>${BRACKETED_NAME}=[^[\]="']+(?:=[^[\]="']+)*))\]`,
  'yu',
);

/** Matches one step of any key that a comparison lists: a name, or a part in brackets. */
export const KEY_STEP = /\[(?:"(?:[^"\\]|\\.)*"|[^[\]"])*\]|[^.[\]]+/g;

/**
 * @param text The leading `$.` is optional. `$` alone selects the whole value.
 * @returns Null if the text is not a valid address.
 */
export function parseAddress(text: string): SettingAddress | null {
  const rest = /^\$(?:[.[]|$)/.test(text) ? text.slice(1) : /^[.[]/.test(text) ? text : `.${text}`;
  const steps: AddressStep[] = [];
  for (let at = 0; at < rest.length;) {
    const match = matchAt(BRACKET_STEP, rest, at) ?? matchAt(DOT_STEP, rest, at);
    if (match === null) return null;

    steps.push(toStep(match.groups ?? {}));
    at += match[0].length;
  }
  return steps;
}

function matchAt(pattern: RegExp, text: string, at: number): RegExpExecArray | null {
  pattern.lastIndex = at;
  return pattern.exec(text);
}

function toStep({ dots, index, name, item, double, single }: Partial<Record<string, string>>): AddressStep {
  const deep = dots === '..';
  if (item !== undefined) return { key: item, deep, isItem: true };
  if (index !== undefined) return { key: Number(index), deep };
  return { key: double ?? single ?? (name === '*' ? null : name) ?? null, deep };
}

/** Whether an address names a single field, which means that it has neither `*` nor `..`. */
export const isSingleAddress = (address: SettingAddress): boolean =>
  address.every(({ key, deep }) => key !== null && !deep);

/** Returns the fields and values in the name of a list item, such as `groupId=a,artifactId=b`. */
export function parseItemName(name: string): Map<string, string> {
  const conditions = name.split(',').map((each) => each.split('='));
  return new Map(conditions.map(([field = '', ...value]) => [field, value.join('=')]));
}

/** The smallest part of a key. `a.b`, `[a.b]` and the znode `a/b` each have two. */
export interface KeyPart {
  readonly kind: 'name' | 'index' | 'item' | 'any';
  /** As it is written, but without brackets. */
  readonly text: string;
  /** The same for all spellings of the part. */
  readonly name: string;
  /** The scalars directly in a list item, as far as they are known. */
  readonly fields?: ReadonlyMap<string, string> | undefined;
  /** Set if the next part is in the same brackets, so that `*` stands for both. */
  readonly isJoined?: boolean;
  /** Set in a protection if any parts may precede this one. */
  readonly deep?: boolean;
}

/** Spring's relaxed binding ignores case, dashes and underscores. Quotes may belong to a name or to its address. */
export const relaxSpelling = (text: string): string => text.toLowerCase().replace(/[-_"']/g, '');

const ANY_PART: KeyPart = { kind: 'any', text: '*', name: '*' };

export const toIndexPart = (index: number | string): KeyPart => ({ kind: 'index', text: `${index}`, name: `${index}` });

/** `hosts.0` is the same as `hosts[0]`. */
const isIndex = ({ text }: KeyPart): boolean => /^\d+$/.test(text);

const toItemPart = (text: string): KeyPart => ({ kind: 'item', text, name: text, fields: parseItemName(text) });

function splitStep(step: string): KeyPart[] {
  const isBracketed = step.startsWith('[');
  const text = isBracketed ? step.slice(1, -1) : step;
  if (text === '*') return [ANY_PART];
  if (isBracketed && /^\d+$/.test(text)) return [toIndexPart(text)];
  if (isBracketed && text.includes('=')) return [toItemPart(text)];

  const names = text.split('.');
  return names.map((each, at) => ({
    kind: 'name',
    text: each,
    name: relaxSpelling(each),
    isJoined: at < names.length - 1,
  }));
}

/** Splits one key of a map, or the name of a znode. */
export const splitName = (name: string): KeyPart[] => (name.match(KEY_STEP) ?? ['']).flatMap(splitStep);

function splitAddressStep({ key, deep, isItem }: AddressStep): KeyPart[] {
  let parts = [ANY_PART];
  if (typeof key === 'number') parts = [toIndexPart(key)];
  if (typeof key === 'string') parts = isItem ? [toItemPart(key)] : splitName(key);
  return parts.map((part, at) => ({ ...part, deep: deep && at === 0, isJoined: at < parts.length - 1 }));
}

/** Splits a whole key. A comparison also lists keys that are no valid address, such as one that ends with a space. */
export const splitKey = (key: string): KeyPart[] => parseAddress(key)?.flatMap(splitAddressStep) ?? splitName(key);

/** @param nameItem Returns the name of a list item, or an empty string to keep its index. */
export function formatKey(parts: readonly KeyPart[], nameItem?: (listKey: string, part: KeyPart) => string): string {
  return parts.reduce((key, part) => {
    if (part.kind === 'index' || part.kind === 'item') return `${key}[${nameItem?.(key, part) || part.text}]`;
    return key === '' ? part.text : `${key}.${part.text}`;
  }, '');
}

/**
 * What a protection is to a key:
 * - exact: it names the key. A final `*` stands for all remaining parts.
 * - group: it names a parent of the key.
 * - inside: it may name something below the key.
 */
export type KeyRelation = 'exact' | 'group' | 'inside' | 'apart';

export type PartMatcher = (wanted: KeyPart, part: KeyPart) => boolean;

export function matchesPart(wanted: KeyPart, part: KeyPart): boolean {
  if (wanted.kind === 'any' || wanted.name === part.name) return true;
  return wanted.fields?.entries().every(([field, value]) => part.fields?.get(field) === value) === true;
}

/** Like `matchesPart`, but a list item of which too little is known may be the wanted one. */
export function mayMatchPart(wanted: KeyPart, part: KeyPart): boolean {
  if (isIndex(wanted) && part.kind === 'item') return true;
  if (wanted.fields === undefined || part.kind === 'name') return matchesPart(wanted, part);
  return wanted.fields.entries().every(([field, value]) => (part.fields?.get(field) ?? value) === value);
}

export function relateKey(
  protection: readonly KeyPart[],
  key: readonly KeyPart[],
  matches: PartMatcher = matchesPart,
): KeyRelation {
  let positions = [0];
  let isInside = false;
  for (const wanted of protection) {
    isInside ||= wanted.deep === true || positions.includes(key.length);
    positions = advance(positions, wanted, key, matches);
    if (positions.length === 0) return isInside ? 'inside' : 'apart';
  }
  return positions.includes(key.length) || protection.at(-1)?.kind === 'any' ? 'exact' : 'group';
}

/** Returns the positions in the key that follow a match of `wanted` at one of these. */
function advance(positions: readonly number[], wanted: KeyPart, key: readonly KeyPart[], matches: PartMatcher) {
  const first = Math.min(...positions);
  const starts = wanted.deep ? [...key.keys()].slice(first) : positions;
  const next = new Set<number>();

  for (const at of starts) {
    const part = key[at];
    if (part === undefined || !matches(wanted, part)) continue;

    next.add(at + 1);
    for (let end = at; wanted.kind === 'any' && key[end]?.isJoined; end++) next.add(end + 2);
  }
  return [...next];
}

/** Returns the protection that also matches below any parents. */
export const toSuffix = (protection: readonly KeyPart[]): KeyPart[] =>
  protection.map((part, at) => (at === 0 ? { ...part, deep: true } : part));

/** Returns the names by which a key's parts appear in a text: `routes`, `shop` and `uri` for `routes[id=shop].uri`. */
export function listKeyNames(key: string): string[] {
  const parts = splitKey(key).filter((part) => part.kind !== 'any' && !isIndex(part));
  return parts.flatMap(({ text, fields }) => (fields === undefined ? text : [...fields.values()]));
}
