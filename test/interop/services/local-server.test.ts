/**
 * Tests the standalone local servers that the app starts. Each one is a process that runs the production build of the
 * embedded server. The tests cover the sample tree and recovery after a kill.
 */

import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { createLocalServerManagerFromBuild, createLocalEnsembleOptions } from '../../support/local-ensemble-options.ts';
import { pickFreePort } from '../../support/ports.ts';
import { removeTemporaryDirectory, createTemporaryDirectory } from '../../support/process-guard.ts';
import { createMemoryDocumentStore, toUtf8Bytes } from '../../unit/app/shared/service/service-harness.ts';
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

const isAlive = (pid: number): boolean => {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
};

test('a killed server with the sample tree is reported as failed, and restarts with its data', async () => {
  const { profileId } = await app.call('localEnsemble.create', createLocalEnsembleOptions({ sampleTree: true }));
  const [server] = await app.call('localEnsemble.list', {});
  const { ensembleId } = server!;
  const { pid } = server!.servers[0]!;
  expect(server).toMatchObject({ state: 'running', profileId });
  expect(isAlive(pid!)).toBe(true);

  const { connectionId } = await app.call('connections.open', { profileId });
  const wide = await app.call('tree.children', { connectionId, path: '/samples/wide', wideAbove: 20_000 });
  expect(wide).toMatchObject({ kind: 'listed', count: 200 });
  const rows = await app.call('tree.stats', {
    connectionId,
    paths: ['/samples/shared', '/samples/null'],
  });
  expect(rows.map(({ locked }) => locked)).toEqual([false, false]);
  const shared = await app.call('acl.read', { connectionId, path: '/samples/shared' });
  expect(shared).toMatchObject({ masked: true, rights: { read: true, write: false } });
  const readme = await app.call('node.read', { connectionId, path: '/readme' });
  const written = await app.call('node.write', {
    connectionId,
    path: '/readme',
    data: toUtf8Bytes('mine'),
    version: readme.stat.version,
  });
  expect(written.kind).toBe('written');
  const status = await app.call('cluster.status', { connectionId });
  expect(status.servers).toMatchObject([{ reach: 'up', role: 'standalone', lag: 0, current: true, refused: [] }]);

  process.kill(pid!, 'SIGKILL');
  const failed = await pollUntilValueAvailable('failed', async () =>
    (await app.call('localEnsemble.list', {})).find(({ state }) => state === 'failed'),
  );
  expect(failed).toMatchObject({
    servers: [{ state: 'failed', pid: null }],
    failure: { code: 'LocalServerFailed', hint: 'hint.localServer' },
  });
  await pollUntilValueAvailable(
    'connecting',
    async () => (await app.call('connections.list', {}))[0]?.state === 'connecting',
  );

  const restarted = await app.call('localEnsemble.start', { ensembleId });
  expect(restarted).toMatchObject({ state: 'running', connectString: server!.connectString });
  expect(restarted.servers[0]!.pid).not.toBe(pid);
  expect((await app.call('node.read', { connectionId, path: '/readme' })).data).toEqual(toUtf8Bytes('mine'));
  expect((await app.call('connections.list', {}))[0]?.state).toBe('connected');

  const stopped = await app.call('localEnsemble.stop', { ensembleId });
  expect(stopped).toMatchObject({ state: 'stopped', servers: [{ pid: null }], failure: null });
  expect(isAlive(restarted.servers[0]!.pid!)).toBe(false);
  await app.call('connections.close', { connectionId });
  // Opening a connection does not start a server that the user has stopped.
  const reopened = await app.call('connections.open', { profileId });
  expect(await app.call('localEnsemble.list', {})).toMatchObject([{ state: 'stopped' }]);
  await app.call('localEnsemble.start', { ensembleId });
  const running = await app.call('localEnsemble.list', {});
  expect(running[0]?.state).toBe('running');
  expect(
    (await app.call('node.stat', { connectionId: reopened.connectionId, path: '/samples/wide' }))?.stat.numChildren,
  ).toBe(200);
  await app.services.close();
  expect(isAlive(running[0]!.servers[0]!.pid!)).toBe(false);
}, 60_000);

test('a server that an earlier release created without a server-1 subdirectory still opens', async () => {
  const dir = join(directory, 'servers', 'old');
  mkdirSync(join(dir, 'data'), { recursive: true });
  const port = await pickFreePort();
  writeFileSync(
    join(dir, 'zoo.cfg'),
    `tickTime=2000\ndataDir=${join(dir, 'data')}\nclientPort=${port}\nclientPortAddress=127.0.0.1\n4lw.commands.whitelist=*\nadmin.enableServer=false\n`,
  );
  const oldEnsembles = createMemoryDocumentStore({
    kind: 'document',
    value: { schema: 1, servers: [{ labId: 'old', name: 'of old', dir, profileId: '' }] },
  });
  await using laterApp = startInteropApp(createLocalServerManagerFromBuild(directory), undefined, (name) =>
    name === 'lab' ? oldEnsembles : createMemoryDocumentStore(),
  );
  expect(await laterApp.call('localEnsemble.list', {})).toMatchObject([
    { name: 'of old', state: 'stopped', connectString: `127.0.0.1:${port}` },
  ]);
  const { profileId } = await laterApp.call('localEnsemble.start', { ensembleId: 'old' });
  const { connectionId } = await laterApp.call('connections.open', { profileId });
  await laterApp.call('node.create', {
    connectionId,
    path: '/a',
    kind: 'persistent',
    data: null,
    acl: null,
    ttlMs: null,
    parents: false,
  });
  expect((await laterApp.call('cluster.status', { connectionId })).servers).toMatchObject([
    { reach: 'up', role: 'standalone' },
  ]);
  await laterApp.call('localEnsemble.remove', { ensembleId: 'old', typedName: 'of old' });
  expect(existsSync(dir)).toBe(false);
}, 30_000);
