/**
 * The client as a package of its own, `zooscope/client`: a session to an ensemble on Node's sockets, and the recipes that
 * people build on it. Its page is docs/client.md.
 */

import { inspect } from 'node:util';
import type { Logger } from '../../core/base/logger.ts';
import type { CancelSignal } from '../../core/base/signal.ts';
import type { AuthInfo, ZooKeeper } from '../../core/client/api.ts';
import { connectZooKeeper } from '../../core/client/connect-zookeeper.ts';
import { direct } from '../../app/contract/access.ts';
import type { Acl } from '../../core/model/acl.ts';
import { CancelledError } from '../../core/model/errors.ts';
import { nodeClock } from '../../platform/runtime/node-clock.ts';
import { nodeRandom } from '../../platform/runtime/node-random.ts';
import { installNodeText } from '../../platform/runtime/node-text.ts';
import { nodeWays } from '../../platform/routes/node-way.ts';
import { count } from '../../core/recipes/client/counter.ts';
import { standForElection, takeLock, type Candidate } from '../../core/recipes/client/lock.ts';
import type { Held, PlaceOptions } from '../../core/recipes/client/place.ts';
import { openQueue, type Queue } from '../../core/recipes/client/queue.ts';
import { register, type Instance, type Registration } from '../../core/recipes/client/registration.ts';
import type { Parts } from '../../core/recipes/client/steady.ts';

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
export type { Acl, Candidate, Held, Instance, PlaceOptions, Queue, Registration };
export type { Hold } from '../../core/recipes/client/place.ts';
export type { QueueEntry } from '../../core/recipes/client/queue.ts';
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

/** Files of TLS: PEM, PKCS#12 or JKS; each may have a password. */
export interface TlsOptions {
  /** Authorities to trust. Default: the system's. */
  readonly trustFile?: string;
  readonly certificateFile?: string;
  readonly keyFile?: string;
  readonly passwords?: { readonly trustFile?: string; readonly certificateFile?: string; readonly keyFile?: string };
}

export interface ConnectOptions {
  /** Default 30,000. */
  readonly sessionTimeoutMs?: number;
  /** Sent on each connection before anything else, e.g. `{ scheme: 'digest', auth: Buffer.from('user:password') }`. */
  readonly auth?: readonly AuthInfo[];
  readonly tls?: TlsOptions;
  /** Whether a server that has lost its quorum will do. Default false. */
  readonly canBeReadOnly?: boolean;
  /** Requests that are under way at once; more wait in the client. Default 128. */
  readonly inFlightMax?: number;
  readonly signal?: CancelSignal;
}

/** What goes wrong where no promise can tell of it, such as a watcher that throws, becomes a warning of the process. */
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
 * Opens a session and waits for it, for as long as it takes or until the signal comes.
 *
 * @param connectString as everywhere in ZooKeeper: `zk1:2181,zk2:2181/chroot`
 * @throws UsageError; AuthFailedError; CancelledError when the signal came first: it says why attempts failed
 */
export async function connect(
  connectString: string,
  { tls, signal, ...options }: ConnectOptions = {},
): Promise<ZooKeeper> {
  installNodeText();
  const { trustFile = null, certificateFile = null, keyFile = null, passwords = {} } = tls ?? {};
  const access = { ...direct(), tls: tls === undefined ? null : { trustFile, certificateFile, keyFile, accepted: [] } };
  const { transport } = nodeWays({ random: nodeRandom })({ name: connectString, access, secrets: passwords });
  const client = connectZooKeeper({
    connectString,
    transport,
    clock: nodeClock,
    random: nodeRandom,
    logger,
    ...options,
  });
  const reasons: string[] = [];
  const stopHearing = client.stateChanges.on(({ reason }) => void (reason !== null && reasons.push(reason)));
  try {
    await client.ready({ signal });
  } catch (error) {
    const why = reasons.join('; ') || 'no server has answered';
    await client.close();
    throw error instanceof CancelledError
      ? new CancelledError(`cancelled before there was a session with ${connectString}: ${why}`)
      : error;
  } finally {
    stopHearing();
  }
  return client;
}

/** Of the nodes that a recipe makes. */
export interface NodeOptions {
  /** Default: open to everybody. */
  readonly acl?: readonly Acl[];
}

const partsOf = (client: ZooKeeper, { acl }: NodeOptions): Parts => ({ client, random: nodeRandom, acl, logger });

const lock = (client: ZooKeeper, path: string, options: PlaceOptions & NodeOptions = {}): Promise<Held> =>
  takeLock(partsOf(client, options), path, options);
const stand = (client: ZooKeeper, path: string, options: PlaceOptions & NodeOptions = {}): Promise<Candidate> =>
  standForElection(partsOf(client, options), path, options);
const queue = (client: ZooKeeper, path: string, options: NodeOptions = {}): Queue =>
  openQueue(partsOf(client, options), path);
const add = (
  client: ZooKeeper,
  path: string,
  by: bigint,
  options: NodeOptions & { readonly signal?: CancelSignal } = {},
): Promise<bigint> => count(partsOf(client, options), path, by, options);
const enlist = (
  client: ZooKeeper,
  base: string,
  service: string,
  instance: Instance,
  options: NodeOptions = {},
): Promise<Registration> => register(partsOf(client, options), base, service, instance, Date.now());

export { add as count, enlist as register, lock as takeLock, queue as openQueue, stand as standForElection };
