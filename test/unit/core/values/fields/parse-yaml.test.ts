import { describe, expect, test } from 'vitest';
import { parseAllDocuments, visit } from 'yaml';
import { listAllFields, MAX_FIELD_DEPTH, type Field } from '#core/values/fields/model.ts';
import { parseYaml } from '#core/values/fields/yaml/parse-yaml.ts';
import { YAML_DIALECT_SAMPLES } from '#test/support/yaml-samples.ts';

function toValue(field: Field): unknown {
  if (field.kind === 'map') return Object.fromEntries(field.entries.map(({ key, value }) => [key, toValue(value)]));
  if (field.kind === 'list') return field.items.map(toValue);
  return field.kind === 'scalar' ? field.value : `*${field.name}`;
}

const read = (text: string, isLenient = false) => parseYaml(text, { isLenient }).documents?.map(toValue);

describe('the dialect of SnakeYAML', () => {
  test.each(YAML_DIALECT_SAMPLES.accepted)('sample %# is read', (text, value) => {
    expect(read(text)).toEqual([value]);
  });

  test.each(YAML_DIALECT_SAMPLES.rejected)('sample %# is refused', (text, fault, at) => {
    expect(parseYaml(text)).toEqual({ fault: { fault, at } });
  });
});

test.each([
  ['a: @project.version@-x\n@k@: [@b@]', { a: '@project.version@-x', '@k@': ['@b@'] }],
  ['a: \u001b[0m\nb: "\0"\nc: \u007f', { a: '\u001b[0m', b: '\0', c: '\u007f' }],
  ['# licence\n\ufeff# comment\na: 1', { a: '1' }],
])('%j is read, although SnakeYAML would not', (text, value) => {
  expect(read(text)).toEqual([value]);
});

test.each([
  ['a: "C:\\dir\\\\x\\n\\u00e9\\users"', { a: 'C:\\dir\\x\né\\users' }],
  ['a: "C:\\dir"', { a: 'C:\\dir' }],
  ['a: %d %m\nb: [@x, `y`]', { a: '%d %m', b: ['@x', '`y`'] }],
])('%j is read only leniently', (text, value) => {
  expect([read(text), read(text, true)]).toEqual([undefined, [value]]);
});

test('a tag is resolved with the directives of its document', () => {
  const { documents = [] } = parseYaml('%TAG !e! tag:e,2000:\n---\n[!e!a 1, !!int "1", !b 1, !<c> 1, ! 1]');
  const [, ...items] = listAllFields(documents);

  expect(items.map(({ tag }) => tag)).toEqual(['tag:e,2000:a', 'tag:yaml.org,2002:int', '!b', 'c', '!']);
  expect(items[1]).toMatchObject({ type: 'number' });
});

test.each([
  ['lists', (depth: number) => `${'['.repeat(depth)}x${']'.repeat(depth)}`],
  ['maps', (depth: number) => Array.from({ length: depth }, (_, at) => `${' '.repeat(at)}&a a:\n`).join('')],
])('%s may be nested up to the limit', (_name, nest) => {
  expect(parseYaml(nest(MAX_FIELD_DEPTH)).fault).toBeUndefined();
  expect(parseYaml(nest(MAX_FIELD_DEPTH + 1)).fault?.fault).toBe('deep');
  expect(parseYaml(nest(2_000)).fault?.fault).toBe('deep');
});

test.each([
  'a:\nb:   \nc: &x\nd: !!null  # why\ne:\n',
  'a:\n  - \n  -\n  - - # c\n  - x\n',
  '- {a: , b: [1, 2,] # c\n  , "c": {}}\n- [x: 1, {y: 2}: 3]\n',
  'a: # c\n  |-\n  x\n\n\nb: >+ # c\n  y\n\nc: &c |\n  z\n    \nd: |\n\ne: 1',
  "a:\n  b: 1 # c\n    # more\n\n  # of a\n# of c\nc:\n  - 'x'\r\n# end\n",
  '&k a: "x\n  y"\n*k : *k\n? b\n: c\n',
  '---\n--- # c\na: 1\n...\n--- |\n x\n',
])('the ranges in %j are those of another parser', (text) => {
  const expected: number[][] = [];
  for (const document of parseAllDocuments(text, { schema: 'failsafe' }))
    visit(document, {
      Node(key, node) {
        if (key === 'key') return visit.SKIP;
        expected.push(node.range?.slice(0, 2) ?? []);
        return undefined;
      },
    });

  const ranges = listAllFields(parseYaml(text).documents ?? []).map(({ range }) => [range.start, range.end]);
  expect(ranges).toEqual(expected);
});
