/**
 * Starts real Apache ZooKeeper servers as child processes, from the release in apache-home.ts. Requires the test
 * prerequisites `java` and `zookeeper`.
 */

import { fileURLToPath } from 'node:url';
import { findPrerequisite, requirePrerequisites } from './requirements.ts';
import { startServers, type ServerGroupMemberSpec, type ServerGroupHandle } from './server-group.ts';
import type { ServerLaunchCommandBuilder } from './server-process.ts';

export interface TestStandaloneOptions {
  /**
   * Settings for zoo.cfg that override the defaults (tickTime 500, all four-letter commands enabled, no AdminServer).
   */
  readonly config?: Readonly<Record<string, string>>;
  /** Java options such as `-Dzookeeper.extendedTypesEnabled=true`. */
  readonly jvm?: readonly string[];
  /** A data directory that the caller owns. It is not deleted afterwards. */
  readonly dataDir?: string;
  /** Whether starting waits until the server serves clients. If false, it waits only until the process is running. */
  readonly waitServing?: boolean;
}

export interface TestEnsembleOptions {
  readonly servers: number;
  /** The number of observers in addition to `servers`. They get the highest server ids. */
  readonly observers?: number;
  readonly config?: Readonly<Record<string, string>>;
  readonly jvm?: readonly string[];
  /** The data directory of each server, in id order. Servers without one get a temporary directory. */
  readonly dataDirs?: readonly string[];
  /**
   * Whether starting waits until the ensemble serves clients. If false, it waits only until the processes are running.
   */
  readonly waitServing?: boolean;
}

/** JVM options that disable zkCli's logging, for both slf4j-simple and logback. */
export const SILENT_LOGGING_JVM_OPTIONS = [
  '-Dorg.slf4j.simpleLogger.defaultLogLevel=off',
  `-Dlogback.configurationFile=${fileURLToPath(new URL('silent-logback.xml', import.meta.url))}`,
];

/**
 * Returns options that speed up the start of a short-lived JVM.
 *
 * @param classpath Pass it if it may not be the installed release's, because the class archive fits only that one.
 */
export function getFastStartJvmOptions(classpath?: string): string[] {
  const fitsArchive = classpath === undefined || classpath === findPrerequisite('zookeeper')?.classpath;
  const archive = fitsArchive ? process.env['ZOOSCOPE_JAVA_CLASSES'] : undefined;
  const shared = archive === undefined ? [] : [`-XX:SharedArchiveFile=${archive}`, '-Xlog:cds*=off'];
  return ['-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1', '-XX:-UsePerfData', ...shared];
}

/** Builds the command line of the installed Apache server, for `startServers` and mixed ensembles. */
export const apacheLauncher: ServerLaunchCommandBuilder = (configFile, jvm) =>
  createApacheLauncher(requirePrerequisites('zookeeper').zookeeper.classpath)(configFile, jvm);

/** Returns a launcher for the Apache server on the given classpath. */
export function createApacheLauncher(classpath: string): ServerLaunchCommandBuilder {
  return (configFile, jvm) => ({
    command: requirePrerequisites('java').java.command,
    args: [
      '-Xmx256m',
      ...getFastStartJvmOptions(classpath),
      // The installed release logs through slf4j-simple, and the others through logback or log4j. All are configured
      // to log to the console, which is redirected to the log file.
      '-Dorg.slf4j.simpleLogger.showDateTime=true',
      '-Dorg.slf4j.simpleLogger.dateTimeFormat=HH:mm:ss.SSS',
      `-Dlogback.configurationFile=${fileURLToPath(new URL('apache-logback.xml', import.meta.url))}`,
      `-Dlog4j.configuration=${new URL('apache-log4j.properties', import.meta.url).href}`,
      // Releases after 3.9.5 enable FIPS mode by default, and FIPS mode rejects DIGEST-MD5 logins. So disable FIPS mode
      // if the options name a JAAS file.
      ...(jvm.some((option) => option.includes('auth.login.config')) ? ['-Dzookeeper.fips-mode=false'] : []),
      ...jvm,
      '-cp',
      classpath,
      'org.apache.zookeeper.server.quorum.QuorumPeerMain',
      configFile,
    ],
  });
}

/** Starts a standalone Apache ZooKeeper server. */
export function startApacheStandalone(options: TestStandaloneOptions = {}): Promise<ServerGroupHandle> {
  return startServers({
    ...toServerGroupSettings(options),
    name: 'Apache standalone',
    quorum: false,
    members: [
      {
        kind: 'apache',
        launcher: apacheLauncher,
        ...(options.dataDir === undefined ? {} : { dataDir: options.dataDir }),
      },
    ],
  });
}

/** Starts an Apache ZooKeeper ensemble and waits until every server serves clients. */
export function startApacheEnsemble(options: TestEnsembleOptions): Promise<ServerGroupHandle> {
  return startServers({
    ...toServerGroupSettings(options),
    name: `Apache, ${options.servers} servers`,
    quorum: true,
    members: createEnsembleMemberSpecs({ kind: 'apache', launcher: apacheLauncher }, options),
  });
}

/**
 * Returns one copy of `member` for each server: first the voters, then the observers. Each copy has its own data
 * directory.
 */
export function createEnsembleMemberSpecs(
  member: ServerGroupMemberSpec,
  options: TestEnsembleOptions,
): ServerGroupMemberSpec[] {
  const count = options.servers + (options.observers ?? 0);
  return Array.from({ length: count }, (_, index) => {
    const dataDir = options.dataDirs?.[index];
    return { ...member, observer: index >= options.servers, ...(dataDir === undefined ? {} : { dataDir }) };
  });
}

/** Returns the settings that all servers of a group share, with defaults for the options that are missing. */
export function toServerGroupSettings(options: TestStandaloneOptions | TestEnsembleOptions): {
  config: Readonly<Record<string, string>>;
  jvm: readonly string[];
  waitServing: boolean;
} {
  return { config: options.config ?? {}, jvm: options.jvm ?? [], waitServing: options.waitServing ?? true };
}
