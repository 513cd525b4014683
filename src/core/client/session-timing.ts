/** Derives the client's timeouts from the session timeout, as ClientCnxn does. All values are in milliseconds. */

export const DEFAULT_SESSION_TIMEOUT_MS = 30_000;
/**
 * The minimum connect timeout if it is computed from the session timeout. A connect timeout that the user configured
 * may be lower.
 */
const MIN_CONNECT_TIMEOUT_MS = 1_000;
/** The client sends a request or a ping at least this often (ClientCnxn.MAX_SEND_PING_INTERVAL). */
const MAX_PING_INTERVAL_MS = 10_000;
/** The maximum wait for the closeSession reply. The server processes the request even if the client stops waiting. */
const MAX_CLOSE_TIMEOUT_MS = 5_000;
/**
 * A connection counts as successful once it has stayed open this long. A shorter connection counts as a failed attempt.
 */
export const STABLE_CONNECTION_MS = 1_000;

/**
 * Returns the timeout of a connection attempt. It applies separately to opening the socket and to the handshake.
 *
 * @param negotiatedMs The negotiated session timeout, or 0 before the first handshake.
 */
export function getConnectTimeoutMs(
  settings: {
    readonly connectTimeoutMs: number | null;
    readonly sessionTimeoutMs: number;
    readonly servers: readonly unknown[];
  },
  negotiatedMs: number,
): number {
  if (settings.connectTimeoutMs !== null) return settings.connectTimeoutMs;
  const timeoutMs = negotiatedMs > 0 ? negotiatedMs : settings.sessionTimeoutMs;
  return Math.max(MIN_CONNECT_TIMEOUT_MS, Math.floor(timeoutMs / settings.servers.length));
}

/** Returns how long the client may be idle before it sends a ping. */
export function getPingIntervalMs(timeoutMs: number): number {
  return Math.min(MAX_PING_INTERVAL_MS, Math.floor(timeoutMs / 3));
}

/** Returns how long the server may be silent before the client drops the connection. */
export function getReadTimeoutMs(timeoutMs: number): number {
  return Math.floor((timeoutMs * 2) / 3);
}

/** Returns how long queued requests wait for a connection before they are rejected. */
export function getQueueTimeoutMs(timeoutMs: number): number {
  return Math.floor((timeoutMs * 4) / 3);
}

/**
 * Returns how long a client must be silent until a healthy ensemble has certainly expired its session. Servers round
 * the session timeout up to a whole tick, and a tick is at most half of the timeout. Twice the timeout is therefore a
 * safe limit.
 */
export function getGuaranteedSessionExpiryMs(timeoutMs: number): number {
  return timeoutMs * 2;
}

/** Returns how long the client waits for the reply to closeSession. */
export function getCloseTimeoutMs(timeoutMs: number): number {
  return Math.min(MAX_CLOSE_TIMEOUT_MS, timeoutMs);
}
