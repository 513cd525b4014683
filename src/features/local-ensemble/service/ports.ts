/** The interfaces through which the local ensemble service uses processes and files. */

import type { CancelSignal } from '#core/base/signal.ts';
import type {
  ApacheInstallationSearchReport,
  LocalServerEngineName,
  LocalServerConfigAndLog,
  SeedRequest,
} from '../contract.ts';

export interface LocalServerExit {
  readonly code: number | null;
  readonly signal: string | null;
  /** The last lines that the process printed, at most a few kB. */
  readonly logTail: string;
}

/** A running server. */
export interface LocalServerProcess {
  readonly pid: number;
  /** The client port on 127.0.0.1. */
  readonly clientPort: number;
  /** Sends SIGTERM, then SIGKILL if needed. Resolves when the process has exited. Safe to call twice. */
  stop(): Promise<void>;
  /** Sends SIGKILL, and resolves when the process has exited. Safe to call twice. */
  kill(): Promise<void>;
  /** Sends SIGSTOP. @throws UsageError `LocalServerFailed` if the platform has no such signal. */
  pause(): Promise<void>;
  /** Resumes a paused server with SIGCONT. */
  resume(): Promise<void>;
  /** Sets whether the server keeps running after the app exits or crashes. Takes effect immediately. */
  setStays(stays: boolean): void;
}

/** A local server that an earlier run of the app left running. */
export interface AdoptedLocalServer extends LocalServerProcess {
  readonly paused: boolean;
}

/** One server of a local ensemble, as configured in its zoo.cfg. */
export interface LocalServerConfig {
  /** The server id from `myid`, starting at 1. */
  readonly id: number;
  /** The client port on 127.0.0.1. */
  readonly clientPort: number;
  readonly observer: boolean;
}

export interface LocalEnsembleLayout {
  /** The number of voting servers. A single server runs standalone. */
  readonly servers: number;
  readonly observers: number;
  /** The client port of the first server, or null to use any free ports. */
  readonly clientPort: number | null;
}

export interface LocalServerStartOptions {
  readonly engine: LocalServerEngineName;
  /** The Apache ZooKeeper installation directory, or null to search for one. */
  readonly zookeeper: string | null;
  readonly stays: boolean;
  /** Whether to choose another client port if the one in zoo.cfg is in use. */
  readonly movesPort: boolean;
  /**
   * Set only during a Lab (fault injection) session. For a server id, it returns the port of the Lab's network proxy
   * and the port on which the Lab receives that server's events.
   */
  readonly staged?: (id: number) => Promise<{ readonly proxy: number; readonly events: number }>;
}

/**
 * Runs local ZooKeeper servers as separate processes. Each ensemble or standalone server has a directory, which
 * contains one subdirectory with a zoo.cfg per server.
 */
export interface LocalServerManager {
  /**
   * Creates the directory of an ensemble. Each server gets a zoo.cfg with free loopback ports, an empty data directory
   * and, unless it is standalone, a `myid` file. Nothing is left behind on failure.
   *
   * @param ensembleId A unique id that consists of letters and digits.
   * @returns The absolute path of the directory.
   * @throws UsageError `PortTaken` if a requested port is in use, or `FileFailed` on a disk error.
   */
  create(ensembleId: string, layout: LocalEnsembleLayout): Promise<{ readonly dir: string }>;
  /**
   * Returns the servers of an ensemble directory, ordered by id.
   *
   * @throws UsageError `LocalServerFailed` if its files cannot be read.
   */
  read(dir: string): Promise<readonly LocalServerConfig[]>;
  /**
   * Starts one server, and resolves when its client port accepts connections. If that port is in use and `movesPort` is
   * set, another port is chosen and written to zoo.cfg.
   *
   * @param onExit Called once when the process exits, even after `stop()`.
   * @throws UsageError `LocalServerFailed` if the server exits before it listens. The error includes the end of the
   *   log.
   * @throws UsageError `PortTaken` if the port is in use.
   * @throws UsageError `NoZooKeeper` or `NoJava`. The error lists the locations that were searched.
   */
  start(
    dir: string,
    id: number,
    options: LocalServerStartOptions,
    onExit: (exit: LocalServerExit) => void,
  ): Promise<LocalServerProcess>;
  /**
   * Takes control of a server that is already running, and that this app process did not start. If an unrelated process
   * has reused the server's pid, the server counts as not running.
   *
   * @param onExit Called once when the process exits, even after `stop()`. The exit code and signal are not available.
   * @returns null if the server is not running.
   */
  find(
    dir: string,
    id: number,
    stays: boolean,
    onExit: (exit: LocalServerExit) => void,
  ): Promise<AdoptedLocalServer | null>;
  /** Returns a server's files for display. @throws UsageError `LocalServerFailed` if they cannot be read. */
  files(dir: string, id: number): Promise<LocalServerConfigAndLog>;
  /** Locates Apache ZooKeeper and Java. @param zookeeper If not null, only this folder is searched. */
  findApache(zookeeper: string | null): Promise<ApacheInstallationSearchReport>;
  /**
   * Deletes an ensemble directory.
   *
   * @throws UsageError `LocalServerFailed` if the directory is in use or was not created by this app.
   */
  remove(dir: string): Promise<void>;
  /** Stops all servers except those that are set to outlive the app. */
  close(): Promise<void>;
}

/** The demo clients for the sample tree. They hold a lock, join an election and register services. */
export interface SampleClients {
  /** Closes the clients' sessions if possible. Safe to call twice. */
  stop(): Promise<void>;
}

/** A seed that has been validated. */
export interface PreparedSeed {
  /** The first znode that has a `sasl` ACL, if any. */
  readonly saslPath: string | null;
  /** The files of a folder that are skipped. */
  readonly ignored: readonly string[];
  /** Adds what the seed needs to each zoo.cfg. Call it before the servers start. */
  configure(dir: string, serverCount: number): Promise<void>;
  /** @throws UsageError `SeedFailed`. */
  load(connectString: string, signal: CancelSignal): Promise<void>;
}

/** @throws UsageError if the file cannot be read or is invalid. */
export type SeedLoader = (request: SeedRequest) => Promise<PreparedSeed>;

export interface LocalEnsemblePlatformDeps {
  readonly prepareSeed: SeedLoader;
  readonly localServers: LocalServerManager;
  /** Starts the sample clients. If this function is omitted, no sample clients run. */
  readonly startSampleClients?: (connectString: string, dir: string) => SampleClients;
  /** Reads a text file from the app's resources. */
  readonly readResource: (name: 'sample-tree.json') => Promise<string>;
}
