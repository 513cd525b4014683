import { describe, expect, it } from 'vitest';
import { createSeededRandom, randomIntBelow } from '#core/base/random.ts';
import { runSlicedTaskWithoutPausing as run } from '#core/tasks/time-slicer.ts';
import { readSimpleYaml } from '#core/values/fields/simple-yaml.ts';
import { parseYamlFields, readAnyYaml } from '#core/values/fields/yaml-fields.ts';

const TEXT_COUNT = 3_000;
const KEYS = ['a', 'db.host', 'two words', '名称', '"q: k"', "'s'", 'h[0]', '<<', '-k', '1', 'a:b', 'a#b', '/**', '~'];
const VALUES = [
  ...[
    'x',
    '8080',
    '-1',
    '0x1F',
    'yes',
    '~',
    'null',
    '2024-01-02',
    'a  b',
    'http://h:1/#top',
    '$(A:b)',
    'a{b}',
    'a, [b]',
    '😀',
  ],
  ...['""', '"a # b"', "'a: \"b\\'", '[]', '{}', '[ a , "b,c",zk-1:2181 ]', '--x', "it's", '...', '', '', ''],
];
const LINE_ENDS = ['', '', '', '', '', '', ' ', ' # c: d', '  #', '\n', '\n   ', '\n# c', '\n  # c', '\n\n    # c\n'];
const DAMAGE = [...' \n\r\t:#-"\'[]{},&*!|>?%@`\\\u00a0\u0085\u3000\ufeff', ': ', '- ', '\n---\n', '\n...\n', '--- '];

/** Returns simple YAML with a random layout. Two of three texts then get arbitrary edits. */
function createText(seed: number): string {
  const random = createSeededRandom(seed);
  const below = (bound: number): number => randomIntBelow(random, bound);
  const pick = (choices: readonly string[]): string => choices[below(choices.length)] ?? '';
  const repeat = (max: number, create: () => string, separator: string): string =>
    Array.from({ length: 1 + below(max) }, create).join(separator);

  const createValue = (): string => `${pick([' ', ' ', '  '])}${pick(VALUES)}${pick(LINE_ENDS)}`;
  const createMap = (indent: string): string => repeat(3, () => createEntry(indent), `\n${indent}`);
  const createList = (indent: string): string =>
    repeat(3, () => (below(3) === 0 ? `- ${createMap(`${indent}  `)}` : `-${createValue()}`), `\n${indent}`);

  function createEntry(indent: string): string {
    if (indent.length > 4 || below(3) > 0) return `${pick(KEYS)}:${createValue()}`;

    const isList = below(2) === 0;
    const inner = indent + pick(isList ? ['', '  '] : [' ', '  ', '    ']);
    return `${pick(KEYS)}:${pick(LINE_ENDS)}\n${inner}${isList ? createList(inner) : createMap(inner)}`;
  }

  const documents = repeat(2, () => (below(8) === 0 ? createList('') : createMap('')), '\n---\n');
  let text = pick(['', '', '---\n', '# c\n\n']) + documents + pick(['', '\n']);
  for (let edits = below(3); edits > 0; edits--) {
    const at = below(text.length + 1);
    text = text.slice(0, at) + (below(4) === 0 ? '' : pick(DAMAGE)) + text.slice(at + below(2));
  }
  return below(5) === 0 ? text.replaceAll('\n', '\r\n') : text;
}

describe('readSimpleYaml', () => {
  it('returns the fields of the library for every random text that it accepts', () => {
    let accepted = 0;
    for (let seed = 1; seed <= TEXT_COUNT; seed++) {
      const text = createText(seed);
      const roots = readSimpleYaml(text);
      if (roots === null) continue;

      accepted++;
      expect(roots, JSON.stringify(text)).toStrictEqual(run(readAnyYaml(text)));
    }

    expect(accepted).toBeGreaterThan(TEXT_COUNT / 5);
  });

  it('accepts an ordinary Spring configuration', () => {
    const text = [
      '# Orders',
      'spring:',
      '  datasource:',
      '    url: jdbc:mysql://db:3306/shop?ssl=true # primary',
      '    password:',
      '    # pool: 5',
      '    username: "app"',
      '  routes:',
      '  - id: shop',
      '    predicates: [/shop/**]',
      '---',
      'server.port: 8080',
    ].join('\n');

    expect(readSimpleYaml(text)).toStrictEqual(run(readAnyYaml(text)));
  });

  it.each([
    ['a scalar of two lines', 'a: b\n  c', 'b c'],
    ['a block', 'a: |\n  b\n', 'b\n'],
    ['an escape', 'a: "b\\tc"', 'b\tc'],
    ['a doubled quote', "a: 'b''c'", "b'c"],
    ['an anchor', 'a: &x b', 'b'],
  ])('leaves %s to the library', (_title, text, value) => {
    expect(readSimpleYaml(text)).toBeNull();
    expect(parseYamlFields(text)).toMatchObject([{ entries: [{ key: 'a', value: { value } }] }]);
  });

  it.each(['b: c', 'b: &x c'])('ends an indented map with the line %j, before the comments below it', (line) => {
    const text = `a:\n  ${line} # last\n    # deeper\n  # below\nd: e`;
    const range = { start: text.indexOf('b'), end: text.indexOf('    # deeper') };

    expect(parseYamlFields(text)).toMatchObject([{ entries: [{ key: 'a', value: { range } }, { key: 'd' }] }]);
  });

  it('accepts no key that is too long for YAML', () => {
    expect(parseYamlFields(`${'k'.repeat(1_100)}: a`)).toBeNull();
  });
});
