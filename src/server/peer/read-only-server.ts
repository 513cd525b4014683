/**
 * Serves read-only clients while this ensemble member has no quorum (QuorumPeer.run, ReadOnlyZooKeeperServer).
 * Read-only mode starts when an election lasts longer than a grace period. The mode never changes data. When the
 * election ends, all read-only sessions end.
 */

import type { CancelTimerFn, Clock } from '../../core/base/clock.ts';
import type { Logger } from '../../core/base/logger.ts';
import { LearnerSessionTracker } from '../processors/learner-session-tracker.ts';
import { LocalSessionTracker } from '../processors/local-session-tracker.ts';
import { computeFirstSessionId } from '../processors/session-tracker.ts';
import { ReadOnlyRole } from '../roles/read-only-role.ts';
import { ZooKeeperServer, type ZooKeeperServerDeps } from '../zookeeper-server.ts';

export interface ReadOnlyServerDeps {
  /** The value of readonlymode.enabled. */
  readonly enabled: boolean;
  readonly sid: bigint;
  readonly tickMs: number;
  readonly clock: Clock;
  readonly logger: Logger;
  /** Creates fresh server dependencies, because the database may have been replaced since the last call. */
  createServerDeps(): ZooKeeperServerDeps;
}

/** The minimum time without a leader before read-only mode starts. An ordinary election finishes sooner. */
const MIN_GRACE_PERIOD_MS = 2_000;

export class ReadOnlyServer {
  readonly #deps: ReadOnlyServerDeps;
  #serving: ZooKeeperServer | null = null;
  #cancel: CancelTimerFn = () => undefined;

  constructor(parts: ReadOnlyServerDeps) {
    this.#deps = parts;
  }

  get serving(): ZooKeeperServer | null {
    return this.#serving;
  }

  /** Schedules read-only mode to start after the grace period. */
  onElectionStart(): void {
    const { enabled, clock, tickMs } = this.#deps;
    this.stop();
    if (enabled) this.#cancel = clock.after(Math.max(MIN_GRACE_PERIOD_MS, tickMs), () => this.#serve());
  }

  /** Ends read-only mode and disconnects its clients, because a leader was elected or the server is stopping. */
  stop(): void {
    this.#cancel();
    const serving = this.#serving;
    this.#serving = null;
    serving?.stop();
    serving?.closeAll();
  }

  #serve(): void {
    const { sid, tickMs, clock, logger } = this.#deps;
    const deps = this.#deps.createServerDeps();
    const local = new LocalSessionTracker(tickMs, clock.monotonicMs());
    this.#serving = new ZooKeeperServer(deps, {
      sessions: new LearnerSessionTracker(
        computeFirstSessionId(Number(sid), clock.wallMs()),
        deps.database.sessions.entries(),
        local,
      ),
      expires: null,
      revalidate: null,
      readOnly: true,
      upgradesSessions: false,
      createRole: () => new ReadOnlyRole(),
    });
    this.#serving.start();
    logger.log('info', 'read-only server started, because there is no leader', {});
  }
}
