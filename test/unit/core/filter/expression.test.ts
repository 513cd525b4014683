/** Compares matching in steps with the results of re2js, whose internals it uses. */
// @module-tag slow

import { RE2JS } from 're2js';
import { expect, test } from 'vitest';
import { createSeededRandom, randomIntBelow } from '#core/base/random.ts';
import { Expression } from '#core/filter/expression.ts';
import { findInSteps, testInSteps } from '#core/filter/re2-engine.ts';
import { runSlicedTaskWithoutPausing, type TimeSlicedTask } from '#core/tasks/time-slicer.ts';

const ATOMS = String.raw`a b ab ba . \S \s \w [ab] [^a] \n 😀 中 (?i:A) (?s:.) ^ $ \b \B \A \z`.split(' ');
const REPEATS = ['*', '+', '?', '*?', '+?', '{2,}', '{1,3}'];
const CHARACTERS = ['a', 'a', 'b', 'b', 'A', ' ', '\n', '😀', '中', '\ud83d'];

const random = createSeededRandom(7);
const pick = (items: readonly string[]): string => items[randomIntBelow(random, items.length)]!;
const createText = (length: number, characters = CHARACTERS): string =>
  Array.from({ length }, () => pick(characters)).join('');

function createSource(depth: number): string {
  if (depth === 0) return pick(ATOMS);
  const left = createSource(depth - 1);
  const right = createSource(randomIntBelow(random, depth));
  return pick([left + right, left + right, `(${left}|${right})`, `(${left})${pick(REPEATS)}`, `(?:${left})?${right}`]);
}

function findWithLibrary(regex: RE2JS, text: string): number[][] {
  const matches: number[][] = [];
  const groups = Array.from({ length: regex.groupCount() + 1 }, (_, group) => group);
  for (const matcher = regex.matcher(text); matcher.find();)
    matches.push(groups.flatMap((group) => [matcher.start(group), matcher.end(group)]));
  return matches;
}

function expectLibraryResults(source: string, text: string): void {
  const regex = RE2JS.compile(source, RE2JS.MULTILINE);
  const library = RE2JS.compile(source, RE2JS.MULTILINE);
  const matches: (readonly number[])[] = [];
  runSlicedTaskWithoutPausing(findInSteps(regex, text, regex.groupCount(), (offsets) => matches.push(offsets) > 0));
  const tests = [false, true].map((isWhole) => runSlicedTaskWithoutPausing(testInSteps(regex, text, isWhole)));
  expect([...tests, matches], JSON.stringify([source, text.slice(0, 100)])).toEqual([
    library.test(text),
    library.testExact(text),
    findWithLibrary(library, text),
  ]);
}

const countSteps = (steps: TimeSlicedTask<unknown>): number => [...steps].length;

test('random patterns give the results and groups of the library', () => {
  for (let round = 0; round < 1_000; round++)
    expectLibraryResults(createSource(randomIntBelow(random, 4)), createText(randomIntBelow(random, 12)));
});

test.each([
  [String.raw`(\S{20,})$`, `${'x😀'.repeat(3_000)} ${'y'.repeat(2_000)}`],
  [String.raw`\bdb-(\d+)`, `${'adb-1 '.repeat(10_000)}db-22`],
  ['(?s).*end', `${'line\n'.repeat(10_000)}end`],
])('%s gives the results of the library across many steps', expectLibraryResults);

test.each(['', 'c'])('a pattern whose automaton needs too much memory gives the same results (ending "%s")', (end) => {
  expectLibraryResults('[ab]*a[ab]{20}(c|d)', `c${createText(70_000, ['a', 'b'])}${'a'.repeat(21)}${end}`);
});

test('the number of steps grows with the text and the pattern, and a short text needs almost none', () => {
  const count = (source: string, length: number): number =>
    countSteps(Expression.compile(source)!.findInSteps('x'.repeat(length), 0, () => true));
  expect(count(String.raw`\S{100,}$`, 200)).toBeLessThan(3);
  expect(count(String.raw`\S{100,}$`, 5_000)).toBeGreaterThan(20);
  expect(count(String.raw`\S{400,}$`, 5_000)).toBeGreaterThan(80);
  expect(count(String.raw`\S{100,}\d`, 420_000)).toBeGreaterThan(20);
});

test('interleaved and abandoned matches of one expression do not affect each other', () => {
  const expression = Expression.compile(String.raw`\S{100,}$`)!;
  const found: (readonly number[])[] = [];
  const start = (text: string) => expression.findInSteps(text, 0, (offsets) => found.push(offsets) > 0);
  const abandoned = start('z'.repeat(5_000));
  const first = start(` ${'x'.repeat(5_000)}`);
  for (let step = 0; step < 10; step++) for (const steps of [abandoned, first]) steps.next();
  runSlicedTaskWithoutPausing(start(`  ${'y'.repeat(4_000)}`));
  runSlicedTaskWithoutPausing(first);
  expect(found).toEqual([
    [2, 4_002],
    [1, 5_001],
  ]);
});
