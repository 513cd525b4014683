/** Saves backup settings with archive folders on the real disk. */

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { BackupSetupKind } from '#features/backup/contract.ts';
import { createManifest } from '#features/backup/core/manifest.ts';
import { formatManifest } from '#features/backup/node/archive-documents.ts';
import { checkArchiveFolder } from '#features/backup/node/archive-folder.ts';
import type { BackupPlatform } from '#features/backup/service/ports.ts';
import { createTemporaryDirectory, removeTemporaryDirectory } from '#test/support/process-guard.ts';
import { createProfileDraft, createServiceHarness } from '#test/unit/app/shared/service/service-harness.ts';

async function save(name: string, kind: BackupSetupKind) {
  const folder = createTemporaryDirectory();
  onTestFinished(() => removeTemporaryDirectory(folder));
  for (const each of ['data/version-2', 'empty', 'archive', 'damaged'])
    mkdirSync(join(folder, each), { recursive: true });
  const manifest = createManifest({ kind: 'export', label: 'zk1' }, [], 0);
  writeFileSync(join(folder, 'archive/manifest.json'), formatManifest(manifest));
  writeFileSync(join(folder, 'damaged/manifest.json'), '{');
  writeFileSync(join(folder, 'file'), '');

  const describe = async () => null;
  const backup = { normalizePath: String, suggestArchive: String, describe, checkArchiveFolder };
  const app = createServiceHarness({ backup: backup as unknown as BackupPlatform });
  const { id: profileId } = await app.call('profiles.save', createProfileDraft());
  const { suggested } = await app.call('backup.getSetup', { profileId });
  return app.call('backup.setSetup', { profileId, setup: { ...suggested, kind, archive: join(folder, name) } });
}

test.each([
  ['file', 'export', 'is a file'],
  ['file', 'external', 'is a file'],
  ['data/version-2', 'export', "among the server's own files"],
  ['data/version-2/new', 'export', "among the server's own files"],
  ['data', 'export', 'neither empty nor a backup archive'],
] as const)('%s is refused as the archive of an %s backup', async (name, kind, problem) => {
  await expect(save(name, kind)).rejects.toThrow(problem);
});

test.each([
  ['missing/new', 'export'],
  ['empty', 'export'],
  ['archive', 'export'],
  ['damaged', 'export'],
  ['data', 'external'],
] as const)('%s is accepted as the archive of an %s backup', async (name, kind) => {
  expect(await save(name, kind)).toBeNull();
});
