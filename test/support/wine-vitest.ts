/** Runs Vitest on this checkout with Node for Windows. The checkout is on drive Z:, and temporary files are on C:. */

import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { JsonTestResults } from 'vitest/node';
import type { WineEnvironment } from './wine.ts';

const ROOT = join(import.meta.dirname, '../..');
const BINDING = '@rolldown/binding-win32-x64-msvc';
const MODULES = 'C:\\modules';
const REPORT = 'C:\\vitest.json';

/** Installs the Windows build of Vite's bundler, which npm leaves out on Linux, in the version of the lock file. */
function installBinding(cwd: string): void {
  const lock = JSON.parse(readFileSync(join(ROOT, 'package-lock.json'), 'utf8')) as {
    packages: Record<string, { version: string; integrity: string }>;
  };
  // Vite has its own bundler if electron-vite needs another version.
  const { version, integrity } =
    lock.packages[`node_modules/vite/node_modules/${BINDING}`] ?? lock.packages[`node_modules/${BINDING}`]!;
  const run = (command: string, ...args: string[]): string => execFileSync(command, args, { cwd, encoding: 'utf8' });
  mkdirSync(cwd, { recursive: true });
  const archive = run('npm', 'pack', '--loglevel=error', '--prefer-offline', `${BINDING}@${version}`).trim();
  const digest = createHash('sha512').update(readFileSync(join(cwd, archive)));
  if (`sha512-${digest.digest('base64')}` !== integrity) throw new Error(`${archive} differs from package-lock.json.`);
  run('tar', '--extract', '--strip-components=1', '--file', archive);
  // Rust programs take random bytes from a library that Wine 8 lacks. This one forwards the call to an equivalent.
  writeFileSync(
    join(cwd, 'exports.def'),
    'LIBRARY bcryptprimitives.dll\nEXPORTS\nProcessPrng=advapi32.SystemFunction036\n',
  );
  run('ld', '-m', 'i386pep', '--shared', '-e', '0', 'exports.def', '-o', 'bcryptprimitives.dll');
}

/** @throws Error with Vitest's output if it wrote no report. */
export async function runVitestUnderWine(wine: WineEnvironment, args: readonly string[]) {
  installBinding(join(wine.hostPath(MODULES), BINDING));
  const root = `Z:${ROOT}`;
  const reporters = ['--reporter=dot', '--reporter=json', `--outputFile=${REPORT}`];
  const { code, stdout, stderr } = await wine.node(
    [`${root}/node_modules/vitest/vitest.mjs`, 'run', '--no-cache', '--maxWorkers=1', ...reporters, ...args],
    { cwd: root, env: { NODE_PATH: MODULES, NO_COLOR: '1' } },
  );
  const output = stderr + stdout;
  if (!existsSync(wine.hostPath(REPORT))) throw new Error(`Vitest exited with ${code}:\n${output}`);
  return { code, output, report: JSON.parse(readFileSync(wine.hostPath(REPORT), 'utf8')) as JsonTestResults };
}
