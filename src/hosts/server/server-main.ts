/**
 * Runs one embedded server as a program. It prints one line once it serves clients, and logs to standard error. SIGTERM
 * never loses an acknowledged write, and with --exit-with-parent the server never outlives its parent.
 */

import { dirname, isAbsolute, resolve } from 'node:path';
import { crc32 } from 'node:zlib';
import { useCrc32 } from '../../core/base/checksum.ts';
import type { Logger } from '../../core/base/logger.ts';
import { errorMessage } from '../../core/base/thrown.ts';
import { harmless, oneLine } from '../../core/model/visible-text.ts';
import { ConfigError } from '../../server/config/config-error.ts';
import { wantsAudit } from '../../server/config/settings.ts';
import { readQuorumTls } from '../../server/config/quorum-tls-settings.ts';
import { withWordOnComments } from '../../server/config/trailing-comments.ts';
import type { ZooCfg } from '../../server/config/zoo-cfg.ts';
import { StorageError } from '../../server/log/storage-error.ts';
import { QuorumPeer, type QuorumPeerEnvironment, type QuorumPeerOptions } from '../../server/peer/quorum-peer.ts';
import type { EnsembleConfig } from '../../server/peer/ensemble-config.ts';
import { StandaloneServer } from '../../server/server.ts';
import { UsageError } from '../../core/model/errors.ts';
import { openAuditFile, type AuditFile } from '../../platform/server/audit-file.ts';
import { nodeClock } from '../../platform/runtime/node-clock.ts';
import { nodeDigests } from '../../platform/runtime/node-digests.ts';
import { nodeGzip } from '../../platform/runtime/node-gzip.ts';
import { ListenError, nodeListen } from '../../platform/server/node-listener.ts';
import { nodeListenHttp } from '../../platform/server/node-http-listener.ts';
import { nodeQuorumNetwork } from '../../platform/server/node-quorum-network.ts';
import { nodeRandom } from '../../platform/runtime/node-random.ts';
import { installNodeText } from '../../platform/runtime/node-text.ts';
import { QuorumTls } from '../../platform/tls/quorum-tls.ts';
import { logLevelOf, streamLogger } from '../../app/node/stream-logger.ts';
import { checkDigestAlgorithm, warnAboutCipherSuites } from './check-algorithms.ts';
import { configFilesOf } from './config-files.ts';
import { servingLine, waitingLine } from './announcements.ts';
import { HELP, readServerCommandLine, type ServerCommandLine } from './command-line.ts';
import { openDataDirectories, type DataDirectories } from './data-directories.ts';
import { openEventStream } from './event-stream.ts';
import { hostFacts } from './host-facts.ts';
import { readConfiguration, readJaas, readMember, type Configuration } from './read-configuration.ts';

const EXIT_OK = 0;
const EXIT_FAILED = 1;
const EXIT_USAGE = 2;

/**
 * Runs a server until it is told to stop.
 *
 * @param argv The arguments, without node and the script.
 * @returns 0 after a clean stop, 1 after a fatal error while running, or 2 if the server could not start.
 */
export async function serverMain(argv: readonly string[]): Promise<number> {
  try {
    const line = readServerCommandLine(argv);
    if (line === null) {
      process.stdout.write(`${HELP}\n`);
      return EXIT_OK;
    }
    installNodeText();
    useCrc32(crc32);
    const logger = streamLogger((text) => void process.stderr.write(text), logLevelOf(process.env['ZOOSCOPE_LOG']));
    return await runServer(line, await readConfiguration(line, logger), logger);
  } catch (error) {
    if (!isForPeople(error)) throw error;
    const message = error instanceof ConfigError ? withWordOnComments(error.message) : error.message;
    process.stderr.write(harmless(`zooscope: ${oneLine(message)}\n`));
    return EXIT_USAGE;
  }
}

function isForPeople(error: unknown): error is Error {
  return [UsageError, ConfigError, StorageError, ListenError].some((kind) => error instanceof kind);
}

async function runServer(line: ServerCommandLine, configuration: Configuration, logger: Logger): Promise<number> {
  const { config, ensemble } = configuration;
  checkDigestAlgorithm(config);
  const stopped = later<typeof STOP>();
  const stop = (): void => stopped.settle(STOP);
  const failed = later<unknown>();
  const directories = await openDataDirectories(resolve(config.dataDir), resolve(config.dataLogDir), stop);
  warnOfRelative(config, logger);
  const audit = openAudit(config, dirname(directories.logDirectory), logger);
  try {
    const served = later<void>();
    const jaas = await readJaas(config);
    const server = await startServer(
      configuration,
      jaas,
      { directories, logger, audit, line },
      { onFailure: failed.settle, onServing: served.settle },
    );
    // Install the handlers before printing, because a script may stop the server as soon as it reads the first line.
    hearStop(line.exitWithParent, stop);
    process.stdout.write(waitingLine(server, ensemble?.membership ?? null) ?? '');
    if (ensemble === null) served.settle();
    void served.promise.then(() => process.stdout.write(servingLine(server, directories.snapshotDirectory)));
    const why = await Promise.race([stopped.promise, failed.promise]);
    if (why !== STOP) {
      process.stderr.write(harmless(`zooscope: the server stops: ${oneLine(errorMessage(why))}\n`));
      return EXIT_FAILED;
    }
    await server.stop();
    return EXIT_OK;
  } finally {
    audit?.close();
    await directories.release();
  }
}

interface Later<T> {
  readonly promise: Promise<T>;
  readonly settle: (value: T) => void;
}

function later<T>(): Later<T> {
  let settle: (value: T) => void = () => undefined;
  const promise = new Promise<T>((resolvePromise) => {
    settle = resolvePromise;
  });
  return { promise, settle };
}

/**
 * Warns about relative data directories, as Apache's VerifyingFileFactory does. They are rarely intended, and `~` and
 * `${HOME}` are not expanded.
 */
function warnOfRelative({ dataDir, dataLogDir }: ZooCfg, logger: Logger): void {
  for (const [key, path] of Object.entries({ dataDir, ...(dataLogDir === dataDir ? {} : { dataLogDir }) })) {
    if (isAbsolute(path) || /^\.([\\/]|$)/.test(path)) continue;
    logger.log(
      'warn',
      `${key} is relative, and leads elsewhere when the server is started elsewhere; write ./ before it if that is meant`,
      { [key]: path, leadsTo: resolve(path) },
    );
  }
}

interface Places {
  readonly line: ServerCommandLine;
  readonly directories: DataDirectories;
  readonly logger: Logger;
  readonly audit: AuditFile | null;
}

/** Opens the audit log if it is enabled. It is stored in the transaction log directory, next to `version-2`. */
function openAudit({ properties }: ZooCfg, directory: string, logger: Logger): AuditFile | null {
  return wantsAudit(properties) ? openAuditFile({ directory, logger }) : null;
}

/** Callbacks for the server's lifecycle. */
interface Told {
  readonly onFailure: (error: unknown) => void;
  /** Called when the server first serves clients. Only an ensemble member calls this. */
  readonly onServing: () => void;
}

async function startServer(
  { file, config, text: configText, ensemble }: Configuration,
  jaas: string | null,
  { directories, logger, audit, line }: Places,
  told: Told,
): Promise<StandaloneServer | QuorumPeer> {
  const ownId = async (): Promise<number> => (ensemble === null ? 1 : Number((await readMember(config, ensemble)).sid));
  const environment = {
    events: line.events === undefined ? undefined : await openEventStream(line.events, await ownId(), logger),
    clock: nodeClock,
    random: nodeRandom,
    logger,
    digests: nodeDigests,
    ...(audit === null ? {} : { audit }),
    listen: nodeListen,
    listenHttp: nodeListenHttp,
    host: hostFacts,
    gzip: nodeGzip,
    snapshots: directories.snapshots,
    logs: directories.logs,
    snapshotDirectory: directories.snapshotDirectory,
    logDirectory: directories.logDirectory,
    defer: (fn: () => void) => void setImmediate(fn),
  };
  if (ensemble === null) {
    warnAboutCipherSuites(config, null, logger);
    return StandaloneServer.start(environment, { config, configText, onFailure: told.onFailure, jaas });
  }
  return startMember(environment, { config, configText, ...told, jaas }, ensemble, { ...line, configFile: file });
}

async function startMember(
  environment: Omit<QuorumPeerEnvironment, 'quorum'>,
  options: Omit<QuorumPeerOptions, 'sid' | keyof EnsembleConfig>,
  ensemble: EnsembleConfig,
  { configFile, proxyPort }: ServerCommandLine,
): Promise<QuorumPeer> {
  const { sid, config } = await readMember(options.config, ensemble);
  const tls = readQuorumTls(config.properties);
  if (proxyPort !== undefined && tls?.callsOverTls === true)
    throw new ConfigError('the lab’s proxy does not carry TLS between servers: switch sslQuorum off');
  warnAboutCipherSuites(config, tls, environment.logger);
  const quorum = nodeQuorumNetwork(tls === null ? null : await QuorumTls.open(tls, environment.logger), proxyPort);
  const configFiles = config.reconfigEnabled ? { configFiles: configFilesOf(configFile, sid, environment.logger) } : {};
  return QuorumPeer.start({ ...environment, quorum }, { ...options, ...ensemble, ...configFiles, config, sid });
}

const STOP = Symbol('stop');

/** @param stop Called on SIGTERM, SIGINT or SIGHUP, or when the parent has exited. */
function hearStop(exitWithParent: boolean, stop: () => void): void {
  for (const signal of ['SIGTERM', 'SIGINT', 'SIGHUP'] as const) process.on(signal, stop);
  if (!exitWithParent) return;
  if (process.channel !== undefined && process.channel !== null) {
    process.on('disconnect', stop);
    process.channel.ref();
  }
  process.stdin.on('end', stop).on('close', stop).on('error', stop).resume();
}
