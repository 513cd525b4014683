/** The recipes of `zooscope/client`, bound to Node's randomness and process warnings. */

import type { CancelSignal } from '../../core/base/signal.ts';
import type { ZooKeeper } from '../../core/client/api.ts';
import type { Acl } from '../../core/model/acl.ts';
import * as counter from '../../core/recipes/client/counter.ts';
import type { Lock, LockOptions } from '../../core/recipes/client/lock-contender.ts';
import * as lock from '../../core/recipes/client/lock.ts';
import * as queue from '../../core/recipes/client/queue.ts';
import * as registration from '../../core/recipes/client/registration.ts';
import type { RecipeDeps } from '../../core/recipes/client/retry.ts';
import { cryptoRandomGenerator } from '../../platform/runtime/node-random.ts';
import { processWarningLogger } from './logger.ts';

/** Options for the znodes that a recipe creates. */
export interface NodeOptions {
  /** The ACL of the new znodes. Defaults to the open ACL, which allows everything to everyone. */
  readonly acl?: readonly Acl[];
}

const toRecipeDeps = (client: ZooKeeper, { acl }: NodeOptions): RecipeDeps => ({
  client,
  random: cryptoRandomGenerator,
  acl,
  logger: processWarningLogger,
});

/** Waits for a fair lock and acquires it. The znodes are compatible with Curator's InterProcessMutex. */
export function acquireLock(client: ZooKeeper, path: string, options: LockOptions & NodeOptions = {}): Promise<Lock> {
  return lock.acquireLock(toRecipeDeps(client, options), path, options);
}

/** Joins a leader election without waiting for leadership. The znodes are compatible with Curator's LeaderLatch. */
export function joinElection(
  client: ZooKeeper,
  path: string,
  options: LockOptions & NodeOptions = {},
): Promise<lock.ElectionCandidate> {
  return lock.joinElection(toRecipeDeps(client, options), path, options);
}

/** Opens a work queue that has the layout of kazoo's LockingQueue. */
export function openQueue(client: ZooKeeper, path: string, options: NodeOptions = {}): queue.DistributedQueue {
  return queue.openQueue(toRecipeDeps(client, options), path);
}

/** Adds to a counter exactly once, and returns the new value. */
export function addToCounter(
  client: ZooKeeper,
  path: string,
  by: bigint,
  options: NodeOptions & { readonly signal?: CancelSignal } = {},
): Promise<bigint> {
  return counter.addToCounter(toRecipeDeps(client, options), path, by, options);
}

/** Registers a service instance as an ephemeral znode, in the format of Curator's service discovery. */
export function registerService(
  client: ZooKeeper,
  base: string,
  service: string,
  instance: registration.ServiceInstanceOptions,
  options: NodeOptions = {},
): Promise<registration.ServiceRegistration> {
  return registration.registerService(toRecipeDeps(client, options), base, service, instance, Date.now());
}
