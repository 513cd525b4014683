import { describe, expect, it } from 'vitest';
import { runSlicedTaskWithoutPausing as run } from '#core/tasks/time-slicer.ts';
import { changeFields } from '#core/values/fields/change-fields.ts';
import { copySettings, diffSettings } from '#core/values/fields/diff-settings.ts';
import type { MapField } from '#core/values/fields/model.ts';
import { readSettings, type Settings } from '#core/values/fields/read-settings.ts';

function compare(left: string, right: string) {
  const diff = run(diffSettings(left, right));
  if (!diff.isComparable) throw new Error(diff.reason);
  return diff;
}

function copy(source: string, target: string, ...keys: string[]): string {
  const { differences } = compare(source, target);
  const ids = differences.filter(({ key }) => keys.length === 0 || keys.includes(key)).map(({ id }) => id);
  const result = run(copySettings(source, target, ids));
  return 'text' in result ? result.text : result.reason;
}

const ROUTES = 'r:\n- id: a\n  uri: x\n- id: b\n  uri: y\n';

describe('comparing settings', () => {
  it.each([
    [
      'db: {pool: 5}\ncache: {host: a, pool: 5}',
      'db: {pool: 6}\nold: 1',
      ['db.pool', 'cache.host', 'cache.pool', 'old'],
    ],
    ['a: 5\nb: x', 'a: "5"\nb: "x"', ['a']],
    ['a: 2026-01-31', 'a: "2026-01-31"', ['a']],
    ['a: [1, 2]', 'a: [2, 1]', ['a']],
    ['a: {}\nb: 1', 'a: {x: 1, y: 2}\nb: {x: 1}', ['a', 'b']],
    ['a: !x {b: 1}', 'a: !y {b: 1}', ['a']],
    [ROUTES, 'r:\n- id: b\n  uri: z\n- id: c\n', ['r[id=a]', 'r[id=b].uri', 'r[id=c]']],
    [ROUTES, 'r:\n- id: b\n  uri: y\n- id: a\n  uri: x\n', ['r']],
    ['r:\n- {url: "db://u:pw@h", n: 1}', 'r:\n- {url: "db://u:pw@h", n: 2}', ['r']],
    ['tokens:\n- {id: t0p, n: 1}', 'tokens:\n- {id: t0p, n: 2}', ['tokens']],
    ['{"a.b": 1}', '{"a": {"b": 1}}', ['a.b', 'a.b']],
    ['[1]', '[2]', ['$']],
    ['h[0]=a\nh[1]=b\nx=1', 'h[0]=a\nx=2', ['h', 'x']],
    ['r[0].id=a\nr[0].uri=x', 'r[0].id=a\nr[0].uri=y', ['r[0].uri']],
  ])('lists for %j and %j the keys %j', (left, right, keys) => {
    const { differences } = compare(left, right);
    const listIds = (list: typeof differences) => list.map(({ id }) => id).sort();

    expect(differences.map(({ key }) => key)).toEqual(keys);
    expect(listIds(compare(right, left).differences)).toEqual(listIds(differences));
  });

  it.each([
    ['a: 1\nb: x', '# note\nb: "x"\r\na: 1'],
    ['db.host: a\non: True\nb: ~', 'db:\n  host: a\non: true\nb:'],
    ['{"a":1,"b":[{"x":1,"y":2}]}', '{ "b": [{"y":2,"x":1}], "a": 1 }'],
    ['a=\\u0078\nb=1', 'b = 1\na = x'],
    ['a=1\n#---\na=2', 'a=1\n# prod\n\n#---\na=2\n# end'],
  ])('finds that %j and %j differ only in formatting', (left, right) => {
    expect(compare(left, right)).toMatchObject({ differences: [], formattingDiffers: true });
  });

  it.each(['a=1\n# prod\n#---\nb=2', 'a=1\n#---\n# prod\nb=2'])(
    'finds that the comment in %j cancels a separator',
    (text) => {
      expect(run(diffSettings('a=1\n#---\nb=2', text))).not.toMatchObject({ differences: [] });
      expect(compare('a=1\nb=2', text).differences).toEqual([]);
    },
  );

  it('says whether the formatting differs besides a setting', () => {
    expect(compare('a: 1\nb: 2\n', 'a: 3\n').formattingDiffers).toBe(false);
    expect(compare('a: 1 # note\nb: 2\n', 'a: 3\n').formattingDiffers).toBe(true);
  });

  it.each(['onProfile', 'on_profile', 'ON-PROFILE', 'on-profile[0]'])('names a Spring document by %s', (key) => {
    const render = (value: string) => `a: 1\n---\nspring.config.activate:\n  ${key}: prod\na: ${value}`;
    expect(compare(render('2'), render('3')).differences).toMatchObject([{ key: 'a', document: { name: 'prod' } }]);
  });

  it('gives the document, the type and the range of each value', () => {
    const render = (value: string) => `a: 1\n---\nspring.profiles: prod\na: ${value}`;
    expect(compare(render('"x"'), render('2')).differences).toMatchObject([
      {
        key: 'a',
        document: { number: 2, name: 'prod' },
        left: { type: 'string', text: 'x', ranges: [{ start: 34, end: 37 }] },
        right: { type: 'number', text: '2' },
      },
    ]);
  });

  it('joins the indexed keys of YAML if a side lacks one, so that no copy leaves a gap', () => {
    const list = (left: string, right: string) => {
      const diff = run(diffSettings(left, right));
      return diff.isComparable ? diff.differences : [];
    };
    const long = 'h[0]: a\nh[1]: b\nh[2]: c\nz: 1\n';
    const short = 'h[0]: x\nz: 2\n';
    const [hosts, other] = list(long, short);

    expect([hosts?.key, hosts?.right?.text, other?.key]).toEqual(['h', 'h[0]: x', 'z']);
    expect(run(copySettings(long, short, [hosts!.id]))).toEqual({ text: 'h[0]: a\nh[1]: b\nh[2]: c\nz: 2\n' });
    expect(run(copySettings(short, long, [hosts!.id]))).toEqual({ text: 'h[0]: x\nz: 1\n' });
    expect(list('h[0]: a\nh[1]: b', 'h[0]: a\nh[1]: c').map(({ key }) => key)).toEqual(['h[1]']);
  });

  it.each([
    ['duplicateKey', 'a: 1\na: 2', 'a: 1'],
    ['duplicateKey', 'a.b: 1\na: {b: 2}', 'a: 1'],
    ['duplicateKey', 'a=1', 'a=1\na=2'],
    ['alias', 'a: &x 1\nb: *x', 'a: 1'],
    ['documents', 'a: 1\n---\na: 2', 'a: 1'],
    ['documents', 'a: 1\n---\nspring.profiles: test', 'a: 1\n---\nspring.profiles: prod'],
    [
      'documents',
      'a: 1\n---\nspring.config.activate.onProfile: dev',
      'a: 1\n---\nspring.config.activate.onProfile: prod',
    ],
    ['documents', 'a: 1\n---\nb: 1', 'b: 1\n---\na: 1'],
    ['otherSyntax', 'a: 1', 'a=1'],
    ['severalPairs', 'a=1 b=2', 'a=2 b=2'],
    ['oneUnreadable', 'a=1 b=2', 'a=1'],
    ['oneUnreadable', 'a: 1', 'a:\n\tb: [1'],
    ['oneUnreadable', '', '{"a":1}'],
    ['unparsable', '1B2M2Y8AsgTpgAmY7PhCfg==', 'xMpCOKC5I4INzFCab3WEmw==\n'],
    ['unparsable', '2jmj7l5rSw0yVb/vlWAYkK/YBwk=', 'NWoZK3kTsExUV00Ywo1G5jlUKKs='],
    ['unparsable', '<a/>', '<b/>'],
    ['tooLarge', `{"${'k'.repeat(3_000)}":1}`, '{}'],
  ])('is not possible because of %s', (reason, left, right) => {
    expect(run(diffSettings(left, right))).toEqual({ isComparable: false, reason });
  });
});

describe('copying settings', () => {
  it.each([
    ['cache:\n  host: a\n  pool: 5\n', 'db:\n  pool: 5\n', ['cache.pool'], 'cache:\n  pool: 5\ndb:\n  pool: 5\n'],
    ['db: {pool: 5}\nc: {pool: 50}', 'db:\n  pool: 5\nc:\n  pool:  5 # n', [], 'db:\n  pool: 5\nc:\n  pool:  50 # n'],
    ['a: 1\nb: "012"\n', 'a: 1\r\nb: 5', [], 'a: 1\r\nb: "012"'],
    ['a: 1\nb:\n- x\n', 'a: 1', [], 'a: 1\nb:\n- x'],
    ['a: 1\n', 'a: 1\nb:\n  c: 1\n  d: 2', [], 'a: 1'],
    ['n: 1\na: 1', '# about a\na: 1\n', [], '# about a\na: 1\nn: 1\n'],
    ['a:\n  u: x://h?a=1\n  b: 1', 'a: {b: 1}', [], 'a: {u: "x://h?a=1", b: 1}'],
    ['db.port: 1\ndb.host: a', 'db:\n  host: a\n', [], 'db:\n  host: a\n  port: 1\n'],
    ['log: INFO\nlog.file: a', 'log: INFO\n', [], 'log: INFO\nlog.file: a\n'],
    ['a: |-\n  x\nb: 1', 'a: |\n  x', [], 'a: |-\n  x\nb: 1'],
    ['a: !x {b: 1}', 'a: !y {b: 1}', [], 'a: !x {b: 1}'],
    [ROUTES, 'r:\n  - id: b\n    uri: z\n', ['r[id=a]'], 'r:\n  - id: a\n    uri: x\n  - id: b\n    uri: z\n'],
    ['a: 1\n---\na: 3', 'a: 1\n---\na: 2', [], 'a: 1\n---\na: 3'],
    ['{"a":1,"c":{"d":[1]}}', '{\n  "a": 1,\n  "b": 2\n}', [], '{\n  "a": 1,\n  "c": {\n    "d": [1]\n  }\n}'],
    ['{\n  "b": [\n    9007199254740993\n  ]\n}', '{"a":1,"b":2}', [], '{"b":[9007199254740993]}'],
    [
      'a=1\nb=x\\\n  y\nh[0]=a',
      '# n\r\na = 1\r\nh[0] = b\r\nh[1] = c',
      [],
      '# n\r\na = 1\r\nb = x\\\r\n  y\r\nh[0] = a',
    ],
    ['a=1\nb=2\n#---\na=3', 'a=1\n#---\na=2', ['b'], 'a=1\nb=2\n#---\na=2'],
  ])('from %j into %j keeps the other bytes', (source, target, keys, expected) => {
    expect(copy(source, target, ...keys)).toBe(expected);
  });

  it('ignores a setting that does not differ', () => {
    expect(run(copySettings('a: 1', 'a: 2', ['1 b']))).toEqual({ text: 'a: 2' });
  });

  it('refuses an edit that would change another setting', () => {
    // The backslash would continue the value on the new line.
    expect(copy('a=1\nb=2', 'a=1\\')).toBe('unwritable');
  });

  it('refuses to add a key that exists', () => {
    const settings = run(readSettings('a: 1')) as Settings;
    const parent = settings.documents[0] as MapField;
    const addition = { kind: 'add', parent, keys: [{ name: 'a' }], value: { kind: 'typed', text: '2' } } as const;
    expect(run(changeFields(settings, [addition]))).toEqual({ reason: 'unwritable' });
  });

  it('applies thousands of changes together', () => {
    const render = (prefix: string) => Array.from({ length: 3_000 }, (_, at) => `${prefix}${at}=1\n`).join('');
    expect(copy(render('new'), render('old'))).toBe(render('new'));
  });
});
