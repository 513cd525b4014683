/**
 * Builds what the npm package contains: the app and the type declarations of `zooscope/client`.
 *
 * npm runs this as `prepack` before `npm pack`, and as `prepare` in its temporary clone of a git URL. `prepare` also
 * runs after `npm ci` and during `npm pack`, and then only patches js-yaml.
 */
import { spawnSync } from 'node:child_process';
import {
  rmSync,
  readdirSync,
  existsSync,
  lstatSync,
  mkdirSync,
  readFileSync,
  realpathSync,
  unlinkSync,
  writeFileSync,
} from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { buildAppIfStale } from './build-where-stale.mjs';
import { patchJsYaml } from './lib/patch-js-yaml.mjs';

const { env, platform, execPath } = process;
const root = join(import.meta.dirname, '..');

/**
 * Works around two problems of npm 11 with `npm install --global` from a git URL. First, npm passes `--global` on when
 * it prepares its temporary clone, so the clone has no build dependencies. Second, the installed package is a symlink
 * to that clone, which npm then deletes. npm 12 has neither problem.
 */
function repairGlobalInstall() {
  if (!existsSync(join(root, 'node_modules', 'electron-vite'))) {
    const args = ['ci', '--global=false', '--include=dev', '--ignore-scripts'];
    if (spawnSync(execPath, [env['npm_execpath'] ?? '', ...args], { cwd: root, stdio: 'inherit' }).status !== 0)
      process.exit(1);
  }
  const installPath = join(
    env['npm_config_global_prefix'] ?? root,
    platform === 'win32' ? 'node_modules' : 'lib/node_modules',
    'zooscope',
  );
  const isLink = lstatSync(installPath, { throwIfNoEntry: false })?.isSymbolicLink() ?? false;
  if (!isLink || realpathSync(installPath) !== realpathSync(root)) return;
  unlinkSync(installPath);
  mkdirSync(installPath);
}

/** Generates the type declarations of `zooscope/client`. Only packages need them, so the normal build skips them. */
function writeClientTypes() {
  const compiler = join(root, 'node_modules', 'typescript', 'bin', 'tsc');
  // `npm run typecheck` checks these sources. Skipping the check here gives the same declarations much sooner.
  const { status } = spawnSync(execPath, [compiler, '--noCheck', '-p', join(root, 'src', 'hosts', 'library')], {
    cwd: root,
    stdio: 'inherit',
  });
  if (status !== 0) process.exit(1);
  const directory = join(root, 'out', 'client-types');
  removeUnreachableTypes(directory);
  // The package has no src/, so the import aliases must lead to the declarations.
  writeFileSync(join(directory, 'package.json'), JSON.stringify({ type: 'module', imports: { '#*.ts': './*.d.ts' } }));
}

/**
 * Deletes the declaration files that the library's entry point does not import, directly or indirectly. The compiler
 * also writes declarations for modules that only the implementation uses.
 *
 * @param {string} directory
 */
function removeUnreachableTypes(directory) {
  const reachable = new Set([join(directory, 'hosts', 'library', 'client.d.ts')]);
  for (const file of reachable)
    for (const [, path = ''] of readFileSync(file, 'utf8').matchAll(/(?:from |import[ (])['"]([.#][^'"]*)\.[jt]s['"]/g))
      reachable.add(`${path.startsWith('#') ? join(directory, path.slice(1)) : join(dirname(file), path)}.d.ts`);
  for (const name of readdirSync(directory, { recursive: true, encoding: 'utf8' }))
    if (name.endsWith('.d.ts') && !reachable.has(join(directory, name))) rmSync(join(directory, name));
}

// npm runs `prepare` twice in its clone: when it installs the dependencies, and when it packs the clone. Only the first
// run has this variable.
const isPackingClone = basename(root).startsWith('git-clone') && env['_PACOTE_NO_PREPARE_'] === undefined;
if (isPackingClone) repairGlobalInstall();
if (existsSync(join(root, 'node_modules', 'js-yaml'))) patchJsYaml(root);
if (isPackingClone || env['npm_lifecycle_event'] === 'prepack') {
  await buildAppIfStale();
  writeClientTypes();
}
