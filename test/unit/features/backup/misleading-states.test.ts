/** Tests that a backup reports the states in which it could be mistaken for a complete one. */

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { generateIdentity, generateX25519Identity, identityToRecipient } from 'age-encryption';
import { beforeEach, expect, test } from 'vitest';
import { parseEnsembleConnectionArguments } from '#app/connections/cli/one-ensemble-options.ts';
import { requireDataDirForOption } from '#app/shared/cli/server-files/data-dir-arguments.ts';
import type { CliRunContext } from '#app/shared/cli/run-context.ts';
import { createSeededRandom } from '#core/base/random.ts';
import { formatArchive } from '#features/backup/cli/format-archive.ts';
import { printUnattendedCommand } from '#features/backup/cli/print-unattended.ts';
import { runListCommand } from '#features/backup/cli/run-list.ts';
import { parseSourceArguments } from '#features/backup/cli/source-options.ts';
import { describeArchive } from '#features/backup/core/archive-overview.ts';
import { computeRecoveryOverview } from '#features/backup/core/recovery-windows.ts';
import { ArchiveHistory } from '#features/backup/core/restore/archive-history.ts';
import { getCurrentUntilMs } from '#features/backup/core/run-status.ts';
import type { FileSource } from '#features/backup/core/source.ts';
import { findManifestProblems } from '#features/backup/core/verify/check-manifest.ts';
import { readArchiveState } from '#features/backup/node/archive-documents.ts';
import { createLocalSource } from '#features/backup/node/local-source.ts';
import { runBackup, type BackupRun } from '#features/backup/node/run-backup.ts';
import { isRunActive } from '#features/backup/node/run-liveness.ts';
import { MemoryArchive } from '#test/support/backup/memory-archive.ts';
import { SimulatedServer } from '#test/support/backup/simulated-server.ts';
import { createTemporaryDirectory } from '#test/support/process-guard.ts';
import { createErrorReporter } from '#app/shared/cli/report-error.ts';

const { signal } = new AbortController();
let folder: string;
let server: SimulatedServer;

beforeEach(() => {
  folder = createTemporaryDirectory();
  server = new SimulatedServer(createSeededRandom(1));
});

/** Returns the number of warnings. */
async function backUp(changes: Partial<BackupRun> = {}): Promise<number> {
  let warnings = 0;
  await runBackup({
    ...{ archive: folder, source: server.source, follow: false, keepMs: null, snapshotIntervalMs: 1, encryptTo: [] },
    ...{ hook: null, cliEntry: '', signal, onEvent: ({ event }) => void (warnings += Number(event === 'warning')) },
    ...changes,
  });
  return warnings;
}

test('a source without logs fails and is shown as failed, until its first log appears', async () => {
  const noLogs = { key: 'backupRun.noLogs' };
  await expect(backUp()).rejects.toThrow('no transaction log');
  const state = (await readArchiveState(folder))!;
  expect(state.status).toMatchObject({ state: 'failed', lastSuccessMs: null, error: { messageKeyed: noLogs } });
  expect(findManifestProblems(state.manifest)).toMatchObject([noLogs]);
  expect(formatArchive(state, computeRecoveryOverview(state.manifest), 0)).toContain('WARNING');
  expect(describeArchive({ ...state, status: null }, false, 0)).toMatchObject({ syncedMs: null, lastError: noLogs });
  expect(describeArchive(state, false, 0).isContinuous).toBe(false);
  expect(describeArchive({ ...state, status: { ...state.status!, follow: true } }, false, 0).isContinuous).toBe(true);

  server.write(2);
  await backUp();
  const { manifest, status } = (await readArchiveState(folder))!;
  expect([status?.error, findManifestProblems(manifest)]).toEqual([null, []]);

  const running = { ...status!, state: 'running' as const, follow: true, lastSuccessMs: 1_000 };
  expect([running.pid, 2 ** 30].map((pid) => isRunActive({ ...running, pid }, running.heartbeatMs))).toEqual([
    true,
    false,
  ]);
  expect([1_112, 60_000].map((nowMs) => getCurrentUntilMs(running, true, nowMs))).toEqual([1_112, 11_000]);
  expect(getCurrentUntilMs(running, false, 1_112)).toBe(1_000);
});

test('a time well after the newest transaction has a caveat, because the source may have been down', async () => {
  const archive = new MemoryArchive();
  server.write(2);
  await archive.run(server.source);
  const { zxid, timeMs } = archive.overview.windows[0]!.last;
  const history = new ArchiveHistory(archive.manifest, timeMs + 60_000, String);
  const warns = (atMs: number) => history.listCaveats(zxid, atMs).some(({ text }) => text.includes('was down'));
  expect([warns(timeMs + 1_000), warns(timeMs + 60_000)]).toEqual([false, true]);
});

test('each run warns while the archive has files with other keys', async () => {
  const [first, second] = await Promise.all(
    [1, 2].map(async () => identityToRecipient(await generateX25519Identity())),
  );
  const warnings: number[] = [];
  for (const key of [first!, first!, second!, second!]) {
    server.write(1);
    warnings.push(await backUp({ encryptTo: [key] }));
  }
  expect(warnings).toEqual([0, 0, 1, 1]);
});

test('a run refuses to mix post-quantum and classic keys, and accepts several of one kind', async () => {
  const classic = await identityToRecipient(await generateX25519Identity());
  const postQuantum = await identityToRecipient(await generateIdentity());
  server.write(1);
  await expect(backUp({ encryptTo: [classic, postQuantum] })).rejects.toMatchObject({ code: 'BadOptions' });
  expect(await readArchiveState(folder)).toBeNull();

  for (const key of [classic, postQuantum]) {
    server.write(1);
    await backUp({ encryptTo: [key, key] });
  }
});

test('a server with epoch files is standalone only if both its zoo.cfg and a missing myid show that', async () => {
  const config = join(folder, 'zoo.cfg');
  mkdirSync(join(folder, 'version-2'));
  async function isStandalone(path: string, settings = '') {
    writeFileSync(config, `dataDir=${folder.replaceAll('\\', '/')}\n${settings}`);
    return (await createLocalSource(path, null).list(signal)).isStandalone;
  }
  expect([await isStandalone(config), await isStandalone(folder)]).toEqual([true, false]);
  for (const line of ['server.1=a:1:2', 'dynamicConfigFile=a']) expect(await isStandalone(config, line)).toBe(false);
  writeFileSync(join(folder, 'myid'), '1');
  expect(await isStandalone(config)).toBe(false);

  const list: FileSource['list'] = async () => ({ ...(await server.source.list(signal)), isStandalone: true });
  const archive = new MemoryArchive();
  server.write(2);
  await archive.run({ ...server.source, list });
  expect(archive.overview.provisionalFromZxid).toBeNull();
});

test('a missing path is reported by its role, also when a command is only printed', async () => {
  const missing = join(folder, 'missing');
  await expect(createLocalSource(missing, null).list(signal)).rejects.toThrow(/does not exist.*dataDir/);
  await expect(createLocalSource(folder, missing).list(signal)).rejects.toThrow(/log directory.*dataLogDir/);
  const printed: string[] = [];
  const print = (text: string): void => void printed.push(text);
  const output = { stdout: print, stderr: print };
  const context = {
    deps: { ...output, reportError: createErrorReporter(output, true) },
    env: {},
    files: { cliEntry: 'zooscope' },
  };
  const request = { format: 'cron', options: [], json: false } as const;
  printUnattendedCommand(request, parseSourceArguments(missing, {}, {}), context as unknown as CliRunContext);
  expect(printed).toEqual([
    expect.stringContaining('cannot notice a missing volume'),
    expect.stringContaining('does not exist on this machine'),
  ]);
  await runListCommand({ verb: 'list', archive: missing, json: true }, context as unknown as CliRunContext);
  expect(JSON.parse(printed.at(-1)!)).toMatchObject({ error: { code: 'BadDataDirectory' } });
});

test('with --at, an existing name is a path, or the error says how to write it', () => {
  const { connect } = parseEnsembleConnectionArguments('docs', { at: { zxid: 1n } }, {});
  expect(connect).toBe(join(process.cwd(), 'docs'));
  expect(() => requireDataDirForOption('--at', 1, 'docs:2181')).toThrow('write ./docs');
});
