import { describe, expect, test } from 'vitest';

interface Run {
  files: object[];
  errors: string[];
}
interface Merged {
  run: Run;
  flaky: object[];
}
interface Summary {
  selectFilesToRetry(run: Run): string[];
  mergeRetryResults(first: Run, retry: Run): Merged;
  summarizeTestRun(
    results: Merged & {
      stageMs: Map<string, number>;
      failedStages: string[];
      expectsTests?: boolean;
    },
  ): {
    text: string;
    passed: boolean;
  };
}

// The scripts belong to another TypeScript project, so a static import would not compile.
const script = new URL('../../scripts/testing/summary.mjs', import.meta.url).href;
const { selectFilesToRetry, mergeRetryResults, summarizeTestRun } = (await import(script)) as Summary;

function createFileResult(path: string, states: Record<string, string>, overrides: object = {}): object {
  const tests = Object.entries(states).map(([name, state]) => ({ name, state, errors: [] }));
  return { path, suite: 'interop', durationMs: 0, tests, errors: [], ...overrides };
}

const createRun = (...files: object[]): Run => ({ files, errors: [] });

function summarizeRun({ run, flaky = [] }: { run: Run; flaky?: object[] }, failedStages: string[] = []) {
  const { text, passed } = summarizeTestRun({ run, flaky, stageMs: new Map([['build', 61_400]]), failedStages });
  const lines = text.split('\n').map((line) => line.trim());
  return { lines, passed, flaky: lines.filter((line) => line.startsWith('flaky')), last: lines.at(-1) };
}

describe('retries', () => {
  test('only failed server and browser files are retried', () => {
    const suites = ['unit', 'isolated', 'component', 'smoke', 'interop', 'e2e'];
    const files = suites.map((suite) => createFileResult(suite, { one: 'failed' }, { suite }));
    expect(selectFilesToRetry(createRun(...files, createFileResult('fine', { one: 'passed' })))).toEqual([
      'interop',
      'e2e',
    ]);
  });

  test('nothing is retried when more than eight files fail', () => {
    const files = Array.from({ length: 9 }, (_, index) => createFileResult(`f${index}`, { one: 'failed' }));
    expect(selectFilesToRetry(createRun(...files))).toEqual([]);
  });

  test('a test that passes only on retry is listed as flaky directly above the last line', () => {
    const first = createRun(
      createFileResult('a', { stable: 'passed', racy: 'failed' }),
      createFileResult('hook', { any: 'skipped' }, { errors: ['no server'] }),
    );
    const retry = createRun(
      createFileResult('a', { stable: 'passed', racy: 'passed' }),
      createFileResult('hook', { any: 'passed' }),
    );
    const { lines, passed } = summarizeRun(mergeRetryResults(first, retry));
    expect(lines.slice(-3)).toEqual([
      'flaky (passed on retry): a > racy',
      'flaky (passed on retry): hook',
      'tests: 3 passed, 0 failed, 0 skipped',
    ]);
    expect(lines).toContain('no server');
    expect(passed).toBe(true);
  });

  test.each([
    ['fails again', [createFileResult('a', { one: 'failed' })]],
    ['is skipped because a hook fails', [createFileResult('a', { one: 'skipped' }, { errors: ['no server'] })]],
    ['is missing from the retry', []],
  ])('a test that %s fails the run and is not called flaky', (_case, retried) => {
    const merged = mergeRetryResults(createRun(createFileResult('a', { one: 'failed' })), createRun(...retried));
    expect(summarizeRun(merged)).toMatchObject({ passed: false, flaky: [] });
  });

  test('a successful retry does not hide an error that belongs to no file', () => {
    const first = { files: [createFileResult('a', { one: 'failed' })], errors: ['a worker crashed'] };
    const merged = mergeRetryResults(first, createRun(createFileResult('a', { one: 'passed' })));
    expect(summarizeRun(merged)).toMatchObject({ passed: false, last: 'tests: 1 passed, 1 failed, 0 skipped' });
  });
});

describe('the summary', () => {
  test('a failed check counts as a failure', () => {
    expect(
      summarizeRun({ run: createRun(createFileResult('a', { one: 'passed', two: 'skipped' })) }, ['lint']),
    ).toMatchObject({
      passed: false,
      last: 'tests: 1 passed, 1 failed, 1 skipped',
    });
  });

  test('it names every failed file in one line, with its first error and the line of the test', () => {
    const errors = ['Timeout 15000ms exceeded\n    at /checkout/test/e2e/a.test.ts:61:5'];
    const tests = ['one', 'two'].map((name) => ({ name, state: 'failed', errors }));
    const files = Array.from({ length: 12 }, (_, index) => createFileResult(`f${index}`, {}, { tests }));
    const failedFiles = summarizeRun({ run: createRun(...files) }).lines.filter((line) => /^failed file/.test(line));
    expect(failedFiles).toHaveLength(12);
    expect(failedFiles.at(-1)).toBe('failed file: f11 (2): Timeout 15000ms exceeded test/e2e/a.test.ts:61');
  });

  test('a run without tests fails', () => {
    expect(summarizeRun({ run: createRun() })).toMatchObject({
      passed: false,
      last: 'tests: 0 passed, 1 failed, 0 skipped',
    });
  });

  test('it lists each stage, each suite and the ten slowest files', () => {
    const files = Array.from({ length: 12 }, (_, i) =>
      createFileResult(`f${i}`, { one: 'passed' }, { durationMs: i * 1000 }),
    );
    const { lines } = summarizeRun({ run: createRun(...files) });
    expect(lines).toContain('61 s  build');
    expect(lines).toContain('66 s  interop: 12 passed, 0 failed, 0 skipped');
    const slowest = lines.filter((line) => / s {2}f\d+$/.test(line));
    expect([slowest.length, slowest[0], slowest.at(-1)]).toEqual([10, '11 s  f11', '2 s  f2']);
  });
});

test('a run without tests passes only if it has just the static checks', () => {
  const results = { run: { files: [], errors: [] }, flaky: [], stageMs: new Map<string, number>(), failedStages: [] };
  expect(summarizeTestRun(results).passed).toBe(false);
  expect(summarizeTestRun({ ...results, expectsTests: false }).passed).toBe(true);
  expect(summarizeTestRun({ ...results, expectsTests: false, failedStages: ['lint'] }).passed).toBe(false);
});
