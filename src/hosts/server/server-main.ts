/**
 * Runs one embedded server as a program. The program prints one line when it starts to serve clients, and logs to
 * standard error.
 *
 * SIGTERM stops the server without losing an acknowledged write. With --exit-with-parent, the server also stops when
 * its parent process exits.
 */

import { dirname, isAbsolute, resolve } from 'node:path';
import { crc32 } from 'node:zlib';
import { setNativeCrc32 } from '../../core/base/checksum.ts';
import type { Logger } from '../../core/base/logger.ts';
import { getErrorMessage } from '../../core/base/error-info.ts';
import { escapeControlCharacters, toSingleLine } from '../../core/model/display-escape.ts';
import type { SessionRecorder } from '../../server/clients/recording/session-recorder.ts';
import { answerSessionSocketRequest } from '../../server/clients/recording/session-socket-calls.ts';
import { ConfigError } from '../../server/config/config-error.ts';
import { isAuditEnabled } from '../../server/config/server-settings.ts';
import { readQuorumTlsSettings } from '../../server/config/quorum-tls-settings.ts';
import { appendTrailingCommentHint } from '../../server/config/trailing-comments.ts';
import type { ZooCfg } from '../../server/config/zoo-cfg.ts';
import { StorageError } from '../../server/log/storage-error.ts';
import { QuorumPeer, type QuorumPeerEnvironment, type QuorumPeerOptions } from '../../server/peer/quorum-peer.ts';
import type { EnsembleConfig } from '../../server/peer/ensemble-config.ts';
import { StandaloneServer } from '../../server/standalone-server.ts';
import { UsageError } from '../../core/model/errors.ts';
import { openAuditFile, type AuditFile } from '../../platform/server/audit-file.ts';
import { nodeJsClock } from '../../platform/runtime/node-clock.ts';
import { nodeJsMessageDigests } from '../../platform/runtime/node-digests.ts';
import { nodeGzip } from '../../platform/runtime/node-gzip.ts';
import { ListenError, listenTcpWithNode } from '../../platform/server/node-listener.ts';
import { startNodeJsHttpListener } from '../../platform/server/node-http-listener.ts';
import { createNodeJsQuorumNetwork } from '../../platform/server/node-quorum-network.ts';
import { cryptoRandomGenerator } from '../../platform/runtime/node-random.ts';
import { QuorumTls } from '../../platform/tls/quorum-tls.ts';
import { parseLogLevel, createStreamLogger } from '../../app/shared/node/stream-logger.ts';
import { checkDigestAlgorithm, warnAboutCipherSuites } from './check-algorithms.ts';
import { createDynamicConfigFiles } from './dynamic-config-files.ts';
import { formatServerReadyMessage, formatWaitingForQuorumMessage } from './status-lines.ts';
import { SERVER_HELP_TEXT, parseServerCommandLine, type ServerCommandLine } from './command-line.ts';
import { openDataDirectories, type ServerDataDirectories } from './data-directories.ts';
import { openServerEventStream } from './event-stream.ts';
import { nodeJsHostInfo } from './host-info.ts';
import { openRecording, type OpenRecording } from './open-recording.ts';
import {
  readServerConfiguration,
  readJaasConfig,
  readMyIdAndApplyServerLine,
  type ServerStartupConfig,
} from './read-configuration.ts';

const EXIT_OK = 0;
const EXIT_FAILED = 1;
const EXIT_USAGE = 2;

/**
 * Runs a server until it is told to stop.
 *
 * @param argv The arguments, without node and the script.
 * @returns 0 after a clean stop, 1 after a fatal error while running, or 2 if the server could not start.
 */
export async function runServerMain(argv: readonly string[]): Promise<number> {
  const logger = createServerLogger();
  try {
    const commandLine = parseServerCommandLine(argv);
    if (commandLine === null) {
      process.stdout.write(`${SERVER_HELP_TEXT}\n`);
      return EXIT_OK;
    }
    setNativeCrc32(crc32);
    return await runServer(commandLine, await readServerConfiguration(commandLine, logger), logger);
  } catch (error) {
    if (!isUserFacingError(error)) throw error;
    const message = error instanceof ConfigError ? appendTrailingCommentHint(error.message) : error.message;
    logger.log('info', 'Unexpected exception, exiting abnormally', { reason: message });
    process.stderr.write(escapeControlCharacters(`zooscope: ${toSingleLine(message)}\n`));
    return EXIT_USAGE;
  }
}

function isUserFacingError(error: unknown): error is Error {
  return [UsageError, ConfigError, StorageError, ListenError].some((kind) => error instanceof kind);
}

/** A log with the routine events is kept in a file and read later, as a local ensemble's is, so it needs their times. */
function createServerLogger(): Logger {
  const level = parseLogLevel(process.env['ZOOSCOPE_LOG']);
  const hasTimes = level === 'info' || level === 'debug';
  return createStreamLogger(
    (text) => void process.stderr.write(hasTimes ? `${new Date().toISOString()} ${text}` : text),
    level,
  );
}

async function runServer(
  commandLine: ServerCommandLine,
  configuration: ServerStartupConfig,
  logger: Logger,
): Promise<number> {
  const { config, ensemble } = configuration;
  if (ensemble === null) logger.log('info', 'running in standalone mode');
  checkDigestAlgorithm(config);
  const stopped = Promise.withResolvers<typeof STOP>();
  const stop = (): void => stopped.resolve(STOP);
  const failed = Promise.withResolvers<unknown>();
  const dataDir = resolve(config.dataDir);
  // The recording's file is opened under the lock, whose socket may already have a request by then.
  const opened = Promise.withResolvers<OpenRecording>();
  const onRequest = commandLine.recordsSessions
    ? (line: string) => opened.promise.then(({ recorder }) => answerSessionSocketRequest(recorder, line))
    : undefined;
  const directories = await openDataDirectories(dataDir, resolve(config.dataLogDir), stop, onRequest);
  const recording = onRequest && (await openRecording(dataDir, logger));
  if (recording !== undefined) opened.resolve(recording);
  const recorder = recording?.recorder;
  warnAboutRelativeDirs(config, logger);
  const audit = openAudit(config, dirname(directories.logDirectory), logger);
  try {
    const served = Promise.withResolvers<void>();
    const jaas = await readJaasConfig(config);
    const server = await startServer(
      configuration,
      jaas,
      { directories, logger, audit, recorder, line: commandLine },
      { onFailure: failed.resolve, onServing: served.resolve },
    );
    // Install the handlers before printing, because a script may stop the server as soon as it reads the first line.
    listenForShutdown(commandLine.exitWithParent, stop);
    process.stdout.write(formatWaitingForQuorumMessage(server, ensemble?.membership ?? null) ?? '');
    if (ensemble === null) served.resolve();
    void served.promise.then(() =>
      process.stdout.write(formatServerReadyMessage(server, directories.snapshotDirectory)),
    );
    const stopReason = await Promise.race([stopped.promise, failed.promise]);
    if (stopReason !== STOP) {
      logger.log('info', 'Severe unrecoverable error, exiting', { reason: getErrorMessage(stopReason) });
      process.stderr.write(
        escapeControlCharacters(`zooscope: shutting down: ${toSingleLine(getErrorMessage(stopReason))}\n`),
      );
      return EXIT_FAILED;
    }
    recorder?.onOutage('stopped');
    await server.stop();
    return EXIT_OK;
  } finally {
    recording?.saver.close();
    audit?.close();
    await directories.release();
  }
}

/**
 * Warns about relative data directories, as Apache's VerifyingFileFactory does. They are rarely intended, and `~` and
 * `${HOME}` are not expanded.
 */
function warnAboutRelativeDirs({ dataDir, dataLogDir }: ZooCfg, logger: Logger): void {
  for (const [key, path] of Object.entries({ dataDir, ...(dataLogDir === dataDir ? {} : { dataLogDir }) })) {
    if (isAbsolute(path) || /^\.([\\/]|$)/.test(path)) continue;
    logger.log(
      'warn',
      `${key} is a relative path, so it depends on the working directory. If this is intended, start the path with ./ to turn off this warning`,
      { [key]: path, leadsTo: resolve(path) },
    );
  }
}

interface StartServerDeps {
  readonly line: ServerCommandLine;
  readonly directories: ServerDataDirectories;
  readonly logger: Logger;
  readonly audit: AuditFile | null;
  readonly recorder: SessionRecorder | undefined;
}

/** Opens the audit log if it is enabled. It is stored in the transaction log directory, next to `version-2`. */
function openAudit({ properties }: ZooCfg, directory: string, logger: Logger): AuditFile | null {
  return isAuditEnabled(properties) ? openAuditFile({ directory, logger }) : null;
}

/** Callbacks for the server's lifecycle. */
interface ServerCallbacks {
  readonly onFailure: (error: unknown) => void;
  /** Called when the server first serves clients. Only an ensemble member calls this. */
  readonly onServing: () => void;
}

async function startServer(
  { file, config, text: configText, ensemble }: ServerStartupConfig,
  jaas: string | null,
  { directories, logger, audit, recorder, line: commandLine }: StartServerDeps,
  callbacks: ServerCallbacks,
): Promise<StandaloneServer | QuorumPeer> {
  const ownId = async (): Promise<number> =>
    ensemble === null ? 1 : Number((await readMyIdAndApplyServerLine(config, ensemble)).sid);
  const environment = {
    events:
      commandLine.events === undefined
        ? undefined
        : await openServerEventStream(commandLine.events, await ownId(), logger),
    recorder,
    clock: nodeJsClock,
    random: cryptoRandomGenerator,
    logger,
    digests: nodeJsMessageDigests,
    ...(audit === null ? {} : { audit }),
    listen: listenTcpWithNode,
    listenHttp: startNodeJsHttpListener,
    host: nodeJsHostInfo,
    gzip: nodeGzip,
    snapshots: directories.snapshots,
    logs: directories.logs,
    snapshotDirectory: directories.snapshotDirectory,
    logDirectory: directories.logDirectory,
    defer: (fn: () => void) => void setImmediate(fn),
  };
  if (ensemble === null) {
    warnAboutCipherSuites(config, null, logger);
    return StandaloneServer.start(environment, { config, configText, onFailure: callbacks.onFailure, jaas });
  }
  return startMember(environment, { config, configText, ...callbacks, jaas }, ensemble, {
    ...commandLine,
    configFile: file,
  });
}

async function startMember(
  environment: Omit<QuorumPeerEnvironment, 'quorum'>,
  options: Omit<QuorumPeerOptions, 'sid' | keyof EnsembleConfig>,
  ensemble: EnsembleConfig,
  { configFile, proxyPort }: ServerCommandLine,
): Promise<QuorumPeer> {
  const { sid, config } = await readMyIdAndApplyServerLine(options.config, ensemble);
  const tls = readQuorumTlsSettings(config.properties);
  if (proxyPort !== undefined && tls?.callsOverTls === true)
    throw new ConfigError('the Lab proxy does not support TLS between servers. Set sslQuorum=false');
  warnAboutCipherSuites(config, tls, environment.logger);
  const quorum = createNodeJsQuorumNetwork(
    tls === null ? null : await QuorumTls.open(tls, environment.logger),
    proxyPort,
  );
  const configFiles = config.reconfigEnabled
    ? { configFiles: createDynamicConfigFiles(configFile, sid, environment.logger) }
    : {};
  return QuorumPeer.start({ ...environment, quorum }, { ...options, ...ensemble, ...configFiles, config, sid });
}

const STOP = Symbol('stop');

/** Calls `stop` on SIGTERM, SIGINT or SIGHUP. With `exitWithParent`, also calls it when the parent process exits. */
function listenForShutdown(exitWithParent: boolean, stop: () => void): void {
  for (const signal of ['SIGTERM', 'SIGINT', 'SIGHUP'] as const) process.on(signal, stop);
  if (!exitWithParent) return;
  if (process.channel !== undefined && process.channel !== null) {
    process.on('disconnect', stop);
    process.channel.ref();
  }
  process.stdin.on('end', stop).on('close', stop).on('error', stop).resume();
}
