/** Tests the directories, ports and processes of local servers. A small script replaces the real server. */

import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { createOrphanedServerGuard } from '#features/local-ensemble/node/app-guard.ts';
import { createSessionSockets } from '#platform/server/running-ensembles.ts';
import { createLocalServerManager } from '#features/local-ensemble/node/local-servers.ts';
import { acquireInstanceLock } from '#platform/files/instance-lock.ts';
import type {
  LocalServerExit,
  LocalServerManager,
  LocalServerStartOptions,
} from '#features/local-ensemble/service/ports.ts';
import { pickFreePort } from '#test/support/ports.ts';
import { removeTemporaryDirectory, createTemporaryDirectory } from '#test/support/process-guard.ts';
import { linuxTest } from '#test/support/platform.ts';

let folder: string;
beforeEach(() => {
  folder = createTemporaryDirectory();
});
afterEach(() => removeTemporaryDirectory(folder));

/** A fake server that listens on the client port in its zoo.cfg. */
const FAKE_SERVER_SCRIPT = `
  const file = process.argv.at(-1);
  const port = Number(/clientPort=(\\d+)/.exec(require('node:fs').readFileSync(file, 'utf8'))[1]);
  require('node:net').createServer().listen(port, '127.0.0.1');
`;

/**
 * A stub for the guard process, which kills the servers if the app dies. The tests of the built program cover the real
 * guard.
 */
const FAKE_GUARD = { command: process.execPath, args: ['-e', 'console.log("ready"); process.stdin.resume()'] };
const START_OPTIONS: LocalServerStartOptions = { engine: 'embedded', zookeeper: null, stays: false, movesPort: true };
const ensembleOfSize = (servers: number) => ({ servers, observers: 0, clientPort: null });

test.skipIf(process.platform === 'win32')('the guard program starts only when servers are left to stop', async () => {
  const calls = join(folder, 'calls');
  const command = { command: '/bin/sh', args: ['-c', 'echo "$@" >> "$0"', calls] };
  const first = 99_999_991;
  const second = 999_999_912;
  for (const left of [[], [second]]) {
    const guard = createOrphanedServerGuard(command, 'a b', () => undefined);
    for (const pid of [first, ...left]) guard.add(pid, false);
    guard.remove(first);
    await guard.close();
  }
  expect(readFileSync(calls, 'utf8')).toBe(`a b ${second}\n`);
});

describe('local servers', () => {
  const managers: LocalServerManager[] = [];
  afterEach(async () => {
    await Promise.all(managers.splice(0).map((manager) => manager.close()));
  });
  const testServers = (script = FAKE_SERVER_SCRIPT): ReturnType<typeof createLocalServerManager> => {
    const entry = join(folder, 'server.cjs');
    writeFileSync(entry, script);
    const manager = createLocalServerManager({
      directory: join(folder, 'servers'),
      command: process.execPath,
      entry,
      guard: FAKE_GUARD,
      guardDirectory: folder,
      dataDirectory: folder,
    });
    managers.push(manager);
    return manager;
  };

  test('are created with their own zoo.cfg', async () => {
    const manager = testServers();
    const { dir } = await manager.create('abc', ensembleOfSize(1));
    expect(dir).toBe(join(folder, 'servers', 'abc'));
    expect(readdirSync(join(dir, 'server-1')).toSorted()).toStrictEqual(['data', 'zoo.cfg']);
    const config = readFileSync(join(dir, 'server-1', 'zoo.cfg'), 'utf8');
    expect(config).toContain(`dataDir=${join(dir, 'server-1', 'data').replaceAll('\\', '/')}\n`);
    expect(config).toContain('clientPortAddress=127.0.0.1\n');
    expect(config).not.toContain('server.1=');
    const [serverInfo] = await manager.read(dir);
    expect(config).toContain(`clientPort=${serverInfo?.clientPort}\n`);
  });

  linuxTest('leave no files behind when creating one of them fails', async () => {
    const file = join(folder, 'file');
    writeFileSync(file, '');
    const parts = { command: process.execPath, entry: file, guard: FAKE_GUARD, guardDirectory: folder };
    await expect(
      createLocalServerManager({ ...parts, directory: file }).create('abc', ensembleOfSize(3)),
    ).rejects.toMatchObject({
      code: 'FileFailed',
    });
    // Create a directory whose own path is just within the system's length limit. Any path inside it exceeds the limit.
    let deep = folder;
    while (deep.length < 4_080) deep = join(deep, 'd'.repeat(Math.max(1, Math.min(200, 4_079 - deep.length))));
    mkdirSync(deep, { recursive: true });
    await expect(
      createLocalServerManager({ ...parts, directory: deep }).create('abc', ensembleOfSize(3)),
    ).rejects.toMatchObject({
      code: 'FileFailed',
      message: expect.stringContaining('ENAMETOOLONG'),
    });
    expect(readdirSync(deep)).toStrictEqual([]);
  });

  test('in an ensemble share one member list on loopback, have their own myid, and allow all four-letter commands', async () => {
    const manager = testServers();
    const { dir } = await manager.create('abc', ensembleOfSize(3));
    const configs = [1, 2, 3].map((id) => readFileSync(join(dir, `server-${id}`, 'zoo.cfg'), 'utf8'));
    const members = configs.map((config) => config.match(/^server\.\d=.*$/gm));
    expect(members[0]).toHaveLength(3);
    expect(members[0]?.join()).toMatch(/^(,?server\.[123]=127\.0\.0\.1:\d+:\d+;127\.0\.0\.1:\d+){3}$/);
    expect(members).toStrictEqual([members[0], members[0], members[0]]);
    for (const config of configs)
      for (const line of ['initLimit=10', 'syncLimit=5', '4lw.commands.whitelist=*', 'clientPortAddress=127.0.0.1'])
        expect(config).toContain(`${line}\n`);
    expect([1, 2, 3].map((id) => readFileSync(join(dir, `server-${id}`, 'data', 'myid'), 'utf8'))).toStrictEqual([
      '1\n',
      '2\n',
      '3\n',
    ]);
    const ports = (await manager.read(dir)).map(({ clientPort }) => clientPort);
    expect(new Set([...ports, ...(members[0]?.join().match(/\d{5}/g) ?? [])].map(String)).size).toBe(9);
  });

  test.each(['', '..', 'a/b', 'a.b'])('are not created with the invalid id %j', async (ensembleId) => {
    await expect(testServers().create(ensembleId, ensembleOfSize(1))).rejects.toMatchObject({ code: 'BadEnsembleId' });
  });

  test('start on their configured port, and can be stopped or killed', async () => {
    const manager = testServers();
    const { dir } = await manager.create('abc', ensembleOfSize(3));
    const serverInfos = await manager.read(dir);
    const exits: LocalServerExit[] = [];
    const first = await manager.start(dir, 1, START_OPTIONS, (exit) => exits.push(exit));
    const second = await manager.start(dir, 2, START_OPTIONS, (exit) => exits.push(exit));
    expect([first.clientPort, second.clientPort]).toStrictEqual(
      serverInfos.slice(0, 2).map(({ clientPort }) => clientPort),
    );
    await first.stop();
    await second.kill();
    expect(exits.map(({ signal }) => signal)).toStrictEqual(['SIGTERM', 'SIGKILL']);
    await expect(manager.start(dir, 4, START_OPTIONS, () => undefined)).rejects.toMatchObject({
      code: 'LocalServerFailed',
      message: expect.stringContaining('does not contain server 4'),
    });
  });

  test('move to a free client port and save it, but fail if the election port is in use', async () => {
    const manager = testServers();
    const { dir } = await manager.create('abc', ensembleOfSize(3));
    const file = join(dir, 'server-2', 'zoo.cfg');
    const taken = (await manager.read(dir))[1]?.clientPort ?? 0;
    const electionPort = Number(/^server\.1=127\.0\.0\.1:\d+:(\d+);/m.exec(readFileSync(file, 'utf8'))?.[1]);
    const others = [taken, electionPort].map((port) => createServer().listen(port, '127.0.0.1'));
    try {
      const server = await manager.start(dir, 2, START_OPTIONS, () => undefined);
      expect(server.clientPort).not.toBe(taken);
      expect(readFileSync(file, 'utf8')).toContain(`clientPort=${server.clientPort}\n`);
      for (const id of [1, 2, 3])
        expect(readFileSync(join(dir, `server-${id}`, 'zoo.cfg'), 'utf8')).toContain(
          `;127.0.0.1:${server.clientPort}\n`,
        );
      expect((await manager.read(dir))[1]?.clientPort).toBe(server.clientPort);
      await server.stop();
      await expect(manager.start(dir, 1, START_OPTIONS, () => undefined)).rejects.toMatchObject({
        message: expect.stringContaining(`election port ${electionPort} of server 1 is in use`),
      });
    } finally {
      for (const other of others) other.close();
    }
  });

  test('start from the flat directory layout of an earlier release', async () => {
    const dir = join(folder, 'servers', 'old');
    mkdirSync(join(dir, 'data'), { recursive: true });
    const port = await pickFreePort();
    writeFileSync(join(dir, 'zoo.cfg'), `dataDir=${join(dir, 'data')}\nclientPort=${port}\n`);
    const manager = testServers();
    expect(await manager.read(dir)).toStrictEqual([{ id: 1, clientPort: port, observer: false }]);
    const server = await manager.start(dir, 1, START_OPTIONS, () => undefined);
    expect(server.clientPort).toBe(port);
    await server.stop();
    expect(readdirSync(dir)).toContain('server.log');
  });

  test('do not start while another program uses the same directory', async () => {
    const manager = testServers();
    const { dir } = await manager.create('abc', ensembleOfSize(3));
    const lock = await acquireInstanceLock(join(dir, '.guard'));
    await expect(manager.start(dir, 1, START_OPTIONS, () => undefined)).rejects.toMatchObject({
      message: expect.stringContaining('another process'),
    });
    await lock?.release();
    const server = await manager.start(dir, 1, START_OPTIONS, () => undefined);
    expect(await acquireInstanceLock(join(dir, '.guard'))).toBeNull();
    await server.stop();
    const free = await vi.waitUntil(() => acquireInstanceLock(join(dir, '.guard')));
    await free?.release();
  });

  test('get a record in the data folder, with the port on which they start', async () => {
    const manager = testServers();
    const { dir } = await manager.create('abc', ensembleOfSize(1));
    const server = await manager.start(dir, 1, START_OPTIONS, () => undefined);
    const ensembles = await createSessionSockets(folder).listEnsembles();
    await server.stop();
    expect(ensembles).toContainEqual({
      directory: dir,
      servers: [{ id: 1, clientPort: server.clientPort, dataDir: join(dir, 'server-1', 'data') }],
    });
  });

  test('are removed with all their files, and other directories are never removed', async () => {
    const manager = testServers();
    const { dir } = await manager.create('abc', ensembleOfSize(3));
    const server = await manager.start(dir, 1, START_OPTIONS, () => undefined);
    await server.stop();
    // A broken guard deletes these paths, so each must be inside the test's own folder.
    for (const other of [
      folder,
      join(folder, 'servers'),
      join(folder, 'servers', 'not-an-id'),
      join(dir, 'server-1'),
      join(folder, 'servers', '..', 'server.cjs'),
    ]) {
      await expect(manager.remove(other)).rejects.toMatchObject({ code: 'LocalServerFailed' });
    }
    await manager.remove(dir);
    expect(readdirSync(join(folder, 'servers'))).toStrictEqual([]);
    await manager.remove(dir);
  });

  test('are not removed while another process uses their directory', async () => {
    const manager = testServers();
    const { dir } = await manager.create('abc', ensembleOfSize(1));
    const lock = await acquireInstanceLock(join(dir, '.guard'));

    await expect(manager.remove(dir).finally(() => lock?.release())).rejects.toThrow('is running the servers');
    expect(readdirSync(dir)).toContain('server-1');

    await manager.remove(dir);
    expect(readdirSync(join(folder, 'servers'))).toStrictEqual([]);
  });

  test('report why they failed to start', async () => {
    const manager = testServers('console.error("zooscope: the data directory is damaged"); process.exit(2)');
    const { dir } = await manager.create('abc', ensembleOfSize(1));
    await expect(manager.start(dir, 1, START_OPTIONS, () => undefined)).rejects.toMatchObject({
      category: 'usage',
      code: 'LocalServerFailed',
      message: expect.stringMatching(/exited with code 2: zooscope: the data directory is damaged$/),
      reason: { key: 'reason.startCode', params: { id: 1, code: 2, cause: 'the data directory is damaged' } },
    });
    mkdirSync(join(folder, 'empty'));
    await expect(manager.start(join(folder, 'empty'), 1, START_OPTIONS, () => undefined)).rejects.toMatchObject({
      code: 'LocalServerFailed',
    });
    writeFileSync(join(dir, 'server-1', 'zoo.cfg'), 'tickTime=2000\n');
    await expect(manager.start(dir, 1, START_OPTIONS, () => undefined)).rejects.toMatchObject({
      code: 'LocalServerFailed',
      message: expect.stringContaining('dataDir is not set'),
    });
  });
});
