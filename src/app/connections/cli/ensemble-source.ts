/**
 * Opens the sessions that a CLI command needs to one ensemble. A command can involve two ensembles, and each has its
 * own credentials.
 */

import { connectZooKeeper } from '#core/client/connect-zookeeper.ts';
import { formatServer, parseConnectString } from '#core/client/connect-string.ts';
import { znodeExists } from '#core/client/znode-existence.ts';
import type { AuthInfo } from '#core/client/api.ts';
import { encodeUtf8 } from '#core/base/utf8.ts';
import type { Logger } from '#core/base/logger.ts';
import { usesTunnelOrProxy, getNetworkKey } from '../contract/access.ts';
import type { Id } from '#core/model/acl.ts';
import { UsageError } from '#core/model/errors.ts';
import { findEnvironmentProxy } from '#core/model/proxy-url.ts';
import { isLoopback } from '#core/model/server-address.ts';
import { createNodeJsKerberosAdapter } from '#platform/kerberos/node-kerberos.ts';
import { nodeJsClock } from '#platform/runtime/node-clock.ts';
import { nodeSha1Hasher } from '#platform/runtime/node-hash.ts';
import { cryptoRandomGenerator } from '#platform/runtime/node-random.ts';
import { nodeJsMessageDigests } from '#platform/runtime/node-digests.ts';
import { computeDigestId } from '../../shared/service/znodes/digest.ts';
import { createSaslLogin } from '../service/route.ts';
import type { ConnectionRoute, RouteSettings } from '../../shared/service/ports.ts';
import type { JobSessionProvider } from '#core/transfer/endpoint.ts';
import { locateAppFiles } from '../../shared/node/app-files.ts';
import { computeAttemptTimeoutMs } from './access/attempt-timeout.ts';
import { isInContainer } from '#platform/runtime/container.ts';
import { createTransportDiagnostics, type TransportDiagnostics } from './access/transport-diagnostics.ts';
import { createReadOnlyServerNotices } from './access/read-only-servers.ts';
import { withTimeout } from '#core/tasks/cancel.ts';
import { RequestScheduler } from '#core/client/request-scheduler.ts';
import type { AuthArgument } from '../../shared/cli/arguments.ts';
import type { Terminal } from '../../shared/cli/terminal.ts';

const CHROOT_TIMEOUT_MS = 5_000;

export interface CliSessionProviderOptions {
  /** The connect string, from the command line or from the saved connection. */
  readonly connect: string;
  readonly auth: readonly AuthArgument[];
  readonly sessionTimeoutMs: number;
  /** How long the command waits for a session. Omitted if the command has no limit of its own. */
  readonly waitMs?: number | undefined;
  readonly juteMaxBuffer: number;
  /** The route to the servers, opened with `settings`. The caller must close it. */
  readonly route: ConnectionRoute;
  readonly settings: RouteSettings;
  /** Whether the settings come from command-line options, not from a saved connection. */
  readonly isFromCommandLine: boolean;
  /** Whether the user has passed `--allow-read-only`. */
  readonly canBeReadOnly?: boolean | undefined;
  readonly terminal?: Terminal;
  /** Whether the command needs the server's version before its first request. */
  readonly probesEarly?: boolean;
  /** Repeated jobs share one, so that it remembers a lost server. */
  readonly scheduler?: RequestScheduler;
}

export interface CliSessionProvider extends JobSessionProvider {
  /** Returns one line that says why the ensemble is currently unreachable, or null if no reason is known. */
  describeFailure(): string | null;
  /**
   * Describes a failure that retrying cannot fix, such as a port that serves HTTP, and how to fix it. Returns null if
   * there is no such failure.
   */
  getPermanentFailure(): string | null;
  /**
   * Returns the chroot of the connect string if that znode does not exist. Returns null if it exists or there is no
   * chroot.
   */
  findMissingChroot(): Promise<string | null>;
}

/** Creates the session factory that a job uses for its source or target ensemble. */
export async function createCliSessionProvider(
  options: CliSessionProviderOptions,
  logger: Logger,
): Promise<CliSessionProvider> {
  const { connect, auth, sessionTimeoutMs, juteMaxBuffer, route, settings } = options;
  const { servers } = parseConnectString(connect);
  const { canBeReadOnly = false } = options;
  const diagnostics = createDiagnostics(options);
  const readOnlyServers = createReadOnlyServerNotices(route.transport, nodeJsClock, canBeReadOnly, options.terminal);
  const { transport } = diagnostics;
  let permanentFailure: string | null = null;
  const sasl = createSaslLogin(
    {
      digests: nodeJsMessageDigests,
      random: cryptoRandomGenerator,
      kerberos: createNodeJsKerberosAdapter(locateAppFiles(import.meta.dirname).root),
    },
    settings,
  );
  const packets: AuthInfo[] = auth.map(({ scheme, credentials }) => ({ scheme, auth: encodeUtf8(credentials) }));
  const clientOptions = {
    connectString: connect,
    sessionTimeoutMs,
    ...getAttemptTimeoutOption(servers, options.waitMs, sessionTimeoutMs),
    canBeReadOnly,
    prefersWritable: true,
    isZooscope: true,
    auth: packets,
    scheduler: options.scheduler ?? createScheduler(options.terminal),
    sasl,
    transport,
    // A server that grants no session may still answer `srvr`, which the diagnostics must not take for success.
    earlyProbeTransport: options.probesEarly === true ? route.transport : undefined,
    clock: nodeJsClock,
    random: cryptoRandomGenerator,
    logger,
  };
  return {
    name: connect,
    firstConnectTimeoutMs: options.waitMs,
    network: getNetworkKey(settings.access),
    juteMaxBuffer,
    identities: await computeDigestIdentities(auth),
    // After a permanent failure, return null here. That failure is reported by `open`, which throws it.
    describeFailure: () =>
      permanentFailure === null ? (readOnlyServers.describeRefusal() ?? diagnostics.describeFailure()) : null,
    describeRefusal: () => readOnlyServers.describeRefusal(),
    getPermanentFailure: () => permanentFailure,
    async open() {
      if (permanentFailure !== null) throw new UsageError('Unreachable', permanentFailure);
      const client = connectZooKeeper({ ...clientOptions, juteMaxBuffer });
      readOnlyServers.observe(client);
      // Retrying only helps with transient errors. After a permanent failure, close the client so that the next `open`
      // throws.
      void diagnostics.permanentFailure.then(async (failure) => {
        permanentFailure = failure;
        if (failure !== null) await client.close().catch(() => undefined);
      });
      // Wait for SSH prompts first, because the user may need longer to answer them than the connection timeout allows.
      if (usesTunnelOrProxy(settings.access)) await diagnostics.promptsDone;
      return client;
    },
    close: (client) => client.close(),
    findMissingChroot: () => findMissingChroot(clientOptions),
  };
}

function createDiagnostics({
  connect,
  route,
  settings,
  isFromCommandLine,
}: CliSessionProviderOptions): TransportDiagnostics {
  const { servers } = parseConnectString(connect);
  const isDirect = !usesTunnelOrProxy(settings.access);
  const mayNeedProxy = isFromCommandLine && isDirect && !servers.every(({ host }) => isLoopback(host));
  return createTransportDiagnostics(
    route.transport,
    new Set(servers.map(formatServer)).size,
    isFromCommandLine,
    mayNeedProxy ? findEnvironmentProxy(process.env) : undefined,
    isDirect && isInContainer(),
  );
}

/** Creates the scheduler of a command's sessions, and tells the user why its read policy makes the command wait. */
function createScheduler(terminal: Terminal | undefined): RequestScheduler {
  const scheduler = new RequestScheduler(nodeJsClock);
  if (terminal === undefined) return scheduler;
  const { readPolicy } = scheduler;
  // On a terminal, the cursor may be at the end of a progress line.
  const print = (text: string): void => terminal.print(`${terminal.isTty ? '\n' : ''}zooscope: ${text}\n`);
  if (terminal.isTty)
    readPolicy.hugeLists.on(({ phase, message }) => phase === 'announced' && print(`${message.text} with Ctrl+C`));
  readPolicy.backoff.changes.on((change) => {
    if (change === 'slowed')
      print(`the connection to ${readPolicy.backoff.loss?.server} was lost, so large reads are slower for now`);
    if (change === 'waiting') print(readPolicy.backoff.wait?.reason.text ?? '');
  });
  return scheduler;
}

/**
 * Returns the client option `connectTimeoutMs`, which is chosen so that every server can be tried within `waitMs`. With
 * a single server or without `waitMs`, the option is omitted and the client's default applies.
 */
function getAttemptTimeoutOption(
  servers: readonly unknown[],
  waitMs: number | undefined,
  sessionTimeoutMs: number,
): { connectTimeoutMs?: number } {
  if (waitMs === undefined || servers.length === 1) return {};
  return { connectTimeoutMs: computeAttemptTimeoutMs(servers, waitMs, sessionTimeoutMs) };
}

/**
 * Checks whether the chroot znode exists. Returns the chroot path if the znode is missing. Returns null if it exists,
 * if there is no chroot, or if the check fails or times out.
 */
async function findMissingChroot(options: Parameters<typeof connectZooKeeper>[0]): Promise<string | null> {
  const { chroot, servers } = parseConnectString(options.connectString);
  if (chroot === '') return null;
  const client = connectZooKeeper({
    ...options,
    ...getAttemptTimeoutOption(servers, CHROOT_TIMEOUT_MS, CHROOT_TIMEOUT_MS),
  });
  const probe = withTimeout(
    nodeJsClock,
    CHROOT_TIMEOUT_MS,
    undefined,
    (signal) => znodeExists(client, '/', { signal }),
    true,
  );
  const exists = await probe.catch(() => true).finally(() => client.close());
  return exists ? null : chroot;
}

/**
 * Returns the ACL identities that the digest credentials produce. Identities that a server adds (IP address,
 * certificate) are not included.
 */
export async function computeDigestIdentities(auth: readonly AuthArgument[]): Promise<Id[]> {
  const digests = auth.filter(({ scheme, credentials }) => scheme === 'digest' && credentials.includes(':'));
  return Promise.all(
    digests.map(async ({ scheme, credentials }) => {
      const colon = credentials.indexOf(':');
      return {
        scheme,
        id: await computeDigestId(nodeSha1Hasher, credentials.slice(0, colon), credentials.slice(colon + 1)),
      };
    }),
  );
}
