/** Generates two versions of a value in JSON, YAML or properties, each with a layout of its own. */

import { Document, visit } from 'yaml';
import { randomIntBelow, type createSeededRandom } from '#core/base/random.ts';
import type { SettingsSyntax } from '#core/values/fields/read-settings.ts';

type Random = ReturnType<typeof createSeededRandom>;
type Tree = Record<string, unknown>;

const KEYS = ['db', 'cache', 'pool', 'host', 'ttl', 'url', 'max-age'];
const SCALARS = [5, 50, 0.5, true, false, null, '', 'db-7', '012345', 'NO', '12:30', ':8080', 'a, b', 'x #1', 'Café'];
const TEXTS = ['jdbc:mysql://db/shop?useSSL=false', 'one\ntwo\n', 'one\ntwo', ' C:\\d', "it's", `\${a:b}`, '=x'];

const pick = <T>(random: Random, items: readonly T[]): T => items[randomIntBelow(random, items.length)]!;
const isTree = (value: unknown): value is Tree => typeof value === 'object' && value !== null && !Array.isArray(value);
const pickSome = <T>(random: Random, items: readonly T[]): T[] => items.filter(() => randomIntBelow(random, 5) < 2);

function createValue(random: Random, depth: number): unknown {
  const kind = randomIntBelow(random, depth > 2 ? 5 : 10);
  if (kind < 5) return pick(random, [...SCALARS, ...TEXTS]);
  if (kind === 5) return pickSome(random, ['a', 1, TEXTS[0]]);
  if (kind === 6) return pickSome(random, ['a', 'b', 'c', 'd']).map((id) => ({ id, ...createTree(random, 3) }));
  return createTree(random, depth + 1);
}

const createTree = (random: Random, depth: number): Tree =>
  Object.fromEntries(pickSome(random, KEYS).map((key) => [key, createValue(random, depth)]));

function mutate(random: Random, value: unknown, depth: number): unknown {
  if (depth > 0 && randomIntBelow(random, 6) === 0) return createValue(random, depth);
  const keep = (): boolean => randomIntBelow(random, 5) > 0;
  if (Array.isArray(value)) return value.filter(keep).map((item) => (isTree(item) ? mutate(random, item, 0) : item));
  if (!isTree(value)) return value;

  const entries = Object.entries(value).filter(([key]) => key === 'id' || keep());
  return Object.fromEntries(
    entries.map(([key, child]) => [key, key === 'id' ? child : mutate(random, child, depth + 1)]),
  );
}

function listProperties(key: string, value: unknown): string[] {
  if (Array.isArray(value)) return value.flatMap((item, at) => listProperties(`${key}[${at}]`, item));
  if (isTree(value)) return Object.entries(value).flatMap(([name, child]) => listProperties(`${key}.${name}`, child));
  return [`${key}=${JSON.stringify(String(value)).slice(1, -1).replace(/^ /, '\\ ')}`];
}

function renderYaml(random: Random, tree: Tree): string {
  const document = new Document(tree, { version: '1.1' });
  visit(document, {
    Collection(_key, node, path) {
      if (path.length > 1 && randomIntBelow(random, 5) === 0) node.flow = true;
    },
    Pair(_key, { key }) {
      if (randomIntBelow(random, 8) === 0) Object.assign(key as object, { commentBefore: ' note' });
    },
  });
  return document.toString({ indent: pick(random, [2, 4]), indentSeq: pick(random, [true, false]), directives: false });
}

function render(random: Random, syntax: SettingsSyntax, tree: Tree): string {
  const text = {
    json: () => `${JSON.stringify(tree, null, pick(random, ['', '  ', '\t']))}\n`,
    yaml: () => renderYaml(random, tree),
    properties: () => `# note\n${listProperties('app', tree).join('\n')}\n`,
  }[syntax]();
  return text.replace(/\n$/, pick(random, ['', '\n'])).replaceAll('\n', pick(random, ['\n', '\n', '\r\n']));
}

export function createSettingsPair(random: Random, syntax: SettingsSyntax): [string, string] {
  const tree = { id: 'shop', ...createTree(random, 0) };
  return [render(random, syntax, tree), render(random, syntax, mutate(random, tree, 0) as Tree)];
}
