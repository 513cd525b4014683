/**
 * Defines the calls for local ensembles, which this app creates and runs. Call names, error codes and stored data use
 * "lab" (`labId`) for a local ensemble. The Lab, which injects faults, uses the `stage.*` calls.
 */

import * as v from 'valibot';
import { command } from '../../app/contract/define.ts';
import type { FailureTable } from '../../app/contract/failures.ts';
import { Count, FailureShape, Id64 } from '../../app/contract/shapes.ts';

/** The server implementations: the embedded server, and Apache ZooKeeper on Java. Both use the same data files. */
export const LAB_ENGINES = ['embedded', 'apache'] as const;
export type EngineName = (typeof LAB_ENGINES)[number];

export const LabServer = v.object({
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
  pid: v.nullable(Count),
  /** The client port on 127.0.0.1. It does not change across restarts. */
  clientPort: Count,
  /** The role that the server last reported. Null if it is not serving, for example during an election. */
  role: v.nullable(v.picklist(['leader', 'follower', 'observer', 'standalone', 'read-only'])),
  zxid: v.nullable(Id64),
  failure: v.nullable(FailureShape),
});
export type LabServer = v.InferOutput<typeof LabServer>;

export const Lab = v.object({
  labId: v.string(),
  name: v.string(),
  engine: v.picklist(LAB_ENGINES),
  /** The Apache ZooKeeper installation folder that the user chose. If null, the app searches for one. */
  zookeeper: v.nullable(v.string()),
  /** Whether the servers keep running after the app exits or crashes. */
  stays: v.boolean(),
  /** Whether demo clients use the sample tree while the servers and the app are running. */
  clients: v.optional(v.boolean()),
  /** Whether a lab session is open on this ensemble. */
  onStage: v.optional(v.boolean()),
  /** `noQuorum` means that some servers are running, but too few to accept writes. */
  state: v.picklist(['stopped', 'starting', 'running', 'noQuorum', 'failed']),
  /** The current startup phase: starting the processes, making the first write, or creating the sample tree. */
  phase: v.nullable(v.picklist(['servers', 'write', 'sample'])),
  /** Lists every server, including stopped ones. Null if the ensemble's files cannot be read. */
  connectString: v.nullable(v.string()),
  servers: v.array(LabServer),
  dataDir: v.string(),
  profileId: v.string(),
  failure: v.nullable(FailureShape),
});
export type Lab = v.InferOutput<typeof Lab>;

const Name = v.pipe(v.string(), v.trim(), v.minLength(1), v.maxLength(200));
const Folder = v.pipe(v.string(), v.trim(), v.minLength(1), v.maxLength(4_096));
const Whole = v.pipe(v.number(), v.integer());

/** The options for creating a local ensemble. */
export const LabOptions = v.object({
  /** The ensemble's name. Null selects an unused name. */
  name: v.nullable(Name),
  /** The number of voting servers. A standalone server cannot have observers. */
  servers: v.pipe(Whole, v.minValue(1), v.maxValue(9)),
  observers: v.pipe(Whole, v.minValue(0), v.maxValue(9)),
  /** The first server's client port. The other servers use the ports that follow it. Null selects free ports. */
  clientPort: v.nullable(v.pipe(Whole, v.minValue(1), v.maxValue(65_535))),
  engine: v.picklist(LAB_ENGINES),
  zookeeper: v.nullable(Folder),
  stays: v.boolean(),
  sampleTree: v.boolean(),
});
export type LabOptions = v.InferOutput<typeof LabOptions>;

/** The result of searching for the Java runtime and the Apache ZooKeeper installation. */
export const ApacheFound = v.object({
  java: v.nullable(v.object({ file: v.string(), version: v.nullable(v.string()) })),
  zookeeper: v.nullable(v.object({ folder: v.string(), version: v.nullable(v.string()) })),
  /**
   * Explains where the search for Java failed, in English phrases such as `JAVA_HOME is not set`. `zookeeperLooked`
   * does the same for ZooKeeper.
   */
  javaLooked: v.array(v.string()),
  zookeeperLooked: v.array(v.string()),
});
export type ApacheFound = v.InferOutput<typeof ApacheFound>;

/** The configuration and log of one local server, for display. */
export const LabFiles = v.object({
  configFile: v.string(),
  config: v.string(),
  logFile: v.string(),
  /** The end of the server's output since it was last started. Empty if there is none. */
  log: v.string(),
  /** Whether the beginning of the log was omitted from `log`. */
  cut: v.boolean(),
});
export type LabFiles = v.InferOutput<typeof LabFiles>;

const LabRef = v.object({ labId: v.string() });
const LabServerRef = v.object({ labId: v.string(), serverId: Count });

export const labCommands = {
  'localEnsemble.list': command('read', v.object({}), v.array(Lab)),
  /**
   * Creates the servers' files (directories, zoo.cfg and myid), starts the servers, saves a profile and optionally
   * creates the sample tree. Emits `lab.changed` for progress, and resolves when a write has succeeded.
   */
  'localEnsemble.create': command('admin', LabOptions, Lab),
  /** Searches for Java and Apache ZooKeeper. `zookeeper` is an installation folder that the user chose. */
  'localEnsemble.findApache': command('read', v.object({ zookeeper: v.nullable(Folder) }), ApacheFound),
  /** Sets whether the servers keep running after the app exits. It also applies to servers that are already running. */
  'localEnsemble.setStays': command('admin', v.object({ labId: v.string(), stays: v.boolean() }), Lab),
  /** Switches the server implementation and keeps the data. It fails while any server is running. */
  'localEnsemble.setEngine': command(
    'admin',
    v.object({ labId: v.string(), engine: v.picklist(LAB_ENGINES), zookeeper: v.nullable(Folder) }),
    Lab,
  ),
  /** Starts every server that is not running. Resolves when a write has succeeded. */
  'localEnsemble.start': command('admin', LabRef, Lab),
  'localEnsemble.stop': command('admin', LabRef, Lab),
  /** Starts one server. Resolves when it is listening, which may be before it has found the leader. */
  'localEnsemble.startServer': command('admin', LabServerRef, Lab),
  'localEnsemble.stopServer': command('admin', LabServerRef, Lab),
  /** Kills one server with SIGKILL, to simulate a crash. */
  'localEnsemble.killServer': command('admin', LabServerRef, Lab),
  'localEnsemble.restartServer': command('admin', LabServerRef, Lab),
  /** Suspends one server with SIGSTOP, to simulate a long garbage collection pause. Its connections stay open. */
  'localEnsemble.pauseServer': command('admin', LabServerRef, Lab),
  /** Resumes a paused server with SIGCONT. */
  'localEnsemble.resumeServer': command('admin', LabServerRef, Lab),
  /** Returns a server's configuration and the end of its log. */
  'localEnsemble.files': command('read', LabServerRef, LabFiles),
  /**
   * Stops the ensemble, closes its connections, and deletes its data and profile. `typedName` must match the ensemble's
   * name.
   */
  'localEnsemble.remove': command('admin', v.object({ labId: v.string(), typedName: v.string() }), v.null()),
  /** Starts or stops polling the servers for their roles. The results are emitted as `lab.changed`. */
  'localEnsemble.watch': command('read', v.object({ on: v.boolean() }), v.null()),
};

export const labEvents = { 'localEnsemble.changed': Lab, 'localEnsemble.removed': LabRef };

declare module '../../app/contract/contract.ts' {
  interface Commands extends Readonly<typeof labCommands> {}
  interface Events extends Readonly<typeof labEvents> {}
}

export const localEnsembleFailures = {
  LabStepFailed: { layer: 'request', hint: null },
  UnknownLab: { layer: 'app', hint: null },
  BadLabId: { layer: 'app', hint: 'hint.report' },
  TooManyLabs: { layer: 'app', hint: null },
  LabRuns: { layer: 'request', hint: null },
  NameMismatch: { layer: 'request', hint: null },
  NoFreePort: { layer: 'app', hint: null },
  NoZooKeeper: { layer: 'request', hint: null },
  NoJava: { layer: 'request', hint: null },
  EnsembleDirectory: { layer: 'app', hint: null },
  BadSampleTree: { layer: 'app', hint: 'hint.report' },
} as const satisfies FailureTable;

declare module '../../core/model/failure-codes.ts' {
  interface FeatureFailures {
    localEnsemble: typeof localEnsembleFailures;
  }
}

declare module '../../app/contract/reasons.ts' {
  interface ReasonsByOwner {
    /**
     * In a reason's parameters, `id` identifies a local server, and `cause` is a line from its log that is shown beside
     * the message.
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
      | 'notMade'
      | 'portClient'
      | 'portQuorum'
      | 'portElection'
      | 'portChosen'
      | 'portForbidden'
      | 'portsTooHigh';
  }
}
