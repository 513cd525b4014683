import { describe, expect, it } from 'vitest';
import { parseAddress } from '#core/model/setting-address.ts';
import { runSlicedTaskWithoutPausing } from '#core/tasks/time-slicer.ts';
import { MAX_SETTINGS_LENGTHS } from '#core/values/fields/read-settings.ts';
import { locateScalar, replaceScalar } from '#core/values/fields/single-field.ts';

const replace = (text: string, path: string, value: string) =>
  runSlicedTaskWithoutPausing(replaceScalar(text, parseAddress(path)!, value));

function read(text: string, path: string): string {
  const located = runSlicedTaskWithoutPausing(locateScalar(text, parseAddress(path)!));
  return 'reason' in located ? located.reason : located.scalar.value;
}

it.each([
  ['a=old', 'n3w\n', 'n3w'],
  ['a: old', 'n3w\r\n', 'n3w'],
  ['a: 5', '6\n', '6'],
  ['a=same', 'same\n', 'same'],
  ['a=old', 'n3w', 'n3w'],
  ['a=old', 'one\ntwo\n\n', 'one\ntwo\n'],
  ['a: |\n  old\n', 'n3w\n', 'n3w\n'],
])('in %j, the content %j of a file sets the field to %j', (text, input, expected) => {
  const result = runSlicedTaskWithoutPausing(replaceScalar(text, parseAddress('a')!, input, { isFromFile: true }));
  expect('text' in result ? read(result.text, 'a') : result).toBe(expected);
});

it('reads one line of several pairs as Java does in a znode named *.properties', () => {
  const located = runSlicedTaskWithoutPausing(locateScalar('a=1 b=2', parseAddress('a')!, '/app.properties'));
  expect(located).toMatchObject({ scalar: { value: '1 b=2' } });
});

describe('replacing a scalar', () => {
  it.each([
    ['{ "a" : "x", "n": 9007199254740993 }', '5', '{ "a" : "5", "n": 9007199254740993 }'],
    ['{"a":1}', '1.50', '{"a":1.50}'],
    ['{"a":1}', '007', '{"a":"007"}'],
    ['{"a":null}', 'true', '{"a":true}'],
    ['{"a":"x"}', 'say "订单"\n', '{"a":"say \\"订单\\"\\n"}'],
    ['# top\r\na:   x   # note\r\nb: [ 1 ]\r\n', 'db-8', '# top\r\na:   db-8   # note\r\nb: [ 1 ]\r\n'],
    ["a: 'x'", "it's", "a: 'it''s'"],
    ["a: 'x'", 'x\ny', 'a: "x\\ny"'],
    ['a: "x"', 'y', 'a: "y"'],
    ['a: x', '8080', 'a: "8080"'],
    ['a: x\t# note\n', '8080', 'a: "8080" # note\n'],
    ['a: x\t# note\n', 'z', 'a: z\t# note\n'],
    ['a=select * from t where id=1', 'x', 'a=x'],
    ['a=org.a.PlainLoginModule required username="b" password="c";', 'x', 'a=x'],
    ['a=db:3306/shop?b=1&c=2', 'x', 'a=x'],
    ['a=update t set b=1 where c = 2 and t.d=3', 'x', 'a=x'],
    ['a: 1', '._', 'a: "._"'],
    ['a: 2025-01-31', '<<', 'a: "<<"'],
    ['a: !!float 1.5', '2', 'a: !!float 2'],
    ['a: !!int 1', '0x1F', 'a: !!int 0x1F'],
    ['a: x', '0089', 'a: "0089"'],
    ['a: 0600', '0644', 'a: 0644'],
    ['a: 1', '0.50', 'a: 0.50'],
    ['a: true', 'no', 'a: no'],
    ['a:', '012345', 'a: "012345"'],
    ['a:', '12:30', 'a: "12:30"'],
    ['a: ~', 'NO', 'a: "NO"'],
    ['a:', '8080', 'a: 8080'],
    ['a=x', 'Café', 'a=Caf\\u00e9'],
    ['# 注释\na=x', 'é', '# 注释\na=\\u00e9'],
    ['a=jdbc:mysql://db/shop?b=1&c=2', 'x', 'a=x'],
    ['a=cn=app,dc=shop', 'x', 'a=x'],
    ['a=x b=1\nc=2', 'y', 'a=y\nc=2'],
    ['a: x', 'no', 'a: "no"'],
    ['a: x', '2026-01-31', 'a: "2026-01-31"'],
    ['a: 2025-01-31', '2026-01-31', 'a: 2026-01-31'],
    ['a: x', '@home@', 'a: "@home@"'],
    ['a: x', 'y # z', 'a: "y # z"'],
    ['a: x', 'y\nb: 2', 'a: "y\\nb: 2"'],
    ['a: x', '\u2028', 'a: "\\u2028"'],
    ['a: x', '', 'a: ""'],
    ['a: 1', '2', 'a: 2'],
    ['a: true', 'false', 'a: false'],
    ['a: !!int 1', '2', 'a: !!int 2'],
    ['a: !!str 1', '2', 'a: !!str 2'],
    ['a:\nb: 1', 'x', 'a: x\nb: 1'],
    ['a: # none\nb: 1', 'x', 'a: x # none\nb: 1'],
    ['a: | # note\n    x\n    y\n\nb: 1', 'p\n\nq\n', 'a: | # note\n    p\n\n    q\n\nb: 1'],
    ['a: >\r\n  x\r\nb: 1', 'p', 'a: >-\r\n  p\r\nb: 1'],
    ['a: >-\n  x\nb: 1', 'p\nq', 'a: |-\n  p\n  q\nb: 1'],
    ['a: | # note\n  x\nb: 1', ' p', 'a: " p" # note\nb: 1'],
    ['b: 1\n---\na: 1\n', '2', 'b: 1\n---\na: 2\n'],
    ['! c\na = x\\\n   y\nb=1', ' C:\\d\n', '! c\na = \\ C:\\\\d\\n\nb=1'],
    ['a=x\nb=\\u4e2d', '订', 'a=\\u8ba2\nb=\\u4e2d'],
    ['a=x\nb=中', '订', 'a=订\nb=中'],
    ['a=INFO\na.file=x', 'WARN', 'a=WARN\na.file=x'],
    ['名称=x\na: 1', '2', '名称=x\na: 2'],
  ])('changes only the scalar in %j to %j', (text, value, expected) => {
    expect(replace(text, 'a', value)).toMatchObject({ text: expected });
    expect(read(expected, 'a')).toBe(value);
  });

  it('quotes a value that would add an item to a list', () => {
    expect(replace('a: [x, y]', 'a[0]', 'p, q')).toMatchObject({ text: 'a: ["p, q", y]' });
  });

  it.each(['x://db/shop?ssl=false', ':8080'])('quotes %s only in brackets', (value) => {
    expect(replace('a: [x]', 'a[0]', value)).toMatchObject({ text: `a: ["${value}"]` });
    expect(replace('a: {b: x}', 'a.b', value)).toMatchObject({ text: `a: {b: "${value}"}` });
    expect(replace('a: x', 'a', value)).toMatchObject({ text: `a: ${value}` });
  });

  it.each(['012345', '12:30', 'NO'])('refuses %s over a number, unless it is to be a string', (value) => {
    const asString = replaceScalar('a: 5', parseAddress('a')!, value, { isString: true });

    expect(replace('a: 5', 'a', value)).toEqual({ reason: 'misread' });
    expect(runSlicedTaskWithoutPausing(asString)).toMatchObject({ text: `a: "${value}"`, newType: 'string' });
  });

  it.each([
    ['a: first #1\nb: 2', 'a: x #2\nb: 2'],
    ['a:first\nb 2', 'a:x #2\nb 2'],
    ['a first', 'a x #2'],
    ['a: first\nb:\n  c: 1', 'a: "x #2"\nb:\n  c: 1'],
    ['a: first\nb:\n- c', 'a: "x #2"\nb:\n- c'],
    ['{"a":"first"}', '{"a":"x #2"}'],
  ])('in a znode named *.properties, turns %j into %j', (text, expected) => {
    const task = replaceScalar(text, parseAddress('a')!, 'x #2', { name: '/app/db.properties' });
    expect(runSlicedTaskWithoutPausing(task)).toMatchObject({ text: expected });
  });

  it.each([
    ['a: !!float 5', '0x1F'],
    ['a: !!float 5', '._'],
    ['a: !!int 5', '1.5'],
  ])('refuses to make %j unloadable with %s', (text, value) => {
    expect(replace(text, 'a', value)).toEqual({ reason: 'unwritable' });
  });

  it('reports a changed type', () => {
    expect(replace('a: 5', 'a', 'many')).toEqual({ text: 'a: many', oldType: 'number', newType: 'string' });
  });

  it('keeps the spelling of an equal value', () => {
    expect(replace('{"a":"\\u0078"}', 'a', 'x')).toMatchObject({ text: '{"a":"\\u0078"}' });
  });

  it('changes a field of a map whose anchor is not used, and a field that overrides a merged one', () => {
    expect(replace('a: &x\n  b: 1', 'a.b', '2')).toMatchObject({ text: 'a: &x\n  b: 2' });
    expect(replace('d: &x {b: 1}\na: {<<: *x, b: 1}', 'a.b', '2')).toMatchObject({
      text: 'd: &x {b: 1}\na: {<<: *x, b: 2}',
    });
  });

  it.each([
    ['a: &x 1\nb: *x', 'b', { reason: 'shared', name: 'x' }],
    ['a: &x 1', 'a', { reason: 'shared', name: 'x' }],
    ['a: &x {b: 1}\nc: *x', 'a.b', { reason: 'shared', name: 'x' }],
    ['a: &x {b: 1}\nc: {<<: *x}', 'c.b', { reason: 'shared', name: 'x' }],
    ['a=1\na=2', 'a', { reason: 'duplicateKey', name: 'a' }],
    ['a: {b: 1}\na: {c: 1}', 'a.b', { reason: 'duplicateKey', name: 'a' }],
    ['a: 1\n---\na: 2', 'a', { reason: 'severalDocuments' }],
    ['{"a":{"b":1},"a.b":2}', 'a.b', { reason: 'nestedAndDotted' }],
    ['a=1\n#---\na=2', 'a', { reason: 'severalDocuments' }],
    ['a=db-7 port=5432', 'a', { reason: 'severalPairs' }],
    ['a=db:5432;User Id=sa\n', 'a', { reason: 'severalPairs' }],
    ['a=select b=2', 'a', { reason: 'severalPairs' }],
    ['a=select * from t;interval=60', 'a', { reason: 'severalPairs' }],
    ['a=select * from t where id=1 timeout=30', 'a', { reason: 'severalPairs' }],
    ['a=db:3306/shop?ssl=true;user=sa', 'a', { reason: 'severalPairs' }],
    ['a=1&b=2', 'a', { reason: 'severalPairs' }],
    ['a=1,b=2', 'a', { reason: 'severalPairs' }],
    ['a=http://db b=2', 'a', { reason: 'severalPairs' }],
    ['a: [1]', 'a', { reason: 'notScalar' }],
    ['a.b=1', 'a', { reason: 'notScalar' }],
    ['a: 1', 'b', { reason: 'missing' }],
    ['a: !!int 1', 'a', { reason: 'unwritable' }],
    ['a: [1', 'a', { reason: 'unparsable' }],
    ['<a>1</a>', 'a', { reason: 'unparsable' }],
  ])('is refused in %j at %s', (text, path, refusal) => {
    expect(replace(text, path, 'new')).toEqual(refusal);
  });

  it('is refused in YAML above the size limit', () => {
    expect(replace('a: 1\nb: '.padEnd(MAX_SETTINGS_LENGTHS.yaml + 1, 'x'), 'a', '2')).toEqual({ reason: 'tooLarge' });
  });
});

it.each([
  ['a: &x 1\nb: *x', 'b', '1'],
  ['a: &x {b: 1}\nc: {<<: *x}', 'c.b', '1'],
  ['{"a":{"b":1},"a.b":2}', '["a.b"]', '2'],
  ['routes[0].uri=lb://a', 'routes[0].uri', 'lb://a'],
  ['a: 1\na: 2\nb: 3', 'b', '3'],
  ['a: 1\na: 2', 'a', 'duplicateKey'],
])('reading %j at %s gives %s', (text, path, expected) => {
  expect(read(text, path)).toBe(expected);
});
