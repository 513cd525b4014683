/**
 * The entry point of `zooscope/client`: a ZooKeeper client for Node, and recipes that build on it. See docs/reference/client.md.
 */

import { inspect } from 'node:util';
import type { Logger } from '../../core/base/logger.ts';
import type { CancelSignal } from '../../core/base/signal.ts';
import type { AuthInfo, ZooKeeper } from '../../core/client/api.ts';
import { connectZooKeeper } from '../../core/client/connect-zookeeper.ts';
import { createPlainTcpAccessSettings } from '../../app/contract/access.ts';
import type { Acl } from '../../core/model/acl.ts';
import { CancelledError } from '../../core/model/errors.ts';
import { nodeJsClock } from '../../platform/runtime/node-clock.ts';
import { cryptoRandomGenerator } from '../../platform/runtime/node-random.ts';
import { installNodeUtf8Codec } from '../../platform/runtime/node-text.ts';
import { createNodeJsRouteFactory } from '../../platform/routes/node-route.ts';
import { addToCounter } from '../../core/recipes/client/counter.ts';
import { joinElection, acquireLock, type ElectionCandidate } from '../../core/recipes/client/lock.ts';
import type { Lock, LockOptions } from '../../core/recipes/client/lock-contender.ts';
import { openQueue, type DistributedQueue } from '../../core/recipes/client/queue.ts';
import {
  registerService,
  type ServiceInstanceOptions,
  type ServiceRegistration,
} from '../../core/recipes/client/registration.ts';
import type { RecipeDeps } from '../../core/recipes/client/retry.ts';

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
export type {
  Acl,
  ElectionCandidate as Candidate,
  Lock as Held,
  ServiceInstanceOptions as Instance,
  LockOptions as PlaceOptions,
  DistributedQueue as Queue,
  ServiceRegistration as Registration,
};
export type { LockState as Hold } from '../../core/recipes/client/lock-contender.ts';
export type { DistributedQueueEntry as QueueEntry } from '../../core/recipes/client/queue.ts';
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
  /** Whether to accept a read-only server, which has lost its quorum. Defaults to false. */
  readonly canBeReadOnly?: boolean;
  /** The maximum number of requests in flight. Further requests are queued in the client. Defaults to 128. */
  readonly inFlightMax?: number;
  readonly signal?: CancelSignal;
}

/** Emits a process warning for errors that no promise can report, such as a watcher that throws. */
const logger: Logger = {
  log(level, message, { error } = {}) {
    if (level !== 'warn' && level !== 'error') return;
    process.emitWarning(message, {
      type: 'ZooscopeWarning',
      detail: typeof error === 'string' ? error : inspect(error),
    });
  },
};

/**
 * Opens a session and waits until it is established. There is no timeout, so pass a signal to limit the wait.
 *
 * @param connectString A standard connect string, such as `zk1:2181,zk2:2181/chroot`.
 * @throws UsageError if the arguments are invalid, or AuthFailedError if the credentials are rejected.
 * @throws CancelledError if the signal is aborted first. Its message says why the connection attempts failed.
 */
export async function connect(
  connectString: string,
  { tls, signal, ...options }: ConnectOptions = {},
): Promise<ZooKeeper> {
  installNodeUtf8Codec();
  const { trustFile = null, certificateFile = null, keyFile = null, passwords = {} } = tls ?? {};
  const access = {
    ...createPlainTcpAccessSettings(),
    tls: tls === undefined ? null : { trustFile, certificateFile, keyFile, accepted: [] },
  };
  const { transport } = createNodeJsRouteFactory({ random: cryptoRandomGenerator })({
    name: connectString,
    access,
    secrets: passwords,
  });
  const client = connectZooKeeper({
    connectString,
    transport,
    clock: nodeJsClock,
    random: cryptoRandomGenerator,
    logger,
    ...options,
  });
  const reasons: string[] = [];
  const unsubscribe = client.stateChanges.on(({ reason }) => void (reason !== null && reasons.push(reason)));
  try {
    await client.ready({ signal });
  } catch (error) {
    const why = reasons.join('; ') || 'no server has answered';
    await client.close();
    throw error instanceof CancelledError
      ? new CancelledError(`cancelled before there was a session with ${connectString}: ${why}`)
      : error;
  } finally {
    unsubscribe();
  }
  return client;
}

/** Options for the znodes that a recipe creates. */
export interface NodeOptions {
  /** The ACL of the new znodes. Defaults to the open ACL, which allows everything to everyone. */
  readonly acl?: readonly Acl[];
}

const toRecipeDeps = (client: ZooKeeper, { acl }: NodeOptions): RecipeDeps => ({
  client,
  random: cryptoRandomGenerator,
  acl,
  logger,
});

const lock = (client: ZooKeeper, path: string, options: LockOptions & NodeOptions = {}): Promise<Lock> =>
  acquireLock(toRecipeDeps(client, options), path, options);
const stand = (client: ZooKeeper, path: string, options: LockOptions & NodeOptions = {}): Promise<ElectionCandidate> =>
  joinElection(toRecipeDeps(client, options), path, options);
const queue = (client: ZooKeeper, path: string, options: NodeOptions = {}): DistributedQueue =>
  openQueue(toRecipeDeps(client, options), path);
const add = (
  client: ZooKeeper,
  path: string,
  by: bigint,
  options: NodeOptions & { readonly signal?: CancelSignal } = {},
): Promise<bigint> => addToCounter(toRecipeDeps(client, options), path, by, options);
const enlist = (
  client: ZooKeeper,
  base: string,
  service: string,
  instance: ServiceInstanceOptions,
  options: NodeOptions = {},
): Promise<ServiceRegistration> => registerService(toRecipeDeps(client, options), base, service, instance, Date.now());

export { add as count, enlist as register, lock as takeLock, queue as openQueue, stand as standForElection };
