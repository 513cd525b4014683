/** Runs the simulator script as a child process, in the same way as a developer does. */

import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { SourcePatch } from './planted.ts';

export interface SimulatorResult {
  readonly code: number;
  readonly output: string;
}

/**
 * Runs the simulator with the given source patches, and returns its exit code and output.
 *
 * @param env Variables such as SIM_SEED, which override the inherited environment. An undefined value removes the
 *   variable.
 */
export async function runSimulator(
  args: readonly string[],
  changes: readonly SourcePatch[] = [],
  env: Readonly<Record<string, string | undefined>> = {},
): Promise<SimulatorResult> {
  const folder = mkdtempSync(join(tmpdir(), 'zooscope-sim-'));
  try {
    const file = join(folder, 'changes.json');
    writeFileSync(file, JSON.stringify(changes));
    const script = join(import.meta.dirname, '..', '..', '..', 'scripts', 'sim.mjs');
    const child = spawn(process.execPath, [script, '--out', folder, '--changes', file, ...args], {
      env: { ...process.env, ...env },
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    let output = '';
    child.stdout.on('data', (bytes: Buffer) => {
      output += bytes.toString();
    });
    child.stderr.on('data', (bytes: Buffer) => {
      output += bytes.toString();
    });
    const code = await new Promise<number>((resolve) => {
      child.on('close', (status) => resolve(status ?? 1));
    });
    return { code, output };
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
