/** Reads the settings for connection and request throttling (BlueThrottle, RequestThrottler). */

import { ConfigKeyReader } from './keys/key-reader.ts';
import type { JavaProperties } from './zoo-cfg.ts';

/** The settings of the token bucket that limits how fast clients can open sessions. */
export interface ConnectionThrottleSettings {
  /** The capacity of the token bucket. 0 disables connection throttling. */
  readonly tokens: number;
  readonly fillTimeMs: number;
  readonly fillCount: number;
  /**
   * The throttle randomly drops new connections, with a probability that it adjusts to the load. This is the minimum
   * time between two adjustments. -1 disables random dropping.
   */
  readonly freezeTimeMs: number;
  readonly dropIncrease: number;
  readonly dropDecrease: number;
  readonly decreaseRatio: number;
  /** The token cost of each kind of session, or null if every session costs one token. */
  readonly weights: { readonly global: number; readonly local: number; readonly renew: number } | null;
}

export interface RequestThrottleSettings {
  /** The maximum number of requests in the processor pipeline, or 0 for no limit. */
  readonly requestsMax: number;
  /** The interval at which waiting requests are checked again. */
  readonly stallTimeMs: number;
  /** Whether to drop stale requests and close their connections. */
  readonly dropStale: boolean;
  readonly staleByConnection: boolean;
  readonly staleByLatency: boolean;
  /** A request that has waited longer than this is rejected with ThrottledOp (-127). 0 disables the limit. */
  readonly waitTimeMs: number;
}

export interface ThrottleSettings {
  readonly connections: ConnectionThrottleSettings;
  readonly requests: RequestThrottleSettings;
  /** The size above which a request counts as large, or -1 if no request does. */
  readonly largeRequestBytes: number;
  /** The maximum total size of the large requests that are in progress. */
  readonly largeRequestBytesMax: number;
}

/**
 * Reads the connection and request throttling settings.
 *
 * @throws ConfigError with a message that names the invalid property and its value.
 */
export function readThrottleSettings(properties: JavaProperties): ThrottleSettings {
  const keys = new ConfigKeyReader(properties, { byProperty: true });
  return {
    connections: readConnectionThrottle(keys),
    requests: {
      requestsMax: keys.number('request_throttle_max_requests'),
      stallTimeMs: keys.number('request_throttle_stall_time'),
      dropStale: keys.flag('request_throttle_drop_stale'),
      staleByConnection: keys.flag('request_stale_connection_check'),
      staleByLatency: keys.flag('request_stale_latency_check'),
      waitTimeMs: keys.number('throttled_op_wait_time'),
    },
    largeRequestBytes: keys.number('largeRequestThreshold'),
    largeRequestBytesMax: keys.number('largeRequestMaxBytes'),
  };
}

/**
 * Reads the settings of the token bucket that limits new connections. If session weights are enabled, the bucket's
 * capacity and refill count are multiplied by the weight of a global session. An invalid weight is replaced in the same
 * way as in Apache's server.
 */
function readConnectionThrottle(keys: ConfigKeyReader): ConnectionThrottleSettings {
  const readWeight = (name: string, fallback: number, min: number): number => {
    const weight = keys.number(`connection_throttle_${name}_session_weight`);
    return weight <= 0 ? fallback : Math.max(weight, min);
  };
  const local = keys.number('connection_throttle_local_session_weight');
  const global = readWeight('global', 3, local);
  const weights = keys.flag('connection_throttle_weight_enabled')
    ? { global, local: local <= 0 ? 1 : local, renew: readWeight('renew', 2, local) }
    : null;
  const perSession = weights === null ? 1 : global;
  return {
    weights,
    tokens: keys.number('connection_throttle_tokens') * perSession,
    fillCount: keys.number('connection_throttle_fill_count') * perSession,
    fillTimeMs: keys.number('connection_throttle_fill_time'),
    freezeTimeMs: keys.number('connection_throttle_freeze_time'),
    dropIncrease: keys.number('connection_throttle_drop_increase'),
    dropDecrease: keys.number('connection_throttle_drop_decrease'),
    decreaseRatio: keys.number('connection_throttle_decrease_ratio'),
  };
}
