/** Gives each test a fake ensemble, a folder and a trash, and runs jobs between them. */

import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, sep } from 'node:path';
import { afterEach, beforeEach, vi } from 'vitest';
import type { JobOptions, JobSpec, TransferJobDeps } from '#core/transfer/api.ts';
import { Trash } from '#platform/files/trash.ts';
import { createFileExportInput } from '#platform/transfer/export-input.ts';
import { createFolderExportOutput, type FolderExportOutputOptions } from '#platform/transfer/folder-output.ts';
import {
  createExportFileSubtreeRef,
  createLiveEnsembleSubtreeRef,
  createSeededRandom,
  FakeTransferEnsemble,
  runTransferJob,
} from '../../core/transfer/engine-helpers.ts';

export let home: string;
export let folder: string;
export let ensemble: FakeTransferEnsemble;
export let trash: Trash;

export function setUpFolderTests(): void {
  beforeEach(() => {
    home = mkdtempSync(join(tmpdir(), 'zooscope-folders-'));
    folder = join(home, 'conf');
    trash = new Trash(home);
    ensemble = new FakeTransferEnsemble(createSeededRandom(1));
    // The developer's own git settings must not affect the results.
    for (const name of ['GIT_CONFIG_GLOBAL', 'GIT_CONFIG_SYSTEM', 'XDG_CONFIG_HOME'])
      vi.stubEnv(name, join(home, name));
  });
  afterEach(() => {
    vi.unstubAllEnvs();
    rmSync(home, { recursive: true, force: true });
  });
}

export const live = (path: string) => createLiveEnsembleSubtreeRef(ensemble.source(), path);
export const folderSide = () => createExportFileSubtreeRef(createFileExportInput(folder));

type RunArguments = [options?: Partial<JobOptions>, deps?: Partial<TransferJobDeps>];

export async function exportFolder(
  { only, ...options }: Partial<FolderExportOutputOptions> & { only?: string | undefined } = {},
  ...run: RunArguments
) {
  const to = createFolderExportOutput({ file: folder, overwrite: false, trash, ...options });
  const selection = only === undefined ? null : [{ path: only, below: true }];
  return (await runTransferJob({ kind: 'export', from: live('/src'), to, format: 'dir', only: selection }, ...run)).end;
}

export async function importFolder(
  path: string,
  options: Partial<Extract<JobSpec, { kind: 'write' }>> = {},
  ...run: RunArguments
) {
  const defaults = { policy: 'stop', removeExtra: false, only: null } as const;
  return (await runTransferJob({ kind: 'write', from: folderSide(), to: live(path), ...defaults, ...options }, ...run))
    .end;
}

export function putZnodes(znodes: Record<string, string | null>): void {
  for (const [path, data] of Object.entries(znodes)) ensemble.put(path, data);
}

export function writeFiles(files: Record<string, string>): void {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
}

/** Returns the content of each file, and null for each folder. */
export function readFiles(root = folder): Record<string, string | null> {
  const entries = readdirSync(root, { recursive: true, encoding: 'utf8' }).map((name) => [
    name.replaceAll(sep, '/'),
    statSync(join(root, name)).isFile() ? readFileSync(join(root, name), 'utf8') : null,
  ]);
  return Object.fromEntries(entries) as Record<string, string | null>;
}

export function readZnodes(root: string): Record<string, string> {
  const below = [...ensemble.nodes].filter(([path]) => `${path}/`.startsWith(`${root}/`));
  return Object.fromEntries(
    below.map(([path, { data }]) => [path.slice(root.length), Buffer.from(data ?? []).toString()]),
  );
}
