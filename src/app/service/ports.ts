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
import type { ApacheFound, EngineName, LabFiles } from '../../features/local-ensemble/contract.ts';
import type { Question } from '../contract/questions.ts';
import type { SecretsState, SecretsWish } from '../contract/secrets.ts';
import type { DataDisk } from '../../features/data-dir/core/ports.ts';
import type { AppendLog, ExportCompression, ExportInput, ExportOutput, TransferTools } from '../../core/transfer/ports.ts';
import type { Signer } from '../../features/health/core/webhooks/request.ts';
import type { WebhookResponse } from '../../features/health/core/webhooks/response.ts';
import type { HostWindow } from './window-ports.ts';
import type { AccessPorts } from './access-ports.ts';
import type { LensFolder } from '../../features/lenses/service/shelf.ts';
import type { OpenLockStore } from '../../features/comparisons/service/lock-store.ts';
import type { StageMachine } from '../../features/lab/service/stage-ports.ts';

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

export type StoreName = 'profiles' | 'settings' | 'lab';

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

/** How a server process ended. */
export interface LocalServerExit {
  readonly code: number | null;
  readonly signal: string | null;
  /** The last lines it printed, at most a few kB. */
  readonly logTail: string;
}

/** A running server. */
export interface LocalServerProcess {
  readonly pid: number;
  /** On 127.0.0.1. */
  readonly clientPort: number;
  /** SIGTERM, then harder; resolves when the process is gone. Safe to call twice. */
  stop(): Promise<void>;
  /** SIGKILL; resolves when the process is gone. Safe to call twice. */
  kill(): Promise<void>;
  /** SIGSTOP. @throws UsageError `LocalServerFailed` where the system has no such signal */
  pause(): Promise<void>;
  /** SIGCONT. */
  resume(): Promise<void>;
  /** Whether it goes on when this app ends, however that ends. Counts at once. */
  setStays(stays: boolean): void;
}

/** One that an earlier start of the app left running. */
export interface FoundLocalServer extends LocalServerProcess {
  readonly paused: boolean;
}

/** One server of a directory, as its zoo.cfg says. */
export interface LocalServerPlace {
  /** From 1, as in `myid`. */
  readonly id: number;
  /** On 127.0.0.1. */
  readonly clientPort: number;
  readonly observer: boolean;
}

export interface LocalServersShape {
  /** Those that vote; one stands alone. */
  readonly servers: number;
  readonly observers: number;
  /** Of the first; null: any that are free. */
  readonly clientPort: number | null;
}

/** How a server is started. */
export interface LocalServerStart {
  readonly engine: EngineName;
  /** Where Apache ZooKeeper is; null: it is looked for. */
  readonly zookeeper: string | null;
  readonly stays: boolean;
  /** Whether another client port may be taken when somebody else has the one of its zoo.cfg. */
  readonly movesPort: boolean;
  /** On the lab's stage: the ports of a server's proxy, and for its events. */
  readonly staged?: (id: number) => Promise<{ readonly proxy: number; readonly events: number }>;
}

/**
 * Servers as processes of their own: a directory for each ensemble (or server alone), and in it one for each server,
 * with a zoo.cfg.
 */
export interface LocalServers {
  /**
   * Makes a directory: a zoo.cfg on free loopback ports for each server, `myid` where there are several, empty data
   * directories.
   *
   * @param labId unique; letters and digits
   * @returns the directory, absolute
   * @throws UsageError `PortTaken` when a port that was asked for is, `FileFailed` when the disk refuses; nothing is left
   *   of it then
   */
  create(labId: string, shape: LocalServersShape): Promise<{ readonly dir: string }>;
  /**
   * The servers of a directory, by id.
   *
   * @throws UsageError `LocalServerFailed` when its files cannot be read
   */
  read(dir: string): Promise<readonly LocalServerPlace[]>;
  /**
   * Starts one server of a directory. Resolves when its client port accepts connections; picks another client port
   * (and writes it to zoo.cfg) when the configured one is taken and may be moved.
   *
   * @param onExit called once when the process ends, also after stop()
   * @throws UsageError `LocalServerFailed`, its message ending with the tail of the log, when it ends before it listens;
   *   `PortTaken`; `NoZooKeeper` or `NoJava`, saying where it was looked for
   */
  start(
    dir: string,
    id: number,
    how: LocalServerStart,
    onExit: (exit: LocalServerExit) => void,
  ): Promise<LocalServerProcess>;
  /**
   * Takes up a server that runs although this app did not start it since it began. A process that only has the number
   * of one is left alone.
   *
   * @param onExit called once when the process ends, also after stop(); its code and signal are not known
   * @returns null when it does not run
   */
  find(
    dir: string,
    id: number,
    stays: boolean,
    onExit: (exit: LocalServerExit) => void,
  ): Promise<FoundLocalServer | null>;
  /** What a person may want to read of a server. @throws UsageError `LocalServerFailed` when its files cannot be read */
  files(dir: string, id: number): Promise<LabFiles>;
  /** What Apache's servers need. @param zookeeper a folder of a person's choice: then nothing else is looked at */
  findApache(zookeeper: string | null): Promise<ApacheFound>;
  /** Removes a directory with all data. @throws UsageError `LocalServerFailed` when it is in use, or not one made here */
  remove(dir: string): Promise<void>;
  /** Lets go of all: those that stay go on, the others end. */
  close(): Promise<void>;
}

/** Small clients that live in the sample tree: they hold a lock, stand for election, register services. */
export interface SampleClients {
  /** Their sessions are closed, if the servers still answer; resolves when their process is gone. Safe to call twice. */
  stop(): Promise<void>;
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
  /** Of clients that were seen. */
  readonly sessions: LogFolder;
}

/** The ways by which alarms leave this machine. Each ends within seconds. @throws Error with one English line, which holds no secret */
export interface Messenger {
  /** Resolves for any HTTP status. */
  post(url: string, json: string): Promise<WebhookResponse>;
  readonly hmacSha256: Signer['hmacSha256'];
  /** Runs a program of the folder for alarms, with the JSON as its input. */
  run(name: string, json: string, env: Readonly<Record<string, string>>): Promise<void>;
}

/** Where figures and rules are kept, and how alarms are sent. */
export interface MonitoringPorts {
  readonly folder: LogFolder;
  readonly messenger: Messenger;
}

/** The files and the time zone that the console sees. All that take a name throw UsageError FileFailed. */
export interface ConsoleMachine {
  /** process.platform, which decides what a backslash in a file name means. */
  readonly platform: string;
  /** The absolute path of a file as it was typed. */
  locate(name: string): string;
  readFile(name: string, bytesMax: number): Promise<Uint8Array>;
  writeFile(name: string, data: Uint8Array): Promise<void>;
  timeText(atMs: number): string;
  zoneMinutes(): number;
  /** Typed lines, one log for each ensemble. */
  readonly histories: LogFolder;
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
  readonly openStore: (name: StoreName) => Store;
  readonly secrets: SecretStore;
  readonly localServers: LocalServers;
  /** Left out: local ensembles have no stage. */
  readonly stageMachine?: StageMachine;
  /**
   * Starts them as a process of their own, which ends with this one, however that ends. One that cannot be started, or
   * ends by itself, is missed without harm. Left out: nobody lives in sample trees.
   */
  readonly startSampleClients?: (connectString: string) => SampleClients;
  /** Plain TCP: to local servers, and to whatever has no access settings. */
  readonly transport: Transport;
  /** Prepares a way; files and tunnels are opened with the first connection. Left out: plain TCP for all. */
  readonly openWay?: (settings: WaySettings) => Way;
  /** Left out: models stand in for all of them. */
  readonly openLockStore?: OpenLockStore;
  readonly consoleMachine: ConsoleMachine;
  readonly resolver: Resolver;
  readonly hash: Hash;
  readonly digests: MessageDigests;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly transfer: TransferPorts;
  /** Left out: connections are not monitored. */
  readonly monitoring?: MonitoringPorts;
  /** Left out: no data directory can be opened. */
  readonly dataDisk?: DataDisk;
  readonly window?: HostWindow;
  /** Left out: there are no lenses of people's own. */
  readonly lensFolder?: LensFolder;
  /** The text of a file of resources/. */
  readonly readResource: (name: 'sample-tree.json') => Promise<string>;
  /** Opens a session; the client's connectZooKeeper where this is left out. Tests hand in fakes. */
  readonly openClient?: (options: ClientOptions) => ZooKeeper;
  /** Sends a four-letter word; the client's own where this is left out. Tests hand in fakes. */
  readonly askServer?: AskServer;
  /** Puts a command to an AdminServer; the client's own where this is left out. Tests hand in fakes. */
  readonly askAdmin?: AskServer;
}
