/** Installs Python products from PyPI into cached virtual environments. */

import { execFile } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';

const CACHE = join(process.env['XDG_CACHE_HOME'] ?? join(homedir(), '.cache'), 'zooscope-tools');
/** The system's Python is used because some products run as unprivileged users, who must be able to run it. */
const PYTHON = '/usr/bin/python3';

/**
 * Installs packages into a cached virtual environment, and returns its folder. Only the first call with these arguments
 * needs the network.
 */
export async function installPythonPackages(name: string, pipArguments: readonly string[]): Promise<string> {
  const folder = join(CACHE, `venv-${name}`);
  const marker = join(folder, 'installed.txt');
  const wanted = pipArguments.join(' ');
  if (existsSync(marker) && readFileSync(marker, 'utf8') === wanted) return folder;
  await promisify(execFile)(PYTHON, ['-m', 'venv', '--clear', folder]).catch((cause: unknown) => {
    throw new Error(`Could not create ${folder}. On Debian, run: apt install python3-venv`, { cause });
  });
  await promisify(execFile)(join(folder, 'bin', 'pip'), ['install', '--quiet', ...pipArguments]);
  writeFileSync(marker, wanted);
  return folder;
}
