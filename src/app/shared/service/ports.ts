/**
 * Declares the platform interfaces ("ports" in hexagonal architecture) that each host, such as Electron or the web
 * server, implements for the services. Services access files, keychains, processes, DNS, clocks, randomness and sockets
 * only through these interfaces.
 */

import type { MessageText } from '#core/base/keyed-message.ts';
import type { ClientOptions, ZooKeeper } from '#core/client/api.ts';
import type { ConnectionProfile } from '../../connections/contract/connections.ts';
import type { HistoryOperation } from '../../history/contract/history.ts';
import type { ArchivedChanges } from '../../history/contract/stored-changes.ts';
import type { ManualHit } from '../contract/window.ts';
import type { RequestScheduler } from '#core/client/request-scheduler.ts';
import type { FourLetterOptions } from '#core/client/four-letter.ts';
import type { ServerAddress, Transport } from '#core/client/transport.ts';
import type { Clock } from '#core/base/clock.ts';
import type { Event } from '#core/base/emitter.ts';
import type { Logger } from '#core/base/logger.ts';
import type { HashFunctionProvider } from '#core/base/message-digests.ts';
import type { Random } from '#core/base/random.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import type { AccessSettings, ConnectionPasswordName } from '../../connections/contract/access.ts';
import type { SecretStorageState, SecretStorageRequest } from '../../secrets/contract/secrets.ts';
import type { ExportFormat } from '#core/transfer/api.ts';
import type { RemovalOptions } from '#core/transfer/options.ts';
import type {
  AppendOnlyLog,
  ExportCompression,
  ExportInput,
  ExportOutput,
  TransferPlatformUtils,
} from '#core/transfer/ports.ts';
import type { FilterRunner } from './filter-ports.ts';
import type { NativeWindowFunctions } from './window-ports.ts';
import type { ConnectionPlatformAdapters, RoutePrompter, RoutePromptRequest } from './access-ports.ts';

export type { SecretStorageState, SecretStorageRequest };

/** The result of loading a document from its store. */
export type DocumentLoadResult =
  | { readonly kind: 'none' }
  | { readonly kind: 'document'; readonly value: unknown }
  /** The file exists but is not valid JSON. */
  /** With `isUnread`, reading the file failed, so its content may be intact. */
  | { readonly kind: 'damaged'; readonly reason: MessageText; readonly isUnread?: true };

/** Stores one JSON document. Values must be plain JSON, without bigints or byte arrays. */
export interface DocumentStore {
  /** The path of the store's file, for error messages. */
  readonly name?: string;
  load(): Promise<DocumentLoadResult>;
  /** Replaces the document atomically, so a crash leaves either the old or the new version. */
  save(value: unknown): Promise<void>;
  /**
   * Renames the stored file to end in `.bad`, so that the next save does not overwrite it.
   *
   * @returns The new location, for display to the user.
   */
  setAside(): Promise<string>;
}

/** Stores secrets by key, separately from the settings. */
export interface SecretStore {
  /**
   * Returns a secret. Returns null if the secret is missing or cannot be decrypted, or if the user does not enter the
   * passphrase.
   */
  get(key: string, mayPrompt?: boolean): Promise<string | null>;
  /** @throws UsageError SecretsLocked, KeychainFailed or StoreFailed. The secret is then not stored. */
  set(key: string, secret: string): Promise<void>;
  /** Deletes a secret. A missing key is ignored. */
  remove(key: string): Promise<void>;
  /** Controls where secrets are stored. Omitted if they are only held in memory. */
  readonly storage?: SecretStorageControl;
}

/** Lets the user unlock the saved secrets and choose where they are stored. */
export interface SecretStorageControl {
  state(): Promise<SecretStorageState>;
  /**
   * Fires when the storage state changes, and when a passphrase is needed. The user is prompted for the passphrase only
   * if this event has a listener.
   */
  readonly changed: Event<SecretStorageState>;
  /**
   * Unlocks the secrets until the app exits. A null passphrase means that the user declined to enter one.
   *
   * @throws UsageError WrongPassphrase.
   */
  unlock(passphrase: string | null): Promise<SecretStorageState>;
  /**
   * Moves the secrets to another kind of storage. Either all secrets are moved, or none of them.
   *
   * @throws UsageError WrongPassphrase, SecretsLocked, KeychainFailed or StoreFailed.
   */
  changeStorage(request: SecretStorageRequest): Promise<SecretStorageState>;
}

export type DnsLookupResult =
  | { readonly ok: true; readonly addresses: readonly string[] }
  /** The lookup failed. `code` is the system's error code, such as ENOTFOUND. */
  | { readonly ok: false; readonly code: string; readonly reason: MessageText };

/** Resolves host names to addresses through the operating system. A lookup never rejects. */
export interface DnsResolver {
  lookup(host: string): Promise<DnsLookupResult>;
}

export interface Sha1Hasher {
  /** Returns the 20-byte SHA-1 digest. */
  sha1(bytes: Uint8Array): Uint8Array | Promise<Uint8Array>;
}

export interface SharedAppendLog extends AppendOnlyLog {
  /** Whether another process has written since this one read the log. A log with one writer omits it. */
  isOutdated?(): Promise<boolean>;
  /** Returns the complete lines in the last `bytes` of the log, or null if the log is no longer than that. */
  readTail?(bytes: number): Promise<readonly string[] | null>;
}

/** A folder of append-only logs. Log names consist of letters, digits, dots and dashes. */
export interface LogFolder {
  /** Returns the log with this name. Its file is created when the first line is appended. */
  log(name: string): SharedAppendLog;
  /** @throws UsageError FileFailed if the folder cannot be read. */
  names(): Promise<readonly string[]>;
  /**
   * Atomically replaces a closed log that has one writer. The lines are streamed, and may be read from that log.
   *
   * @throws UsageError FileFailed, or the error of `lines`. The log is then unchanged.
   */
  rewrite(name: string, lines: AsyncIterable<string>): Promise<void>;
  /** Permanently deletes a log. A missing log is ignored. @throws UsageError FileFailed. */
  remove(name: string): Promise<void>;
}

export interface HistoryLock {
  /** It never rejects. */
  release(): Promise<void>;
}

/** The locks of the history's entries, by undo ID. A lock ends with its process. */
export interface HistoryLocks {
  /** Returns null if any process holds the lock, including this one. */
  acquire(undoId: string): Promise<HistoryLock | null>;
  listHeld(): Promise<readonly string[]>;
}

export interface TextCompressor {
  /** Returns one line, with a checksum. */
  compress(text: string): Promise<string>;
  /** Returns null if the line is damaged. */
  decompress(line: string): Promise<string | null>;
}

/** One store of the undo journal. */
export interface HistoryFolder extends LogFolder {
  /** Omitted if no other process can reach the folder. */
  readonly locks?: HistoryLocks;
  /** Without it, the entries are stored as plain lines. */
  readonly compressor?: TextCompressor;
  /** The origin of the operations in it that name none. */
  readonly origin?: HistoryOperation['origin'];
}

/** Reads and writes the export files on this machine. All file names are absolute paths. */
export interface ExportFileSystem {
  /** The default folder for exports. */
  readonly folder: string;
  input(file: string): ExportInput;
  /** Returns a writer for an export file. An existing file is replaced only if `overwrite` is true. */
  output(
    options: Partial<RemovalOptions> & {
      readonly file: string;
      readonly compression: ExportCompression;
      readonly overwrite: boolean;
      readonly format?: ExportFormat | undefined;
    },
  ): ExportOutput;
  /** Lists the exports in the default folder, which need not exist. @throws UsageError FileFailed. */
  list(): Promise<readonly { readonly file: string; readonly bytes: number; readonly atMs: number }[]>;
  /** Returns the size of a file. @throws UsageError FileFailed if the file does not exist. */
  bytes(file: string): Promise<number>;
  exists(file: string): Promise<boolean>;
  /** Returns null unless there is a regular file or a folder. */
  describe(file: string): Promise<{ readonly bytes: number; readonly modifiedMs: number } | null>;
  /** Whether this platform treats the name as an absolute path. */
  isAbsolute(file: string): boolean;
  /** Replaces `~` or a leading `~/` with the home directory. Other paths are returned unchanged. */
  expandHome(file: string): string;
  /**
   * Shows the system's file dialog. `supported` is false if there is none, and `file` is null if the user cancels.
   * `replace` is true if the selected file exists and the user agreed to replace it.
   */
  choose(
    mode: 'open' | 'folder' | 'save',
    suggested: string | null,
  ): Promise<{ readonly supported: boolean; readonly file: string | null; readonly replace?: boolean }>;
}

/** The storage for jobs, export files and the undo journal. */
export interface TransferStorageAdapters {
  readonly tools: TransferPlatformUtils;
  readonly files: ExportFileSystem;
  readonly jobs: LogFolder;
  readonly history: HistoryFolder;
  /** The list of the exports and the added files, to which the commands append too. */
  readonly knownFiles: SharedAppendLog;
  /** The commands' stores of the undo journal. */
  readonly listOtherHistories?: () => Promise<readonly HistoryFolder[]>;
  readonly archivedChanges?: ArchivedChanges;
}

export interface AppRuntimeInfo {
  readonly version: string;
  readonly host: 'electron' | 'web';
  /** The value of `process.platform`. */
  readonly platform: string;
  /**
   * Whether local servers can keep running after the app exits. This is possible only if the app's executable still
   * exists after the exit.
   */
  readonly serversMayStay: boolean;
  readonly hasViewers?: boolean;
  /** Set in the backend that serves viewers. */
  readonly isViewer?: boolean;
}

export type { NativeWindowFunctions };

export interface MonitoringCommandOptions extends Pick<FourLetterOptions, 'onPart' | 'responseTimeoutMs'> {
  readonly timeoutMs: number;
  readonly signal?: CancelSignal | undefined;
  /** The transport with which to reach the server. Defaults to plain TCP. */
  readonly transport?: Transport | undefined;
}

/** Sends a four-letter or AdminServer command to one server, without a session, and returns the reply. */
export type MonitoringCommandSender = (
  server: ServerAddress,
  command: string,
  options: MonitoringCommandOptions,
) => Promise<string>;

export type ConnectionAccessSecrets = Readonly<Partial<Record<ConnectionPasswordName, string>>>;

export type { RoutePrompter, RoutePromptAnswer, RoutePromptRequest } from './access-ports.ts';

/** The settings and secrets that are needed to open the route to a connection's servers. */
export interface RouteSettings {
  /** The connection's name, which is shown in prompts. */
  readonly name: string;
  readonly access: AccessSettings;
  readonly secrets: ConnectionAccessSecrets;
  /** Accepts a certificate from the CA file for any host. It is no access setting, so that it is never saved or shared. */
  readonly skipsHostCheck?: boolean | undefined;
  /** Set for a local ensemble. The route then reaches only the servers that run on the data in this directory. */
  readonly localEnsembleDirectory?: string | undefined;
  /** Shows a prompt to the user. It is omitted if the program runs without user interaction. */
  readonly ask?: RoutePrompter | undefined;
  /** Prints what a login waits for, if the notice needs no user or there is none. */
  readonly logNotice?: ((notice: RoutePromptRequest) => void) | undefined;
  /** Saves a password. It is called after a successful login, if the user chose to save the password. */
  readonly keepSecret?: (name: ConnectionPasswordName, secret: string) => void;
}

/**
 * The route to the servers of one connection. All traffic to them uses its transport, so sessions, four-letter commands
 * and tests share one tunnel.
 */
export interface ConnectionRoute {
  readonly transport: Transport;
  /** Releases the route's tunnels and ends its open connections. Safe to call twice. */
  close(): void;
}

export interface PlatformAdapters extends ConnectionPlatformAdapters {
  readonly app: AppRuntimeInfo;
  readonly openStore: (name: string) => DocumentStore;
  readonly secrets: SecretStore;
  /** The plain TCP transport, for local servers and for connections without access settings. */
  readonly transport: Transport;
  /**
   * Creates the route to a connection's servers, for example with TLS or through an SSH tunnel. Key files and tunnels
   * are opened on first use. If this function is omitted, plain TCP is used.
   */
  readonly openRoute?: (settings: RouteSettings) => ConnectionRoute;
  readonly resolver: DnsResolver;
  readonly hash: Sha1Hasher;
  readonly digests: HashFunctionProvider;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly transfer: TransferStorageAdapters;
  readonly runFilter?: FilterRunner;
  readonly manual?: Manual;
  readonly window?: NativeWindowFunctions;
  /** Opens a ZooKeeper session. Tests set this field to a fake. If it is omitted, `connectZooKeeper` is used. */
  readonly openClient?: (options: ClientOptions) => ZooKeeper;
  /** Sends a four-letter command. Tests set this field to a fake. If it is omitted, the real implementation is used. */
  readonly askServer?: MonitoringCommandSender;
  /**
   * Sends an AdminServer command. Tests set this field to a fake. If it is omitted, the real implementation is used.
   */
  readonly askAdmin?: MonitoringCommandSender;
  /** By default, each open connection has a new scheduler. */
  readonly getScheduler?: (profileId: string) => RequestScheduler;
  /** Limits the number of paths that a connection's subscriptions watch, and their total length. */
  readonly watchLimits?: { readonly paths: number; readonly bytes: number };
  /** The connections that the host's configuration defines for this run. `secrets` has their passwords. */
  readonly configuredProfiles?: readonly ConnectionProfile[];
}

/** The manual that is installed with the app. */
export interface Manual {
  readPage(page: string): Promise<string>;
  search(query: string): Promise<ManualHit[]>;
}
