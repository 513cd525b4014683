/** Tests the check that a filter must pass before it selects znodes for a write. */

import { expect, test } from 'vitest';
import { evaluateFilter } from '#core/filter/matcher.ts';
import { findNearMiss } from '#core/filter/near-misses/find-near-miss.ts';
import { parseFilter } from '#core/filter/parse-filter.ts';
import { tokenizeFilter } from '#core/filter/tokenizer.ts';
import type { Stat } from '#core/model/stat.ts';

const CONTEXT = { nowMs: Date.UTC(2026, 5, 1, 12), zoneMinutes: 0, sessionsOf: new Map() };
const check = (filter: string) => findNearMiss(filter, '/t', CONTEXT);

/** Applies a filter to znodes of several ages, whose names and values include the words of `original`. */
function listVerdicts(text: string, original: string): unknown[] {
  const filter = parseFilter(text).filter ?? expect.unreachable(`${text} is invalid`);
  const words = [...tokenizeFilter(original).map((token) => token.text), 'keep', 'keep-1', 'ab', 'job', '{"a":"k*"}'];
  return words
    .flatMap((word) => [word, word.toUpperCase(), `x${word}x`, `${word}/child`])
    .flatMap((word) =>
      [1e3, 1e6, 1e11].map((ageMs) => {
        const ctime = BigInt(CONTEXT.nowMs - ageMs);
        const stat = { ctime, mtime: ctime, dataLength: 5, version: 1, ephemeralOwner: 0n } as Stat;
        const path = word.startsWith('/t/') ? word : `/t/${word}`;
        return evaluateFilter(filter, { path, stat, kind: 'persistent', acl: [], text: word }, CONTEXT);
      }),
    );
}

test.each<[filter: string, problem: string, likely?: string]>([
  ['created before -30d', 'future', 'created before 30d'],
  ['not changed within -1 h', 'future', 'not changed within 1 h'],
  ['created before 2062-01-31', 'future'],
  ['changed before 23:50', 'future', 'changed before yesterday 23:50'],
  ['not changed after today 12:00:01', 'future', 'not changed after yesterday 12:00:01'],
  ['age > 1M', 'minutes', 'age > 30 d'],
  ['not changed within 6 M', 'minutes', 'not changed within 180 d'],
  ['created after 30d', 'afterDuration', 'created before 30d'],
  ['created within 2026-01-31', 'withinDate'],
  ['not size -10', 'negativeNumber', 'not size < 10'],
  ['not owner 4096', 'hexSession', 'not owner 0x1000'],
  ['name ""', 'emptyText'],
  ['value ~ ""', 'emptyText'],
  ['name != ""', 'emptyText'],
  ['not acl digest:', 'emptyText'],
  ['name or name b', 'missingText'],
  ['name not keep', 'missingText'],
  ['name ~ "a|"', 'matchesAll'],
  ['name ~ "^"', 'matchesAll'],
  ['name {a,}*', 'matchesAll'],
  ['path /t/', 'matchesAll'],
  ['name ~ job-*', 'globInRegex', 'name like "job-*"'],
  ['name != keep-*', 'literalWildcard', 'not name like "keep-*"'],
  ['not name "keep-*"', 'literalWildcard', 'not name like "keep-*"'],
  ['not (name = k? or size 0)', 'literalWildcard', 'name like "k?"'],
  ['not name {a,b}', 'literalWildcard', 'not name like {a,b}'],
  ['not name like %keep%', 'literalWildcard', 'not name like *keep*'],
  ['not path "/t/k*"', 'literalWildcard', 'not path like "/t/k*"'],
  ['not below /t/k*', 'literalWildcard', 'not path like "/t/k*{,/**}"'],
  ['not value "db-*"', 'literalWildcard', 'not value like "*db-*"'],
  ['value $.a != k*', 'literalWildcard', '(value $.a not value $.a like "k*")'],
  ['not acl digest:*', 'literalWildcard'],
  ['not name ^keep', 'literalRegex', 'not name ~ "^keep"'],
  ['not name keep-.*', 'literalRegex', 'not name ~ "keep-.*"'],
  ['not name k\\d*', 'literalRegex', 'not name ~ "k\\d*"'],
  ['name != a|b', 'literalRegex', 'not name ~ "a|b"'],
  ['name != a,b', 'literalList', '(name != a and name != b)'],
  ['not name *.a,*.b', 'literalList', 'not (name *.a or name *.b)'],
  ['name != $KEEP', 'literalVariable'],
  ['name != %KEEP%', 'literalVariable'],
  ['not name ~ "^$KEEP"', 'literalVariable'],
  ['not name k{1..5}*', 'literalVariable'],
  ['name != "keep "', 'strayCharacter'],
  ['not name \\"keep\\"', 'strayCharacter'],
  ['not name like "{a, b}"', 'strayCharacter', 'not name like "{a,b}"'],
  ['name != /t/keep', 'pathAsName', 'not path like "/t/keep{,/**}"'],
  ['not name ~ /keep/', 'pathAsName', 'not name ~ "keep"'],
  ['not below /keep', 'outsideRoot', 'not below /t/keep'],
  ['path != keep', 'outsideRoot', 'path != /t/keep'],
  ['not path ./keep', 'outsideRoot', 'not path /t/keep'],
  ['path != /t/keep/', 'outsideRoot', 'path != /t/keep'],
  ['not path /keep/**', 'outsideRoot', 'not path /t/keep/**'],
  ['not changed>30d', 'readAsName', 'not changed before 30d'],
  ['not ctime>2026-01-31', 'readAsName', 'not created after 2026-01-31'],
  ['not ephemeral', 'readAsName', 'not kind ephemeral'],
  ['not $.keep', 'readAsName', 'not value $.keep'],
  ['not below=/t/a', 'readAsName', 'not below /t/a'],
  ['not szie>0', 'readAsName'],
  ['age > 1 d -keep', 'readAsName'],
  ['not below /t/a /t/b', 'readAsName'],
  ['name != a and b', 'readAsName'],
  ['not name a or b', 'readAsName'],
  ['version 1 or 2', 'readAsName'],
  ['value $.state not done', 'readAsName'],
  ['acl world not write', 'readAsName'],
  ['not (changed within 1d 12h)', 'readAsName'],
  ['name != a or name != b', 'eitherExclusion', 'name != a and name != b'],
  ['not name a or not name b', 'eitherExclusion', 'not name a and not name b'],
  ['not (below /t/a below /t/b)', 'eitherExclusion', 'below /t/a or below /t/b'],
  ['age > 1 d not name a or not name b', 'eitherExclusion', 'age > 1 d not name a and not name b'],
  ['name a or name b age > 30 d', 'precedence', '(name a or name b) age > 30 d'],
  ['below /t/x name a or name b', 'precedence', 'below /t/x (name a or name b)'],
  ['not name a or name b', 'precedence', 'not (name a or name b)'],
])('%s is a near miss (%s), and its suggestions are accepted', (filter, problem, likely) => {
  const miss = check(filter) ?? expect.unreachable('the filter was accepted');
  expect([miss.problem.key, miss.likely]).toEqual([`filter.${problem}`, likely]);
  const replace = (suggestion: string): string => filter.replace(miss.typed, () => suggestion);
  for (const fixed of [miss.likely, miss.literal].filter((each) => each !== undefined).map(replace))
    expect([parseFilter(fixed).problem, check(fixed)], fixed).toEqual([null, null]);
  if (miss.literal !== undefined)
    expect(listVerdicts(replace(miss.literal), filter), miss.literal).toEqual(listVerdicts(filter, filter));
});

test.each([
  'age > 30m',
  'age < 1M',
  'size > 1M',
  'created before 2026-06-02',
  'created after 2 h ago',
  'changed after 2026-01-31',
  'name *',
  'name = *',
  'name ~ ".*"',
  'name ~ "^$"',
  'name ~ "^job-(a|b)?$"',
  'name *.json{,.bak}',
  'value = ""',
  'value != ""',
  'value != \'{"a":{"b":1},"c":[2]}\'',
  'port=2181',
  'tmp or old',
  'not a not b',
  'not (a or b)',
  'not "changed>30d"',
  'not name keep-*',
  'not name config.*',
  'not name *.{json,yaml}',
  'name != Outer$Inner',
  'not name dubbo://host',
  'not below /t/keep',
  'not path /*/keep',
  'not path keep/**',
  'not (name a name b)',
  'name a size 0 or name b size 1',
  'name a or size 0 children 0',
  'not name a or not size 0',
  '(name a or name b) not name c',
  '(age > 1 d not name a) or not name b',
])('%s is accepted', (filter) => {
  expect([parseFilter(filter).problem, check(filter)]).toEqual([null, null]);
});

test.each(['changed before 12:00', 'changed before today', 'changed before yesterday 23:50'])(
  '%s has passed, and is accepted',
  (filter) => expect(check(filter)).toBeNull(),
);
