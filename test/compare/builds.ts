/** Builds the command line of a commit, once, in a cache outside the repository. */

import { execFileSync, spawnSync } from 'node:child_process';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
} from 'node:fs';
import { join } from 'node:path';
import { TOOLS_DIRECTORY } from '../support/maven.ts';

export const REPOSITORY_ROOT = join(import.meta.dirname, '../..');

const CACHE = join(TOOLS_DIRECTORY, 'builds');
const CLI_FILE = 'out/main/cli.js';
const KEPT_AFTER_BUILD = ['out', 'package.json', 'resources'];

export const WORKING_TREE_CLI = join(REPOSITORY_ROOT, CLI_FILE);

const runGit = (...args: string[]) => spawnSync('git', args, { cwd: REPOSITORY_ROOT, encoding: 'utf8' });

/** Returns the full hash. Throws if the repository does not have the commit. */
export function resolveCommit(name: string): string {
  const { status, stdout } = runGit('rev-parse', '--verify', '--quiet', '--end-of-options', `${name}^{commit}`);
  if (status !== 0)
    throw new Error(`This repository has no commit "${name}". In a shallow clone, run "git fetch --unshallow".`);
  return stdout.trim();
}

function readLockedPackages(checkout: string): string {
  const { packages } = JSON.parse(readFileSync(join(checkout, 'package-lock.json'), 'utf8')) as { packages: object };
  // The entry without a name is the project itself, whose version always differs.
  return JSON.stringify({ ...packages, '': undefined });
}

function build(commit: string, folder: string): void {
  const run = (command: string, ...args: string[]) => execFileSync(command, args, { cwd: folder, stdio: 'pipe' });

  run('git', '-C', REPOSITORY_ROOT, 'archive', `--output=${join(folder, 'sources.tar')}`, commit);
  run('tar', '-xf', 'sources.tar');

  if (readLockedPackages(folder) === readLockedPackages(REPOSITORY_ROOT))
    symlinkSync(join(REPOSITORY_ROOT, 'node_modules'), join(folder, 'node_modules'));
  else run('npm', 'ci', '--ignore-scripts');

  run(process.execPath, 'node_modules/electron-vite/bin/electron-vite.js', 'build', '--logLevel', 'warn');

  for (const name of readdirSync(folder))
    if (!KEPT_AFTER_BUILD.includes(name)) rmSync(join(folder, name), { recursive: true });
}

/** Returns the script that runs the commit's `zooscope` command. */
export function buildCommit(commit: string): string {
  const cli = join(CACHE, commit, CLI_FILE);
  if (existsSync(cli)) return cli;

  console.log(`Building ${commit.slice(0, 8)} in ${CACHE}`);
  mkdirSync(CACHE, { recursive: true });
  const folder = mkdtempSync(join(CACHE, 'building-'));
  try {
    build(commit, folder);
    // Another comparison may have built the same commit in the meantime.
    if (!existsSync(cli)) renameSync(folder, join(CACHE, commit));
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
  return cli;
}
