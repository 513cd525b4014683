/**
 * Keeps the result of a read call equal to the server's state. Every view of znodes uses this class, and has no rules
 * of its own for reading again. Only one call runs at a time, so an older reply cannot replace a newer one.
 */

import { computed, effectScope, getCurrentScope, onScopeDispose, shallowRef, watch } from 'vue';
import type { Failure } from '../../shared/contract/shapes.ts';
import type { OutdatedCause, PollingState, SubscriptionParam } from '../contract/subscriptions.ts';
import { randomId } from '../../shared/view/base/random-id.ts';
import { UpdatePacer } from '../../shared/view/base/update-pacer.ts';
import { isWindowVisible } from '../../shared/view/base/window-visibility.ts';
import { useAppStore } from '../../shared/view/stores/app.ts';
import { getBackend, toUiFailure } from '../../shared/view/stores/backend.ts';
import { useConnectionsStore } from '../../connections/view/stores/connections.ts';
import { ReadPacer } from './read-pacer.ts';

/** `stale` means that the result may differ from the server. It includes a failed read, which sets `failure`. */
export type SubscriptionStatus = 'loading' | 'live' | 'stale' | 'missing' | 'denied';

export interface SubscriptionOptions<T> {
  readonly connectionId: string;
  /** A subscription that is not shown has no watches and is not polled. It reads again when it is shown. */
  readonly isShown: () => boolean;
  /** Makes one backend call, and passes the first two arguments to it. */
  readonly read: (subscription: SubscriptionParam, signal: AbortSignal, isAutomatic: boolean) => Promise<T>;
  /** Returns whether the view has appeared without the user's request, as a restored tab does. */
  readonly isShownAutomatically?: () => boolean;
  /** Called when the subscription is shown, before the read that checks its earlier result. */
  readonly onShown?: () => void;
  readonly onValue?: (value: T) => void;
  readonly onFailure?: (failure: Failure) => void;
  /** If true, the result follows the server even while the Auto-refresh setting is off. */
  readonly ignoresAutoRefresh?: boolean;
  /** For an expensive call: the shortest time from one read to the next that another client's change causes. */
  readonly minIntervalMs?: number;
  /** For a result that also changes without a znode change: the time after which the call is repeated. */
  readonly getMaxAgeMs?: () => number;
}

interface ReadKind {
  readonly readsAll?: boolean;
  /** Whether a caller waits for the read. */
  readonly isRequested?: boolean;
  /** Whether the read is subject to the connection's budget for automatic reads. */
  readonly isAutomatic?: boolean;
}

/** An outdated result that is replaced sooner is never marked, so that the mark does not flicker. */
const STALE_AFTER_MS = 1_000;
/** An expensive call can take longer than `STALE_AFTER_MS` on a healthy connection. */
const EXPENSIVE_STALE_AFTER_MS = 5_000;
const STATUS_BY_CODE: Readonly<Partial<Record<string, SubscriptionStatus>>> = { NoNode: 'missing', NoAuth: 'denied' };

/** Returns when the oldest of the stale results was last known to be current. */
export function getStaleResultAtMs(
  subscriptions: readonly Pick<ZnodeSubscription<unknown>, 'status' | 'currentAtMs'>[],
): number | undefined {
  const times = subscriptions.flatMap(({ status, currentAtMs }) =>
    status.value === 'stale' ? (currentAtMs.value ?? []) : [],
  );
  return times.length === 0 ? undefined : Math.min(...times);
}

export class ZnodeSubscription<T> {
  /** The latest value. It is null before the first read, and while the znode is missing or denied. */
  readonly value = shallowRef<T | null>(null);
  readonly failure = shallowRef<Failure | null>(null);
  /** The wall-clock time at which the latest result arrived, or until which its watches showed it to be current. */
  readonly currentAtMs = shallowRef<number | undefined>();
  /** The monotonic time at which the latest result arrived, if that read was automatic. */
  automaticResultAtMs = -Infinity;
  /** Whether the server has changed, and Auto-refresh is off. */
  readonly awaitsRefresh = shallowRef(false);
  /** Whether a read that `refresh` or `update` has requested is running. */
  readonly isRefreshing = shallowRef(false);
  /** Whether there are so many znodes to poll that a change can take more than ten seconds to appear. */
  readonly isDelayed = computed(() => this.#polling.value === 'delayed');
  readonly status = computed((): SubscriptionStatus => {
    if (!this.#hasResult) return 'loading';
    if (this.#source.value === null || this.#polling.value === 'stalled') return 'stale';
    if (this.#isOverdue.value || this.awaitsRefresh.value) return 'stale';
    return this.failure.value === null ? 'live' : (STATUS_BY_CODE[this.failure.value.code] ?? 'stale');
  });

  readonly #options: SubscriptionOptions<T>;
  readonly #app = useAppStore();
  readonly #connections = useConnectionsStore();
  readonly #scope = effectScope(true);
  readonly #pacer = new ReadPacer(() => this.#readIfOutdated());
  /** Delays the reads for other clients' changes while those keep coming. */
  readonly #changePacer = new UpdatePacer(() => this.#readAgain());
  /** Identifies the link, the session and a file's point in time. It is null while the source cannot be reached. */
  readonly #source = computed(() => {
    const { connectionId } = this.#options;
    const { kind, opened } = this.#app.link;
    const session = this.#connections.liveSessions.get(connectionId);
    if (session === undefined || (kind !== 'open' && kind !== 'connecting')) return null;
    return `${opened} ${session} ${this.#connections.byId.get(connectionId)?.source?.zxid}`;
  });
  /** The subscription's ID in the backend, or null while it is not shown. */
  #id: string | null = null;
  #isOutdated = false;
  readonly #isOverdue = shallowRef(false);
  readonly #polling = shallowRef<PollingState>('timely');
  #overdueTimer: ReturnType<typeof setTimeout> | undefined;
  #readAtMs = -Infinity;
  /** The monotonic time at which the latest result arrived, or null once that result may be outdated. */
  #followedSinceMs: number | null = null;
  #repeatTimer: ReturnType<typeof setTimeout> | undefined;
  /** The running read and writes. */
  readonly #running = new Set<Promise<unknown>>();
  readonly #writtenPaths: string[] = [];
  #abort: AbortController | null = null;
  #isAutomaticRead = false;
  #queued: { readonly done: Promise<void>; readonly kinds: ReadKind[] } | null = null;

  /** The subscription ends with the current effect scope, if there is one, or when `stop` is called. */
  constructor(options: SubscriptionOptions<T>) {
    this.#options = options;
    if (getCurrentScope() !== undefined) onScopeDispose(() => this.stop());
    this.#scope.run(() => {
      watch(
        [() => options.isShown(), isWindowVisible],
        ([isShown, isVisible], [, wasVisible], onCleanup) => {
          if (!isShown || !isVisible) return;
          onCleanup(this.#activate(wasVisible === false || options.isShownAutomatically?.() === true));
        },
        { immediate: true, flush: 'sync' },
      );
      // A new link starts the subscription again in the backend.
      watch(
        () => this.#app.link.opened,
        () => (this.#polling.value = 'timely'),
      );
      watch(this.#source, () => this.#onOutdated('session'), { flush: 'sync' });
      watch(
        () => this.awaitsRefresh.value && this.#app.settings.liveRefresh,
        (resumes) => resumes && this.#onOutdated('change'),
      );
    });
  }

  /** Reads everything again, even if the subscription is not shown. Never rejects. */
  refresh({ isAutomatic = false } = {}): Promise<void> {
    this.#abortUnneededRead();
    return this.#enqueue({ readsAll: true, isRequested: true, isAutomatic });
  }

  /** Repeats the call, for example with new parameters. Znodes that have not changed are not read again. */
  update({ isAutomatic = false } = {}): Promise<void> {
    if (!isAutomatic && this.#isAutomaticRead) this.#abortUnneededRead();
    return this.#enqueue({ isRequested: true, isAutomatic });
  }

  /**
   * Runs a write to the subscribed znodes. No result is delivered meanwhile, and the next one is read after the write.
   * The caller can therefore show what it has written, without hiding a later write by another client.
   */
  async write<R>(paths: readonly string[], send: () => Promise<R>): Promise<R> {
    this.#abort?.abort();
    try {
      return await this.#track(send());
    } finally {
      this.#writtenPaths.push(...paths);
      this.#onOutdated('ownWrite');
      if (this.#id !== null) void this.#enqueue({});
    }
  }

  stop(): void {
    this.#scope.stop();
    this.#abort?.abort();
  }

  get #hasResult(): boolean {
    return this.value.value !== null || this.failure.value !== null;
  }

  /** An automatic read may be waiting in the backend for the budget. A caller that awaits a first result still gets it. */
  #abortUnneededRead(): void {
    if (!this.isRefreshing.value || (this.#isAutomaticRead && this.#hasResult)) this.#abort?.abort();
  }

  /** Starts following the server, and returns a function that ends it. */
  #activate(isAutomatic: boolean): () => void {
    const backend = getBackend();
    const id = randomId();
    this.#id = id;
    const stopListening = backend.on('subscriptions.outdated', (event) => {
      if (event.id === id) this.#onOutdated(event.cause);
    });
    const stopPollingEvents = backend.on('subscriptions.polling', (event) => {
      if (event.id !== id) return;
      if (event.state !== 'timely') this.#endCurrentPeriod();
      this.#polling.value = event.state;
    });
    this.#options.onShown?.();
    this.#markOutdated();
    void this.#enqueue({ isAutomatic });
    return () => {
      this.#id = null;
      this.#endCurrentPeriod();
      stopListening();
      stopPollingEvents();
      this.#polling.value = 'timely';
      this.#pacer.stop();
      this.#changePacer.cancel();
      this.#cancelRepeat();
      this.#clearOverdue();
      this.#abortUnneededRead();
      // This fails only if the link is lost, which has ended the subscription too.
      backend.call('subscriptions.end', { connectionId: this.#options.connectionId, id }).catch(() => undefined);
    };
  }

  /** Monotonic time leaves out a sleep of the computer, in which no watch could have fired. */
  #endCurrentPeriod(): void {
    if (this.#followedSinceMs === null || this.currentAtMs.value === undefined) return;
    this.currentAtMs.value += performance.now() - this.#followedSinceMs;
    this.#followedSinceMs = null;
  }

  #onOutdated(cause: OutdatedCause): void {
    if (this.#id === null) return;
    this.#endCurrentPeriod();
    if (cause === 'change' && !this.#app.settings.liveRefresh && this.#options.ignoresAutoRefresh !== true) {
      this.awaitsRefresh.value = true;
      return;
    }
    const { minIntervalMs } = this.#options;
    if (cause !== 'change') this.#readAgain();
    else if (minIntervalMs === undefined) this.#changePacer.request();
    else this.#repeatAfter(this.#readAtMs + minIntervalMs - performance.now());
  }

  #readAgain(staleAfterMs = STALE_AFTER_MS): void {
    this.#markOutdated(staleAfterMs);
    this.#readIfOutdated();
  }

  #repeatAfter(delayMs: number): void {
    this.#cancelRepeat();
    this.#repeatTimer = setTimeout(() => this.#readAgain(EXPENSIVE_STALE_AFTER_MS), Math.max(0, delayMs));
  }

  #cancelRepeat(): void {
    clearTimeout(this.#repeatTimer);
    this.#repeatTimer = undefined;
  }

  #markOutdated(staleAfterMs = STALE_AFTER_MS): void {
    this.#isOutdated = true;
    this.#overdueTimer ??= setTimeout(() => (this.#isOverdue.value = true), staleAfterMs);
  }

  #clearOverdue(): void {
    clearTimeout(this.#overdueTimer);
    this.#overdueTimer = undefined;
    this.#isOverdue.value = false;
  }

  #readIfOutdated(): void {
    if (!this.#isOutdated || this.#id === null || this.#source.value === null) return;
    if (this.#running.size === 0 && this.#queued === null && this.#pacer.tryStart())
      void this.#enqueue({ isAutomatic: true });
  }

  #track<R>(work: Promise<R>): Promise<R> {
    const tracked = work.finally(() => this.#running.delete(tracked));
    this.#running.add(tracked);
    return tracked;
  }

  /** Resolves after a read that starts later than this call. Calls that wait together share one read. */
  #enqueue(kind: ReadKind): Promise<void> {
    const queued = (this.#queued ??= { done: this.#runQueued(), kinds: [] });
    queued.kinds.push(kind);
    return queued.done;
  }

  async #runQueued(): Promise<void> {
    do await Promise.allSettled(this.#running);
    while (this.#running.size > 0);
    const kinds = this.#queued?.kinds ?? [];
    const readsAll = kinds.some((kind) => kind.readsAll);
    const isRequested = kinds.some((kind) => kind.isRequested);
    const isAutomatic = kinds.every((kind) => kind.isAutomatic);
    this.#queued = null;
    if (!this.#scope.active || (this.#id === null && !isRequested)) return;
    await this.#track(this.#read({ readsAll, isRequested, isAutomatic }));
    const { getMaxAgeMs } = this.#options;
    if (getMaxAgeMs && this.#id !== null && this.#repeatTimer === undefined) this.#repeatAfter(getMaxAgeMs());
    this.#readIfOutdated();
  }

  async #read({ readsAll, isRequested, isAutomatic }: Required<ReadKind>): Promise<void> {
    const { signal } = (this.#abort = new AbortController());
    this.#readAtMs = performance.now();
    this.#isAutomaticRead = isAutomatic;
    this.#changePacer.cancel();
    this.#cancelRepeat();
    this.#isOutdated = false;
    this.awaitsRefresh.value = false;
    this.isRefreshing.value = isRequested;

    const writtenPaths = this.#writtenPaths.splice(0);
    const param = this.#id === null ? undefined : { id: this.#id, readsAll, writtenPaths, isAutomatic };
    const result = await this.#options.read(param, signal, isAutomatic).then(
      (value) => ({ value }),
      (error: unknown) => ({ failure: toUiFailure(error) }),
    );
    this.isRefreshing.value = false;
    if (signal.aborted) return;

    const hasFailed = 'failure' in result && STATUS_BY_CODE[result.failure.code] === undefined;
    if (hasFailed) this.#endCurrentPeriod();
    else {
      this.#clearOverdue();
      this.currentAtMs.value = Date.now();
      const hasChanged = this.#isOutdated || this.#changePacer.isWaiting || this.awaitsRefresh.value;
      const isFollowed = this.#id !== null && !hasChanged;
      this.#followedSinceMs = isFollowed && this.#polling.value === 'timely' ? performance.now() : null;
      this.automaticResultAtMs = isAutomatic ? performance.now() : -Infinity;
    }

    if (this.#id !== null) {
      this.#pacer.onReadEnded(hasFailed && result.failure.code !== 'ReadWithheld');
      if (this.#isOutdated || (hasFailed && result.failure.kind !== 'usage'))
        this.#markOutdated(this.#options.minIntervalMs === undefined ? STALE_AFTER_MS : EXPENSIVE_STALE_AFTER_MS);
    }

    if ('value' in result) {
      this.value.value = result.value;
      this.failure.value = null;
      this.#options.onValue?.(result.value);
    } else if (result.failure.kind === 'transient' && !isRequested && this.#hasResult) {
      // The connection's banner already gives the reason.
      this.#isOverdue.value = true;
    } else {
      if (!hasFailed) this.value.value = null;
      this.failure.value = result.failure;
      this.#options.onFailure?.(result.failure);
    }
  }
}
