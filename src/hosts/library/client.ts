/**
 * The entry point of `zooscope/client`: a ZooKeeper client for Node, and recipes that build on it. See docs/reference/client.md.
 */

import './check-node.ts';
import type { CancelSignal } from '../../core/base/signal.ts';
import type { AuthInfo, ZooKeeper } from '../../core/client/api.ts';
import { connectZooKeeper } from '../../core/client/connect-zookeeper.ts';
import { createPlainTcpAccessSettings } from '../../app/connections/contract/access.ts';
import { CancelledError, UsageError } from '../../core/model/errors.ts';
import { nodeJsClock } from '../../platform/runtime/node-clock.ts';
import { cryptoRandomGenerator } from '../../platform/runtime/node-random.ts';
import { parseProxyUrl } from '../../core/model/proxy-url.ts';
import { createNodeJsRouteFactory } from '../../platform/routes/node-route.ts';
import { processWarningLogger } from './logger.ts';

export type {
  AuthInfo,
  CallOptions,
  ClientState,
  CreateOptions,
  MultiOp,
  MultiReadOp,
  MultiResult,
  ReadOptions,
  ReplyInfo,
  StateChange,
  WatchedEvent,
  Watcher,
  WithStat,
  ZooKeeper,
} from '../../core/client/api.ts';
export * from './recipes.ts';
export type { ErrorCategory } from '../../core/model/errors.ts';
export type { Acl } from '../../core/model/acl.ts';
export type { ElectionCandidate as Candidate } from '../../core/recipes/client/lock.ts';
export type { Lock, LockOptions, LockState } from '../../core/recipes/client/lock-contender.ts';
export type {
  DistributedQueue as Queue,
  DistributedQueueEntry as QueueEntry,
} from '../../core/recipes/client/queue.ts';
export type {
  ServiceInstanceOptions as Instance,
  ServiceRegistration as Registration,
} from '../../core/recipes/client/registration.ts';
export { Op } from '../../core/client/op.ts';
export { Perms } from '../../core/model/acl.ts';
export { UnsupportedError } from '../../core/model/capabilities.ts';
export type { Feature, ServerCapabilities, Support } from '../../core/model/capabilities.ts';
export { CreateMode } from '../../core/model/create-mode.ts';
export { AddWatchMode, EventType, KeeperState, WatcherType } from '../../core/model/watch.ts';
export {
  AuthFailedError,
  CancelledError,
  ConnectionLostError,
  KeeperError,
  SessionExpiredError,
  UsageError,
  WireError,
  ZooError,
} from '../../core/model/errors.ts';

/** The files for TLS connections, in PEM, PKCS#12 or JKS format. Each file may have a password. */
export interface TlsOptions {
  /** The file with the CA certificates to trust. Defaults to the system's CA certificates. */
  readonly trustFile?: string;
  readonly certificateFile?: string;
  readonly keyFile?: string;
  readonly passwords?: { readonly trustFile?: string; readonly certificateFile?: string; readonly keyFile?: string };
}

export interface ConnectOptions {
  /** The requested session timeout. Defaults to 30,000. */
  readonly sessionTimeoutMs?: number;
  /**
   * Credentials that are sent first on every connection, for example
   * `{ scheme: 'digest', auth: Buffer.from('user:password') }`.
   */
  readonly auth?: readonly AuthInfo[];
  readonly tls?: TlsOptions;
  /** A proxy, as `socks5://[user:password@]host:port` or `http://[user:password@]host:port`. It resolves the names. */
  readonly proxy?: string;
  /** Whether to accept a read-only server, which has lost its quorum. Defaults to false. */
  readonly canBeReadOnly?: boolean;
  /** The maximum number of requests in flight. Further requests are queued in the client. Defaults to 128. */
  readonly maxInFlight?: number;
  readonly signal?: CancelSignal;
}

/**
 * Opens a session and waits until it is established. There is no timeout, so pass a signal to limit the wait.
 *
 * @param connectString A standard connection string, such as `zk1:2181,zk2:2181/chroot`.
 * @throws UsageError if the arguments are invalid, or AuthFailedError if the credentials are rejected.
 * @throws CancelledError if the signal is aborted first. Its message says why the connection attempts failed.
 */
export async function connect(
  connectString: string,
  { tls, proxy, signal, ...options }: ConnectOptions = {},
): Promise<ZooKeeper> {
  const { trustFile = null, certificateFile = null, keyFile = null, passwords = {} } = tls ?? {};
  const proxyUrl = proxy === undefined ? undefined : parseProxyUrl(proxy);
  if (proxyUrl?.ok === false) throw new UsageError('BadOptions', proxyUrl.problem);
  const access = {
    ...(proxyUrl && { proxy: proxyUrl.proxy }),
    ...createPlainTcpAccessSettings(),
    tls: tls === undefined ? null : { trustFile, certificateFile, keyFile, accepted: [] },
  };
  const { transport } = createNodeJsRouteFactory({ random: cryptoRandomGenerator })({
    name: connectString,
    access,
    secrets: { ...passwords, ...(proxyUrl?.password != null && { proxy: proxyUrl.password }) },
  });
  const client = connectZooKeeper({
    connectString,
    transport,
    clock: nodeJsClock,
    random: cryptoRandomGenerator,
    logger: processWarningLogger,
    isVerbatim: true,
    ...options,
  });
  const reasons: string[] = [];
  const unsubscribe = client.stateChanges.on(({ reason }) => void (reason !== null && reasons.push(reason)));
  try {
    await client.ready({ signal });
  } catch (error) {
    const why = reasons.join('; ') || 'no server responded';
    await client.close();
    throw error instanceof CancelledError
      ? new CancelledError(`cancelled while connecting to ${connectString}: ${why}`)
      : error;
  } finally {
    unsubscribe();
  }
  return client;
}
