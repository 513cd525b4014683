/** Tests how a job's connection identifies its server if the connection is lost meanwhile. */

import { expect, test, vi } from 'vitest';
import { deriveCapabilities } from '#core/model/capabilities.ts';
import { TransferEnsembleConnection } from '#core/transfer/endpoint.ts';
import { nodeJsClock } from '#platform/runtime/node-clock.ts';
import { createSeededRandom, FakeTransferEnsemble } from './engine-helpers.ts';
import type { FakeZooKeeperClientForTransfers } from './fake-transfer-ensemble.ts';

const UNKNOWN_SERVER = deriveCapabilities({ product: 'zookeeper' });

async function setUp() {
  const ensemble = new FakeTransferEnsemble(createSeededRandom(1));
  const source = ensemble.source();
  const open = vi.spyOn(source, 'open');
  const endpoint = new TransferEnsembleConnection(source, nodeJsClock, new AbortController().signal);
  const client = await endpoint.client();
  /** The session is connected again before the interrupted probe ends. */
  const loseProbe = () => {
    const change = { state: 'connected', previous: 'connecting', server: null, reason: null, atMs: 0 } as const;
    (client as FakeZooKeeperClientForTransfers).stateChanges.emit(change);
    return Promise.resolve(UNKNOWN_SERVER);
  };
  return { ensemble, endpoint, open, loseProbe, identify: vi.spyOn(client, 'identifyServer') };
}

test('a server is identified again if the session has reconnected during the probe', async () => {
  const { endpoint, identify, loseProbe } = await setUp();
  identify.mockImplementationOnce(loseProbe);
  await endpoint.prepare();
  expect(endpoint.multiRead).toBe(true);
});

test('a server that does not report its version is probed once', async () => {
  const { endpoint, identify } = await setUp();
  identify.mockResolvedValue(UNKNOWN_SERVER);
  await endpoint.prepare();
  expect(identify).toHaveBeenCalledOnce();
});

test('a job that needs recursive watches probes an unknown server a second time, after a sync', async () => {
  const { ensemble, endpoint, identify } = await setUp();
  identify.mockResolvedValueOnce(UNKNOWN_SERVER);
  await endpoint.prepare('persistentWatches');
  expect(endpoint.capabilities.features.persistentWatches).toBe('yes');
  expect(identify).toHaveBeenLastCalledWith('persistentWatches');
  await endpoint.prepare('persistentWatches');
  expect(ensemble.requests.get('sync')).toBe(1);
});

test('a server stays unknown if the connection is lost in eight probes', async () => {
  const { endpoint, identify, loseProbe } = await setUp();
  for (let probe = 0; probe < 8; probe++) identify.mockImplementationOnce(loseProbe);
  await endpoint.prepare();
  expect(identify).toHaveBeenCalledTimes(8);
  expect(endpoint.multiRead).toBe(false);
});

test('closing the connection during a probe opens no further session', async () => {
  const { endpoint, identify, open } = await setUp();
  identify.mockImplementationOnce(() => endpoint.close().then(() => UNKNOWN_SERVER));
  await endpoint.prepare();
  expect(open).toHaveBeenCalledOnce();
});

test('a session that expires during the probe is replaced, and the new one is probed and returned', async () => {
  const { endpoint, identify } = await setUp();
  const first = (await endpoint.client()) as FakeZooKeeperClientForTransfers;
  identify.mockImplementationOnce(() => {
    first.expire();
    return Promise.resolve(UNKNOWN_SERVER);
  });
  expect((await endpoint.prepare()).state).toBe('connected');
  expect(endpoint.multiRead).toBe(true);
});

test('a source with single reads sends no sync to identify its server', async () => {
  const ensemble = new FakeTransferEnsemble(createSeededRandom(1));
  const source = ensemble.source({ singleReads: true, server: { product: 'zookeeper' } });
  await new TransferEnsembleConnection(source, nodeJsClock, new AbortController().signal).prepare('persistentWatches');
  expect(ensemble.requests.has('sync')).toBe(false);
});
