import { homedir, userInfo } from 'node:os';
import { isAbsolute, join, resolve } from 'node:path';
import type { BackendFeatureFactory, FeatureHostContext } from '#app/backend/node/features.ts';
import { UsageError } from '#core/model/errors.ts';
import { localHomeDirectoryAccess } from '#platform/files/home-folder.ts';
import { getLocalServerPaths } from '../../local-ensemble/node/layout.ts';
import { backupSetupErrors } from '../contract/setup-errors.ts';
import { describeArchive } from '../core/archive-overview.ts';
import type { BackupPlatform } from '../service/ports.ts';
import { createBackupFeature } from '../service/register.ts';
import { readArchiveState } from './archive-documents.ts';
import { checkArchiveFolder } from './archive-folder.ts';
import { createArchiveEncryption } from './encryption.ts';
import { generateKeyFile } from './generate-key.ts';
import { setArchiveIdentityFile } from './register-archive-format.ts';
import { isRunActive } from './run-liveness.ts';
import { adaptToHost } from './unattended-host.ts';
import { createWorkerRunner } from './worker-process.ts';

export const createBackupPlatform = ({
  files,
  dataDirectory,
  serverEnv = {},
}: Pick<FeatureHostContext, 'files' | 'dataDirectory' | 'serverEnv'>): BackupPlatform => ({
  dataDirectory,
  getLauncher: () => ({
    // The executable of an AppImage exists only while the app runs.
    command: process.env['APPIMAGE'] ? ['zooscope'] : [process.execPath, files.cliEntry],
    user: userInfo().username,
    env: { ...serverEnv, ZOOSCOPE_HOME: dataDirectory },
    searchPath: process.env['PATH'] ?? '',
  }),
  adaptToHost,
  // An open archive is named after its folder, and the suffix distinguishes its tabs from those of the connection.
  suggestArchive: (name) =>
    join(homedir(), 'zooscope-backups', `${name.replace(/[^\p{L}\p{N}]+/gu, '-').slice(0, 60)}-archive`),
  getLocalDataDir: (directory) => getLocalServerPaths(directory, 1).dataDir,
  normalizePath(path) {
    const expanded = localHomeDirectoryAccess.expand(path);
    if (!isAbsolute(expanded)) throw new UsageError('BadFileName', backupSetupErrors.notAbsolute({ path }));
    return resolve(expanded);
  },
  checkArchiveFolder,
  checkRecipient: async (recipient) => void (await createArchiveEncryption([recipient], false)),
  generateKey: generateKeyFile,
  async describe(archive) {
    const state = await readArchiveState(archive);
    if (state === null) return null;
    const nowMs = Date.now();
    return describeArchive(state, isRunActive(state.status, nowMs), nowMs);
  },
  hasOnlyStates: async (archive) => (await import('./archived-states.ts')).hasOnlyStates(archive),
  listStates: async (archive, query) => (await import('./archived-states.ts')).listArchivedStates(archive, query),
  async unlock(archive, identityFile) {
    await (await import('./archive-file-set.ts')).checkIdentityFile(archive, identityFile);
    setArchiveIdentityFile(archive, identityFile);
  },
  runWorker: createWorkerRunner(files.cliEntry, serverEnv),
});

export const createBackend: BackendFeatureFactory = (context) => createBackupFeature(createBackupPlatform(context));
