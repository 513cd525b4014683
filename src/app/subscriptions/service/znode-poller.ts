/** Polls the stats of a connection's subscribed znodes, and notices when the server stops replying. */

import type { CancelTimerFn, Clock } from '#core/base/clock.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import type { DataAndStat } from '#core/client/batch-read.ts';
import { createReadAccount } from '#core/client/read-policy.ts';
import { ZooError } from '#core/model/errors.ts';
import { parseQuotaStatsPath } from '#core/model/quota-nodes.ts';
import {
  MAX_REQUESTS_PER_ROUND,
  MAX_ROUND_BYTES,
  POLL_ROUND_MS,
  planPollRound,
  sendPollRequest,
} from './poll-requests.ts';
import { applyObservation, markOutdated, type TrackedZnode } from './tracked-read.ts';

/** The client itself notices a silent server only after two thirds of the session timeout. */
const STALLED_AFTER_MS = 2_500;
/** After a skipped round, the polls need about this long to reach every znode again. */
const CATCH_UP_MS = 30_000;

const isOpen = ({ reads }: TrackedZnode): boolean => [...reads].some(({ policy }) => policy.priority === 'openZnode');

export interface ZnodePollerDeps {
  readonly clock: Clock;
  readonly getClient: () => ZooKeeper;
  readonly znodes: ReadonlyMap<string, TrackedZnode>;
  readonly onValues: (values: ReadonlyMap<string, DataAndStat>) => void;
  /** Called after each round, and when a round is overdue. */
  readonly onRound: (isStalled: boolean) => void;
}

/** Ignores the failure of a background request. The connection's state already reports its cause. */
export function ignoreZooError(error: unknown): void {
  if (!(error instanceof ZooError)) throw error;
}

export class ZnodePoller {
  readonly #deps: ZnodePollerDeps;
  readonly #account = createReadAccount('poll');
  #slowedAtMs = -Infinity;
  #cancelRound: CancelTimerFn | null = null;
  #isServerIdentified = false;

  constructor(deps: ZnodePollerDeps) {
    this.#deps = deps;
  }

  /** Whether a recent round was skipped for lack of budget. */
  get wasSlowed(): boolean {
    return this.#deps.clock.monotonicMs() - this.#slowedAtMs < CATCH_UP_MS;
  }

  /** Polls until no znode is left. Does nothing if polling has already started. */
  start(): void {
    this.#cancelRound ??= this.#deps.clock.after(POLL_ROUND_MS, () => void this.#runRound());
  }

  stop(): void {
    this.#cancelRound?.();
  }

  onConnectionChanged(): void {
    this.#isServerIdentified = false;
  }

  /** Polls those of the znodes that are due at `nowMs`. Beyond the budget, a regular round polls only open znodes. */
  async poll(znodes: Iterable<TrackedZnode>, nowMs: number): Promise<void> {
    const client = this.#deps.getClient();
    if (client.state !== 'connected' && client.state !== 'connectedReadOnly') return;
    if (!this.#isServerIdentified) client.identifyServer().catch(ignoreZooError);
    this.#isServerIdentified = true;
    const hasMultiRead = client.capabilities.features.multiRead === 'yes';
    const isSlowed = nowMs !== Infinity && client.readPolicy.getWaitMs(this.#account, MAX_ROUND_BYTES) > 0;
    if (isSlowed) this.#slowedAtMs = nowMs;
    const reader = client.forPurpose(isSlowed ? 'openZnode' : this.#account);
    const polled = isSlowed ? [...znodes].filter(isOpen) : znodes;
    const requests = planPollRound(polled, { nowMs, maxRequests: MAX_REQUESTS_PER_ROUND, hasMultiRead });
    await Promise.all(requests.map((request) => this.#observe(reader, request).catch(ignoreZooError)));
  }

  async #observe(client: ZooKeeper, znodes: readonly TrackedZnode[]): Promise<void> {
    const values = new Map<string, DataAndStat>();
    const observations = await sendPollRequest(client, znodes, values);
    this.#deps.onValues(values);
    const nowMs = this.#deps.clock.monotonicMs();
    znodes.forEach((znode, index) => {
      const observation = observations[index] ?? 'failed';
      if (observation === 'dataDenied') {
        znode.batchProblem = 'denied';
        for (const read of znode.reads) if (read.aspect !== 'acl' && read.observed !== 'denied') markOutdated(read);
      } else if (observation === 'failed') {
        // A znode that keeps failing must not take the turns of the others.
        if (znode.batchProblem === 'failed') znode.observedAtMs = nowMs;
        znode.batchProblem = 'failed';
      } else applyObservation(znode, observation, nowMs);
      // The server updates quota statistics without a transaction, so only reading them again reveals a change.
      if (parseQuotaStatsPath(client.chroot + znode.path) === null) return;
      for (const read of znode.reads)
        if (read.aspect === 'stat' && read.policy.priority === 'openZnode') markOutdated(read);
    });
  }

  async #runRound(): Promise<void> {
    const { clock, znodes, onRound } = this.#deps;
    const cancelStallTimer = clock.after(STALLED_AFTER_MS, () => onRound(true));
    try {
      await this.poll(znodes.values(), clock.monotonicMs());
    } finally {
      cancelStallTimer();
      onRound(false);
      this.#cancelRound = null;
      if (znodes.size > 0) this.start();
    }
  }
}
