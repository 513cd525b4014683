/**
 * Defines the backend calls for local ensembles, which are ensembles that this app creates and runs.
 *
 * The stored field `labId` is the ID of a local ensemble. The fault injection feature named Lab is a separate thing.
 */

import * as v from 'valibot';
import { defineCommand } from '../../app/shared/contract/define.ts';
import type { FailureAdviceByCode } from '../../app/shared/contract/failures.ts';
import { CountSchema, KeyedMessageSchema, FailureSchema, Int64Schema } from '../../app/shared/contract/shapes.ts';

/** The server implementations: the embedded server, and Apache ZooKeeper on Java. Both use the same data files. */
export const LOCAL_SERVER_ENGINES = ['embedded', 'apache'] as const;
export type LocalServerEngineName = (typeof LOCAL_SERVER_ENGINES)[number];

export const LocalServerStatus = v.object({
  /** The server ID from `myid`, starting at 1. */
  id: v.pipe(v.number(), v.integer(), v.minValue(1)),
  /** Whether the server is an observer, which does not vote. */
  observer: v.boolean(),
  /**
   * - `paused`: suspended with SIGSTOP.
   * - `stopped`: shut down normally.
   * - `killed`: terminated forcibly by this app.
   * - `failed`: exited unexpectedly or did not start.
   */
  state: v.picklist(['stopped', 'starting', 'running', 'paused', 'killed', 'failed']),
  pid: v.nullable(CountSchema),
  /** The client port on 127.0.0.1. It does not change across restarts. */
  clientPort: CountSchema,
  /** The role that the server last reported. Null if it is not serving, for example during an election. */
  role: v.nullable(v.picklist(['leader', 'follower', 'observer', 'standalone', 'read-only'])),
  zxid: v.nullable(Int64Schema),
  failure: v.nullable(FailureSchema),
});
export type LocalServerStatus = v.InferOutput<typeof LocalServerStatus>;

export const LocalEnsembleStatus = v.object({
  ensembleId: v.string(),
  name: v.string(),
  engine: v.picklist(LOCAL_SERVER_ENGINES),
  /** The Apache ZooKeeper installation folder that the user chose. If null, the app searches for one. */
  zookeeper: v.nullable(v.string()),
  /** Whether the servers keep running after the app exits or crashes. */
  stays: v.boolean(),
  /**
   * Whether the app runs demo clients that work on the sample tree. They run only while both the servers and the app
   * are running.
   */
  clients: v.optional(v.boolean()),
  /** Whether the Lab feature, which injects faults, is currently using this ensemble. */
  usedByLab: v.optional(v.boolean()),
  /** `noQuorum` means that some servers are running, but too few to accept writes. */
  state: v.picklist(['stopped', 'starting', 'running', 'noQuorum', 'failed']),
  /** The current startup phase: starting the processes, making the first write, or creating the sample tree. */
  phase: v.nullable(v.picklist(['servers', 'write', 'sample'])),
  /** The connect string of all servers, including stopped ones. It is null if the ensemble's files cannot be read. */
  connectString: v.nullable(v.string()),
  servers: v.array(LocalServerStatus),
  dataDir: v.string(),
  profileId: v.string(),
  failure: v.nullable(FailureSchema),
});
export type LocalEnsembleStatus = v.InferOutput<typeof LocalEnsembleStatus>;

const NameSchema = v.pipe(v.string(), v.trim(), v.minLength(1), v.maxLength(200));
const FolderSchema = v.pipe(v.string(), v.trim(), v.minLength(1), v.maxLength(4_096));
const IntegerSchema = v.pipe(v.number(), v.integer());

const SeedRequestSchema = v.object({
  /** The path of an export, a folder or a configuration file. */
  file: FolderSchema,
  allowsEdited: v.boolean(),
  /** The document of a configuration file that has several, starting at 1. */
  document: v.nullable(v.pipe(IntegerSchema, v.minValue(1))),
});
export type SeedRequest = v.InferOutput<typeof SeedRequestSchema>;

/** The options for creating a local ensemble. */
export const LocalEnsembleOptions = v.object({
  /** The ensemble's name. Null selects an unused name. */
  name: v.nullable(NameSchema),
  /** The number of voting servers. A standalone server cannot have observers. */
  servers: v.pipe(IntegerSchema, v.minValue(1), v.maxValue(9)),
  observers: v.pipe(IntegerSchema, v.minValue(0), v.maxValue(9)),
  /** The first server's client port. The other servers use the ports that follow it. Null selects free ports. */
  clientPort: v.nullable(v.pipe(IntegerSchema, v.minValue(1), v.maxValue(65_535))),
  engine: v.picklist(LOCAL_SERVER_ENGINES),
  zookeeper: v.nullable(FolderSchema),
  stays: v.boolean(),
  sampleTree: v.boolean(),
  seed: v.optional(SeedRequestSchema),
});
export type LocalEnsembleOptions = v.InferOutput<typeof LocalEnsembleOptions>;

/** The result of searching for the Java runtime and the Apache ZooKeeper installation. */
export const ApacheInstallationSearchReport = v.object({
  java: v.nullable(v.object({ file: v.string(), version: v.nullable(v.string()) })),
  zookeeper: v.nullable(v.object({ folder: v.string(), version: v.nullable(v.string()) })),
  /**
   * For each location that was searched for Java, the reason why Java was not found there. Each reason is a
   * message such as `JAVA_HOME is not set`. `zookeeperSearchFailures` is the same list for ZooKeeper.
   */
  javaSearchFailures: v.array(v.union([v.string(), KeyedMessageSchema])),
  zookeeperSearchFailures: v.array(v.union([v.string(), KeyedMessageSchema])),
});
export type ApacheInstallationSearchReport = v.InferOutput<typeof ApacheInstallationSearchReport>;

/** The configuration and log of one local server, for display. */
export const LocalServerConfigAndLog = v.object({
  configFile: v.string(),
  config: v.string(),
  logFile: v.string(),
  /** The end of the server's output since it was last started. Empty if there is none. */
  log: v.string(),
  /** Whether the beginning of the log was omitted from `log`. */
  cut: v.boolean(),
});
export type LocalServerConfigAndLog = v.InferOutput<typeof LocalServerConfigAndLog>;

const EnsembleRefSchema = v.object({ ensembleId: v.string() });
const ServerRefSchema = v.object({ ensembleId: v.string(), serverId: CountSchema });

export const localEnsembleCommands = {
  'localEnsemble.list': defineCommand('read', v.object({}), v.array(LocalEnsembleStatus)),
  /**
   * Creates the servers' files (directories, zoo.cfg and myid), starts the servers, saves a profile and optionally
   * creates the sample tree. Emits `localEnsemble.changed` for progress, and resolves when a write has succeeded.
   */
  'localEnsemble.create': defineCommand('admin', LocalEnsembleOptions, LocalEnsembleStatus),
  /** Searches for Java and Apache ZooKeeper. `zookeeper` is an installation folder that the user chose. */
  'localEnsemble.findApache': defineCommand(
    'read',
    v.object({ zookeeper: v.nullable(FolderSchema) }),
    ApacheInstallationSearchReport,
  ),
  /** Sets whether the servers keep running after the app exits. It also applies to servers that are already running. */
  'localEnsemble.setKeepRunning': defineCommand(
    'admin',
    v.object({ ensembleId: v.string(), stays: v.boolean() }),
    LocalEnsembleStatus,
  ),
  /** Switches the server implementation and keeps the data. It fails while any server is running. */
  'localEnsemble.setEngine': defineCommand(
    'admin',
    v.object({ ensembleId: v.string(), engine: v.picklist(LOCAL_SERVER_ENGINES), zookeeper: v.nullable(FolderSchema) }),
    LocalEnsembleStatus,
  ),
  /** Starts every server that is not running. Resolves when the ensemble has accepted a test write. */
  'localEnsemble.start': defineCommand('admin', EnsembleRefSchema, LocalEnsembleStatus),
  'localEnsemble.stop': defineCommand('admin', EnsembleRefSchema, LocalEnsembleStatus),
  /** Starts one server. Resolves when it is listening, which may be before it has found the leader. */
  'localEnsemble.startServer': defineCommand('admin', ServerRefSchema, LocalEnsembleStatus),
  'localEnsemble.stopServer': defineCommand('admin', ServerRefSchema, LocalEnsembleStatus),
  /** Kills one server with SIGKILL, to simulate a crash. */
  'localEnsemble.killServer': defineCommand('admin', ServerRefSchema, LocalEnsembleStatus),
  'localEnsemble.restartServer': defineCommand('admin', ServerRefSchema, LocalEnsembleStatus),
  /** Suspends one server with SIGSTOP, to simulate a long garbage collection pause. Its connections stay open. */
  'localEnsemble.pauseServer': defineCommand('admin', ServerRefSchema, LocalEnsembleStatus),
  /** Resumes a paused server with SIGCONT. */
  'localEnsemble.resumeServer': defineCommand('admin', ServerRefSchema, LocalEnsembleStatus),
  /** Returns a server's configuration and the end of its log. */
  'localEnsemble.files': defineCommand('read', ServerRefSchema, LocalServerConfigAndLog),
  /**
   * Stops the ensemble, closes its connections, and deletes its data and profile. `typedName` must match the ensemble's
   * name.
   */
  'localEnsemble.remove': defineCommand('admin', v.object({ ensembleId: v.string(), typedName: v.string() }), v.null()),
  /** Starts or stops polling the servers for their roles. The results are emitted as `localEnsemble.changed`. */
  'localEnsemble.watch': defineCommand('read', v.object({ on: v.boolean() }), v.null()),
};

export const localEnsembleEvents = {
  'localEnsemble.changed': LocalEnsembleStatus,
  'localEnsemble.removed': EnsembleRefSchema,
};

declare module '../../app/shared/contract/contract.ts' {
  interface Commands extends Readonly<typeof localEnsembleCommands> {}
  interface Events extends Readonly<typeof localEnsembleEvents> {}
}

export const localEnsembleFailures = {
  LabStepFailed: { layer: 'request', hint: null },
  UnknownEnsemble: { layer: 'app', hint: null },
  BadEnsembleId: { layer: 'app', hint: 'hint.report' },
  TooManyEnsembles: { layer: 'app', hint: null },
  EnsembleRunning: { layer: 'request', hint: null },
  NameMismatch: { layer: 'request', hint: null },
  NoFreePort: { layer: 'app', hint: null },
  NoZooKeeper: { layer: 'request', hint: null },
  NoJava: { layer: 'request', hint: null },
  EnsembleDirectory: { layer: 'app', hint: null },
  SeedFailed: { layer: 'request', hint: null },
  BadSampleTree: { layer: 'app', hint: 'hint.report' },
} as const satisfies FailureAdviceByCode;

declare module '../../core/model/failure-codes.ts' {
  interface FeatureFailures {
    localEnsemble: typeof localEnsembleFailures;
  }
}

declare module '../../app/shared/contract/reasons.ts' {
  interface ReasonsByOwner {
    /**
     * The translation keys of the error messages about local ensembles. In these messages, the parameter `id` is a
     * server id, and the parameter `cause` is a line from that server's log.
     */
    localEnsemble:
      | 'endedCode'
      | 'endedSignal'
      | 'endedUnknown'
      | 'startCode'
      | 'startSignal'
      | 'startUnknown'
      | 'startSilent'
      | 'noWrite'
      | 'runsAlready'
      | 'portClient'
      | 'portQuorum'
      | 'portElection'
      | 'portChosen'
      | 'portForbidden'
      | 'portsTooHigh';
  }
}
