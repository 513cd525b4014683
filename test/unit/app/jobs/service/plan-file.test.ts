/** Tests the file of a saved plan. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { formatPlanFile, parsePlanFile } from '#app/jobs/service/plan-file.ts';
import { MAX_PLAN_ZNODES } from '#core/transfer/saved-plan/plan.ts';

const readSample = (commit: string): string =>
  readFileSync(join(import.meta.dirname, '../../../../vectors/stored', commit, 'release.plan'), 'utf8');
const SAMPLE = readSample('67dd30ed');
const parse = (text: string) => parsePlanFile(text, 'release.plan');

test('a stored plan of version 1 opens whole', () => {
  const plan = parse(SAMPLE);
  expect(plan.znodes.map(({ action }) => action)).toEqual(['update', 'update', 'create', 'delete']);
  expect(formatPlanFile(plan)).toBe(SAMPLE);
});

test('a stored plan with a zxid and line endings opens whole', () => {
  const text = readSample('a4ab0b64');
  expect(parse(text)).toMatchObject({ targetZxid: '0x17', znodes: { 2: { lineEndings: 'lf' } } });
  expect(formatPlanFile(parse(text))).toBe(text);
});

test('a plan that is cut at any character is refused', () => {
  for (let end = 0; end < SAMPLE.trimEnd().length; end++)
    expect(() => parse(SAMPLE.slice(0, end))).toThrow(/is incomplete|is not a plan/);
});

test.each([
  ['an alias', SAMPLE.replace("old: '10'", "old: &a '10'").replace("new: '20'", 'new: *a'), /alias/i],
  ['a znode twice', SAMPLE.replace('/s/flag', '/s/old'), /lists \/s\/old twice/],
])('a plan with %s is refused', (_, text, error) => {
  expect(() => parse(text)).toThrow(error);
});

test.each(['no', '010', '~', ' x ', 'a: b # c', '', 'one\n  two\n\n', '"q"'])(
  'the value %j is read as written',
  (value) => {
    const znodes = [{ path: '/s', action: 'update', settings: [{ key: value, new: value }] }] as const;
    expect(parse(formatPlanFile({ ...parse(SAMPLE), znodes })).znodes).toEqual(znodes);
  },
);

test('a plan with too many znodes is refused', { tags: 'slow' }, () => {
  const znodes = Array.from({ length: MAX_PLAN_ZNODES + 1 }, (_, at) => ({
    path: `/${at}`,
    action: 'delete' as const,
  }));
  expect(() => parse(formatPlanFile({ ...parse(SAMPLE), znodes }))).toThrow('at most 10,000 znodes');
});

test.each([
  ['wrong indentation', ["        new: '20'", "       new: '20'"], 20],
  ['a duplicate key', ["        new: '20'", "        old: '20'"], 20],
  ['an unknown key', ['    action: delete', '    action: delete\n    force: true'], 38],
  ['an unknown action', ['action: delete', 'action: drop'], 37],
  ['a missing key', ['    action: delete\n', ''], 36],
  ['a znode twice', ['/s/old', '/s/flag'], 36],
] as const)('the error for %s names its line', (_, [from, to], line) => {
  expect(() => parse(SAMPLE.replace(from, to))).toThrow(`(line ${line})`);
});

test.each([
  ['before the first line', `# TICKET-1\n${SAMPLE}`],
  ['after the version', SAMPLE.replace('zooscopePlan: 1', 'zooscopePlan: 1 # TICKET-1')],
  ['after the last key', SAMPLE.replace('complete: true', 'complete: true # checked')],
])('a comment %s changes nothing', (_, text) => {
  expect(parse(text)).toEqual(parse(SAMPLE));
});

test('the final spaces in a plan of rc.10 are read as a new plan has them', () => {
  const znodes = [
    { path: '/a', action: 'create', lines: '+ 1: a\n+ 2: \n' },
    { path: '/b', action: 'update', settings: [{ key: 'text', old: 'one ', new: 'one \ntwo\n' }] },
  ] as const;
  expect(parse(formatPlanFile({ ...parse(SAMPLE), znodes })).znodes).toMatchObject([
    { lines: '+ 1: a\n+ 2:\n' },
    { settings: [{ old: 'one ', new: 'one\\u0020\ntwo\n' }] },
  ]);
});
