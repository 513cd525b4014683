/**
 * Holds the report of one product, and keeps it current while a view shows it. An open report subscribes to all of its
 * znodes. For a summary or a large report, only the decisive znodes are subscribed, and a change causes another read.
 * While that read waits for the budget, or needs the user's consent, a sample adds what the change has caused.
 */

import { computed, effectScope, shallowRef, watch } from 'vue';
import type { DecisiveZnode, DetectedProduct, LensReadOutcome, LensReport, WithheldReport } from '../contract.ts';
import { findPossibleRestart } from '../core/kit/restarts.ts';
import { hasOtherRevision, mergeSample } from '../core/merge-sample.ts';
import { RereadSchedule } from '../core/reread-schedule.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import type { Failure } from '#app/shared/contract/shapes.ts';
import { isWindowVisible } from '#app/shared/view/base/window-visibility.ts';
import { getBackend, isCallCancelledError, toUiFailure } from '#app/shared/view/stores/backend.ts';
import type { SubscriptionParam } from '#app/subscriptions/contract/subscriptions.ts';
import { ZnodeSubscription } from '#app/subscriptions/view/znode-subscription.ts';
import { ReportSampler } from './report-sampler.ts';

export type ProductRef = Pick<DetectedProduct, 'lens' | 'root'>;
/** Which of a report's znodes are followed. */
export type FollowedZnodes = 'all' | 'decisive';

export interface LensReportState {
  /** What the views show. It is undefined before the first read, and null if the product no longer exists. */
  readonly report: LensReport | null | undefined;
  /** `report` combines these two. */
  readonly lastRead: LensReport | null | undefined;
  readonly sample: LensReport | null;
  /** Whether `lastRead` has too many znodes or bytes for a subscription. */
  readonly isLarge: boolean;
  readonly failure: Failure | null;
  /** Whether the user asked to read this report in full, which raises the limit on requests. */
  readonly all: boolean;
  /** Aborts the running read. It is null if none is running, or if the read belongs to a subscription. */
  readonly running: AbortController | null;
  /** Whether the user has consented to the running read. */
  readonly isRequested: boolean;
  readonly requests: number;
  readonly bytes: number;
  /** Why the report is not being read again. `report` is then an earlier or a partial one. */
  readonly withheld: WithheldReport | null;
  /** Whether a decisive znode has changed since the report was read. */
  readonly hasChanged: boolean;
}

export const EMPTY_REPORT_STATE: LensReportState = {
  report: undefined,
  lastRead: undefined,
  sample: null,
  isLarge: false,
  failure: null,
  all: false,
  running: null,
  isRequested: false,
  requests: 0,
  bytes: 0,
  withheld: null,
  hasChanged: false,
};

/** An older report is read again when it is shown, unless the user asked to read it in full. */
export const LENS_REPORT_STALE_AFTER_MS = 60_000;
/** A subscription has watches for this many znodes, and would have to poll the others. */
export const MAX_SUBSCRIBED_REQUESTS = 2_000;
const MIN_INTERVAL_MS = 1_000;
/** Ages, grace periods and the state of sessions change without a change of a znode. */
const MAX_AGE_MS = 15_000;

const TOO_LARGE: WithheldReport = { bytes: 0, isLowerBound: true, lostServer: null, retryAfterMs: null };
const RETRY_MS = 5_000;
const DELAYED: WithheldReport = { ...TOO_LARGE, retryAfterMs: RETRY_MS };

/** Opening a report also waits for the budget, instead of failing. */
const toAutomatic = (param: SubscriptionParam): SubscriptionParam => param && { ...param, isAutomatic: true };

const fitsSubscription = ({ report, failure, isLarge }: LensReportState): boolean =>
  report == null ? report === null || failure !== null : !isLarge && report.unread === 0;

export interface ReportFollowerOptions extends ProductRef {
  readonly connectionId: string;
  /** Returns what the views on screen want to follow, or null if none shows the product. */
  readonly getWanted: () => FollowedZnodes | null;
  readonly onReport: (report: LensReport | null) => void;
}

export class ReportFollower {
  readonly state = shallowRef(EMPTY_REPORT_STATE);
  /** Null while nothing is followed: before the first read, while the report is not shown, and for a file. */
  readonly followed = computed((): FollowedZnodes | null => {
    const wanted = this.#options.getWanted();
    if (wanted === null || !isWindowVisible.value || this.#isFile) return null;
    const { withheld, isRequested } = this.state.value;
    if (wanted === 'all' && withheld === null && !isRequested && fitsSubscription(this.state.value)) return 'all';
    return this.state.value.report ? 'decisive' : null;
  });
  readonly subscription = computed(() => this.followed.value && this.#subscriptions[this.followed.value]);
  /** Whether the report is followed, and no change is known that it lacks. */
  readonly isCurrent = computed(() => {
    const { hasChanged, failure, withheld } = this.state.value;
    return this.subscription.value?.status.value === 'live' && !hasChanged && failure === null && withheld === null;
  });

  readonly #options: ReportFollowerOptions;
  readonly #connections = useConnectionsStore();
  readonly #scope = effectScope(true);
  readonly #schedule = new RereadSchedule();
  #subscriptions!: {
    readonly all: ZnodeSubscription<LensReadOutcome>;
    readonly decisive: ZnodeSubscription<DecisiveZnode[]>;
  };
  /** After a failed or cancelled read, only a change, a reconnect or showing the report again causes another. */
  #isSuspended = false;
  #isOld = false;
  #isRefreshing = false;
  #sampler!: ReportSampler;
  readonly #sampledCodes = new Set<string>();
  #retryAtMs = Infinity;
  /** The revisions that have arrived during the running read. */
  #revisionsDuringRead: readonly DecisiveZnode[] = [];

  constructor(options: ReportFollowerOptions) {
    this.#options = options;
    this.#scope.run(() => {
      this.#subscribe();
      this.#scheduleReads();
    });
  }

  /**
   * Reads the whole report again. The previous one stays visible until the new one arrives.
   *
   * @param all The user's consent to a large read. Only for a file does it last beyond that read.
   */
  async read(all = this.#isFile && this.state.value.all): Promise<void> {
    // Refresh must not discard a large read that is running.
    if (this.state.value.isRequested && !this.#isFile) return;
    if (this.followed.value !== 'all' || all) {
      await this.#readOnce(all, false);
      return this.#sampler.invalidate('request');
    }
    this.#isRefreshing = true;
    await this.#subscriptions.all.refresh().finally(() => (this.#isRefreshing = false));
  }

  onProgress(requests: number, bytes: number, isSlowed: boolean): void {
    this.update({ requests, bytes, ...(isSlowed && !this.state.value.isRequested && { withheld: DELAYED }) });
  }

  update(patch: Partial<LensReportState>): void {
    this.state.value = { ...this.state.value, ...patch };
  }

  clear(): void {
    this.#sampler.cancel();
    this.#sampler.invalidate('request');
    this.state.value.running?.abort();
    this.#isSuspended = false;
    this.state.value = EMPTY_REPORT_STATE;
  }

  stop(): void {
    this.#scope.stop();
    this.clear();
  }

  get #isFile(): boolean {
    return this.#connections.byId.get(this.#options.connectionId)?.source !== undefined;
  }

  #subscribe(): void {
    const { connectionId, lens, root } = this.#options;
    const listPaths = (): string[] => this.state.value.report?.decisive.map(({ path }) => path) ?? [];
    const common = { connectionId, ignoresAutoRefresh: true };
    this.#subscriptions = {
      all: new ZnodeSubscription({
        ...common,
        isShown: () => this.followed.value === 'all',
        minIntervalMs: MIN_INTERVAL_MS,
        getMaxAgeMs: () => MAX_AGE_MS,
        read: (subscription, signal) => {
          const sessionsMaxAgeMs = subscription?.readsAll === false ? MAX_AGE_MS : 0;
          const params = {
            connectionId,
            lens,
            root,
            all: false,
            sessionsMaxAgeMs,
            subscription: this.#isRefreshing ? subscription : toAutomatic(subscription),
          };
          return getBackend().call('lenses.read', params, { signal });
        },
        onValue: (outcome) => {
          this.state.value.running?.abort();
          this.#accept(outcome, false, 0);
        },
        onFailure: (failure) => this.update({ failure }),
      }),
      decisive: new ZnodeSubscription({
        ...common,
        isShown: () => this.followed.value === 'decisive',
        read: (subscription, signal) =>
          getBackend().call(
            'lenses.readRevisions',
            { connectionId, paths: listPaths(), subscription: toAutomatic(subscription) },
            { signal },
          ),
        onValue: (znodes) => this.#onRevisions(znodes),
      }),
    };
    watch(
      () => listPaths().sort().join('\0'),
      () => this.followed.value === 'decisive' && void this.#subscriptions.decisive.update(),
    );
  }

  #onRevisions(znodes: readonly DecisiveZnode[]): void {
    this.#revisionsDuringRead = znodes;
    const { report, lastRead } = this.state.value;
    if (hasOtherRevision(report, znodes)) this.#sampler.invalidate('change');
    if (!hasOtherRevision(lastRead, znodes)) return;
    this.#isSuspended = false;
    this.update({ hasChanged: true });
  }

  #onSample(sample: LensReport): void {
    const { lastRead, hasChanged } = this.state.value;
    if (lastRead === null || (lastRead !== undefined && lastRead.atMs > sample.atMs)) return;
    for (const { code } of sample.findings) this.#sampledCodes.add(code);
    const report = lastRead === undefined ? sample : mergeSample(lastRead, sample, this.#sampledCodes);
    this.update({ report, sample, hasChanged: hasChanged || hasOtherRevision(lastRead, sample.decisive) });
    this.#options.onReport(report);
  }

  #scheduleReads(): void {
    const { connectionId, lens, root, getWanted } = this.#options;
    const isActive = computed(() => {
      const state = this.#connections.byId.get(connectionId)?.state;
      return getWanted() !== null && isWindowVisible.value && (state === 'connected' || state === 'connectedReadOnly');
    });
    const needsSample = (): boolean => {
      const { lastRead, hasChanged, isLarge, withheld } = this.state.value;
      return (
        isActive.value && (hasChanged ? isLarge || withheld !== null : withheld !== null && lastRead?.unread !== 0)
      );
    };
    const params = { connectionId, lens, root, sessionsMaxAgeMs: MAX_AGE_MS };
    this.#sampler = new ReportSampler(params, needsSample, (sample) => this.#onSample(sample));
    let wasActive = false;
    watch(
      [isActive, this.state, this.followed],
      ([active, { report, failure, running }, followed], _before, onCleanup) => {
        if (active && !wasActive) {
          this.#isSuspended = false;
          this.#isOld = failure !== null || Date.now() - (report?.atMs ?? 0) > LENS_REPORT_STALE_AFTER_MS;
        }
        wasActive = active;
        if (!active || running !== null || followed === 'all' || this.#isSuspended) return;
        const delayMs = this.#getNextReadAtMs() - performance.now();
        if (delayMs === Infinity) return;
        const read = (): void => void this.#readOnce(false, true);
        if (delayMs <= 0) return read();
        const timer = setTimeout(read, delayMs);
        onCleanup(() => clearTimeout(timer));
      },
      { immediate: true },
    );
  }

  #getNextReadAtMs(): number {
    const { lastRead, hasChanged, all, withheld } = this.state.value;
    if (withheld !== null) return this.#retryAtMs;
    if (lastRead === undefined) return 0;
    if (hasChanged) return this.#schedule.changeAllowedAtMs;
    if (all || this.#isFile) return Infinity;
    return this.#isOld ? this.#schedule.otherAllowedAtMs : this.#schedule.followUpAtMs;
  }

  async #readOnce(all: boolean, isPaced: boolean): Promise<void> {
    const { connectionId, lens, root } = this.#options;
    this.state.value.running?.abort();
    const running = new AbortController();
    this.#revisionsDuringRead = [];
    const before = this.state.value.withheld;
    const withheld = before?.retryAfterMs === null ? before : null;
    this.update({ running, isRequested: all, requests: 0, bytes: 0, ...(!isPaced && { withheld }) });
    const sessionsMaxAgeMs = isPaced ? MAX_AGE_MS : 0;
    const outcome = await getBackend()
      .call('lenses.read', { connectionId, lens, root, all, isPaced, sessionsMaxAgeMs }, { signal: running.signal })
      .catch((thrown: unknown) => ({ failure: isCallCancelledError(thrown) ? null : toUiFailure(thrown) }));
    if (this.state.value.running !== running) return;
    if ('withheld' in outcome) {
      this.#accept(outcome, all, outcome.report?.reads ?? 0);
      this.#onRevisions(this.#revisionsDuringRead);
    } else {
      // The next server may already have taken over, so no further reconnect would repeat the read.
      const isRetried = isPaced && outcome.failure?.kind === 'transient';
      this.#isSuspended = !isRetried;
      this.#retryAtMs = isRetried ? performance.now() + RETRY_MS : Infinity;
      this.update({ withheld: isRetried ? DELAYED : withheld });
      this.#schedule.onRead(performance.now(), this.state.value.requests, false);
      this.update({ failure: outcome.failure ?? this.state.value.failure, running: null, isRequested: false });
    }
  }

  /** @param requests The requests that count against the schedule. A subscription has its own budget. */
  #accept({ report, withheld, isLarge = false }: LensReadOutcome, all: boolean, requests: number): void {
    const { lastRead: before, all: wasAll, withheld: previous, sample } = this.state.value;
    const idle = { withheld, failure: null, running: null, isRequested: false };

    this.#isSuspended = false;
    this.#retryAtMs = performance.now() + (withheld?.retryAfterMs ?? Infinity);

    if (report === undefined) return this.update(idle);
    // A partial report does not replace a fuller one.
    const isPartial = !all && report !== null && report.unread > 0;
    const hasFullerReport = before && (wasAll || (withheld !== null && before.unread === 0));
    if (isPartial && hasFullerReport)
      return this.update({ ...idle, withheld: withheld ?? (previous?.retryAfterMs === null ? previous : TOO_LARGE) });

    // A change can also precede the first read. Its grace period then needs the same follow-ups.
    const hasChanged = before
      ? hasOtherRevision(before, report?.decisive ?? [])
      : findPossibleRestart(report?.findings ?? []) !== undefined;
    this.#schedule.onRead(performance.now(), requests, hasChanged);
    this.#isOld = false;

    const hasManyReads = (report?.reads ?? 0) > MAX_SUBSCRIBED_REQUESTS;
    this.update({
      ...idle,
      report,
      lastRead: report,
      sample: null,
      isLarge: isLarge || hasManyReads,
      all,
      hasChanged: false,
    });
    this.#options.onReport(report);

    // A slow read describes the time at which it began.
    if (sample !== null && report !== null && (report.unread > 0 || hasOtherRevision(report, sample.decisive)))
      this.#onSample(sample);
  }
}
