/** Generates settings in each syntax and layout, with every name by which one of them can be read. */

import { stringify } from 'yaml';
import { createSeededRandom, randomIntBelow, type Random } from '#core/base/random.ts';
import type { IgnoredField } from '#core/model/ignored-fields.ts';
import { parseAddress } from '#core/model/setting-address.ts';
import { runSlicedTaskWithoutPausing } from '#core/tasks/time-slicer.ts';
import { locateScalar } from '#core/values/fields/single-field.ts';

type Tree = string | Tree[] | { [key: string]: Tree };
type Step = string | number;

export interface NamedSetting {
  /** The values of each znode in the source and in the target. Only the named setting has STAGING and PROD. */
  readonly znodes: Record<string, readonly [string, string]>;
  readonly field: IgnoredField;
}

const NAMES = ['db', 'jdbcUrl', 'max-idle', 'user_name', 'routes', '地址', '[sasl.jaas.config]', 'a.b', 'v2'];

const pick = <T>(random: Random, items: readonly T[]): T => items[randomIntBelow(random, items.length)]!;

function createPath(random: Random): Step[] {
  const steps = Array.from({ length: 1 + randomIntBelow(random, 3) }, () => {
    const name = pick(random, NAMES);
    return randomIntBelow(random, 3) === 0 ? [name, randomIntBelow(random, 2)] : [name];
  });
  return ['app', ...steps.flat()];
}

function build([step, ...rest]: readonly Step[], value: string, hasNames: boolean): Tree {
  if (step === undefined) return value;
  if (typeof step === 'string') return { [step]: build(rest, value, hasNames), other: 'same' };

  return [0, 1].map((index) => {
    const item = build(rest, index === step ? value : `item${index}`, hasNames);
    return hasNames && typeof item === 'object' ? { name: `n${index}`, ...item } : item;
  });
}

const joinKey = (parent: string, key: string, separator: string): string =>
  parent === '' || key.startsWith('[') ? parent + key : parent + separator + key;

function flatten(tree: Tree, separator: string, key = ''): [string, string][] {
  if (typeof tree === 'string') return [[key, tree]];
  return Object.entries(tree).flatMap(([name, child]) =>
    flatten(child, separator, joinKey(key, Array.isArray(tree) ? `[${name}]` : name, separator)),
  );
}

const toProperties = (tree: Tree): string =>
  flatten(tree, '.')
    .map(([key, value]) => `${key}=${value}\n`)
    .join('');

function toZnodes(tree: Tree, separator: string): Record<string, string> {
  const leaves = flatten(tree, separator).map(([path, value]) => [`/${path}`, value] as const);
  const parents = leaves.flatMap(([path]) =>
    Array.from(path.matchAll(/\//g), ({ index }) => [path.slice(0, index), '']),
  );
  return Object.fromEntries([...parents, ...leaves]);
}

/** Each layout returns the values by their path below one znode. */
const LAYOUTS: Record<string, (tree: Tree) => Record<string, string>> = {
  json: (tree) => ({ '': JSON.stringify(tree, null, 2) }),
  yaml: (tree) => ({ '': stringify(tree) }),
  dottedYaml: (tree) => ({ '': stringify(Object.fromEntries(flatten(tree, '.'))) }),
  properties: (tree) => ({ '': toProperties(tree) }),
  nestedZnodes: (tree) => toZnodes(tree, '/'),
  flatZnodes: (tree) => toZnodes(tree, '.'),
};

function listSpellings(path: readonly Step[]): string[] {
  const spell = (ofName: (name: string) => string, ofIndex: (index: number) => string): string =>
    path
      .map((step) => (typeof step === 'string' ? ofName(step) : ofIndex(step)))
      .join('')
      .replace(/^\./, '');
  const dotted = (name: string): string => (name.startsWith('[') ? name : `.${name}`);
  const bracketed = (index: number): string => `[${index}]`;

  const plain = spell(dotted, bracketed);
  return [
    plain,
    `$.${plain}`,
    `["${plain}"]`,
    spell(dotted, (index) => `.${index}`),
    spell(dotted, (index) => `[name=n${index}]`),
    spell((name) => `["${name}"]`, bracketed),
    spell((name) => `.'${name.replace(/^\[|\]$/g, '')}'`, bracketed),
  ];
}

function reads(text: string, name: string): boolean {
  const located = runSlicedTaskWithoutPausing(locateScalar(text, parseAddress(name) ?? []));
  return 'scalar' in located && located.scalar.value === 'PROD';
}

/** A znode is no text, so it gets the names that read the same setting in properties. */
export function listNamedSettings(seed: number, count: number): NamedSetting[] {
  const random = createSeededRandom(seed);

  return Array.from({ length: count }).flatMap((_, number) => {
    const path = createPath(random);
    const hasNames = randomIntBelow(random, 3) > 0;
    const source: Tree = { ...(build(path, 'STAGING', hasNames) as object), pool: 'new' };
    const target: Tree = { ...(build(path, 'PROD', hasNames) as object), pool: 'old' };

    return Object.entries(LAYOUTS).flatMap(([layout, store]) => {
      const a = store(source);
      const b = store(target);
      const names = [...new Set(listSpellings(path))].filter((name) => reads(b[''] || toProperties(target), name));

      return names.map((key, at) => {
        const znode = `${layout}-${number}-${at}`;
        const znodes = Object.fromEntries(Object.keys(a).map((each) => [znode + each, [a[each]!, b[each]!] as const]));
        return { znodes, field: { znode, key } };
      });
    });
  });
}
