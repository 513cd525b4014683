/**
 * Prepares the source and target ensembles of a transfer command. If the command names a saved connection, that name is
 * replaced with its connect string. The module also creates the functions with which the job opens its sessions. The
 * user is prompted for all passwords before the job starts.
 */

import { join } from 'node:path';
import type { Logger } from '#core/base/logger.ts';
import { onCancel } from '#core/base/signal.ts';
import { createPlainTcpAccessSettings, getNetworkKey, type AccessSettings } from '#app/connections/contract/access.ts';
import { createTarget } from '#app/connections/service/target.ts';
import { tryParseConnectString } from '#core/model/connect-string.ts';
import { UsageError } from '#core/model/errors.ts';
import { cryptoRandomGenerator } from '#platform/runtime/node-random.ts';
import { createJsonFileStore } from '#platform/files/json-file-store.ts';
import { createNodeJsRouteFactory } from '#platform/routes/node-route.ts';
import { createLocalSshEnvironment, createSshTunnelOpener } from '#platform/routes/ssh/ssh-route.ts';
import type { RoutePrompter, ConnectionRoute, RouteSettings } from '#app/shared/service/ports.ts';
import type { JobSessionProvider } from '#core/transfer/endpoint.ts';
import { DEFAULT_JUTE_MAX_BUFFER } from '#core/wire/framing.ts';
import { openAppSecrets } from '#app/secrets/node/app-secrets.ts';
import { resolveEnsembleAccess, type ResolvedEnsembleAccess } from '#app/connections/cli/access/resolve-access.ts';
import { createPasswordProviders, type TransferSourceOrTargetLabel } from '#app/connections/cli/access/passwords.ts';
import type { EnvironmentVariables } from '#app/shared/cli/run-context.ts';
import { checkIfEnsembleIsProduction, isTreatedAsProduction } from '#app/connections/cli/access/production-warning.ts';
import { withPassphrasePrompt } from '#app/connections/cli/access/passphrase-prompt.ts';
import { joinFailureTextsOfTwoEnsembles } from '#app/connections/cli/access/connection-failures.ts';
import type { ConnectionAccessArguments } from '#app/connections/cli/access/access-options.ts';
import { isDataDirConnectArgument } from '#app/shared/cli/server-files/data-dir-arguments.ts';
import type { Terminal } from '#app/shared/cli/terminal.ts';
import { createTerminalRoutePrompter, printLoginWait } from '#app/connections/cli/route-prompts.ts';
import type {
  EnsembleSubtreeArgument,
  SubtreeOrExportFileArgument,
  TransferCommand,
  TransferCommandSettings,
  TransferOperationAndOperands,
} from './parsed-command.ts';
import { createCliSessionProvider, type CliSessionProvider } from '#app/connections/cli/ensemble-source.ts';
import { SAVED_CONNECTION_PLACEHOLDER } from '#app/shared/cli/arguments.ts';
import { DEFAULT_CONNECT_TIMEOUT_MS } from '#app/connections/cli/one-ensemble-options.ts';

export interface TransferSourceAndTarget {
  readonly command: TransferCommand;
  /** The ID of the target's saved connection, if the command names one. */
  readonly targetProfileId: string | null;
  /** The target's name if it is treated as a production ensemble, and otherwise null. */
  readonly productionName: string | null;
  /** Creates the provider that opens the job's sessions on the source (`FROM`) or target (`TO`) ensemble. */
  createSource(side: EnsembleSubtreeArgument, which: TransferSourceOrTargetLabel): Promise<JobSessionProvider>;
  /**
   * Returns why an ensemble is currently unreachable, or null if no reason is known. If the command uses two ensembles,
   * the text names the affected one.
   */
  describeFailure(): string | null;
  /**
   * Checks that the chroots of the source and target ensembles exist. Returns the first missing chroot, or null if none
   * is missing.
   */
  findMissingChroot(): Promise<string | null>;
  /** Cancels any open SSH prompt so that the command can exit. */
  cancelPrompts(): void;
  /** Closes any SSH or kubectl tunnels to the source and target ensembles. */
  close(): void;
}

export interface OpenSourceAndTargetOptions {
  readonly command: TransferCommand;
  /** The app's data directory. */
  readonly dataDirectory: string;
  readonly env: EnvironmentVariables;
  readonly terminal: Terminal;
  readonly logger: Logger;
}

/**
 * Resolves the connection settings of the command's source and target, and prompts for any passwords.
 *
 * @throws UsageError if the access options or the saved connections cannot be used.
 */
export async function openTransferSourceAndTarget(
  options: OpenSourceAndTargetOptions,
): Promise<TransferSourceAndTarget> {
  const {
    command: { task, settings },
    dataDirectory,
    logger,
    terminal,
  } = options;
  const [from, to] = getLiveSides(task);

  const resolveAccess = createAccessResolver(options);
  const access = {
    FROM: from && (await resolveAccess(settings.accessFrom, from, 'FROM')),
    TO: to && (await resolveAccess(settings.accessTo, to, 'TO')),
  };
  if (!settings.dryRun) await checkWrittenSides(options, access);

  const openRoute = createNodeJsRouteFactory({
    random: cryptoRandomGenerator,
    openTunnel: createSshTunnelOpener(createLocalSshEnvironment(dataDirectory)),
  });
  const promptAbort = new AbortController();
  const promptSettings = toCancellablePrompt(createTerminalRoutePrompter(terminal), promptAbort.signal);
  const command = addResolvedSides(options.command, access.FROM, access.TO);

  const routes: ConnectionRoute[] = [];
  const sources: Partial<Record<TransferSourceOrTargetLabel, CliSessionProvider>> = {};
  return {
    command,
    targetProfileId: access.TO?.profile?.id ?? null,
    productionName: getProductionName(getLiveSides(command.task)[1], access.TO),
    async createSource({ connect }, which) {
      const side = access[which];
      const routeSettings: RouteSettings = {
        ...(side?.route ?? { name: connect, access: createPlainTcpAccessSettings(), secrets: {} }),
        ...promptSettings,
        logNotice: (notice) => printLoginWait(terminal, notice),
      };
      const route = openRoute(routeSettings);
      routes.push(route);
      const auth = [
        ...(side?.auth ?? []),
        ...settings.auth,
        ...(which === 'FROM' ? settings.authFrom : settings.authTo),
      ];
      const limits = {
        sessionTimeoutMs: settings.sessionTimeoutMs,
        // A script may start together with its ensemble, so by default it waits as long as after a lost connection.
        waitMs: settings.connectTimeoutMs ?? (terminal.isTty ? DEFAULT_CONNECT_TIMEOUT_MS : undefined),
        juteMaxBuffer: resolveJuteMaxBuffer(settings, side),
      };
      const target = { connect, auth, route, settings: routeSettings, isFromCommandLine: side?.profile == null };
      const canBeReadOnly = settings.canBeReadOnly && (which === 'FROM' || task.verb === 'diff');
      const source = await createCliSessionProvider({ ...target, ...limits, canBeReadOnly, terminal }, logger);
      return (sources[which] = withCancellableLogin(source, route, promptAbort.signal));
    },
    describeFailure: () =>
      joinFailureTextsOfTwoEnsembles(
        sources.FROM?.describeFailure() ?? null,
        sources.TO?.describeFailure() ?? null,
        from !== null && to !== null,
      ),
    findMissingChroot: () => findFirstMissingChroot([sources.FROM, sources.TO]),
    cancelPrompts: () => promptAbort.abort(),
    close: () => routes.forEach((route) => route.close()),
  };
}

function findTarget(side: EnsembleSubtreeArgument | null, opened: ResolvedEnsembleAccess | null) {
  const parsed = side && tryParseConnectString(side.connect);
  return parsed?.ok ? createTarget(parsed.target, opened?.route.access ?? createPlainTcpAccessSettings()) : undefined;
}

function getProductionName(side: EnsembleSubtreeArgument | null, opened: ResolvedEnsembleAccess | null): string | null {
  if (side === null) return null;
  const target = { connect: side.connect, access: opened?.route.access, profile: opened?.profile };
  return isTreatedAsProduction(target) ? (opened?.profile?.name ?? side.connect) : null;
}

/** The first `open` waits for the login of a tunnel. No request is outstanding then, so the route can be closed. */
function withCancellableLogin(
  source: CliSessionProvider,
  route: ConnectionRoute,
  signal: AbortSignal,
): CliSessionProvider {
  let hasOpened = false;
  onCancel(signal, () => void (hasOpened || route.close()));
  return { ...source, open: (...args) => source.open(...args).finally(() => (hasOpened = true)) };
}

/** The name of a job folder without `routed` omits SSH and address overrides, and may omit the Kubernetes context. */
function identifyNetworks(
  sides: readonly (ResolvedEnsembleAccess | null)[],
): Pick<TransferCommand, 'networks' | 'legacyNetworks'> {
  const getLegacyKey = (access: AccessSettings | undefined): string | undefined =>
    access && getNetworkKey({ ...access, ssh: null, addresses: [] });
  return {
    networks: sides.map((side) => (side === null ? undefined : getNetworkKey(side.route.access))),
    legacyNetworks: [
      sides.map((side) => getLegacyKey(side?.route.access)),
      sides.map((side) => getLegacyKey((side?.profile ?? side?.route)?.access)),
    ],
  };
}

async function findFirstMissingChroot(sources: readonly (CliSessionProvider | undefined)[]): Promise<string | null> {
  for (const source of sources) {
    const chroot = (await source?.findMissingChroot()) ?? null;
    if (chroot !== null) return chroot;
  }
  return null;
}

/** Rejects writes to a read-only connection, and warns about writes to a production ensemble. */
async function checkWrittenSides(
  options: OpenSourceAndTargetOptions,
  access: Readonly<Record<TransferSourceOrTargetLabel, ResolvedEnsembleAccess | null>>,
): Promise<void> {
  const { task } = options.command;
  const [from, to] = getLiveSides(task);
  rejectReadOnlyTargets(task, access.FROM, access.TO);
  if (task.verb === 'move') await warnIfProduction(options, from, access.FROM);
  if (task.verb !== 'diff') await warnIfProduction(options, to, access.TO);
}

async function warnIfProduction(
  options: OpenSourceAndTargetOptions,
  side: EnsembleSubtreeArgument | null,
  opened: ResolvedEnsembleAccess | null,
): Promise<void> {
  if (side === null) return;
  const target = { connect: side.connect, access: opened?.route.access, profile: opened?.profile };
  (await checkIfEnsembleIsProduction(options.dataDirectory, target, (text) => options.terminal.print(text))).warn();
}

/** Wraps a prompt function so that `promptAbort` cancels any open prompt. */
function toCancellablePrompt(ask: RoutePrompter | undefined, promptAbort: AbortSignal): Pick<RouteSettings, 'ask'> {
  if (ask === undefined) return {};
  return {
    ask(question, signal) {
      const combined = new AbortController();
      for (const each of [signal, promptAbort]) onCancel(each, () => combined.abort());
      return ask(question, combined.signal);
    },
  };
}

/** Returns the request size limit. The option takes priority over the limit of the saved connection. */
export const resolveJuteMaxBuffer = (
  { juteMaxBuffer }: TransferCommandSettings,
  side: ResolvedEnsembleAccess | null,
): number => juteMaxBuffer ?? side?.juteMaxBuffer ?? DEFAULT_JUTE_MAX_BUFFER;

function createAccessResolver({
  command: { settings },
  dataDirectory,
  env,
  terminal,
  logger,
}: OpenSourceAndTargetOptions) {
  const secrets = withPassphrasePrompt(terminal, openAppSecrets({ dataDirectory, logger }));
  const passwords = createPasswordProviders(env, terminal);
  return async (
    text: ConnectionAccessArguments | undefined,
    { connect }: EnsembleSubtreeArgument,
    side: TransferSourceOrTargetLabel,
  ): Promise<ResolvedEnsembleAccess | null> => {
    if (text === undefined || isDataDirConnectArgument(connect)) return null;
    const own = side === 'FROM' ? settings.authFrom : settings.authTo;
    return resolveEnsembleAccess(text, connect, {
      openStore: (name) => createJsonFileStore(join(dataDirectory, `${name}.json`)),
      secrets,
      passwords: passwords(side),
      hasAuth: settings.auth.length + own.length > 0,
      env,
      terminal,
      role: side === 'FROM' ? 'source' : 'target',
    });
  };
}

/**
 * Returns `[source, target]`: the subtree that the task reads from an ensemble, and the subtree that it writes. For
 * `diff`, they are the two subtrees that are compared. An element is null if the task uses a file instead, or has no
 * such subtree.
 */
function getLiveSides(
  task: TransferOperationAndOperands,
): readonly [EnsembleSubtreeArgument | null, EnsembleSubtreeArgument | null] {
  const live = (side: SubtreeOrExportFileArgument): EnsembleSubtreeArgument | null =>
    side.kind === 'live' ? side : null;
  if (task.verb === 'export') return [task.from, null];
  if (task.verb === 'import') return [null, task.to];
  if (task.verb === 'delete') return [null, task.at];
  return task.verb === 'diff' ? [live(task.a), live(task.b)] : [task.from, task.to];
}

function addResolvedSides(
  command: TransferCommand,
  from: ResolvedEnsembleAccess | null,
  to: ResolvedEnsembleAccess | null,
): TransferCommand {
  const task = withSavedConnectStrings(command.task, from, to);
  const targets = getLiveSides(task).map((side, at) => findTarget(side, at === 0 ? from : to));
  return { ...command, ...identifyNetworks([from, to]), targets, task, isTargetReadOnly: to?.profile?.readOnly };
}

function rejectReadOnlyTargets(
  { verb }: TransferOperationAndOperands,
  from: ResolvedEnsembleAccess | null,
  to: ResolvedEnsembleAccess | null,
): void {
  const written = verb === 'export' || verb === 'diff' ? [] : verb === 'move' ? [from, to] : [to];
  const readOnlyProfile = written.find((side) => side?.profile?.readOnly === true)?.profile;
  if (readOnlyProfile)
    throw new UsageError(
      'ReadOnlyConnection',
      `the connection '${readOnlyProfile.name}' is read-only. To allow writes, edit the connection in the app`,
    );
}

function withSavedConnectStrings(
  task: TransferOperationAndOperands,
  from: ResolvedEnsembleAccess | null,
  to: ResolvedEnsembleAccess | null,
): TransferOperationAndOperands {
  const fill = <S extends SubtreeOrExportFileArgument>(side: S, access: ResolvedEnsembleAccess | null): S =>
    side.kind === 'live' && side.connect === SAVED_CONNECTION_PLACEHOLDER && access?.connectString
      ? { ...side, connect: access.connectString }
      : side;
  if (task.verb === 'export') return { ...task, from: fill(task.from, from) };
  if (task.verb === 'import') return { ...task, to: fill(task.to, to) };
  if (task.verb === 'delete') return { ...task, at: fill(task.at, to) };
  if (task.verb === 'diff') return { ...task, a: fill(task.a, from), b: fill(task.b, to) };
  return { ...task, from: fill(task.from, from), to: fill(task.to, to) };
}
