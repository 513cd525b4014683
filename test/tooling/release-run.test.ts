/** Tests that the release check covers every suite, resumes, and reports only on an unchanged commit. */
// @module-tag slow

import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { createTempWorkspace } from './workspace.ts';

interface Part {
  name: string;
  args: string[];
  env?: Record<string, string>;
}
interface Run {
  commit: string;
  runPart(part: Part, acceptsAncestor?: boolean): object | null;
  getFile(part: Part, extension: string): string;
  writeReport(parts: Part[]): string;
}

const load = createRequire(import.meta.url);
const { ReleaseRun } = load('../../scripts/testing/release-run.mjs') as { ReleaseRun: new (root: string) => Run };
const { listReleaseParts } = load('../../scripts/testing/release-parts.mjs') as { listReleaseParts(): Part[] };

const definePart = (name: string, script: string): Part => ({ name, args: ['-e', script] });
const GOOD = definePart('a/good', 'console.log("tests: 3 passed")');
const BAD = definePart('bad', 'process.exit(1)');

function createRepository() {
  const root = createTempWorkspace({
    '.gitignore': 'out',
    'vectors/tree': 'old',
    'package.json': '{"version":"1.0.0"}',
  });
  const settings = ['-c', 'user.name=Test', '-c', 'user.email=test@example.org', '-c', 'commit.gpgsign=false'];
  const git = (...args: string[]) => execFileSync('git', [...settings, ...args], { cwd: root, stdio: 'ignore' });
  const commit = () => git('commit', '--all', '--allow-empty', '--message=Test');
  git('init');
  git('add', '.');
  commit();
  return { root, commit, git };
}

test('every suite outside npm test has a part', () => {
  const config = readFileSync(join(import.meta.dirname, '../../vitest.config.ts'), 'utf8');
  const suites = [...config.matchAll(/defineSuite\(\s*'([^']+)'/g)].map(([, name = '']) => name);
  const args = listReleaseParts().flatMap((part) => part.args);
  expect(suites.filter((suite) => !args.includes(suite))).toEqual(['smoke']);
});

test('the comparison is a part, and its job has the whole history', () => {
  const workflow = readFileSync(join(import.meta.dirname, '../../.github/workflows/release-check.yml'), 'utf8');
  expect(listReleaseParts()).toContainEqual({ name: 'compare', args: ['scripts/compare.mjs'] });
  expect(workflow).toMatch(/fetch-depth: .*matrix\.part == 'compare' && '0'/);
});

test.each([
  ['ZOOSCOPE_ALL_LAYERS', 'test/e2e/values.test.ts'],
  ['ZOOSCOPE_DAMAGES', 'test/interop/data-dir/data-dir.test.ts'],
  ['ZOOSCOPE_MOMENTS', 'test/interop/data-dir/point-in-time.test.ts'],
])('a part runs the cases that only %s turns on', (variable, file) => {
  expect(readFileSync(join(import.meta.dirname, '../..', file), 'utf8')).toContain(variable);
  expect(listReleaseParts().find(({ env }) => env?.[variable] !== undefined)?.args).toContain(file);
});

describeWithPrerequisites(['git'], 'the release check', () => {
  test("ignores the shell's choice of seeds and servers, but keeps the locations of tools", () => {
    onTestFinished(() => void vi.unstubAllEnvs());
    const names = ['ZOOSCOPE_SEED', 'SIM_SEED', 'ZOOSCOPE_SERVER', 'ZOOKEEPER_VERSION', 'ZOOSCOPE_KUBECTL'];
    for (const name of names) vi.stubEnv(name, 'shell');
    const part = definePart('env', `console.log(${JSON.stringify(names)}.map((name) => process.env[name]).join())`);
    const result = new ReleaseRun(createRepository().root).runPart({ ...part, env: { ZOOKEEPER_VERSION: 'part' } });
    expect(result).toMatchObject({ summary: ',,,part,shell' });
  });

  test('repeats only the parts that have not passed, and starts over for another version', () => {
    const { root, commit } = createRepository();
    for (const part of [GOOD, BAD, GOOD, BAD]) new ReleaseRun(root).runPart(part);
    const parts = [GOOD, BAD, definePart('later', '')];
    expect(new ReleaseRun(root).writeReport(parts)).toMatch(
      /a\/good \| passed \| \w{8} \| 1 \| \d+ \| tests: 3 passed.*bad \| failed \| \w{8} \| 2 .*parts: 1 passed, 1 failed, 1 not run$/s,
    );
    writeFileSync(join(root, 'package.json'), '{"version":"1.0.1"}');
    commit();
    expect(new ReleaseRun(root).writeReport(parts)).toContain('parts: 0 passed, 0 failed, 3 not run');
  });

  test('after a fix, keeps the earlier passes, and names the commit of each part', () => {
    const { root, commit } = createRepository();
    const first = new ReleaseRun(root);
    for (const part of [GOOD, BAD]) first.runPart(part, true);
    commit();
    const second = new ReleaseRun(root);
    for (const part of [GOOD, { ...GOOD, name: BAD.name }]) second.runPart(part, true);
    const report = second.writeReport([GOOD, BAD]);
    expect(report).toContain(`a/good | passed | ${first.commit.slice(0, 8)} | 1 |`);
    expect(report).toContain(`bad | passed | ${second.commit.slice(0, 8)} | 1 |`);
  });

  test('the failure of a repeated part replaces its earlier pass, but only in later commits', () => {
    const { root, commit, git } = createRepository();
    new ReleaseRun(root).runPart(GOOD);
    commit();
    new ReleaseRun(root).runPart({ ...BAD, name: GOOD.name });
    commit();
    expect(new ReleaseRun(root).writeReport([GOOD])).toContain('0 passed, 1 failed');
    git('checkout', 'HEAD~2');
    expect(new ReleaseRun(root).writeReport([GOOD])).toContain('1 passed, 0 failed');
  });

  test('records nothing if the checkout changes during or before a part', () => {
    const run = new ReleaseRun(createRepository().root);
    const editing = definePart('edit', 'fs.writeFileSync("new", "")');
    expect([run.runPart(editing), run.runPart(GOOD)]).toEqual([null, null]);
    expect(run.writeReport([editing, GOOD])).toContain('2 not run');
  });

  test("moves a part's new recordings into a patch, but keeps an earlier edit", () => {
    const { root } = createRepository();
    const run = new ReleaseRun(root);
    const script = 'for (const name of ["tree", "more"]) fs.writeFileSync("vectors/" + name, "new")';
    const part = { ...definePart('product', script), rewrites: 'vectors' };
    expect(run.runPart(part)).toMatchObject({ passed: true });
    expect(readFileSync(run.getFile(part, 'patch'), 'utf8').match(/^\+new/gm)).toHaveLength(2);
    writeFileSync(join(root, 'vectors/tree'), 'mine');
    expect(run.runPart({ ...part, name: 'other' })).toBeNull();
    expect(readFileSync(join(root, 'vectors/tree'), 'utf8')).toBe('mine');
  });
});
