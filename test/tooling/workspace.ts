/** Creates small temporary repositories, and runs the check scripts on them. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { onTestFinished } from 'vitest';

export interface ScriptRunResult {
  readonly exitCode: number | null;
  readonly output: string;
}

const repository = join(import.meta.dirname, '..', '..');

/** Writes the files to a new temporary folder and returns its path. The folder is removed after the test. */
export function createTempWorkspace(files: Readonly<Record<string, string>>): string {
  const root = mkdtempSync(join(tmpdir(), 'zooscope-tooling-'));
  onTestFinished(() => rmSync(root, { recursive: true, force: true }));
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text);
  }
  return root;
}

/** Runs a check script on a folder, in the same way as `npm run check` runs it on the repository. */
export function runCheckScript(script: string, root: string, ...options: readonly string[]): ScriptRunResult {
  const run = spawnSync(process.execPath, [join(repository, 'scripts', script), '--root', root, ...options], {
    encoding: 'utf8',
  });
  return { exitCode: run.status, output: run.stdout + run.stderr };
}
