import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { randomIntBelow, createSeededRandom, type Random } from '#core/base/random.ts';
import { parseDateTime } from '#core/filter/dates.ts';
import { FILTER_KEYWORD_EXAMPLES, type NodeFilter } from '#core/filter/filter.ts';
import {
  canMatchInSubtree,
  getFilterRootPath,
  evaluateFilter,
  type FilterCandidateNode,
} from '#core/filter/matcher.ts';
import { getFilterCompletions, suggestBroaderFilter, suggestGlobCondition } from '#core/filter/suggestions.ts';
import { parseFilter } from '#core/filter/parse-filter.ts';
import { quoteFilterText } from '#core/filter/tokenizer.ts';
import { isInSubtree, listPathsFromRoot } from '#core/model/znode-path.ts';

const CONTEXT = {
  nowMs: Date.parse('2026-03-10T12:00Z'),
  zoneMinutes: 480,
  sessionsOf: new Map([['10.0.5.17', new Set([0x1000a1f3c5e0003n])]]),
};
const NODE: FilterCandidateNode = {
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
    mtime: BigInt(CONTEXT.nowMs - 600_000),
    version: 3,
    cversion: 0,
    aversion: 0,
    ephemeralOwner: 0x1000a1f3c5e0003n,
    dataLength: 1_010,
    numChildren: 0,
  },
};
const MATCHING = [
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
const NOT_MATCHING = [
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

function parseOrThrow(text: string): NodeFilter {
  const { filter, problem } = parseFilter(text);
  if (filter === null) throw problem;
  return filter;
}
const pick = <T>(random: Random, from: readonly T[]): T => from[randomIntBelow(random, from.length)] as T;

describe('the filter language', () => {
  test.each(MATCHING)('matches the znode with %s', (text) =>
    expect(evaluateFilter(parseOrThrow(text), NODE, CONTEXT)).toBe(true),
  );
  test.each(NOT_MATCHING)('does not match the znode with %s', (text) =>
    expect(evaluateFilter(parseOrThrow(text), NODE, CONTEXT)).toBe(false),
  );

  test('matches a URL-encoded name by its decoded text', () => {
    expect(
      evaluateFilter(
        parseOrThrow('name 10.0.0.7:20880'),
        { ...NODE, path: '/dubbo%3A%2F%2F10.0.0.7%3A20880' },
        CONTEXT,
      ),
    ).toBe(true);
  });

  test.each([
    ['acl digest:ann:aGFzaA==', null],
    ['not acl digest:ann:aGFzaA==', null],
    ['acl ann:aGFzaA== can write', null],
    ['acl digest:ann:aGFzaA==:w', null],
    ['acl digest:ann:aGFzaA== can admin', false],
    ['acl digest:anna:aGFzaA==', false],
    ['acl digest:ann', true],
    ['acl digest:ann:aGFzaA== or acl digest', true],
  ])('with a hidden hash, "%s" is %s', (text, expected) => {
    const acl = [{ perms: 3, id: { scheme: 'digest', id: 'ann:x' } }];
    expect(evaluateFilter(parseOrThrow(text), { ...NODE, acl }, CONTEXT)).toBe(expected);
  });

  test('handles regular expressions with catastrophic backtracking and very deeply nested JSON', () => {
    expect(evaluateFilter(parseOrThrow('value ~ "(a+)+$"'), { ...NODE, text: `${'a'.repeat(20_000)}!` }, CONTEXT)).toBe(
      false,
    );
    expect(evaluateFilter(parseOrThrow('value $.a'), { ...NODE, text: '['.repeat(200_000) }, CONTEXT)).toBe(false);
  });

  test('has every keyword in the manual, and every example there parses', () => {
    const rows = [
      ...readFileSync(new URL('../../../../docs/reference/filter.md', import.meta.url), 'utf8').matchAll(
        /^\| (`.*?`) \|/gm,
      ),
    ];
    const examples = rows.flatMap(([, cell = '']) => cell.split('`').filter((_, at) => at % 2 === 1));
    expect(
      [...examples, ...Object.values(FILTER_KEYWORD_EXAMPLES)].filter((text) => parseFilter(text).problem !== null),
    ).toEqual([]);
    expect(
      Object.keys(FILTER_KEYWORD_EXAMPLES).filter((word) => !examples.some((text) => text.startsWith(word))),
    ).toEqual([]);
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
    ['name x ch', 'kind e', '(acl x can w', 'value ch', 'szie > 1 n'].map((text) => getFilterCompletions(text).words),
  ).toEqual([['children', 'changed'], ['ephemeral'], ['write'], [], []]);
  expect(getFilterCompletions('not below /co')).toMatchObject({ start: 10, isPath: true });
  expect(
    ['below /a db-7.prod', 'value=db-7', 'value db-7'].map((text) => suggestBroaderFilter(parseOrThrow(text))),
  ).toEqual(['below /a value db-7.prod', 'value db-7', null]);
});

test.each([
  ['path orders name application', 'value orders value application'],
  ['below /a orders pool', 'below /a value orders value pool'],
  ['orders or billing', null],
  ['orders (pool or cache)', null],
  ['orders size > 5', null],
  ['below /a', null],
])('the broader filter for %s is %s', (text, expected) => {
  expect(suggestBroaderFilter(parseOrThrow(text))).toBe(expected);
});

test.each([
  ['path /a/{b,c}', 'path like "/a/{b,c}"'],
  ['size > 1 name = {b,c}', 'name like "{b,c}"'],
  ['below /a/{b,c}', 'path like "/a/{b,c}{,/**}"'],
  ['path like /a/{b,c}', null],
  ['path /a/{b}', null],
  ['value {b,c}', null],
])('for %s without matches, the suggestion is %s', (text, suggestion) => {
  expect(suggestGlobCondition(parseOrThrow(text))).toBe(suggestion);
});

describe('random filters', () => {
  function composeRandomFilter(random: Random, depth: number): readonly [string, boolean] {
    const leaf = pick(
      random,
      randomIntBelow(random, 3) === 0 ? ['below /config/', 'below /conf'] : [...MATCHING, ...NOT_MATCHING],
    );
    if (depth === 0) return [leaf, MATCHING.includes(leaf)];
    const [a, x] = composeRandomFilter(random, depth - 1);
    const [b, y] = composeRandomFilter(random, depth - 1);
    return pick(random, [
      [`(${a}) (${b})`, x && y],
      [`(${a}) or (${b})`, x || y],
      [`not (${a})`, !x],
    ] as const);
  }

  test('give no wrong result on partial data, and never prune the path to a match', { tags: 'slow' }, () => {
    const random = createSeededRandom(18);
    let matchCount = 0;
    for (let round = 0; round < 1_000; round++) {
      const [text, matches] = composeRandomFilter(random, randomIntBelow(random, 4));
      const filter = parseOrThrow(text);
      expect(evaluateFilter(filter, NODE, CONTEXT), text).toBe(matches);
      for (const unknown of [{ text: null }, { text: null, acl: null, stat: null, kind: null }])
        expect(evaluateFilter(filter, { ...NODE, ...unknown }, CONTEXT) ?? matches, text).toBe(matches);
      if (!matches) continue;

      matchCount++;
      expect(
        isInSubtree(NODE.path, getFilterRootPath(filter)) &&
          listPathsFromRoot(NODE.path).every((path) => canMatchInSubtree(filter, path)),
        text,
      ).toBe(true);
    }
    expect(matchCount).toBeGreaterThan(100);
  });

  test('parse or fail within the text, and any quoted text matches itself', { tags: 'slow' }, () => {
    const random = createSeededRandom(19);
    const fragments = [
      ...Object.keys(FILTER_KEYWORD_EXAMPLES),
      ...'"\'“()[]*?\\$.~=<!/1 \n汉😀',
      'or',
      'not',
      'like',
      ' ',
      ' ',
      ' ',
    ];
    for (let round = 0; round < 3_000; round++) {
      const text = Array.from({ length: randomIntBelow(random, 9) }, () => pick(random, fragments)).join('');
      expect(parseFilter(text).problem?.end ?? 0).toBeLessThanOrEqual(text.length);
      expect(
        evaluateFilter(
          parseOrThrow(`value ${quoteFilterText(text)} value = ${quoteFilterText(text)}`),
          { ...NODE, text },
          CONTEXT,
        ),
        text,
      ).toBe(true);
    }
  });

  test('parse ISO dates to the same instant as Date', () => {
    const random = createSeededRandom(20);
    for (let round = 0; round < 2_000; round++) {
      const atMs = randomIntBelow(random, 2 ** 30) * 4_001;
      expect(parseDateTime(new Date(atMs).toISOString().slice(0, -1))).toBe(atMs);
    }
  });
});
