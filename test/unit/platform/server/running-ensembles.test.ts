import { mkdirSync, readdirSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { acquireInstanceLock } from '#platform/files/instance-lock.ts';
import { createSessionSockets, publishRunningEnsemble } from '#platform/server/running-ensembles.ts';
import { createTemporaryDirectory } from '#test/support/process-guard.ts';

function createEnsemble() {
  const directory = realpathSync(createTemporaryDirectory());
  const server = { id: 1, clientPort: 2181, dataDir: directory };
  return { server, ensemble: { directory, servers: [server] } };
}

beforeEach(() => {
  const temporary = createTemporaryDirectory();
  for (const name of ['TMPDIR', 'TEMP']) vi.stubEnv(name, temporary);
});
afterEach(() => void vi.unstubAllEnvs());

test('a record is listed until it is withdrawn, and the next ensemble removes one whose directory is gone', async () => {
  const home = createTemporaryDirectory();
  const gone = createEnsemble().ensemble;
  const { ensemble } = createEnsemble();
  await publishRunningEnsemble(home, gone);
  rmSync(gone.directory, { recursive: true });
  const [withdraw] = await Promise.all([
    publishRunningEnsemble(home, ensemble),
    publishRunningEnsemble(home, ensemble),
  ]);

  expect(await createSessionSockets(home).listEnsembles()).toEqual([ensemble]);
  await withdraw();
  expect(readdirSync(join(home, 'running-ensembles'))).toEqual([]);
});

test('an ensemble is found although the data folder cannot be written', async () => {
  const home = join(createTemporaryDirectory(), 'file');
  writeFileSync(home, '');
  const { ensemble } = createEnsemble();
  await publishRunningEnsemble(home, ensemble);
  expect(await createSessionSockets(home).listEnsembles()).toEqual([ensemble]);
});

test('damaged and newer records are skipped', async () => {
  const home = createTemporaryDirectory();
  mkdirSync(join(home, 'running-ensembles'));
  const texts = ['{', '{"version":1,"directory":"/a","servers":[null]}', '{"version":2,"directory":"/a","servers":[]}'];
  texts.forEach((text, at) => writeFileSync(join(home, 'running-ensembles', `${at}.json`), text));
  expect(await createSessionSockets(home).listEnsembles()).toEqual([]);
});

test('a request reaches the holder of the data directory, and gets null without one', async () => {
  const { server } = createEnsemble();
  const sockets = createSessionSockets(createTemporaryDirectory());
  expect(await sockets.send(server, 'hello')).toBeNull();

  const lock = await acquireInstanceLock(server.dataDir, undefined, (line) => Promise.resolve(`${line} back`));
  onTestFinished(() => lock?.release());
  expect(await sockets.send(server, 'hello')).toBe('hello back');
});

test('reads a record of version 1', async () => {
  const home = fileURLToPath(new URL('../../../vectors/stored/7debe265', import.meta.url));
  expect(await createSessionSockets(home).listEnsembles()).toEqual([
    { directory: '/data/ensemble', servers: [{ id: 1, clientPort: 2181, dataDir: '/data/ensemble/server-1/data' }] },
  ]);
});
