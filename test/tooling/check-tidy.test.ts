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

const generateFunction = (lines: number): string =>
  `export function long(): void {\n${'  void 0;\n'.repeat(lines - 2)}}\n`;

describe('check-tidy', () => {
  test('accepts sources that are exactly at the limits', () => {
    const result = runScript({
      'src/core/base/long-file.ts': `${generateFunction(70)}${'export {};\n'.repeat(330)}`,
      'src/core/model/stat.ts':
        'export interface Stat { readonly Date: string }\nexport const at = (stat: Stat) => stat.Date;\n',
      'src/app/view/pages/NodePage.vue': '<script lang="ts">\nexport default {};\n</script>\n',
      'src/hosts/main.ts': 'export const now = Date.now();\n',
    });
    expect(result).toEqual({ exitCode: 0, output: 'tidy: 4 files\n' });
  });

  test.each([
    [
      'a file of 401 lines',
      'src/core/base/a.ts',
      'export {};\n'.repeat(401),
      'src/core/base/a.ts:1: 401 lines, at most 400',
    ],
    [
      'a function of 71 lines',
      'src/core/base/a.ts',
      `\n${generateFunction(71)}`,
      'src/core/base/a.ts:2: function long has 71 lines, at most 70',
    ],
    [
      'a long function in a component',
      'src/app/view/pages/A.vue',
      `<script setup lang="ts">\n${generateFunction(71)}</script>\n`,
      'src/app/view/pages/A.vue:2: function long has 71 lines',
    ],
    [
      'work left',
      'src/core/base/a.ts',
      `export {};\n// ${'TO' + 'DO'}: later\n`,
      'src/core/base/a.ts:2: TO' + 'DO left',
    ],
    ['a default export', 'src/core/base/a.ts', 'export default 1;\n', 'default export'],
    ['a default function', 'src/core/base/a.ts', 'export default function a(): void {}\n', 'default export'],
    [
      'a default by renaming',
      'src/core/base/a.ts',
      'const a = 1;\nexport { a as default };\n',
      'src/core/base/a.ts:2: default export',
    ],
    ['an enum', 'src/core/base/a.ts', 'export enum A { B }\n', 'enum: use'],
    ['a bare Error', 'src/core/base/a.ts', "throw new Error('a');\n", 'src/core/base/a.ts:1: bare Error'],
    ['a packed declaration', 'src/core/base/a.ts', 'const [a, b] = [1, 2];\n', 'packed declaration'],
    ['camelCase names', 'src/core/base/someThing.ts', 'export {};\n', 'file names are kebab-case.ts'],
    [
      'kebab-case components',
      'src/app/view/pages/node-page.vue',
      '<template><p /></template>\n',
      'Vue components PascalCase.vue',
    ],
    [
      'Date.now in a pure layer',
      'src/core/client/a.ts',
      'export const now = () => Date.now();\n',
      'Date: take a Clock',
    ],
    [
      'new Date in a pure layer',
      'src/app/service/a.ts',
      'export const now = () => new Date();\n',
      'Date: take a Clock',
    ],
    [
      'chance in a pure layer',
      'src/server/tree/a.ts',
      'export const any = () => Math.random();\n',
      'Math.random: take a Random',
    ],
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
    const result = runScript({ 'src/core/base/a.ts': generateFunction(71) });
    expect(result).toEqual({
      exitCode: 1,
      output: 'src/core/base/a.ts:1: function long has 71 lines, at most 70\ntidy: 1 problem\n',
    });
  });
});
