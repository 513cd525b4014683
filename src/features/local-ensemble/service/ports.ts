/** The ports through which local ensembles use processes and files. */

import type { ApacheFound, EngineName, LabFiles } from '../contract.ts';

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

export interface LocalEnsemblePorts {
  readonly localServers: LocalServers;
  /**
   * Starts them as a process of their own, which ends with this one, however that ends. One that cannot be started, or
   * ends by itself, is missed without harm. Left out: nobody lives in sample trees.
   */
  readonly startSampleClients?: (connectString: string) => SampleClients;
  /** The text of a file of resources/. */
  readonly readResource: (name: 'sample-tree.json') => Promise<string>;
}
