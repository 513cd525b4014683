/**
 * Serves read-only clients while a member has no quorum (QuorumPeer.run, ReadOnlyZooKeeperServer). It starts after a
 * grace period during an election. It never changes data, and its sessions end when the election does.
 */

import type { CancelTimer, Clock } from '../../core/base/clock.ts';
import type { Logger } from '../../core/base/logger.ts';
import { LearnerSessions } from '../processors/learner-sessions.ts';
import { LocalSessions } from '../processors/local-sessions.ts';
import { firstSessionId } from '../processors/session-tracker.ts';
import { ReadOnlyRole } from '../roles/read-only-role.ts';
import { ZooKeeperServer, type ZooKeeperServerParts } from '../zookeeper-server.ts';

export interface ReadOnlyParts {
  /** The value of readonlymode.enabled. */
  readonly enabled: boolean;
  readonly sid: bigint;
  readonly tickMs: number;
  readonly clock: Clock;
  readonly logger: Logger;
  /** Creates fresh server dependencies, because the database may have been replaced since the last call. */
  servingParts(): ZooKeeperServerParts;
}

/** An ordinary election finishes within this time, so read-only mode does not start earlier. */
const GRACE_MS_MIN = 2_000;

export class ReadOnlyServer {
  readonly #parts: ReadOnlyParts;
  #serving: ZooKeeperServer | null = null;
  #cancel: CancelTimer = () => undefined;

  constructor(parts: ReadOnlyParts) {
    this.#parts = parts;
  }

  get serving(): ZooKeeperServer | null {
    return this.#serving;
  }

  /** Schedules read-only mode to start after the grace period. */
  begin(): void {
    const { enabled, clock, tickMs } = this.#parts;
    this.end();
    if (enabled) this.#cancel = clock.after(Math.max(GRACE_MS_MIN, tickMs), () => this.#serve());
  }

  /** Ends read-only mode and disconnects its clients, because a leader was elected or the server is stopping. */
  end(): void {
    this.#cancel();
    const serving = this.#serving;
    this.#serving = null;
    serving?.stop();
    serving?.closeAll();
  }

  #serve(): void {
    const { sid, tickMs, clock, logger } = this.#parts;
    const parts = this.#parts.servingParts();
    const local = new LocalSessions(tickMs, clock.monotonicMs());
    this.#serving = new ZooKeeperServer(parts, {
      sessions: new LearnerSessions(
        firstSessionId(Number(sid), clock.wallMs()),
        parts.database.sessions.entries(),
        local,
      ),
      expires: null,
      revalidate: null,
      readOnly: true,
      upgradesSessions: false,
      make: () => new ReadOnlyRole(),
    });
    this.#serving.start();
    logger.log('info', 'no leader: clients that may read only are served', {});
  }
}
