import { describe, expect, it } from 'vitest';
import {
  listAllFields,
  listPathSteps,
  splitDottedKey,
  type Field,
  type FieldSyntax,
} from '#core/values/fields/model.ts';
import { parseJsonFieldsInSteps } from '#core/values/fields/json-fields.ts';
import { FIELD_PARSERS } from '#core/values/fields/parsers.ts';
import { guessFieldSyntax } from '#core/values/fields/guess-syntax.ts';

const parse = (syntax: FieldSyntax, text: string): readonly Field[] | null => FIELD_PARSERS[syntax](text);

/** Returns the path, the value and the source text of each scalar. */
function listScalars(syntax: FieldSyntax, text: string): string[][] {
  return listAllFields(parse(syntax, text) ?? [])
    .filter((field) => field.kind === 'scalar')
    .map(({ path, value, range }) => [listPathSteps(path).join('/'), value, text.slice(range.start, range.end)]);
}

describe('the fields of a value', () => {
  it('keep the order, duplicate keys and long numbers of JSON', () => {
    expect(listScalars('json', '{"b":[9007199254740993,null],"a":"\\u0078","b":true}')).toEqual([
      ['b/0', '9007199254740993', '9007199254740993'],
      ['b/1', 'null', 'null'],
      ['a', 'x', '"\\u0078"'],
      ['b', 'true', 'true'],
    ]);
  });

  it('cover every YAML document and style', () => {
    const text = "a: 'it''s' # note\na:\nb: |\n  x\nv: @project.version@\n---\n- [k: 1]\n";
    expect(listScalars('yaml', text)).toEqual([
      ['a', "it's", "'it''s'"],
      ['a', '', ''],
      ['b', 'x\n', '|\n  x\n'],
      ['v', '@project.version@', '@project.version@'],
      ['0/0/k', '1', '1'],
    ]);
  });

  it('have the anchors, tags and types of YAML, and expand no alias', () => {
    const fields = listAllFields(parse('yaml', 'a: &x !!str 1\nb: *x\nc: 0x1F\nd: off\ne: ~\nf: "1"') ?? []);
    expect(fields.slice(1)).toMatchObject([
      { anchor: 'x', tag: 'tag:yaml.org,2002:str', type: 'string', range: { start: 12, end: 13 } },
      { kind: 'alias', name: 'x' },
      { type: 'number' },
      { type: 'boolean' },
      { type: 'null' },
      { type: 'string', style: 'double' },
    ]);
  });

  it('locate the values of properties across escapes and continued lines', () => {
    expect(listScalars('properties', '# c\r\n  a[0].b = x\\\r\n   y\\\\\r\nk\\ 1:\\\n  \\u0041\ne=\n')).toEqual([
      ['a[0].b', 'xy\\', 'x\\\r\n   y\\\\'],
      ['k 1', 'A', '\\u0041'],
      ['e', '', ''],
    ]);
  });

  it('list the attributes and the content of XML elements', () => {
    expect(listScalars('xml', '<a id = \'😀\'>\r\n <!-- c -->\r\n <b n="&lt;">x &amp; y</b>\r\n</a>')).toEqual([
      ['@id', '😀', "'😀'"],
      ['#content/0/@n', '<', '"&lt;"'],
      ['#content/0/#content/0', 'x & y', 'x &amp; y'],
    ]);
  });

  it.each<[string, FieldSyntax, string]>([
    ['broken JSON', 'json', '{"a":}'],
    ['deep JSON', 'json', '['.repeat(300) + ']'.repeat(300)],
    ['broken YAML', 'yaml', 'a: [1'],
    ['an alias of another document', 'yaml', 'a: &x 1\n---\nb: *x'],
    ['a bad escape in properties', 'properties', 'a=\\u12'],
    ['broken XML', 'xml', '<a><b></a>'],
  ])('are null for %s', (_name, syntax, text) => {
    expect(parse(syntax, text)).toBeNull();
  });

  it.each([
    ['host: db1\n', 'yaml'],
    ['a[0].b=1', 'properties'],
    ['名称=订单', 'properties'],
  ])('of %j have the syntax %s', (text, syntax) => {
    expect(guessFieldSyntax(text)).toBe(syntax);
  });

  it('of long JSON are read in steps, so that the backend can pause', () => {
    const text = JSON.stringify({ ports: Array.from({ length: 10_000 }, (_, port) => port) });
    expect([...parseJsonFieldsInSteps(text)].length).toBeGreaterThan(10);
  });

  it('split a dotted key into names and indexes', () => {
    expect(splitDottedKey('a[0].levels[com.shop].b')).toEqual(['a', 0, 'levels', 'com.shop', 'b']);
  });
});
