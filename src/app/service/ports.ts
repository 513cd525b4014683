/**
 * What the services need of the outside world. Hosts implement it: files, keychains, processes, names, clocks,
 * chance and sockets come in through here and nowhere else.
 */

import type { ClientOptions, ZooKeeper } from '../../core/client/api.ts';
import type { ServerAddress, Transport } from '../../core/client/transport.ts';
import type { Clock } from '../../core/base/clock.ts';
import type { Event } from '../../core/base/emitter.ts';
import type { Logger } from '../../core/base/logger.ts';
import type { MessageDigests } from '../../core/base/message-digests.ts';
import type { Random } from '../../core/base/random.ts';
import type { CancelSignal } from '../../core/base/signal.ts';
import type { Access, AccessSecretName } from '../contract/access.ts';
import type { Question } from '../contract/questions.ts';
import type { SecretsState, SecretsWish } from '../contract/secrets.ts';
import type {
  AppendLog,
  ExportCompression,
  ExportInput,
  ExportOutput,
  TransferTools,
} from '../../core/transfer/ports.ts';
import type { HostWindow } from './window-ports.ts';
import type { AccessPorts } from './access-ports.ts';

export type { SecretsState, SecretsWish };

/** What a store holds when it is asked. */
export type Stored =
  | { readonly kind: 'none' }
  | { readonly kind: 'document'; readonly value: unknown }
  /** There is something, and it is no JSON document. */
  | { readonly kind: 'damaged'; readonly reason: string };

/** One JSON document. Nothing but plain JSON values goes in (no bigint, no bytes). */
export interface Store {
  /** Names the store in error messages: the path of its file. */
  readonly name?: string;
  load(): Promise<Stored>;
  /** Replaces the document as a whole: after a crash there is the old one or the new one, never a mixture. */
  save(value: unknown): Promise<void>;
  /**
   * Moves what is stored out of the way, under a name ending in `.bad`, so that the next save does not destroy it.
   *
   * @returns where it was put, as a person would look for it
   */
  setAside(): Promise<string>;
}

/** Secrets by key, apart from the settings. */
export interface SecretStore {
  /** @returns null when there is none, it can no longer be decrypted, or nobody gives the passphrase */
  get(key: string): Promise<string | null>;
  /** @throws UsageError SecretsLocked, KeychainFailed, StoreFailed: it is not kept then */
  set(key: string, secret: string): Promise<void>;
  /** Forgets it; one that is not there is ignored. */
  remove(key: string): Promise<void>;
  /** Left out: they stay in memory, and there is nothing to decide. */
  readonly keeping?: SecretKeeping;
}

/** Where secrets are kept, and what a person has to say to that. */
export interface SecretKeeping {
  state(): Promise<SecretsState>;
  /** Tells of questions, too: as long as nobody listens, nobody is asked for a passphrase. */
  readonly changed: Event<SecretsState>;
  /** Opens them for this run; null: not now. @throws UsageError WrongPassphrase */
  unlock(passphrase: string | null): Promise<SecretsState>;
  /** Moves them all. @throws UsageError WrongPassphrase, SecretsLocked, KeychainFailed, StoreFailed: all is as before then */
  keep(wish: SecretsWish): Promise<SecretsState>;
}

export type Lookup =
  | { readonly ok: true; readonly addresses: readonly string[] }
  /** @property code the system's word, such as ENOTFOUND */
  | { readonly ok: false; readonly code: string; readonly reason: string };

/** Host names to addresses, as the operating system resolves them. Never rejects. */
export interface Resolver {
  lookup(host: string): Promise<Lookup>;
}

export interface Hash {
  /** SHA-1, 20 bytes. */
  sha1(bytes: Uint8Array): Uint8Array | Promise<Uint8Array>;
}

/** A folder of logs, each under a name of letters, digits, dots and dashes. */
export interface LogFolder {
  /** Made with its first line. */
  log(name: string): AppendLog;
  /** @throws UsageError FileFailed */
  names(): Promise<readonly string[]>;
  /** Removes a log for good; one that is not there is ignored. @throws UsageError FileFailed */
  remove(name: string): Promise<void>;
}

/** The exports on this machine. Files are named by absolute paths. */
export interface ExportFiles {
  /** Where exports go unless a person says otherwise. */
  readonly folder: string;
  input(file: string): ExportInput;
  /** @param options `overwrite`: whether a file of this name may be replaced */
  output(options: {
    readonly file: string;
    readonly compression: ExportCompression;
    readonly overwrite: boolean;
  }): ExportOutput;
  /** The exports in the folder; none when there is no folder. @throws UsageError FileFailed */
  list(): Promise<readonly { readonly file: string; readonly bytes: number; readonly atMs: number }[]>;
  /** @throws UsageError FileFailed when it is not there */
  bytes(file: string): Promise<number>;
  /** Whether something of this name is there. */
  exists(file: string): Promise<boolean>;
  /** Whether the system would take it as an absolute path. */
  isAbsolute(file: string): boolean;
  /**
   * Shows the system's dialog. `supported` is false if there is none, and `file` is null if the user cancels. `replace`
   * is true if the file to save to exists and the user agreed to replace it.
   */
  choose(
    mode: 'open' | 'folder' | 'save',
    suggested: string | null,
  ): Promise<{ readonly supported: boolean; readonly file: string | null; readonly replace?: boolean }>;
}

/** Files of jobs on many nodes, and of the journal of what was overwritten. */
export interface TransferPorts {
  readonly tools: TransferTools;
  readonly files: ExportFiles;
  readonly jobs: LogFolder;
  readonly history: LogFolder;
}

/** What the app is, for `app.info`. */
export interface AppFacts {
  readonly version: string;
  readonly host: 'electron' | 'web';
  /** process.platform */
  readonly platform: string;
  /** Whether this Node has it. */
  readonly zstd: boolean;
  /** Local servers can outlive the app: its program is still there then. */
  readonly serversMayStay: boolean;
}

export type { HostWindow };

export interface AskOptions {
  readonly timeoutMs: number;
  readonly signal?: CancelSignal | undefined;
  /** The way of the connection that the server belongs to; left out: plain TCP. */
  readonly transport?: Transport | undefined;
}

/** One connection to one server without a session: four-letter words. */
export type AskServer = (server: ServerAddress, word: string, options: AskOptions) => Promise<string>;

export type AccessSecrets = Readonly<Partial<Record<AccessSecretName, string>>>;

/** What has to be asked on the way; who asks adds the connection. */
export type WayQuestion = Omit<Question, 'id' | 'connection'>;

export interface WayAnswer {
  readonly text: string;
  /** Whether it may be kept, should it be taken. */
  readonly keep: boolean;
}

/**
 * Puts a question to the person. Never rejects.
 *
 * @param signal takes the question back
 * @returns null when the person gives up, or the question was taken back
 */
export type AskPerson = (question: WayQuestion, signal: CancelSignal) => Promise<WayAnswer | null>;

/** What a connection's way to its servers is made of. */
export interface WaySettings {
  /** For people: the connection's name, where something has to be asked. */
  readonly name: string;
  readonly access: Access;
  readonly secrets: AccessSecrets;
  /** Asks the person. Left out: nobody is there who could answer. */
  readonly ask?: AskPerson;
  /** Keeps a password that was taken, because the person said so. */
  readonly keepSecret?: (name: AccessSecretName, secret: string) => void;
}

/**
 * The way to the servers of one connection: every byte to them goes through its transport. Sessions, four-letter words
 * and tests share it, and so one tunnel.
 */
export interface Way {
  readonly transport: Transport;
  /** Lets go of tunnels; connections that are open end. Safe to call twice. */
  close(): void;
}

export interface Ports extends AccessPorts {
  readonly app: AppFacts;
  readonly openStore: (name: string) => Store;
  readonly secrets: SecretStore;
  /** Plain TCP: to local servers, and to whatever has no access settings. */
  readonly transport: Transport;
  /** Prepares a way; files and tunnels are opened with the first connection. Left out: plain TCP for all. */
  readonly openWay?: (settings: WaySettings) => Way;
  readonly resolver: Resolver;
  readonly hash: Hash;
  readonly digests: MessageDigests;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly transfer: TransferPorts;
  readonly window?: HostWindow;
  /** Opens a session; the client's connectZooKeeper where this is left out. Tests hand in fakes. */
  readonly openClient?: (options: ClientOptions) => ZooKeeper;
  /** Sends a four-letter word; the client's own where this is left out. Tests hand in fakes. */
  readonly askServer?: AskServer;
  /** Puts a command to an AdminServer; the client's own where this is left out. Tests hand in fakes. */
  readonly askAdmin?: AskServer;
}
