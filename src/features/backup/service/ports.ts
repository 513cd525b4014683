/** The interfaces through which the Backups view reaches archives and processes. */

import type { CommandResult } from '#app/shared/contract/contract.ts';
import type { RoutePrompter, RouteSettings } from '#app/shared/service/ports.ts';
import type { AuthCredentials } from '#app/connections/service/profiles/credentials.ts';
import type { TimelineQuery } from '#app/history/service/history-source.ts';
import type { StoredStates } from '#app/history/service/stored-states.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import type {
  ArchiveOverview,
  ArchiveRestorePlan,
  ArchiveRestoreRequest,
  BackupSetup,
  BackupTask,
  RestorePreviewRequest,
} from '../contract.ts';
import type { RecoveryPoint } from '../core/manifest.ts';
import type { BackupSourceAddress } from '../core/source-address.ts';
import type { UnattendedBackup } from '../core/unattended.ts';

/** What a worker needs to open the source of a set-up. */
export interface BackupSourceRequest {
  readonly setup: BackupSetup;
  readonly source: BackupSourceAddress;
  readonly route: Pick<RouteSettings, 'name' | 'access' | 'secrets' | 'localEnsembleDirectory'>;
  readonly credentials: readonly AuthCredentials[];
  readonly juteMaxBuffer: number;
  readonly dataDirectory: string;
}

export interface BackupRunRequest extends BackupSourceRequest {
  readonly follow: boolean;
  readonly requireArchive: boolean;
}

/** The work that runs in a child process, so that it cannot stall the app's sessions. */
export interface BackupWorkerCalls {
  run: { request: BackupRunRequest; result: null };
  sample: { request: BackupSourceRequest & { readonly zxids: readonly bigint[] }; result: RecoveryPoint[] };
  verify: { request: { archive: string; identityFile: string }; result: null };
  plan: { request: RestorePreviewRequest; result: ArchiveRestorePlan };
  restore: { request: ArchiveRestoreRequest; result: CommandResult<'backup.restore'> };
}

export type BackupTaskUpdate = Partial<Pick<BackupTask, 'progress' | 'copiedBytes' | 'warning'>>;

export interface BackupWorkerOptions {
  readonly signal: CancelSignal;
  readonly onUpdate: (update: BackupTaskUpdate) => void;
  readonly ask?: RoutePrompter;
}

export interface BackupPlatform {
  /** The app's data directory. */
  readonly dataDirectory: string;
  /** Returns the command that starts `zooscope` without the app, and the app's PATH. */
  getLauncher(): UnattendedBackup & { readonly searchPath: string };
  /** Adds the working directory, and the guard against an unmounted volume. */
  adaptToHost(backup: UnattendedBackup): UnattendedBackup;
  suggestArchive(connectionName: string): string;
  getLocalDataDir(ensembleDirectory: string): string;
  /** @throws UsageError BadFileName if the path is not absolute. */
  normalizePath(path: string): string;
  /**
   * @param isWritten False if the archive belongs to another process, which may not have completed it yet.
   * @throws UsageError if the path cannot be the folder of an archive.
   */
  checkArchiveFolder(archive: string, isWritten: boolean): Promise<void>;
  /** @throws UsageError if the text is neither an age public key nor a file of them. */
  checkRecipient(recipient: string): Promise<void>;
  /** Writes a private key to a new file outside the archive, and returns its public key. */
  generateKey(identityFile: string, archive: string): Promise<string>;
  describe(archive: string): Promise<ArchiveOverview | null>;
  /** Whether the archive consists of exports or AdminServer snapshots, and therefore has no logs. */
  hasOnlyStates(archive: string): Promise<boolean>;
  /** Lists those of these states that cover a znode. */
  listStates(archive: string, query: TimelineQuery): Promise<StoredStates>;
  unlock(archive: string, identityFile: string): Promise<void>;
  /** Runs a call in a process that ends with the app. The promise settles only after that process has exited. */
  runWorker<Name extends keyof BackupWorkerCalls>(
    name: Name,
    request: BackupWorkerCalls[Name]['request'],
    options: BackupWorkerOptions,
  ): Promise<BackupWorkerCalls[Name]['result']>;
}
