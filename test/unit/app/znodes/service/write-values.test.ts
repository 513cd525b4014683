/** Tests that a write of several values reports which of its transactions were applied, and why it has ended. */

import { expect, test } from 'vitest';
import { ErrorCode } from '#core/model/error-code.ts';
import { CancelledError, ConnectionLostError, KeeperError } from '#core/model/errors.ts';
import { createServiceHarness } from '../../shared/service/service-harness.ts';

const PATHS = ['/a', '/b'];
const NOT_SENT = new ConnectionLostError('not connected', false);
const NO_REPLY = new ConnectionLostError('the connection was lost', true);

/** The values are so large that each needs its own transaction. */
async function setUp() {
  const h = createServiceHarness();
  const connectionId = await h.open();
  const changes = PATHS.map((path) => {
    h.ensemble.put(path, 'old');
    const { czxid, ctime } = h.ensemble.node(path).stat;
    return { path, data: new Uint8Array(300_000), version: 0, shown: { czxid, ctime } };
  });
  /** Fails the write to `failingPath`, and every request after it. */
  const failFrom = (failingPath: string, error: Error): void => {
    let hasFailed = false;
    h.ensemble.before = (operation, path) => {
      hasFailed ||= operation === 'setData' && path === failingPath;
      if (hasFailed) throw error;
    };
  };
  return { h, params: { connectionId, changes }, failFrom };
}

test.each([
  ['NoAuth', '/a', new KeeperError(ErrorCode.NoAuth), { written: 0, refused: 'NoAuth' }],
  ['QuotaExceeded', '/b', new KeeperError(ErrorCode.QuotaExceeded), { written: 1, refused: 'QuotaExceeded' }],
  ['an unsent request', '/b', NOT_SENT, { written: 1, stopped: 'ConnectionLoss' }],
  ['a lost reply', '/a', NO_REPLY, { written: 0, stopped: 'ConnectionLoss', unconfirmed: ['/a'] }],
  ['a lost reply', '/b', NO_REPLY, { written: 1, stopped: 'ConnectionLoss', unconfirmed: ['/b'] }],
])('the outcome reports %s at %s', async (_, path, error, outcome) => {
  const { h, params, failFrom } = await setUp();
  failFrom(path, error);
  const { written, changed, refused, stopped, unconfirmed } = await h.call('node.writeValues', params);
  expect({ written, refused: refused?.code, stopped: stopped?.code, unconfirmed }).toEqual(outcome);
  expect(changed).toEqual([]);
});

test('the call fails and is safe to retry if its first request was not sent', async () => {
  const { h, params, failFrom } = await setUp();
  failFrom('/a', NOT_SENT);
  expect(await h.fail('node.writeValues', params)).toMatchObject({ code: 'ConnectionLoss', retrySafe: true });
});

test('nothing is written if a znode differs from the preview only in its ctime, as on a rebuilt ensemble', async () => {
  const { h, params } = await setUp();
  const node = h.ensemble.node('/b');
  node.stat = { ...node.stat, ctime: 1n };
  expect(await h.call('node.writeValues', params)).toMatchObject({ written: 0, changed: [{ path: '/b' }] });
  expect(h.client.count('setData')).toBe(0);
});

test('a znode that the call itself has written is not reported as changed', async () => {
  const { h, params } = await setUp();
  h.ensemble.before = (operation, path) => {
    if (operation === 'setData' && path === '/b') h.ensemble.set('/b', Uint8Array.of(1));
  };
  expect(await h.call('node.writeValues', params)).toMatchObject({ written: 1, changed: [{ path: '/b' }] });
});

test('a changed znode is not reported as deleted if reading it fails', async () => {
  const { h, params } = await setUp();
  h.ensemble.before = (operation) => {
    if (operation === 'setData') h.ensemble.put('/a', 'theirs');
    else if (h.client.count('setData') > 0) throw NOT_SENT;
  };
  expect(await h.fail('node.writeValues', params)).toMatchObject({ code: 'ConnectionLoss' });
});

test.each([NOT_SENT, NO_REPLY, new KeeperError(ErrorCode.NoAuth), new CancelledError()])(
  'a written transaction is reported if the read after a later conflict fails: $message',
  async (error) => {
    const { h, params } = await setUp();
    h.ensemble.before = (operation, path) => {
      if (operation === 'setData' && path === '/b') h.ensemble.put('/b', 'theirs');
      else if (operation === 'getData' && h.client.count('setData') > 1) throw error;
    };
    const outcome = await h.call('node.writeValues', params);
    expect(outcome).toMatchObject({ written: 1, stopped: { code: 'BadVersion', retrySafe: true } });
    expect([outcome.unconfirmed, h.ensemble.node('/a').stat.version]).toEqual([undefined, 1]);
  },
);

test('a cancellation that arrives with the last reply leaves the write complete', async () => {
  const { h, params } = await setUp();
  const { client } = h;
  const setData = client.setData.bind(client);
  client.setData = async (...args) => {
    const reply = await setData(...args);
    if (args[0] === '/b') h.dispatcher.cancel('save');
    return reply;
  };
  expect(await h.dispatcher.call('save', 'node.writeValues', params)).toEqual({
    ok: true,
    value: { written: 2, path: '/', changed: [] },
  });
});
