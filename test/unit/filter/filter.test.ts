import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { below, seededRandom, type Random } from '../../../src/core/base/random.ts';
import { readDate } from '../../../src/core/filter/amounts.ts';
import { WORDS, type Filter } from '../../../src/core/filter/filter.ts';
import { mayLeadTo, rootOf, verdictOn, type Candidate } from '../../../src/core/filter/matcher.ts';
import { offersFor, widerFilter } from '../../../src/core/filter/offers.ts';
import { parseFilter } from '../../../src/core/filter/parse-filter.ts';
import { quoted } from '../../../src/core/filter/tokens.ts';
import { isWithin, pathLineage } from '../../../src/core/model/zpath.ts';

const AROUND = {
  nowMs: Date.parse('2026-03-10T12:00Z'),
  zoneMinutes: 480,
  sessionsOf: new Map([['10.0.5.17', new Set([0x1000a1f3c5e0003n])]]),
};
const NODE: Candidate = {
  path: '/config/Shop/pool.json',
  kind: 'ephemeral',
  text: '{"db": {"hosts": ["DB-7", "db-8"], "port": 5432}, "id": 9007199254740993, "a.b": "version=2"}',
  acl: [
    { perms: 1, id: { scheme: 'world', id: 'anyone' } },
    { perms: 31, id: { scheme: 'digest', id: 'carl:hash=' } },
  ],
  stat: {
    czxid: 1n,
    mzxid: 2n,
    pzxid: 1n,
    ctime: BigInt(Date.parse('2026-01-30T20:00Z')),
    mtime: BigInt(AROUND.nowMs - 600_000),
    version: 3,
    cversion: 0,
    aversion: 0,
    ephemeralOwner: 0x1000a1f3c5e0003n,
    dataLength: 1_010,
    numChildren: 0,
  },
};
const FITS = [
  'pool',
  'name *.json',
  'NAME=pool.json',
  'name like "p[a-o]ol.*"',
  'name ~ "^po+l"',
  'path shop',
  '/config/*/*.json',
  'path /**/pool.json',
  'path Shop/*',
  'below /config/',
  'value db-7',
  'value “DB-7”',
  'value version=2',
  'value ~ "db-\\d"',
  'value $.db.port>5000',
  'value $..port = 5432',
  'value $.db.hosts[*] = db-8',
  'value $.id = 9007199254740993',
  'value $["a.b"]',
  'kind ephemeral',
  'size>1kB',
  'size < 1 KiB',
  'size 1,010',
  'children 0',
  'version >= 3',
  'changed within 1 h',
  'changed before 5 min ago',
  'created after 2026-01-31',
  'created before 2026-01-31T00:00Z',
  'created before 2026-01-31 04:01',
  'age > 30 d',
  'owner 0x1000a1f3c5e0003',
  '*.{yaml,js*}',
  'value db-*port',
  'acl world:anyone:r',
  'owner 10.0.5.17',
  'acl world can read',
  'acl carl can admin',
  'nope or pool',
  'pool or nope nope',
  'not (nope and pool)',
];
const MISSES = [
  'Pool',
  'name = pool',
  'name != pool.json',
  'name "*.json"',
  'path /*/pool.json',
  'below /conf',
  'below /config/Shop/pool.json/x',
  'value "db-7"',
  'value $.id = 9007199254740992',
  'value $.db.hosts[0] = db-8',
  'value $.port',
  'value $.db > 0',
  'kind sequential',
  'version != 3',
  'changed within 9m',
  'age < 1 w',
  'owner 0x1000a1f3c5e0004',
  'owner 10.0.5.1',
  'acl world can write',
  'acl world:anyone:rw',
  '(pool or nope) nope',
  'not pool',
];

function filterOf(text: string): Filter {
  const { filter, problem } = parseFilter(text);
  if (filter === null) throw problem;
  return filter;
}
const pick = <T>(random: Random, from: readonly T[]): T => from[below(random, from.length)] as T;

describe('the filter language', () => {
  test.each(FITS)('matches the znode with %s', (text) => expect(verdictOn(filterOf(text), NODE, AROUND)).toBe(true));
  test.each(MISSES)('does not match the znode with %s', (text) => expect(verdictOn(filterOf(text), NODE, AROUND)).toBe(false));

  test('matches a URL-encoded name by its decoded text', () => {
    expect(
      verdictOn(filterOf('name 10.0.0.7:20880'), { ...NODE, path: '/dubbo%3A%2F%2F10.0.0.7%3A20880' }, AROUND),
    ).toBe(true);
  });

  test('handles regular expressions with catastrophic backtracking and very deeply nested JSON', () => {
    expect(verdictOn(filterOf('value ~ "(a+)+$"'), { ...NODE, text: `${'a'.repeat(20_000)}!` }, AROUND)).toBe(false);
    expect(verdictOn(filterOf('value $.a'), { ...NODE, text: '['.repeat(200_000) }, AROUND)).toBe(false);
  });

  test('has every keyword in the manual, and every example there parses', () => {
    const rows = [
      ...readFileSync(new URL('../../../docs/filter.md', import.meta.url), 'utf8').matchAll(/^\| (`.*?`) \|/gm),
    ];
    const examples = rows.flatMap(([, cell = '']) => cell.split('`').filter((_, at) => at % 2 === 1));
    expect([...examples, ...Object.values(WORDS)].filter((text) => parseFilter(text).problem !== null)).toEqual([]);
    expect(Object.keys(WORDS).filter((word) => !examples.some((text) => text.startsWith(word)))).toEqual([]);
  });
});

test.each([
  ['szie > 5', 'word', 'szie'],
  ['size > lots', 'size', 'lots'],
  ['kind odd', 'kind', 'odd'],
  ['value "db', 'quote', '"db'],
  ['(a or b', 'bracket', ''],
  ['a )', 'condition', ')'],
  ['data db-7', 'word', 'data'],
  ['*.a | *.b', 'joining', '|'],
  ['!*.a', 'joining', '!*.a'],
  ['value /db-\\d/', 'expression', '/db-\\d/'],
  ['name:x', 'condition', 'name:x'],
  ['value ~ "(a"', 'expression', '"(a"'],
  ['value ~ db-(7|8)', 'expression', 'db-'],
  ['below config', 'path', 'config'],
  ['changed within 5', 'moment', '5'],
  ['created after 2026-02-29', 'moment', '2026-02-29'],
  ['owner web.example', 'owner', 'web.example'],
  ['value $.a[', 'jsonPath', '$.a['],
])('parseFilter rejects %s, expecting %s at "%s"', (text, expected, at) => {
  const { problem } = parseFilter(text);
  expect([problem?.expected, text.slice(problem?.start, problem?.end)]).toEqual([expected, at]);
});

test('completions and a broader filter are suggested for the typed text', () => {
  expect(
    ['name x ch', 'kind e', '(acl x can w', 'value ch', 'szie > 1 n'].map((text) => offersFor(text).words),
  ).toEqual([['children', 'changed'], ['ephemeral'], ['write'], [], []]);
  expect(offersFor('not below /co')).toMatchObject({ start: 10, isPath: true });
  expect(['below /a db-7.prod', 'value=db-7', 'value db-7'].map((text) => widerFilter(filterOf(text)))).toEqual([
    'below /a value db-7.prod',
    'value db-7',
    null,
  ]);
});

describe('random filters', () => {
  function composed(random: Random, depth: number): readonly [string, boolean] {
    const leaf = pick(random, below(random, 3) === 0 ? ['below /config/', 'below /conf'] : [...FITS, ...MISSES]);
    if (depth === 0) return [leaf, FITS.includes(leaf)];
    const [a, x] = composed(random, depth - 1);
    const [b, y] = composed(random, depth - 1);
    return pick(random, [
      [`(${a}) (${b})`, x && y],
      [`(${a}) or (${b})`, x || y],
      [`not (${a})`, !x],
    ] as const);
  }

  test('give no wrong result on partial data, and never prune the path to a match', () => {
    const random = seededRandom(18);
    for (let round = 0; round < 1_000; round++) {
      const [text, fits] = composed(random, below(random, 4));
      const filter = filterOf(text);
      expect(verdictOn(filter, NODE, AROUND), text).toBe(fits);
      for (const unknown of [{ text: null }, { text: null, acl: null, stat: null, kind: null }])
        expect(verdictOn(filter, { ...NODE, ...unknown }, AROUND) ?? fits, text).toBe(fits);
      if (fits)
        expect(
          isWithin(NODE.path, rootOf(filter)) && pathLineage(NODE.path).every((path) => mayLeadTo(filter, path)),
          text,
        ).toBe(true);
    }
  });

  test('parse or fail within the text, and any quoted text matches itself', () => {
    const random = seededRandom(19);
    const pieces = [...Object.keys(WORDS), ...'"\'“()[]*?\\$.~=<!/1 \n汉😀', 'or', 'not', 'like', ' ', ' ', ' '];
    for (let round = 0; round < 3_000; round++) {
      const text = Array.from({ length: below(random, 9) }, () => pick(random, pieces)).join('');
      expect(parseFilter(text).problem?.end ?? 0).toBeLessThanOrEqual(text.length);
      expect(
        verdictOn(filterOf(`value ${quoted(text)} value = ${quoted(text)}`), { ...NODE, text }, AROUND),
        text,
      ).toBe(true);
    }
  });

  test('parse ISO dates to the same instant as Date', () => {
    const random = seededRandom(20);
    for (let round = 0; round < 2_000; round++) {
      const atMs = below(random, 2 ** 30) * 4_001;
      expect(readDate(new Date(atMs).toISOString())).toEqual({ atMs, local: false });
    }
  });
});
