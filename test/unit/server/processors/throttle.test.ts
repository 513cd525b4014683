/**
 * Tests the three throttles. New sessions are limited by a token bucket, requests by their count and waiting time, and
 * large requests by their total size.
 */

import { describe, expect, test } from 'vitest';
import { createSeededRandom } from '#core/base/random.ts';
import { OpCode } from '#core/wire/op-code.ts';
import { readThrottleSettings } from '#server/config/throttle-settings.ts';
import type { ServerRequest } from '#server/processors/server-request.ts';
import { ServerStats } from '#server/processors/server-stats.ts';
import { ConnectionThrottle } from '#server/processors/throttle/connection-throttle.ts';
import { LargeRequestLimiter } from '#server/processors/throttle/large-request-limiter.ts';
import { getPerServerOutstandingLimit } from '#server/processors/throttle/outstanding-limit.ts';
import { RequestThrottler, type ThrottledConnection } from '#server/processors/throttle/request-throttler.ts';
import { TestClock } from '../server/harness.ts';

const settings = (keys: Record<string, string>) =>
  readThrottleSettings(new Map(Object.entries(keys).map(([key, value]) => [`zookeeper.${key}`, value])));

describe('ConnectionThrottle', () => {
  const throttle = (keys: Record<string, string>) =>
    new ConnectionThrottle(settings(keys).connections, createSeededRandom(7), 0);

  test('admits every connection when no token limit is set', () => {
    const unlimited = throttle({});
    for (let i = 0; i < 1000; i++) expect(unlimited.tryAcquire(1, 0)).toBe(true);
  });

  test('refills tokens over time, up to the maximum', () => {
    const limited = throttle({
      connection_throttle_tokens: '3',
      connection_throttle_fill_time: '10',
      connection_throttle_fill_count: '2',
    });
    const taken = (nowMs: number): number =>
      Array.from({ length: 9 }, () => limited.tryAcquire(1, nowMs)).filter(Boolean).length;
    expect(taken(0)).toBe(3);
    expect(taken(10)).toBe(0);
    expect(taken(11)).toBe(2);
    expect(taken(1000)).toBe(3);
  });

  test('raises the drop probability while no tokens are left, and lowers it later', () => {
    const adaptive = throttle({
      connection_throttle_tokens: '2',
      connection_throttle_fill_time: '1000',
      connection_throttle_freeze_time: '10',
      connection_throttle_drop_increase: '0.5',
      connection_throttle_drop_decrease: '.25',
      connection_throttle_decrease_ratio: '0.5',
    });
    for (let i = 0; i < 2; i++) adaptive.tryAcquire(1, 0);
    for (const nowMs of [11, 22]) adaptive.tryAcquire(1, nowMs);
    expect(adaptive.dropChance).toBe(1);
    expect(adaptive.tryAcquire(1, 2500)).toBe(false);
    expect(adaptive.dropChance).toBe(0.75);
    adaptive.tryAcquire(0, 9000);
    expect(adaptive.dropChance).toBe(0.5);
  });

  test('scales the tokens by the global session weight, and replaces invalid weights', () => {
    expect(
      settings({ connection_throttle_tokens: '5', connection_throttle_weight_enabled: 'true' }).connections,
    ).toMatchObject({
      tokens: 15,
      fillCount: 3,
      weights: { global: 3, local: 1, renew: 2 },
    });
    expect(
      settings({
        connection_throttle_weight_enabled: 'true',
        connection_throttle_global_session_weight: '2',
        connection_throttle_local_session_weight: '4',
        connection_throttle_renew_session_weight: '-1',
      }).connections.weights,
    ).toEqual({ global: 4, local: 4, renew: 2 });
  });

  test('names the key of an invalid setting', () => {
    expect(() => settings({ connection_throttle_tokens: '-1' })).toThrow('zookeeper.connection_throttle_tokens=-1');
    expect(() => settings({ connection_throttle_drop_increase: 'much' })).toThrow(
      'zookeeper.connection_throttle_drop_increase=much: must be a number',
    );
  });
});

test('LargeRequestLimiter limits the total bytes of large requests, unless it is disabled', () => {
  const large = new LargeRequestLimiter(100, 1000);
  expect(large.tryAcquire(900)).toBe(true);
  expect(large.tryAcquire(100)).toBe(true);
  expect(large.hasRoomFor(101)).toBe(false);
  expect(large.tryAcquire(101)).toBe(false);
  large.release(900);
  large.release(100);
  expect(large.tryAcquire(1000)).toBe(true);
  expect(new LargeRequestLimiter(-1, 1).tryAcquire(1_000_000)).toBe(true);
});

describe('RequestThrottler', () => {
  function createThrottler(keys: Record<string, string>) {
    const clock = new TestClock();
    const stats = new ServerStats();
    const waiters = new Map<number, ThrottledConnection & { ended: boolean }>();
    const state = { inProcess: 0, submitted: [] as ServerRequest[], dropped: [] as number[] };
    const getConnection = (key: number): ThrottledConnection & { ended: boolean } => {
      const known = waiters.get(key) ?? {
        ended: false,
        timeoutMs: 1000,
        destroy() {
          this.ended = true;
        },
      };
      waiters.set(key, known);
      return known;
    };
    const throttle = new RequestThrottler(settings(keys).requests, {
      clock,
      stats,
      inProcess: () => state.inProcess,
      submit: (request) => {
        state.inProcess++;
        state.submitted.push(request);
      },
      getConnection: (key) => waiters.get(key),
      onDropped: (request) => state.dropped.push(request.cxid),
    });
    const submitRequest = (connection: number | null, cxid: number, type: number = OpCode.setData): void => {
      if (connection !== null) getConnection(connection);
      throttle.submit({
        connection,
        sessionId: 1n,
        cxid,
        type,
        body: new Uint8Array(0),
        identities: [],
        receivedMs: clock.monotonicMs(),
      });
    };
    const count = (name: string): number | undefined => new Map<string, number>(stats.counters()).get(name);
    const finish = (): void => {
      state.inProcess--;
      throttle.drain();
    };
    return {
      clock,
      throttle,
      ask: submitRequest,
      count,
      finish,
      waiterOf: getConnection,
      world: state,
      done: () => state.submitted.map(({ cxid }) => cxid),
    };
  }

  test('passes every request through when it is disabled', () => {
    const { ask: submitRequest, done } = createThrottler({});
    for (let i = 0; i < 5; i++) submitRequest(1, i);
    expect(done()).toEqual([0, 1, 2, 3, 4]);
  });

  test('admits requests in order, up to the limit', () => {
    const {
      ask: submitRequest,
      done,
      finish,
      throttle,
      count,
    } = createThrottler({ request_throttle_max_requests: '2' });
    for (let i = 0; i < 5; i++) submitRequest(i, i);
    expect(done()).toEqual([0, 1]);
    expect(throttle.size).toBe(3);
    for (let i = 0; i < 3; i++) finish();
    expect(done()).toEqual([0, 1, 2, 3, 4]);
    expect(throttle.size).toBe(0);
    expect(count('request_throttle_wait_count')).toBeGreaterThan(0);
  });

  test('drops all requests of a closed connection, but not a closeSession from the server', async () => {
    const {
      ask: submitRequest,
      done,
      world: state,
      clock,
      waiterOf: getConnection,
      count,
    } = createThrottler({ request_throttle_max_requests: '1' });
    submitRequest(9, 0);
    submitRequest(1, 1);
    submitRequest(2, 2);
    submitRequest(1, 3);
    submitRequest(1, 4, OpCode.closeSession);
    submitRequest(null, 5, OpCode.closeSession);
    getConnection(1).ended = true;
    await clock.advance(100);
    expect(state.dropped).toEqual([1, 3, 4]);
    expect(count('stale_requests_dropped')).toBe(1);
    state.inProcess = 0;
    await clock.advance(100);
    state.inProcess = 0;
    await clock.advance(100);
    expect(done()).toEqual([0, 2, 5]);
  });

  test('drops a request that waited longer than the session timeout, and closes its connection', async () => {
    const {
      ask: submitRequest,
      world: state,
      clock,
      waiterOf: getConnection,
    } = createThrottler({
      request_throttle_max_requests: '1',
      request_stale_latency_check: 'true',
    });
    submitRequest(9, 0);
    submitRequest(1, 1);
    await clock.advance(900);
    expect(state.dropped).toEqual([]);
    await clock.advance(300);
    expect(state.dropped).toEqual([1]);
    expect(getConnection(1).ended).toBe(true);
  });

  test('rejects requests in order after throttled_op_wait_time, except pings and session operations', async () => {
    const {
      ask: submitRequest,
      world: state,
      clock,
      finish,
      count,
    } = createThrottler({
      request_throttle_max_requests: '1',
      throttled_op_wait_time: '50',
    });
    submitRequest(9, 0);
    for (const [cxid, type] of [
      [1, OpCode.setData],
      [2, OpCode.ping],
      [3, OpCode.closeSession],
      [4, OpCode.getData],
    ] as const)
      submitRequest(1, cxid, type);
    await clock.advance(60);
    for (let i = 0; i < 4; i++) finish();
    expect(state.submitted.map(({ cxid, type, refusal }) => [cxid, type, refusal])).toEqual([
      [0, OpCode.setData, undefined],
      [1, OpCode.notification, -127],
      [2, OpCode.ping, undefined],
      [3, OpCode.closeSession, undefined],
      [4, OpCode.notification, -127],
    ]);
    expect(count('throttled_ops')).toBe(2);
  });
});

test('the outstanding limit is divided among the followers, except standalone, with two voters or on an observer', () => {
  const shares = [1, 2, 3, 4, 5, 7].map((voters) => getPerServerOutstandingLimit(1000, voters));
  expect(shares).toEqual([1000, 1000, 500, 333, 250, 166]);
  expect(getPerServerOutstandingLimit(1000, null)).toBe(1000);
  expect(getPerServerOutstandingLimit(1, 3)).toBe(0);
});
