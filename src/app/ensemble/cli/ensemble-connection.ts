/**
 * Opens the connection for a CLI command that works on a single ensemble. The connection has a session, and can send
 * four-letter commands to each server over the same route. Four-letter commands work even if no session could be
 * established. Nothing is saved.
 */

import { join } from 'node:path';
import { toEnglish } from '#core/base/keyed-message.ts';
import { decodeUtf8 } from '#core/base/utf8.ts';
import type { Logger } from '#core/base/logger.ts';
import { onCancel, type CancelSignal } from '#core/base/signal.ts';
import { sendAdminServerCommand } from '#core/client/admin-command.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import { formatServer, parseConnectString } from '#core/client/connect-string.ts';
import { sendFourLetterCommand } from '#core/client/four-letter.ts';
import { createPlainTcpAccessSettings, type AccessSettings } from '../../connections/contract/access.ts';
import type { ConnectionProfile } from '../../connections/contract/connections.ts';
import { isKeeperError, UsageError, ZooError } from '#core/model/errors.ts';
import type { Stat } from '#core/model/stat.ts';
import { toSingleLine } from '#core/model/display-escape.ts';
import { nodeJsClock } from '#platform/runtime/node-clock.ts';
import { cryptoRandomGenerator } from '#platform/runtime/node-random.ts';
import { createJsonFileStore } from '#platform/files/json-file-store.ts';
import { createNodeJsRouteFactory } from '#platform/routes/node-route.ts';
import { EnsembleModel } from '../service/ensemble-model.ts';
import { explainLoginFailure } from '../../connections/service/testing/clock-skew.ts';
import type { ServerQueryDeps } from '../service/queries/server-queries.ts';
import { abandonOnCancel, withTimeout } from '#core/tasks/cancel.ts';
import { DEFAULT_JUTE_MAX_BUFFER } from '#core/wire/framing.ts';
import type { ResolveEnsembleAccessDeps } from '../../connections/cli/access/resolve-access.ts';
import { omitRepeatedAddresses, withLikelyCause } from '../../connections/cli/access/connection-failures.ts';
import { createPasswordProviders } from '../../connections/cli/access/passwords.ts';
import type { EnvironmentVariables } from '../../shared/cli/run-context.ts';
import { withPassphrasePrompt } from '../../connections/cli/access/passphrase-prompt.ts';
import { startPrintingWaitStatus } from '../../connections/cli/access/wait-reporter.ts';
import type { RouteSettings } from '../../shared/service/ports.ts';
import type { Terminal } from '../../shared/cli/terminal.ts';
import { createCliSessionProvider, type CliSessionProviderOptions } from '../../connections/cli/ensemble-source.ts';
import { createTerminalRoutePrompter, printLoginWait } from '../../connections/cli/route-prompts.ts';
import type { EnsembleConnectionArguments } from '../../connections/cli/one-ensemble-options.ts';

const SESSION_TIMEOUT_MS = 30_000;
const LOGIN_PROBE_TIMEOUT_MS = 3_000;
const LOGIN_REQUIRED_MESSAGE = 'the servers require authentication. Use --sasl USER, --kerberos or --auth';
const AUTH_INSUFFICIENT_MESSAGE =
  'the servers require authentication, and the credentials in --auth are not enough. If they belong to a SASL user, use --sasl USER';

export interface CliEnsembleConnection {
  /** The connect string, from the command line or from the saved connection. */
  readonly connect: string;
  /** The saved connection, if the command named one. */
  readonly profile?: ConnectionProfile | undefined;
  /** The settings for reaching the servers. Absent if the command reads a data directory. */
  readonly access?: AccessSettings;
  readonly client: ZooKeeper;
  /** Whether the session was established before the timeout. */
  readonly isSessionEstablished: boolean;
  /** Whether the servers require a login that the command did not provide. */
  readonly lacksLogin?: boolean;
  /** The stat of `scanRoot`, if the check of the login has read it. */
  readonly scanRootStat?: Stat | undefined;
  readonly serverQueries: ServerQueryDeps;
  /** The servers' jute.maxbuffer as configured in the saved connection, or the default. */
  readonly juteMaxBuffer: number;
  /** Returns one line that says why the ensemble is unreachable, or null if no reason is known. */
  describeFailure(): string | null;
  /** Opens another session with the same route and, unless it is anonymous, credentials. The caller must close it. */
  openSession(connect: string, isAnonymous?: boolean): Promise<ZooKeeper>;
  close(): Promise<void>;
}

export interface OpenEnsembleDeps {
  /** The app's data directory. */
  readonly dataDirectory: string;
  readonly env: EnvironmentVariables;
  readonly terminal: Terminal;
  readonly logger: Logger;
  /** Receives status messages while the command waits for the ensemble. */
  readonly stderr: (text: string) => void;
  readonly signal: CancelSignal;
  /** The root of a scan that follows at once. Its first round trips are then shared with those of connecting. */
  readonly scanRoot?: string;
}

/** Returns the error that all commands report when no session could be established. */
export function createSessionError(ensemble: CliEnsembleConnection): UsageError {
  const reason = ensemble.describeFailure() ?? 'no server responded';
  if (ensemble.lacksLogin === true) return new UsageError('AuthFailed', reason);
  return ensemble.client.state === 'authFailed'
    ? new UsageError('AuthFailed', `authentication failed: ${reason}`)
    : new UsageError(
        'Unreachable',
        `cannot connect to ${ensemble.connect}: ${omitRepeatedAddresses(ensemble.connect, reason)}`,
      );
}

/**
 * Connects to the ensemble, and sends one request to find out whether the servers require a login. Such a server grants
 * a session to a client without a login, but rejects the client's first request. Without this check, a command would
 * mistake that error for an empty tree.
 *
 * @throws The same errors as `connectEnsembleWithoutLoginCheck`.
 */
export async function connectEnsembleAndCheckLogin(
  target: EnsembleConnectionArguments,
  deps: OpenEnsembleDeps,
): Promise<CliEnsembleConnection> {
  const ensemble = await connectEnsembleWithoutLoginCheck(target, deps);
  if (!ensemble.isSessionEstablished) return ensemble;
  let scanRootStat: Stat | undefined;
  const probe = async (signal: CancelSignal): Promise<boolean> => {
    scanRootStat = (await ensemble.client.exists(deps.scanRoot ?? '/', { signal })).stat ?? undefined;
    return false;
  };
  const lacksLogin = await withTimeout(nodeJsClock, LOGIN_PROBE_TIMEOUT_MS, deps.signal, probe, false).catch(
    (error: unknown) => isKeeperError(error, 'SessionClosedRequireSaslAuth'),
  );
  if (!lacksLogin) return { ...ensemble, scanRootStat };
  ensemble.client.abandon();
  const message = target.auth.length > 0 ? AUTH_INSUFFICIENT_MESSAGE : LOGIN_REQUIRED_MESSAGE;
  return { ...ensemble, isSessionEstablished: false, lacksLogin, describeFailure: () => message };
}

/**
 * Connects to the ensemble, but sends no request to check the login. The console needs this, because the user's first
 * command may be the `addauth` that provides the login.
 *
 * @throws UsageError if the options cannot be used.
 * @throws CancelledError if the signal is aborted.
 */
export async function connectEnsembleWithoutLoginCheck(
  target: EnsembleConnectionArguments,
  deps: OpenEnsembleDeps,
): Promise<CliEnsembleConnection> {
  const { logger, stderr, signal } = deps;
  const { connect, profile, options } = await resolveEnsembleTarget(target, deps);
  const { route, settings, juteMaxBuffer } = options;
  const own = { connect, canBeReadOnly: target.canBeReadOnly, probesEarly: deps.scanRoot !== undefined };

  const source = await createCliSessionProvider({ ...options, ...own }, logger);
  const openSession = createSessionOpener(options, logger);
  const model = createEnsembleModel(settings.access, openSession);

  // `open` waits for the login of a tunnel, which ends when the route is closed.
  const client = await source.open().finally(onCancel(signal, () => route.close()));
  const printStatus = (line: string): void => stderr(`zooscope: ${toSingleLine(line)}\n`);
  const stopReporting = startPrintingWaitStatus(client, () => source.describeFailure(), nodeJsClock, printStatus);

  // Close the session when the command is cancelled. That rejects all outstanding requests, so the command ends even if
  // the server never replies.
  const removeCancelListener = onCancel(signal, () => void client.close());
  const close = async (): Promise<void> => {
    stopReporting();
    removeCancelListener();
    await client.close();
    route.close();
  };

  try {
    const hasSession = await withTimeout(
      nodeJsClock,
      target.timeoutMs,
      signal,
      (timeoutSignal) => client.ready({ signal: timeoutSignal }).then(() => true),
      false,
    ).catch((error: unknown) => {
      // Continue without a session. A rejected login is explained later, and the servers may still reply to four-letter
      // commands.
      if (error instanceof ZooError && error.code !== 'Cancelled') return false;
      throw error;
    });
    const loginFailure =
      client.state === 'authFailed'
        ? toEnglish(
            await explainLoginFailure(
              { transport: route.transport, clock: nodeJsClock, random: cryptoRandomGenerator },
              client,
              signal,
            ),
          )
        : null;
    return {
      connect,
      profile,
      access: settings.access,
      client,
      isSessionEstablished: hasSession,
      juteMaxBuffer,
      serverQueries: { ...createServerQueryContext(route.transport, connect, hasSession ? client : null), model },
      describeFailure: () =>
        source.getPermanentFailure() ??
        loginFailure ??
        client.failure?.message ??
        withLikelyCause(source.describeFailure()),
      openSession,
      close,
    };
  } catch (error) {
    await close();
    throw error;
  }
}

function createSessionOpener(options: ResolvedTarget['options'], logger: Logger): CliEnsembleConnection['openSession'] {
  const { kerberos: _kerberos, ...access } = options.settings.access;
  const anonymous = { ...options, auth: [], settings: { ...options.settings, access: { ...access, sasl: null } } };
  return async (connect, isAnonymous = false) =>
    (await createCliSessionProvider({ ...(isAnonymous ? anonymous : options), connect }, logger)).open();
}

const createEnsembleModel = ({ tls }: AccessSettings, open: CliEnsembleConnection['openSession']): EnsembleModel =>
  new EnsembleModel({ usesTls: tls !== null, openAnonymousSession: (server) => open(formatServer(server), true) });

interface ResolvedTarget {
  readonly connect: string;
  readonly profile: ConnectionProfile | undefined;
  readonly options: Omit<CliSessionProviderOptions, 'connect'>;
}

/** Combines the command's options with the saved connection, if any. The caller must close `options.route`. */
export async function resolveEnsembleTarget(
  target: EnsembleConnectionArguments,
  deps: OpenEnsembleDeps,
  { isRouteOnly = false }: Pick<ResolveEnsembleAccessDeps, 'isRouteOnly'> = {},
): Promise<ResolvedTarget> {
  const resolvedAccess = await abandonOnCancel(resolveAccessOptions(target, deps, isRouteOnly), deps.signal);
  const connect = resolvedAccess?.connectString ?? target.connect;
  const ask = createTerminalRoutePrompter(deps.terminal);
  const settings: RouteSettings = {
    ...(resolvedAccess?.route ?? { name: connect, access: createPlainTcpAccessSettings(), secrets: {} }),
    ...(ask === undefined ? {} : { ask }),
    logNotice: (notice) => printLoginWait(deps.terminal, notice),
  };
  const ssh = settings.access.ssh === null ? null : await import('#platform/routes/ssh/ssh-route.ts');
  const route = createNodeJsRouteFactory({
    random: cryptoRandomGenerator,
    ...(ssh && { openTunnel: ssh.createSshTunnelOpener(ssh.createLocalSshEnvironment(deps.dataDirectory)) }),
  })(settings);
  const limits = {
    sessionTimeoutMs: SESSION_TIMEOUT_MS,
    waitMs: target.timeoutMs,
    juteMaxBuffer: target.juteMaxBuffer ?? resolvedAccess?.juteMaxBuffer ?? DEFAULT_JUTE_MAX_BUFFER,
  };
  const options = {
    auth: [...(resolvedAccess?.auth ?? []), ...target.auth],
    ...limits,
    route,
    settings,
    isFromCommandLine: resolvedAccess?.profile == null,
    terminal: deps.terminal,
  };
  return { connect, profile: resolvedAccess?.profile ?? undefined, options };
}

/** Returns null for a plain TCP connection, and then loads neither the saved connections nor the password vault. */
async function resolveAccessOptions(
  { access, connect, auth }: EnsembleConnectionArguments,
  { dataDirectory, env, terminal, logger }: OpenEnsembleDeps,
  isRouteOnly: boolean,
) {
  if (access === null) return null;
  const { resolveEnsembleAccess } = await import('../../connections/cli/access/resolve-access.ts');
  const { openAppSecrets } = await import('../../secrets/node/app-secrets.ts');
  return resolveEnsembleAccess(access, connect, {
    openStore: (name) => createJsonFileStore(join(dataDirectory, `${name}.json`)),
    secrets: withPassphrasePrompt(terminal, openAppSecrets({ dataDirectory, logger })),
    passwords: createPasswordProviders(env, terminal)('FROM'),
    hasAuth: auth.length > 0,
    isRouteOnly,
    env,
    terminal,
  });
}

/**
 * Creates the functions that query the servers over a route.
 *
 * @param client The session that reads the ensemble's configuration, or null if there is none.
 */
export function createServerQueryContext(
  transport: Parameters<typeof sendFourLetterCommand>[0],
  connect: string,
  client: ZooKeeper | null,
): ServerQueryDeps {
  return {
    clock: nodeJsClock,
    servers: parseConnectString(connect).servers,
    ask: (server, command, options) => sendFourLetterCommand(transport, nodeJsClock, server, command, options),
    askAdmin: (server, command, options) => sendAdminServerCommand(transport, nodeJsClock, server, command, options),
    refused: new Map(),
    async config() {
      if (client === null) return '';
      try {
        const { data } = await client.getConfig();
        return data === null ? '' : decodeUtf8(data);
      } catch (error) {
        if (error instanceof ZooError) return '';
        throw error;
      }
    },
  };
}
