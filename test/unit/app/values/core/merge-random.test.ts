/**
 * Merges random edits, and checks each accepted result against an oracle that shares no code with the merge. The oracle
 * knows what the merge has to guess: every entry has a hidden identity, which survives changes and moves.
 */
// @module-tag slow

import { parseXml, XmlElement } from '@rgrove/parse-xml';
import { expect, test } from 'vitest';
import { parseAllDocuments, stringify } from 'yaml';
import { mergeText } from '#app/values/core/merge-text.ts';
import { createSeededRandom, randomIntBelow } from '#core/base/random.ts';
import { pickValueForRegularOrSoakRun } from '../../../../support/soak.ts';

const ROUNDS = pickValueForRegularOrSoakRun({ regular: 300, soak: 3_000 });

type Pick = (below: number) => number;
/** A list of scalars is one setting. */
type Value = number | string | number[] | Group;
/** In a map, the ID is the key. In a list, it is hidden, and the item has a field that names it. */
type Entry = { id: string; value: Value };
type Group = { isList: boolean; entries: Entry[] };
type Three<T> = readonly [T, T, T];

const isGroup = (value: Value | undefined): value is Group => typeof value === 'object' && !Array.isArray(value);
const toMap = (fields: Record<string, Value>): Group => ({
  isList: false,
  entries: Object.entries(fields).map(([id, value]) => ({ id, value })),
});
const toItem = (nameField: string, id: string): Entry => ({
  id,
  value: toMap({ [nameField]: id, w: 1, opts: toMap({ a: 1, b: 1 }) }),
});
const toList = (nameField: string, ids: string[]): Group => ({
  isList: true,
  entries: ids.map((id) => toItem(nameField, id)),
});

function renameItem(item: Entry, id: string): Entry {
  const copy = structuredClone(item.value) as Group;
  for (const field of copy.entries) if (typeof field.value === 'string') field.value = id;
  return { id, value: copy };
}

/** Changes, adds, removes, moves or replaces one entry at any depth. The few names and numbers make edits collide. */
function editAtRandom({ isList, entries }: Group, pick: Pick): void {
  const at = pick(entries.length);
  const entry = entries[at]!;
  const newId = isList ? `new${pick(4)}` : 'abxy'[pick(4)]!;
  const isUnused = entries.every(({ id }) => id !== newId);
  const isName = typeof entry.value === 'string';
  const action = pick(isGroup(entry.value) ? 10 : 6);

  if (action === 0 && isUnused) {
    entries.splice(pick(entries.length + 1), 0, isList ? renameItem(entry, newId) : { id: newId, value: pick(3) });
  } else if (action === 1 && entries.length > 1 && !isName) entries.splice(at, 1);
  else if (action === 2) entries.splice(pick(entries.length), 0, ...entries.splice(at, 1));
  else if (action === 3 && isList && isUnused) entries[at] = renameItem(entry, newId);
  else if (isGroup(entry.value)) editAtRandom(entry.value, pick);
  else if (Array.isArray(entry.value)) entry.value[pick(entry.value.length)] = 5 + pick(3);
  else if (!isName) entry.value = pick(3);
}

function toPlain(value: Value | undefined): unknown {
  if (!isGroup(value)) return value;
  if (value.isList) return value.entries.map((item) => toPlain(item.value));
  return Object.fromEntries(value.entries.map((entry) => [entry.id, toPlain(entry.value)]));
}

function isSame(a: unknown, b: unknown): boolean {
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return a === b;
  const [left, right] = [{ ...a }, { ...b }] as [Record<string, unknown>, Record<string, unknown>];
  return Object.keys({ ...left, ...right }).every((key) => isSame(left[key], right[key]));
}

/**
 * Two items keep an order that a side has changed or introduced, and one that both sides have kept. After a move, a new
 * item needs to stay only between its two neighbours.
 */
function checkOrder([base, mine, theirs]: Three<string[]>, merged: string[]): void {
  const keepShared = (ids: string[], others: string[]) => ids.filter((id) => others.includes(id)).join();
  const hasMove = [mine, theirs].some((side) => keepShared(side, base) !== keepShared(base, side));

  for (const [at, first] of merged.entries()) {
    for (const second of merged.slice(at + 1)) {
      const maxDistance = hasMove && !(base.includes(first) && base.includes(second)) ? 1 : Infinity;
      function isReversedIn(ids: string[]): boolean {
        const distance = ids.indexOf(first) - ids.indexOf(second);
        return ids.includes(second) && distance > 0 && distance <= maxDistance;
      }

      const inMine = isReversedIn(mine);
      const inTheirs = isReversedIn(theirs);
      const isLost = isReversedIn(base) ? inMine && inTheirs : inMine || inTheirs;
      if (isLost) throw new Error(`${second} must come before ${first}`);
    }
  }
}

const findItemId = (item: object) => Object.values(item).find((field) => typeof field === 'string') as string;

/**
 * Throws unless the parsed result has both sides' changes, and nothing else.
 *
 * @param hasFlatKeys Whether a map is only the prefix of its keys, so that removing it means removing each of them.
 */
function checkMerge(sides: Three<Value | undefined>, merged: unknown, hasFlatKeys: boolean): void {
  const [base, mine, theirs] = sides.map(toPlain);
  if (isSame(base, mine)) return expect(merged).toEqual(theirs);
  if (isSame(base, theirs) || isSame(mine, theirs)) return expect(merged).toEqual(mine);
  if (!sides.every(isGroup)) throw new Error('The edits conflict');

  const groups = sides as Three<Group>;
  const ids = groups.map(({ entries }) => entries.map(({ id }) => id)) as unknown as Three<string[]>;
  const entries = Array.isArray(merged)
    ? merged.map((item: object) => [findItemId(item), item] as const)
    : Object.entries(merged as object);
  const byId = new Map<string, unknown>(entries);
  expect(byId.size).toBe(entries.length);
  if (groups[0].isList) checkOrder(ids, [...byId.keys()]);

  for (const id of new Set([...ids.flat(), ...byId.keys()])) {
    const versions = groups.map((group) => group.entries.find((entry) => entry.id === id)?.value);
    const isMap = versions.every((each) => each === undefined || (isGroup(each) && !each.isList));
    const missing = hasFlatKeys && isMap && !groups[0].isList ? toMap({}) : undefined;
    const filled = versions.map((each) => each ?? missing);
    checkMerge(filled as unknown as Three<Value | undefined>, byId.get(id) ?? toPlain(missing), hasFlatKeys);
  }
}

const toScalar = (text: string) => (/^\d+$/.test(text) ? Number(text) : text);
/** This parser also reads JSON. */
const readYaml = (text: string): unknown[] =>
  parseAllDocuments(text).map((document) => {
    expect(document.errors).toEqual([]);
    return document.toJS() as unknown;
  });

function writeXml(tag: string, value: unknown, indent: string): string {
  if (typeof value !== 'object') return `${indent}<${tag}>${value as string}</${tag}>\n`;
  const children = Object.entries(value as object).map(([key, child]) =>
    writeXml(Array.isArray(value) ? 'item' : key, child, `${indent}  `),
  );
  return `${indent}<${tag}>\n${children.join('')}${indent}</${tag}>\n`;
}

function readXml(element: XmlElement): unknown {
  const children = element.children.filter((child) => child instanceof XmlElement);
  if (children.length === 0) return toScalar(element.text);
  if (children[0]?.name === 'item') return children.map(readXml);

  expect(new Set(children.map(({ name }) => name)).size).toBe(children.length);
  return Object.fromEntries(children.map((child) => [child.name, readXml(child)]));
}

function writeProperties(value: unknown, key = ''): string {
  if (typeof value !== 'object') return `${key.slice(1)}=${value as string}\n`;
  return Object.entries(value as object)
    .map(([name, child]) => writeProperties(child, Array.isArray(value) ? `${key}[${name}]` : `${key}.${name}`))
    .join('');
}

function readProperties(text: string): unknown {
  const root: Record<string, unknown> = {};
  for (const line of text.trim().split('\n')) {
    const [key, value] = line.split('=') as [string, string];
    const steps = key.match(/\w+/g)!;
    let parent = root;
    for (const [at, step] of steps.slice(0, -1).entries())
      parent = (parent[step] ??= /^\d/.test(steps[at + 1]!) ? [] : {}) as typeof root;

    expect(parent).not.toHaveProperty(steps.at(-1)!);
    parent[steps.at(-1)!] = toScalar(value);
  }
  return root;
}

/** The merge knows that `id` names an item. It cannot know that of `target`. */
const SETTINGS = {
  a: 1,
  routes: toList('id', ['r1', 'r2', 'r3', 'r4']),
  db: toMap({ a: 1, b: 1, pool: toMap({ a: 1, b: 1 }) }),
  backends: toList('target', ['t1', 't2', 't3']),
  b: 1,
};
const WITH_SCALAR_LIST = toMap({ ...SETTINGS, replicas: [1, 2, 3] });
const ROUTES = toList('name', ['r1', 'r2', 'r3', 'r4', 'r5']);
const LINES: Group = { isList: true, entries: [...'cdefghij'].map((id) => ({ id, value: toMap({ id, w: 1 }) })) };

const fromJson = (text: string): unknown => (JSON.parse(text), readYaml(text)[0]);
const fromXml = (text: string): unknown => readXml(parseXml(text).root!);
const toXml = (value: unknown): string => writeXml('root', value, '');
const toDocuments = (value: unknown): string => (value as unknown[]).map((each) => stringify(each)).join('---\n');

function toPlainText(value: unknown): string {
  const lines = (value as Record<string, unknown>[]).map(({ id, ...fields }) => [id, JSON.stringify(fields)].join(' '));
  return lines.join('\n');
}
function fromPlainText(text: string): unknown {
  const lines = text.split('\n').map((line) => line.split(' ') as [string, string]);
  return lines.map(([id, fields]) => ({ id, ...(JSON.parse(fields) as object) }));
}

test.each<[string, Group, (value: unknown) => string, (text: string) => unknown]>([
  ['one-line JSON', WITH_SCALAR_LIST, (value) => JSON.stringify(value), fromJson],
  ['indented JSON', WITH_SCALAR_LIST, (value) => JSON.stringify(value, null, 2), fromJson],
  ['a JSON list', ROUTES, (value) => JSON.stringify(value, null, 2), fromJson],
  ['YAML', WITH_SCALAR_LIST, (value) => stringify(value), (text) => readYaml(text)[0]],
  ['a YAML list', ROUTES, (value) => stringify(value), (text) => readYaml(text)[0]],
  ['YAML documents', ROUTES, toDocuments, readYaml],
  ['properties', WITH_SCALAR_LIST, (value) => writeProperties(value), readProperties],
  ['XML', toMap(SETTINGS), toXml, fromXml],
  ['one-line XML', ROUTES, (value) => toXml(value).replace(/\s/g, ''), fromXml],
  ['plain text', LINES, toPlainText, fromPlainText],
])('no accepted merge of random edits of %s loses a change', async (syntax, base, write, read) => {
  let accepted = 0;

  for (let seed = 1; seed <= ROUNDS; seed++) {
    const random = createSeededRandom(seed);
    const pick: Pick = (below) => randomIntBelow(random, below);
    const mine = structuredClone(base);
    const theirs = structuredClone(base);
    for (const side of [mine, theirs]) for (let left = pick(3); left >= 0; left--) editAtRandom(side, pick);

    const texts = [write(toPlain(base)), write(toPlain(mine)), write(toPlain(theirs))] as const;
    const merged = await mergeText(texts);
    if ('reason' in merged) continue;

    accepted++;
    const story = [`seed ${seed}`, ...texts, merged.text].join('\n\n');
    expect(() => checkMerge([base, mine, theirs], read(merged.text), syntax === 'properties'), story).not.toThrow();
  }

  expect(accepted).toBeGreaterThan(ROUNDS / 4);
});
