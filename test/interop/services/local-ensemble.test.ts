/**
 * Tests the local ensembles that the app creates as processes of the built embedded server: elections, kills, restarts
 * and deletion.
 */

import { existsSync } from 'node:fs';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { LocalEnsembleStatus, LocalServerStatus } from '#features/local-ensemble/contract.ts';
import { createLocalServerManagerFromBuild, createLocalEnsembleOptions } from '../../support/local-ensemble-options.ts';
import { removeTemporaryDirectory, createTemporaryDirectory } from '../../support/process-guard.ts';
import { toUtf8Bytes } from '../../unit/app/shared/service/service-harness.ts';
import { launchEnsemble } from '../local-ensemble/launcher-support.ts';
import { startInteropApp, pollUntilValueAvailable, type InteropTestApp } from './app.ts';

let directory: string;
let app: InteropTestApp;

beforeAll(() => {
  directory = createTemporaryDirectory();
  app = startInteropApp(createLocalServerManagerFromBuild(directory));
});
afterAll(async () => {
  await app?.close();
  removeTemporaryDirectory(directory);
});

const isAlive = (pid: number | null): boolean => {
  try {
    return pid !== null && process.kill(pid, 0);
  } catch {
    return false;
  }
};
const findEnsemble = async (ensembleId: string): Promise<LocalEnsembleStatus> =>
  (await app.call('localEnsemble.list', {})).find((ensemble) => ensemble.ensembleId === ensembleId)!;
const findLeader = async (ensembleId: string): Promise<LocalServerStatus | undefined> =>
  (await findEnsemble(ensembleId)).servers.find(({ role }) => role === 'leader');

test('a three-server ensemble keeps a session when its leader is killed, restarts with its data, and can be deleted', async () => {
  const created = await app.call(
    'localEnsemble.create',
    createLocalEnsembleOptions({ name: 'mine', servers: 3, sampleTree: true }),
  );
  const { ensembleId, profileId, dataDir } = created;
  expect(created).toMatchObject({ state: 'running', phase: null, failure: null });
  expect(created.servers.every(({ pid }) => isAlive(pid))).toBe(true);
  // `localEnsemble.create` returns as soon as a write succeeds, so the third server may still be catching up.
  await pollUntilValueAvailable('every role', async () =>
    (await findEnsemble(ensembleId)).servers.every(({ role }) => role === 'leader' || role === 'follower'),
  );

  const { connectionId } = await app.call('connections.open', { profileId });
  const readConnection = async () =>
    (await app.call('connections.list', {})).find((each) => each.connectionId === connectionId)!;
  const before = await pollUntilValueAvailable('connected', async () =>
    (await readConnection()).state === 'connected' ? readConnection() : null,
  );
  const listing = await app.call('tree.children', {
    connectionId,
    path: '/samples/wide',
    wideAbove: 20_000,
  });
  expect(listing).toMatchObject({ kind: 'listed', count: 200 });

  const leader = await findLeader(ensembleId);
  const killed = await app.call('localEnsemble.killServer', { ensembleId, serverId: leader!.id });
  expect(isAlive(leader!.pid)).toBe(false);
  expect(killed.servers[leader!.id - 1]).toMatchObject({ state: 'killed', pid: null, role: null, failure: null });
  // The app must poll the roles itself, even when no view is open.
  const next = await pollUntilValueAvailable('another leader', () => findLeader(ensembleId));
  expect(next.id).not.toBe(leader!.id);
  await pollUntilValueAvailable('connected again', async () => (await readConnection()).state === 'connected');
  const readme = await app.call('node.read', { connectionId, path: '/readme' });
  const written = await app.call('node.write', {
    connectionId,
    path: '/readme',
    data: toUtf8Bytes('after the election'),
    version: readme.stat.version,
  });
  expect(written.kind).toBe('written');
  expect((await readConnection()).sessionId).toBe(before.sessionId);
  const roles = (await app.call('cluster.status', { connectionId })).servers.map(({ role, reach }) => role ?? reach);
  expect(roles.toSorted()).toEqual(['down', 'follower', 'leader']);

  await app.call('localEnsemble.startServer', { ensembleId, serverId: leader!.id });
  const rejoined = await pollUntilValueAvailable('it follows', async () =>
    (await findEnsemble(ensembleId)).servers.find(({ id, role }) => id === leader!.id && role === 'follower'),
  );
  expect(rejoined.clientPort).toBe(leader!.clientPort);

  const stopped = await app.call('localEnsemble.stop', { ensembleId });
  expect(stopped).toMatchObject({ state: 'stopped', connectString: created.connectString });
  expect(rejoined.pid === null || isAlive(rejoined.pid)).toBe(false);
  const restarted = await app.call('localEnsemble.start', { ensembleId });
  expect(restarted.connectString).toBe(created.connectString);
  await pollUntilValueAvailable(
    'connected after the pause',
    async () => (await readConnection()).state === 'connected',
  );
  expect((await app.call('node.read', { connectionId, path: '/readme' })).data).toEqual(
    toUtf8Bytes('after the election'),
  );

  expect(await app.callExpectingFailure('localEnsemble.remove', { ensembleId, typedName: 'other' })).toMatchObject({
    code: 'NameMismatch',
  });
  expect(existsSync(dataDir)).toBe(true);
  await app.call('localEnsemble.remove', { ensembleId, typedName: 'mine' });
  expect(existsSync(dataDir)).toBe(false);
  expect(restarted.servers.some(({ pid }) => isAlive(pid))).toBe(false);
  expect([
    await app.call('localEnsemble.list', {}),
    await app.call('connections.list', {}),
    await app.call('profiles.list', {}),
  ]).toEqual([[], [], []]);
}, 90_000);

test('an ensemble without a majority reports noQuorum, and accepts writes after it is started again', async () => {
  const { ensembleId, profileId } = await app.call(
    'localEnsemble.create',
    createLocalEnsembleOptions({ name: null, servers: 3, sampleTree: false }),
  );
  const { connectionId } = await app.call('connections.open', { profileId });
  for (const serverId of [1, 2]) await app.call('localEnsemble.killServer', { ensembleId, serverId });
  expect((await findEnsemble(ensembleId)).state).toBe('noQuorum');
  expect((await app.call('localEnsemble.start', { ensembleId })).state).toBe('running');
  await pollUntilValueAvailable('connected', async () =>
    (await app.call('connections.list', {})).some(
      (each) => each.connectionId === connectionId && each.state === 'connected',
    ),
  );
  await app.call('node.create', {
    connectionId,
    path: '/late',
    kind: 'persistent',
    data: null,
    acl: null,
    ttlMs: null,
    parents: false,
  });
  await app.call('localEnsemble.remove', { ensembleId, typedName: 'Local ensemble' });
}, 60_000);

test('the CLI launcher can run the same directory, but not at the same time as the app', async () => {
  const { ensembleId, profileId, dataDir, connectString } = await app.call(
    'localEnsemble.create',
    createLocalEnsembleOptions({ name: 'shared', servers: 3, sampleTree: false }),
  );
  const { connectionId } = await app.call('connections.open', { profileId });
  await app.call('node.create', {
    connectionId,
    path: '/by-the-app',
    kind: 'persistent',
    data: toUtf8Bytes('kept'),
    acl: null,
    ttlMs: null,
    parents: false,
  });
  const tooSoon = await launchEnsemble(['--dir', dataDir, '--json']).ended;
  expect([tooSoon.code, tooSoon.out]).toEqual([2, expect.stringMatching(/^\{"error":.*\n$/)]);
  await app.call('connections.close', { connectionId });
  await app.call('localEnsemble.stop', { ensembleId });

  await using launcher = launchEnsemble(['--dir', dataDir, '--json']);
  expect((await launcher.ready()).connect).toBe(connectString);
  expect((await app.callExpectingFailure('localEnsemble.start', { ensembleId })).message).toContain('another process');
  const launcherConnectionId = await app.open(connectString!);
  expect((await app.call('node.read', { connectionId: launcherConnectionId, path: '/by-the-app' })).data).toEqual(
    toUtf8Bytes('kept'),
  );
  await app.call('connections.close', { connectionId: launcherConnectionId });
  expect((await launcher.stop()).code).toBe(0);

  expect((await app.call('localEnsemble.start', { ensembleId })).state).toBe('running');
  await app.call('localEnsemble.remove', { ensembleId, typedName: 'shared' });
}, 60_000);
