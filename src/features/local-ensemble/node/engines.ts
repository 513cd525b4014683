/** Describes how to start a server from its zoo.cfg, for the embedded server and for Apache ZooKeeper. */

import { joinMessages, toEnglish, type KeyedMessage } from '#core/base/keyed-message.ts';
import type { LocalServerEngineName } from '../contract.ts';
import { UsageError } from '#core/model/errors.ts';
import { localEnsembleErrors } from '../core/messages.ts';
import { findJava } from './apache/java.ts';
import { findZooKeeperJars } from './apache/zookeeper.ts';
import { readEnvVariable, type ProcessEnvAndPlatform } from './apache/search.ts';
import { getRunAsNodeEnv } from '#platform/processes/run-as-node.ts';

export interface ServerLaunchSpec {
  readonly name: LocalServerEngineName;
  readonly command: string;
  /** The environment variables that the command needs. */
  readonly env?: Readonly<Record<string, string>>;
  /** @param configFile The absolute path of zoo.cfg. */
  buildArgs(configFile: string): readonly string[];
  /**
   * True if the spawned process waits for a line on standard input before it starts the server. That gives the caller
   * time to register the process id with the guard process, which stops the servers if the app crashes.
   */
  readonly waitsForLine: boolean;
  /** Warnings about environment variables that were ignored. Each one says what was used instead. */
  readonly warnings?: readonly string[];
}

/** The same default heap size as in zkServer.sh. */
const DEFAULT_HEAP_MB = '1000';

// The servers run without --enable-source-maps. The build keeps all function names, and the maps would cost each server
// 10 MB and 10% of its start-up time.

/**
 * Describes how to start an embedded server that exits together with its parent process.
 *
 * @param command The executable that runs JavaScript.
 * @param entry The path of the built server script.
 */
export function createEmbeddedLaunchSpec(
  command: string,
  entry: string,
  options: readonly string[] = [],
): ServerLaunchSpec {
  return {
    name: 'embedded',
    command,
    env: getRunAsNodeEnv(),
    buildArgs: (configFile) => [entry, ...options, '--exit-with-parent', '--record-sessions', configFile],
    // With --exit-with-parent, the server stops by itself when the app exits. It therefore need not wait until it is
    // registered with the guard process, which stops orphaned servers.
    waitsForLine: false,
  };
}

/**
 * Describes how to start an embedded server that keeps running after its parent process exits.
 *
 * @param command The executable that runs JavaScript.
 * @param entry The path of the built server script.
 */
export function createDetachedEmbeddedServerSpec(
  platform: string,
  command: string,
  entry: string,
  options: readonly string[] = [],
): ServerLaunchSpec {
  return {
    name: 'embedded',
    env: getRunAsNodeEnv(),
    ...delayUntilStdinLine(platform, command, (configFile) => [entry, '--record-sessions', ...options, configFile]),
  };
}

/**
 * Describes how to start an Apache ZooKeeper server. ZK_SERVER_HEAP, JVMFLAGS and SERVER_JVMFLAGS have the same effect
 * as in zkServer.sh.
 *
 * @param userFolder The installation folder that the user selected, or null to search for one.
 * @throws UsageError with code NoJava or NoZooKeeper. The message lists the locations that were searched.
 */
export async function createApacheLaunchSpec(
  hostEnv: ProcessEnvAndPlatform,
  userFolder: string | null,
  extraFlags: readonly string[] = [],
): Promise<ServerLaunchSpec> {
  const zookeeper = findZooKeeperJars(hostEnv, userFolder);
  if (zookeeper.found === null) {
    throw new UsageError(
      'NoZooKeeper',
      joinMessages('sentence', [
        localEnsembleErrors.zooKeeperNotFound({ searched: joinMessages('semicolon', zookeeper.failures) }),
        localEnsembleErrors.zooKeeperAdvice(),
      ]),
    );
  }
  const java = await findJava(hostEnv);
  if (java.found === null) {
    throw new UsageError(
      'NoJava',
      joinMessages('sentence', [
        localEnsembleErrors.javaNotFound({ searched: joinMessages('semicolon', java.failures) }),
        localEnsembleErrors.javaAdvice(),
      ]),
    );
  }
  const { classpath } = zookeeper.found;
  const flags = [...buildJvmFlags(hostEnv.env), ...extraFlags];
  const buildJavaArgs = (configFile: string): string[] => [
    ...flags,
    '-cp',
    classpath,
    'org.apache.zookeeper.server.quorum.QuorumPeerMain',
    configFile,
  ];
  const warnings = [
    ...(userFolder === null
      ? warnAboutIgnoredVariable(hostEnv, 'ZOOKEEPER_HOME', zookeeper.failures, zookeeper.found.folder)
      : []),
    ...warnAboutIgnoredVariable(hostEnv, 'JAVA_HOME', java.failures, java.found.file),
  ];
  return {
    name: 'apache',
    ...delayUntilStdinLine(hostEnv.platform, java.found.file, buildJavaArgs, (args) =>
      buildLocaleExport(hostEnv, args),
    ),
    warnings,
  };
}

/**
 * Returns a warning if the environment variable `name` is set but does not point to a usable installation. Without the
 * warning, the user would assume that this installation is in use.
 */
function warnAboutIgnoredVariable(
  hostEnv: ProcessEnvAndPlatform,
  name: string,
  failures: readonly KeyedMessage[],
  used: string,
): string[] {
  const value = readEnvVariable(hostEnv, name);
  const reason =
    value === null ? undefined : failures.find(({ params }) => toEnglish(params['path'] ?? '').startsWith(value));
  return reason === undefined ? [] : [`ignoring ${name}, because ${reason.text}. Using ${used} instead`];
}

/**
 * Wraps a command in a shell that first waits for a line on standard input. The parent sends that line after
 * registering the server with the guard process. If the parent is killed earlier, the server never starts.
 */
function delayUntilStdinLine(
  platform: string,
  command: string,
  buildArgs: ServerLaunchSpec['buildArgs'],
  buildShellPrefix: (args: readonly string[]) => string = () => '',
): Omit<ServerLaunchSpec, 'name'> {
  if (platform === 'win32') return { command, buildArgs, waitsForLine: false };
  const buildShellArgs = (configFile: string): string[] => {
    const args = buildArgs(configFile);
    return ['-c', `read -r line && ${buildShellPrefix(args)}exec "$0" "$@"`, command, ...args];
  };
  return { command: '/bin/sh', buildArgs: buildShellArgs, waitsForLine: true };
}

/**
 * Returns a shell prefix that selects a UTF-8 locale if one is needed. On Linux, Java decodes file names with the
 * locale. In the C locale, which is common in containers and services, it cannot find files with non-ASCII names.
 */
function buildLocaleExport(hostEnv: ProcessEnvAndPlatform, args: readonly string[]): string {
  const locale =
    readEnvVariable(hostEnv, 'LC_ALL') ??
    readEnvVariable(hostEnv, 'LC_CTYPE') ??
    readEnvVariable(hostEnv, 'LANG') ??
    'C';
  const lacksUtf8Locale = hostEnv.platform === 'linux' && !/utf-?8/i.test(locale);
  return lacksUtf8Locale && args.some((arg) => /[^ -~]/.test(arg)) ? 'export LC_ALL=C.UTF-8 && ' : '';
}

function buildJvmFlags(env: ProcessEnvAndPlatform['env']): string[] {
  const splitVariable = (name: string): string[] => (env[name] ?? '').split(/\s+/).filter((flag) => flag !== '');
  const [heap = DEFAULT_HEAP_MB] = splitVariable('ZK_SERVER_HEAP');
  // These properties configure the logger of the Debian package. Other installations ignore them.
  const log = [
    '-Dorg.slf4j.simpleLogger.showDateTime=true',
    "-Dorg.slf4j.simpleLogger.dateTimeFormat=yyyy-MM-dd'T'HH:mm:ss.SSSXXX",
  ];
  return [
    `-Xmx${heap}m`,
    '-XX:+ExitOnOutOfMemoryError',
    // Apache's log has no time zone, and the line that `logServerExit` adds to it is in UTC.
    '-Duser.timezone=UTC',
    ...log,
    ...splitVariable('JVMFLAGS'),
    ...splitVariable('SERVER_JVMFLAGS'),
  ];
}
