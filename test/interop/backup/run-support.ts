/** Runs `zooscope backup run` on real servers, and restores archives with the script in the manual. */

import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { expect } from 'vitest';
import { computeRecoveryOverview, type RecoveryOverview } from '#features/backup/core/recovery-windows.ts';
import { findManifest } from '#features/backup/node/archive-documents.ts';
import { MANUAL_CODE_BLOCKS } from '../../support/manual/pages.ts';
import { createTemporaryDirectory } from '../../support/process-guard.ts';
import type { ServerHandle } from '../../support/server-process.ts';
import { pollUntil, readLastZxid } from '../server-ensemble/support.ts';
import { runCliCommand, spawnCliCommand, type CliExitResult, type RunningCliProcess } from '../transfer/support.ts';

/** A temporary folder with an archive in `archive`. */
export class BackupWorkspace {
  readonly folder = createTemporaryDirectory();
  readonly archive: string;
  readonly #cli = { home: join(this.folder, 'home'), auth: null };

  constructor(archive?: string) {
    this.archive = archive ?? join(this.folder, 'archive');
  }

  /** Runs a subcommand of `zooscope backup`. */
  run(...args: readonly string[]): Promise<CliExitResult> {
    return runCliCommand(this.#cli, 'backup', ...args);
  }

  follow(source: string, ...options: readonly string[]): RunningCliProcess & Disposable {
    const running = spawnCliCommand(
      this.#cli,
      'backup',
      'run',
      source,
      '--to',
      this.archive,
      '--follow',
      '--json',
      ...options,
    );
    return { ...running, [Symbol.dispose]: () => void running.child.kill('SIGKILL') };
  }

  async readOverview(): Promise<RecoveryOverview> {
    const manifest = await findManifest(this.archive);
    return manifest === null ? { windows: [], gaps: [], provisionalFromZxid: null } : computeRecoveryOverview(manifest);
  }

  waitForZxid(zxid: bigint): Promise<void> {
    return pollUntil(
      `the archive ends at ${zxid}`,
      async () => (await this.readOverview()).windows.at(-1)?.last.zxid === zxid,
      60_000,
    );
  }

  async waitForServer(server: ServerHandle): Promise<void> {
    await this.waitForZxid(await readLastZxid(server));
  }

  async expectVerified(...options: readonly string[]): Promise<void> {
    const { code, out, err } = await this.run('verify', this.archive, '--json', ...options);
    expect(code, out + err).toBe(0);
    expect(out).toContain('"outcome":"verified"');
  }

  /** Returns the new data directory. */
  restoreByHand(): string {
    const blocks = MANUAL_CODE_BLOCKS.filter(({ page }) => page === 'docs/reference/backup-archive.md');
    const script = blocks.find(({ language }) => language === 'bash')?.text ?? 'false';
    execFileSync('bash', ['-c', script], { cwd: this.folder });
    return join(this.folder, 'restored');
  }
}

export const parseEvents = ({ out }: CliExitResult): Record<string, unknown>[] =>
  out
    .split('\n')
    .filter((line) => line !== '')
    .map((line) => JSON.parse(line) as Record<string, unknown>);
