/** Tests the `zooscope` launcher in a temporary checkout, with a stub builder and a stub command. */
// @module-tag slow

import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join, sep } from 'node:path';
import { pathToFileURL } from 'node:url';
import { fileURLToPath } from 'node:url';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { killChildOnExit, removeTemporaryDirectory, createTemporaryDirectory } from '../../support/process-guard.ts';

const REPOSITORY = fileURLToPath(new URL('../../../', import.meta.url));
const LAUNCHER_FILES = ['bin/zooscope.js', 'bin/package.json', 'scripts/build-where-stale.mjs'];

const BUILDER = `
  import { appendFileSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
  appendFileSync('builds.txt', process.argv.slice(2).join(' ') + '\\n');
  console.log('a lot of output');
  if (process.env.BUILD_FAILS) { console.error('src/x.ts is wrong'); process.exit(1); }
  if (process.env.INTERRUPTED) { process.kill(process.ppid, 'SIGINT'); process.exit(1); }
  if (process.env.LOSES_LOCK) rmSync('out/.building');
  await new Promise((resolve) => setTimeout(resolve, Number(process.env.BUILD_MS ?? 0)));
  for (const folder of ['main', 'preload', 'renderer']) mkdirSync('out/' + folder, { recursive: true });
  for (const file of ['main/server.js', 'main/main.js', 'preload/preload.cjs', 'renderer/index.html']) writeFileSync('out/' + file, '');
  writeFileSync('out/main/cli.js', "console.log('ran ' + process.argv.slice(2).join(' ')); process.exitCode = 5;");
`;

let root: string;

beforeEach(() => {
  root = createTemporaryDirectory();
  write('package.json', '{"type":"module"}');
  write('electron.vite.config.ts');
  write('src/hosts/x.ts');
  write('node_modules/electron-vite/bin/electron-vite.js', BUILDER);
  for (const file of LAUNCHER_FILES) {
    mkdirSync(dirname(join(root, file)), { recursive: true });
    copyFileSync(join(REPOSITORY, file), join(root, file));
  }
});
afterEach(() => removeTemporaryDirectory(root));

function write(file: string, text = ''): void {
  mkdirSync(dirname(join(root, file)), { recursive: true });
  writeFileSync(join(root, file), text);
}

const run = (env: Record<string, string> = {}, cwd = root) =>
  spawnSync(process.execPath, [join(root, 'bin', 'zooscope.js'), 'a', '-b'], {
    cwd,
    env: { ...process.env, ...env },
    encoding: 'utf8',
  });
const countBuilds = (): number =>
  existsSync(join(root, 'builds.txt')) ? readFileSync(join(root, 'builds.txt'), 'utf8').split('\n').length - 1 : 0;
const touchLater = (file: string): void => utimesSync(join(root, file), new Date(), new Date(Date.now() + 10_000));

test('the launcher builds a missing app with one line of output, then runs the command from any directory', () => {
  const first = run({}, dirname(root));
  expect(first).toMatchObject({
    status: 5,
    stdout: 'ran a -b\n',
    stderr: 'zooscope: building the app, which takes a few seconds\n',
  });
  expect(countBuilds()).toBe(1);
  expect(run()).toMatchObject({ status: 5, stdout: 'ran a -b\n', stderr: '' });
  expect(countBuilds()).toBe(1);
});

test('the launcher skips the rebuild only in the checkout that ZOOSCOPE_BUILT_CHECKOUT names', () => {
  run();
  touchLater('src/hosts/x.ts');
  run({ ZOOSCOPE_BUILT_CHECKOUT: join(realpathSync(root), sep) });
  expect(countBuilds()).toBe(1);
  run({ ZOOSCOPE_BUILT_CHECKOUT: REPOSITORY });
  expect(countBuilds()).toBe(2);
});

test.each(['src/hosts/x.ts', 'package.json', 'electron.vite.config.ts'])(
  'the launcher rebuilds when %s is newer',
  (file) => {
    run();
    touchLater(file);
    expect(run().status).toBe(5);
    expect(countBuilds()).toBe(2);
  },
);

test('the launcher rebuilds when a build output is missing', () => {
  run();
  rmSync(join(root, 'out', 'preload', 'preload.cjs'));
  run();
  expect(countBuilds()).toBe(2);
});

test("the launcher shows the builder's output when the build fails", () => {
  const { status, stdout, stderr } = run({ BUILD_FAILS: '1' });
  expect(status).toBe(1);
  expect(stdout).toBe('');
  expect(stderr).toContain('src/x.ts is wrong');
  expect(stderr).toMatch(/zooscope: the app could not be built\n$/);
  expect(run().status).toBe(5);
});

test('the launcher suggests npm ci when the packages are not installed', () => {
  rmSync(join(root, 'node_modules'), { recursive: true });
  const { status, stderr } = run();
  expect(status).toBe(1);
  expect(stderr).toMatch(/^zooscope: .*`npm ci`.*\n$/);
});

test('concurrent launches build only once', async () => {
  const children = Array.from({ length: 3 }, () => {
    const child = spawn(process.execPath, [join(root, 'bin', 'zooscope.js')], {
      env: { ...process.env, BUILD_MS: '300' },
      stdio: 'ignore',
    });
    killChildOnExit(child);
    return once(child, 'exit');
  });
  expect((await Promise.all(children)).map(([code]) => code as unknown)).toStrictEqual([5, 5, 5]);
  expect(countBuilds()).toBe(1);
});

test('the launcher builds at once after an interrupted build', () => {
  expect(run({ INTERRUPTED: '1' }).status).not.toBe(5);
  expect(run()).toMatchObject({ status: 5, stderr: 'zooscope: building the app, which takes a few seconds\n' });
});

test('a slow build succeeds although another launch has removed its lock', () => {
  expect(run({ LOSES_LOCK: '1' })).toMatchObject({ status: 5, stdout: 'ran a -b\n' });
});

test('the launcher runs an existing build when there are no sources', () => {
  run();
  for (const folder of ['src', 'scripts', 'node_modules']) rmSync(join(root, folder), { recursive: true });
  touchLater('package.json');
  expect(run()).toMatchObject({ status: 5, stderr: '' });
});

test('the launcher explains a package that has neither build nor sources', () => {
  rmSync(join(root, 'src'), { recursive: true });
  const { status, stderr } = run();
  expect(status).toBe(1);
  expect(stderr).toMatch(/^zooscope: .*does not contain the built app.*--ignore-scripts.*\n$/);
});

/** Runs the launcher on a runtime that reports Node 24, after the script `setup`. */
function runAsNode24(setup = '') {
  const script = `Object.defineProperty(process.versions, 'node', { value: '24.14.0' }); ${setup}; await import(${JSON.stringify(pathToFileURL(join(root, 'bin', 'zooscope.js')))})`;
  return spawnSync(process.execPath, ['--input-type=module', '-e', script], { encoding: 'utf8' });
}

test.each(['Uint8Array.fromBase64', 'Map.prototype.getOrInsertComputed'])(
  'the launcher rejects a Node without %s with one line, and builds nothing',
  (builtIn) => {
    expect(runAsNode24(`delete ${builtIn}`)).toMatchObject({
      status: 1,
      stderr: 'zooscope: Node 26 or later is required, but this is Node 24.14.0. Upgrade Node\n',
    });
    expect(countBuilds()).toBe(0);
  },
);

test('the launcher runs on a Node 24 that has the built-ins, as that of Electron 41 does', () => {
  expect(runAsNode24().status).toBe(5);
});
