/** Runs the same tests on every transport between the renderer and the host. */
// @module-tag slow

import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import type { LogLevel } from '../../src/core/base/logger.ts';
import { ApiError, createBackendApiClient, type BackendApiClient } from '../../src/app/shared/view/api/api-client.ts';
import { TEST_TRANSPORTS, type TestTransport, type TestRendererConnection } from './transport-fixtures.ts';
import { SAMPLE_BAD_VERSION_FAILURE, createFakeDispatchers, type FakeDispatchers } from './fake-dispatcher.ts';

/** The fake dispatcher's commands are not in the contract, so the calls are untyped. */
type AnyCall = (name: string, params: unknown, options?: { signal?: AbortSignal }) => Promise<unknown>;
type AnyOn = (name: string, listener: (payload: unknown) => void) => () => void;

const BIG_BYTES = 20 * 1024 * 1024;

const VALUES: Readonly<Record<string, unknown>> = {
  ids: {
    sessionId: 0x1000_0000_0000_0001n,
    negative: -1n,
    zero: 0n,
    highest: 0x7fff_ffff_ffff_ffffn,
    count: 4_294_967_296,
  },
  bytes: { empty: new Uint8Array(0), some: Uint8Array.of(0, 1, 254, 255), none: null },
  optional: { absent: undefined, nothing: null, given: 'x' },
  nothing: undefined,
  null: null,
  text: '节点 \u{1f98a} \0 end',
  numbers: [0, -1, 1.5, -2_147_483_649, Number.MAX_SAFE_INTEGER],
  big: createPatternBytes(BIG_BYTES),
  // The value `slice` is a view into the middle of a larger buffer, like the data of a ZooKeeper reply.
  slice: new Uint8Array(new ArrayBuffer(1_000), 400, 3),
  buffer: Buffer.from('bytes of a socket'),
};

function createPatternBytes(length: number): Uint8Array {
  const bytes = new Uint8Array(length);
  for (let i = 0; i < length; i++) bytes[i] = (i * 31) & 0xff;
  return bytes;
}

describe.each(TEST_TRANSPORTS)('$name', (kind) => {
  let dispatchers: FakeDispatchers;
  let transport: TestTransport;
  let logged: [LogLevel, string][];

  const openApi = async (): Promise<{
    api: BackendApiClient;
    call: AnyCall;
    on: AnyOn;
    view: TestRendererConnection;
  }> => {
    const view = await transport.openView();
    const api = createBackendApiClient(view.link);
    return { api, call: api.call as unknown as AnyCall, on: api.on as unknown as AnyOn, view };
  };
  const expectApiError = async (promise: Promise<unknown>): Promise<ApiError> => {
    const error: unknown = await promise.then(
      (value) => expect.fail(`resolved with ${String(value)}`),
      (reason: unknown) => reason,
    );
    expect(error).toBeInstanceOf(ApiError);
    return error as ApiError;
  };

  beforeEach(async () => {
    dispatchers = createFakeDispatchers(VALUES);
    logged = [];
    transport = await kind.start(dispatchers.open, { log: (level, message) => logged.push([level, message]) });
  });
  afterEach(() => transport.close());

  test.each(['ids', 'bytes', 'text', 'numbers', 'null', 'nothing'])('returns %s unchanged', async (key) => {
    const { call } = await openApi();
    expect(await call('value', { key })).toStrictEqual(VALUES[key]);
  });

  test('round-trips ids, bytes, null and text', async () => {
    const { call } = await openApi();
    const params = { id: -1n, data: Uint8Array.of(1, 2), none: null, text: 'ä', list: [{ zxid: 0x3_0000_0001n }] };
    expect(await call('echo', params)).toStrictEqual(params);
  });

  test('distinguishes an undefined property from a null one', async () => {
    const { call } = await openApi();
    const received = (await call('value', { key: 'optional' })) as Record<string, unknown>;
    expect(received['absent']).toBeUndefined();
    expect(received['nothing']).toBeNull();
    const echoed = (await call('echo', { secret: undefined, other: null })) as Record<string, unknown>;
    expect(echoed['secret']).toBeUndefined();
    expect(echoed['other']).toBeNull();
  });

  test.each(['slice', 'buffer'])('copies a %s into a plain Uint8Array with its own buffer', async (key) => {
    const { call } = await openApi();
    const value = (await call('value', { key })) as Uint8Array;
    expect(Object.getPrototypeOf(value)).toBe(Uint8Array.prototype);
    expect(value.buffer.byteLength).toBe(value.byteLength);
    expect([...value]).toStrictEqual([...(VALUES[key] as Uint8Array)]);
  });

  test('does not share memory between returned values', async () => {
    const { call } = await openApi();
    const first = (await call('value', { key: 'bytes' })) as { some: Uint8Array };
    first.some[0] = 99;
    const second = (await call('value', { key: 'bytes' })) as { some: Uint8Array };
    expect([...second.some]).toStrictEqual([0, 1, 254, 255]);
  });

  test('returns 20 MB of bytes intact', async () => {
    const { call } = await openApi();
    const value = (await call('value', { key: 'big' })) as Uint8Array;
    expect(value.length).toBe(BIG_BYTES);
    expect(Buffer.compare(value, VALUES['big'] as Uint8Array)).toBe(0);
  });

  test('returns a failure with all its fields', async () => {
    const { call } = await openApi();
    const error = await expectApiError(call('fail', {}));
    expect(error.failure).toStrictEqual(SAMPLE_BAD_VERSION_FAILURE);
    expect(error.message).toBe(SAMPLE_BAD_VERSION_FAILURE.message);
  });

  test('reports an exception in the dispatcher as a bug with its message', async () => {
    const { call } = await openApi();
    const { failure } = await expectApiError(call('throw', {}));
    expect(failure).toMatchObject({
      kind: 'bug',
      code: 'Bug',
      message: 'a bug of the dispatcher',
      hint: 'hint.report',
    });
    expect(await call('echo', 1)).toBe(1);
  });

  test('refuses to send a value that cannot be serialized', async () => {
    const { call } = await openApi();
    const { failure } = await expectApiError(call('echo', { fn: () => 1 }));
    expect(failure.kind).toBe('bug');
    expect(dispatchers.commands).toStrictEqual([]);
  });

  test('sends the data behind a reactive proxy', async () => {
    const { call } = await openApi();
    const proxy = new Proxy({ path: '/a', list: new Proxy([1, 2], {}) }, {});
    expect(await call('echo', proxy)).toStrictEqual({ path: '/a', list: [1, 2] });
  });

  test('cancels a running call', async () => {
    const { call } = await openApi();
    const abort = new AbortController();
    const waiting = expectApiError(call('wait', {}, { signal: abort.signal }));
    await vi.waitFor(() => expect(dispatchers.running.size).toBe(1));
    abort.abort();
    expect((await waiting).failure.kind).toBe('cancelled');
    expect(dispatchers.running.size).toBe(0);
  });

  test('does not send a call whose signal is already aborted', async () => {
    const { call } = await openApi();
    const { failure } = await expectApiError(call('wait', {}, { signal: AbortSignal.abort() }));
    expect(failure).toMatchObject({ kind: 'cancelled', retrySafe: true });
    await call('echo', 1);
    expect(dispatchers.commands).toStrictEqual(['echo']);
  });

  test('matches each of many concurrent calls with its own reply', async () => {
    const { call } = await openApi();
    const numbers = Array.from({ length: 200 }, (_, i) => i);
    expect(await Promise.all(numbers.map((n) => call('echo', { n })))).toStrictEqual(numbers.map((n) => ({ n })));
  });

  test('delivers events in order, and before a reply that was sent after them', async () => {
    const { call, on } = await openApi();
    const seen: unknown[] = [];
    on('tick', (payload) => seen.push(payload));
    const after = call('after', {}).then(() => [...seen]);
    await vi.waitFor(() => expect(dispatchers.running.size).toBe(1));
    for (let n = 1n; n <= 100n; n++) dispatchers.emit('tick', n);
    const seenBefore = await after;
    // The reply was sent after the first `tick` event, so that event must arrive before the reply. Later events may
    // arrive after the reply.
    expect(seenBefore[0]).toBe(1n);
    await vi.waitFor(() => expect(seen).toHaveLength(100));
    expect(seen).toStrictEqual(Array.from({ length: 100 }, (_, i) => BigInt(i + 1)));
  });

  test('delivers an event to every renderer until it unsubscribes', async () => {
    const one = await openApi();
    const other = await openApi();
    const seen: string[] = [];
    const unsubscribe = one.on('tick', () => seen.push('one'));
    other.on('tick', () => seen.push('other'));
    await Promise.all([one.call('echo', 1), other.call('echo', 1)]);
    dispatchers.emit('tick', null);
    await vi.waitFor(() => expect(seen.toSorted()).toStrictEqual(['one', 'other']));
    unsubscribe();
    dispatchers.emit('tick', null);
    await vi.waitFor(() => expect(seen).toHaveLength(3));
    await one.call('echo', 1);
    expect(seen.filter((name) => name === 'one')).toHaveLength(1);
  });

  test('cancels the running calls of a renderer that disconnects', async () => {
    const { call, view } = await openApi();
    void call('wait', {}).catch(() => undefined);
    void call('wait', {}).catch(() => undefined);
    await vi.waitFor(() => expect(dispatchers.running.size).toBe(2));
    view.cut();
    await vi.waitFor(() => expect(dispatchers.running.size).toBe(0));
    expect(dispatchers.cancelled).toHaveLength(2);
  });

  test("does not let a renderer cancel another renderer's call with the same id", async () => {
    const one = await openApi();
    const other = await openApi();
    const abort = new AbortController();
    void one.call('wait', {}).catch(() => undefined);
    await vi.waitFor(() => expect(dispatchers.running.size).toBe(1));
    const [firstCallId] = dispatchers.running;
    const waiting = expectApiError(other.call('wait', {}, { signal: abort.signal }));
    await vi.waitFor(() => expect(dispatchers.running.size).toBe(2));
    abort.abort();
    await waiting;
    expect(dispatchers.cancelled).not.toContain(firstCallId);
    expect([...dispatchers.running]).toStrictEqual([firstCallId]);
  });

  test.each([
    ['nothing', null],
    ['text', 'hello'],
    ['another function', { t: 'q', m: 'toString', a: [], i: '1' }],
    ['a function of the constructor', { t: 'q', m: 'constructor', a: ['x'], i: '1' }],
    ['an unsolicited response', { t: 's', i: '1', r: 1 }],
    ['too few arguments', { t: 'q', m: 'call', a: ['c1'], i: '1' }],
    ['a call ID that is not a string', { t: 'q', m: 'call', a: [7, 'echo', {}], i: '1' }],
    ['a call ID that is too long', { t: 'q', m: 'call', a: ['x'.repeat(1_000), 'echo', {}], i: '1' }],
    ['a call with an unexpected field', { t: 'q', m: 'call', a: ['c1', 'echo', {}], i: '1', o: true }],
  ])('disconnects only the renderer that sends %s', async (_what, frame) => {
    const bad = await openApi();
    const good = await openApi();
    await Promise.all([bad.call('echo', 1), good.call('echo', 1)]);
    const waiting = expectApiError(bad.call('wait', {}));
    await vi.waitFor(() => expect(dispatchers.running.size).toBe(1));
    bad.view.sendRaw(frame);
    expect((await waiting).failure).toMatchObject({ kind: 'transient', code: 'ConnectionLost' });
    await vi.waitFor(() => expect(dispatchers.running.size).toBe(0));
    expect(await good.call('echo', 2)).toBe(2);
    expect(logged.filter(([level]) => level === 'warn')).toHaveLength(1);
    expect(dispatchers.commands.filter((command) => command === 'wait')).toHaveLength(1);
  });

  test('rejects pending and later calls after the API is closed', async () => {
    const { api, call } = await openApi();
    await call('echo', 1);
    const waiting = expectApiError(call('wait', {}));
    await vi.waitFor(() => expect(dispatchers.running.size).toBe(1));
    api.close();
    expect((await waiting).failure).toMatchObject({ kind: 'transient', code: 'ConnectionLost', retrySafe: false });
    const { failure } = await expectApiError(call('echo', 1));
    expect(failure).toMatchObject({ kind: 'transient', code: 'ConnectionLost', retrySafe: true, hint: 'hint.appLost' });
    expect(api.linkState.kind).toBe('closed');
  });
});
