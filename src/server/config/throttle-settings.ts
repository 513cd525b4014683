/** What a server takes on at once, and what it does with more (BlueThrottle, RequestThrottler). */

import { KeyReader } from './keys/key-reader.ts';
import type { Properties } from './zoo-cfg.ts';

/** Tokens that sessions cost when clients connect. */
export interface ConnectionThrottleSettings {
  /** 0: nobody is held up. */
  readonly tokens: number;
  readonly fillTimeMs: number;
  readonly fillCount: number;
  /** -1: nobody is turned away by chance. */
  readonly freezeTimeMs: number;
  readonly dropIncrease: number;
  readonly dropDecrease: number;
  readonly decreaseRatio: number;
  /** Tokens per session, by kind; null: one each. */
  readonly weights: { readonly global: number; readonly local: number; readonly renew: number } | null;
}

export interface RequestThrottleSettings {
  /** Requests in the stages at one time; 0: no limit. */
  readonly requestsMax: number;
  /** How often those that wait are looked at, in ms. */
  readonly stallTimeMs: number;
  /** Drop what nobody waits for any more, and its connection with it. */
  readonly dropStale: boolean;
  readonly staleByConnection: boolean;
  readonly staleByLatency: boolean;
  /** A request that waited longer is turned away (-127); 0: none. */
  readonly waitTimeMs: number;
}

export interface ThrottleSettings {
  readonly connections: ConnectionThrottleSettings;
  readonly requests: RequestThrottleSettings;
  /** A request above this many bytes is a large one; -1: none is. */
  readonly largeRequestBytes: number;
  /** Large requests at one time, in bytes. */
  readonly largeRequestBytesMax: number;
}

/**
 * Reads the properties.
 *
 * @throws ConfigError naming the property and the value
 */
export function readThrottleSettings(properties: Properties): ThrottleSettings {
  const keys = new KeyReader(properties, { byProperty: true });
  return {
    connections: readConnectionThrottle(keys),
    requests: {
      requestsMax: keys.whole('request_throttle_max_requests'),
      stallTimeMs: keys.whole('request_throttle_stall_time'),
      dropStale: keys.flag('request_throttle_drop_stale'),
      staleByConnection: keys.flag('request_stale_connection_check'),
      staleByLatency: keys.flag('request_stale_latency_check'),
      waitTimeMs: keys.whole('throttled_op_wait_time'),
    },
    largeRequestBytes: keys.whole('largeRequestThreshold'),
    largeRequestBytesMax: keys.whole('largeRequestMaxBytes'),
  };
}

/** With weights, tokens count whole global sessions. A weight that makes no sense is replaced as Apache's server does. */
function readConnectionThrottle(keys: KeyReader): ConnectionThrottleSettings {
  const weigh = (name: string, fallback: number, least: number): number => {
    const weight = keys.whole(`connection_throttle_${name}_session_weight`);
    return weight <= 0 ? fallback : Math.max(weight, least);
  };
  const local = keys.whole('connection_throttle_local_session_weight');
  const global = weigh('global', 3, local);
  const weights = keys.flag('connection_throttle_weight_enabled')
    ? { global, local: local <= 0 ? 1 : local, renew: weigh('renew', 2, local) }
    : null;
  const perSession = weights === null ? 1 : global;
  return {
    weights,
    tokens: keys.whole('connection_throttle_tokens') * perSession,
    fillCount: keys.whole('connection_throttle_fill_count') * perSession,
    fillTimeMs: keys.whole('connection_throttle_fill_time'),
    freezeTimeMs: keys.whole('connection_throttle_freeze_time'),
    dropIncrease: keys.whole('connection_throttle_drop_increase'),
    dropDecrease: keys.whole('connection_throttle_drop_decrease'),
    decreaseRatio: keys.whole('connection_throttle_decrease_ratio'),
  };
}
