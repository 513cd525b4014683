/**
 * Tells the UI when the znode state that it shows for one connection is outdated. A change is found by a watch event,
 * by a poll, or by the reply to another subscription's read.
 */

import type { Clock } from '#core/base/clock.ts';
import type { Unsubscribe } from '#core/base/emitter.ts';
import type { WatchedEvent, ZooKeeper } from '#core/client/api.ts';
import { EventType } from '#core/model/watch.ts';
import type { ZnodeAspect } from '#core/model/znode-aspect.ts';
import { getParentPath, isInSubtree } from '#core/model/znode-path.ts';
import { createThrottle, type Throttle } from '#core/tasks/throttle.ts';
import type { OutdatedCause, PollingState, SubscriptionParam } from '../contract/subscriptions.ts';
import type { RendererCallContext, ServiceEventEmitFn } from '../../shared/service/context.ts';
import { ObservedVersions } from './observed-versions.ts';
import { SubscriptionReads } from './subscription-reads.ts';
import { SubscriptionWatches, type WatchLimits } from './subscription-watches.ts';
import { applyObservation, markOutdated, type SubscriptionPolicy, type TrackedZnode } from './tracked-read.ts';
import { ValueFeed } from './value-feed.ts';
import { ZnodePoller } from './znode-poller.ts';

const OWN_WRITE_POLL_INTERVAL_MS = 250;
const DELAYED_AFTER_MS = 10_000;

interface Subscription {
  readonly reads: SubscriptionReads;
  polling: PollingState;
  unsubscribe?: Unsubscribe;
}

interface SubscribedConnection {
  readonly id: string;
  readonly client: ZooKeeper;
  readonly watches: { covers(path: string): boolean };
}

export class ZnodeSubscriptions {
  readonly watches: SubscriptionWatches;
  readonly values: ValueFeed;
  readonly observed: ObservedVersions;
  readonly #getClient: () => ZooKeeper;
  readonly #clock: Clock;
  readonly #emit: ServiceEventEmitFn;
  readonly #subscriptions = new Map<string, Subscription>();
  readonly #znodes = new Map<string, TrackedZnode>();
  readonly #poller: ZnodePoller;
  readonly #writtenRoots = new Set<string>();
  readonly #ownWritePoll: Throttle;

  constructor(connection: SubscribedConnection, clock: Clock, emit: ServiceEventEmitFn, limits?: WatchLimits) {
    this.#clock = clock;
    this.#emit = emit;
    const getClient = (): ZooKeeper => connection.client;
    this.#getClient = getClient;
    const observed = (this.observed = new ObservedVersions(clock, getClient));
    this.values = new ValueFeed({
      connectionId: connection.id,
      clock,
      emit,
      getClient,
      observed,
      znodes: this.#znodes,
    });
    this.#poller = new ZnodePoller({
      clock,
      getClient,
      znodes: this.#znodes,
      onValues: (values) => this.values.onPolled(values),
      onRound: (isStalled) => this.#reportPolling(isStalled),
    });
    this.#ownWritePoll = createThrottle(clock, OWN_WRITE_POLL_INTERVAL_MS, () => void this.#pollOwnWrites());
    this.watches = new SubscriptionWatches({
      clock,
      getClient,
      limits,
      hasUserWatch: (path) => connection.watches.covers(path),
      isNeeded: (path) => [...(this.#znodes.get(path)?.reads ?? [])].some(({ policy }) => policy.setsWatches),
    });
  }

  /** Runs a call of a subscription. The first call starts the subscription, which ends at the latest with its caller. */
  runCall<T>(
    param: NonNullable<SubscriptionParam>,
    { caller, signal }: RendererCallContext,
    policy: SubscriptionPolicy,
    call: (reads: SubscriptionReads) => Promise<T>,
  ): Promise<T> {
    const { id } = param;
    const subscription = this.#subscriptions.get(id) ?? { reads: this.#createReads(id, policy), polling: 'timely' };
    this.#subscriptions.set(id, subscription);
    const result = subscription.reads.runCall(param, signal, () => call(subscription.reads));
    subscription.unsubscribe ??= caller.onGone(() => this.end(id));
    return result;
  }

  end(id: string): void {
    const subscription = this.#subscriptions.get(id);
    this.#subscriptions.delete(id);
    subscription?.unsubscribe?.();
    subscription?.reads.end();
  }

  /** Handles any watch event of the session, whoever has set the watch. */
  onEvent({ type, path, zxid }: WatchedEvent): void {
    if (path === null) return;
    // Only the zxid, which servers send since 3.9, tells the deleted znode from one that has replaced it.
    if (type === EventType.NodeDeleted && zxid !== null && this.observed.has(path))
      this.observed.addAbsence(path, 'watch', zxid - 1n);
    if (type === EventType.NodeDataChanged) this.#outdate(path, ['stat']);
    if (type === EventType.NodeChildrenChanged) this.#outdate(path, ['stat', 'children']);
    if (type !== EventType.NodeCreated && type !== EventType.NodeDeleted) return;
    this.#outdate(path, ['stat', 'children', 'acl']);
    // A recursive watch gets no NodeChildrenChanged event.
    this.#outdate(getParentPath(path) ?? path, ['stat', 'children']);
  }

  /** Call this when the user's persistent watch on a path has ended. Reading the path again sets one-time watches. */
  onWatchRemoved(path: string): void {
    this.#outdate(path, ['stat', 'children']);
    this.#notifyOutdated('session', (each) => each === path);
  }

  /** Call this when the session's state or credentials have changed. Every znode is read again once it is connected. */
  onSessionChanged(isConnected = true): void {
    this.#poller.onConnectionChanged();
    this.values.invalidate('/');
    for (const znode of this.#znodes.values()) znode.batchProblem = null;
    for (const [id, { reads }] of this.#subscriptions) {
      reads.discardResults();
      if (isConnected) this.#emit('subscriptions.outdated', { id, cause: 'session' });
    }
  }

  onIdentityChanged(): void {
    this.observed.clear();
    this.values.invalidate('/', true);
  }

  onCredentialsAdded(): void {
    this.onIdentityChanged();
    this.onSessionChanged();
  }

  /** Call this when the app has written to a subtree, so that the change is shown before the next round of polling. */
  onOwnWrite(root: string): void {
    this.values.invalidate(root);
    if (this.#znodes.size === 0) return;
    this.#writtenRoots.add(root);
    this.#ownWritePoll.request();
  }

  stop(): void {
    for (const id of this.#subscriptions.keys()) this.end(id);
    this.values.invalidate('/');
    this.observed.clear();
    this.#poller.stop();
    this.#ownWritePoll.stop();
    this.watches.stop();
  }

  #createReads(id: string, policy: SubscriptionPolicy): SubscriptionReads {
    return new SubscriptionReads({
      clock: this.#clock,
      policy,
      observed: this.observed,
      getClient: this.#getClient,
      onOutdated: () => this.#emit('subscriptions.outdated', { id, cause: 'change' }),
      getZnode: (path) => this.#znodes.get(path) ?? this.#addZnode(path),
      onObserved: (znode, observation) => applyObservation(znode, observation, this.#clock.monotonicMs()),
      onDropped: (read) => {
        const { path, reads } = read.znode;
        reads.delete(read);
        if (reads.size === 0) this.#znodes.delete(path);
        this.watches.release(path);
      },
    });
  }

  #addZnode(path: string): TrackedZnode {
    const observedAtMs = this.#clock.monotonicMs();
    const znode: TrackedZnode = { path, reads: new Set(), lastStat: null, observedAtMs, batchProblem: null };
    this.#znodes.set(path, znode);
    this.#poller.start();
    return znode;
  }

  #outdate(path: string, aspects: readonly ZnodeAspect[]): void {
    for (const read of this.#znodes.get(path)?.reads ?? []) if (aspects.includes(read.aspect)) markOutdated(read);
  }

  #reportPolling(isStalled: boolean): void {
    const sinceMs = this.#clock.monotonicMs() - DELAYED_AFTER_MS;
    for (const [id, subscription] of this.#subscriptions) {
      // Another view may have used up the budget for polls, which does not delay what a watch reports.
      const isDelayed = subscription.reads.hasUnconfirmedRead(sinceMs, this.#poller.wasSlowed);
      const state = isStalled ? 'stalled' : isDelayed ? 'delayed' : 'timely';
      if (state !== subscription.polling) this.#emit('subscriptions.polling', { id, state });
      subscription.polling = state;
    }
  }

  #notifyOutdated(cause: OutdatedCause, isRelevant: (path: string) => boolean): void {
    for (const [id, { reads }] of this.#subscriptions)
      if (reads.hasOutdatedRead(isRelevant)) this.#emit('subscriptions.outdated', { id, cause });
  }

  async #pollOwnWrites(): Promise<void> {
    const roots = [...this.#writtenRoots];
    this.#writtenRoots.clear();
    const isAffected = (path: string): boolean =>
      roots.some((root) => isInSubtree(path, root) || isInSubtree(root, path));
    const affected = [...this.#znodes.values()].filter(({ path }) => isAffected(path));
    await this.#poller.poll(affected, Infinity);
    this.#notifyOutdated('ownWrite', isAffected);
  }
}
