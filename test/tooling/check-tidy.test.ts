// @module-tag slow

import { describe, expect, test } from 'vitest';
import { runCheckScript, createTempWorkspace } from './workspace.ts';

type Files = Readonly<Record<string, string>>;

// The scripts belong to another TypeScript project, so a static import would not compile.
const script = new URL('../../scripts/check-tidy.mjs', import.meta.url).href;
const { checkSourceConventions } = (await import(script)) as {
  checkSourceConventions(root: string): { problems: string[] };
};

/** Calls the check directly, because each new process needs a second to load TypeScript. */
const findProblems = (files: Files): string[] => checkSourceConventions(createTempWorkspace(files)).problems;
const runScript = (files: Files) => runCheckScript('check-tidy.mjs', createTempWorkspace(files));

describe('check-tidy', () => {
  test('accepts sources that follow the rules', () => {
    const result = runScript({
      'src/core/base/a.ts': "const [a] = 'a b'.split(' ');\nthrow new TypeError(a);\n",
      'src/app/tree/view/NodePage.vue': '<template><p /></template>\n',
    });
    expect(result).toEqual({ exitCode: 0, output: 'tidy: 2 files\n' });
  });

  test.each([
    ['a bare Error', 'src/core/base/a.ts', "throw new Error('a');\n", 'src/core/base/a.ts:1: bare Error'],
    ['a packed declaration', 'src/A.vue', '<script>\nconst [a, b] = [1, 2];\n</script>', 'src/A.vue:2: packed'],
    ['a kebab-case component', 'src/node-page.vue', '<template><p /></template>\n', 'PascalCase.vue'],
  ])('rejects %s', (_what, file, text, problem) => {
    expect(findProblems({ [file]: text })).toEqual([expect.stringContaining(problem)]);
  });

  test('rejects a packed declaration in a test, but accepts a bare Error there', () => {
    const problems = findProblems({
      'src/core/base/a.ts': 'export {};\n',
      'test/a.ts': 'const [a, b] = [1, 2];\nconst [c] = [...new Set([a, b])];\nthrow new Error(c);\n',
    });
    expect(problems).toEqual([expect.stringContaining('test/a.ts:1: packed declaration')]);
  });

  test('prints each problem and exits with 1', () => {
    const result = runScript({ 'src/core/base/a.ts': 'const [a, b] = [1, 2];' });
    expect(result).toEqual({
      exitCode: 1,
      output: 'src/core/base/a.ts:1: packed declaration: declare each variable in its own statement\ntidy: 1 problem\n',
    });
  });
});
