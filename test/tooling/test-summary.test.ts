import { expect, test } from 'vitest';

interface TestSummary {
  findFlakyTests(root: string, firstRun: object[], retry: object[]): string[];
  formatTimings(root: string, stageMs: Map<string, number>, files: object[]): string[];
}

// The scripts belong to another TypeScript project, so a static import would not compile.
const script = new URL('../../scripts/lib/test-summary.mjs', import.meta.url).href;
const { findFlakyTests, formatTimings } = (await import(script)) as TestSummary;

function file(name: string, status: string, tests: Record<string, string>, endTime = 0) {
  const assertionResults = Object.entries(tests).map(([fullName, result]) => ({ fullName, status: result }));
  return { name: `/repo/${name}`, status, startTime: 0, endTime, assertionResults };
}

test('only a test that failed first and passed on retry is flaky', () => {
  const first = [
    file('a', 'failed', { stable: 'passed', flaky: 'failed', broken: 'failed' }),
    file('setup', 'failed', { any: 'skipped' }),
  ];
  const retry = [
    file('a', 'failed', { stable: 'passed', flaky: 'passed', broken: 'failed' }),
    file('setup', 'passed', { any: 'passed' }),
  ];
  expect(findFlakyTests('/repo', first, retry)).toEqual(['a > flaky', 'setup']);
});

test('the timings list each stage and the ten slowest files, slowest first', () => {
  const files = Array.from({ length: 12 }, (_, index) => file(`f${index}`, 'passed', {}, index * 1000));
  const lines = formatTimings('/repo', new Map([['unit', 61_400]]), files).map((line) => line.trim());
  expect(lines.slice(1, 4)).toEqual(['61 s  unit', 'slowest files:', '11 s  f11']);
  expect(lines.at(-1)).toBe('2 s  f2');
});
