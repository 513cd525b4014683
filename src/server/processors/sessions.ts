/** The session interfaces that the request processors use on a standalone server, a leader or a learner. */

/** A group of sessions that expire at the same time. */
export interface SessionExpiryBucket {
  /** The deadline in monotonic time. */
  readonly deadlineMs: number;
  readonly sessions: readonly bigint[];
}

/** A set of sessions that this server is responsible for expiring. All times are monotonic milliseconds. */
export interface SessionExpiryQueue {
  /** The time at which `expire` should be called next. */
  readonly nextDeadlineMs: number;
  /** Returns the sessions that have timed out, and marks them as closing. */
  expire(nowMs: number): bigint[];
}

/** The local sessions, which only this server knows. */
export interface LocalSessionStore extends SessionExpiryQueue {
  readonly size: number;
  has(id: bigint): boolean;
  open(id: bigint, timeoutMs: number, nowMs: number): void;
  /**
   * Removes a local session so that it can become global.
   *
   * @returns Its timeout in milliseconds, or null if it is not a local session.
   */
  upgrade(id: bigint): number | null;
  buckets(): SessionExpiryBucket[];
}

/**
 * The sessions that a server knows. This interface is used both on a server that expires sessions itself and on a
 * learner, whose global sessions the leader expires.
 */
export interface ServerSessionStore {
  /** The number of global sessions. */
  readonly size: number;
  /** The local sessions, or null if local sessions are disabled. */
  readonly local: LocalSessionStore | null;
  /** Returns an unused session id. */
  newId(): bigint;
  /** Called when the leader has confirmed that a reconnecting client's session is alive. */
  onRevalidated(id: bigint, timeoutMs: number, nowMs: number): void;
  /** Called when the session's createSession transaction has been applied. */
  commitSession(id: bigint, timeoutMs: number, nowMs: number): void;
  /** Called when a createSession has been submitted to replace a local session with a global one. */
  markUpgrading(id: bigint, timeoutMs: number, nowMs: number): void;
  /** Returns 0 if the session may make a request, or else an error code. */
  check(id: bigint): number;
  /**
   * Records activity of the session.
   *
   * @returns False if the session is unknown or closing.
   */
  touch(id: bigint, timeoutMs: number, nowMs: number): boolean;
  remove(id: bigint): void;
  /**
   * Returns the global sessions whose expiry this server is responsible for. They are grouped by expiry time, earliest
   * first.
   */
  buckets(): SessionExpiryBucket[];
  /**
   * On a follower or observer, returns the timeout in milliseconds of each global session. Returns null on a leader or
   * a standalone server, which expire global sessions themselves.
   */
  getLeaderManagedSessions(): ReadonlyMap<bigint, number> | null;
}

/** The session operations that PrepRequestProcessor needs. `owner` has the same meaning as `ServerRequest.owner`. */
export interface SessionValidator {
  track(id: bigint, timeoutMs: number, nowMs: number): void;
  setOwner(id: bigint, owner: number): void;
  /** Returns 0 if the session may make a request, or else an error code. */
  check(id: bigint, owner?: number): number;
  /** Like `check`, but also fails for a local session. Creating an ephemeral znode requires a global session. */
  checkGlobal(id: bigint, owner?: number): number;
  /** Marks the session as closing, so that its further requests are rejected. */
  setClosing(id: bigint): void;
}
