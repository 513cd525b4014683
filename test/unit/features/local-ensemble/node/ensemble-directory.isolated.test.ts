/**
 * Tests how a local ensemble's directory is created, reopened and validated. The interop tests start servers from it.
 */

import { randomInt } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { readLocalServerConfig } from '#features/local-ensemble/node/read-config.ts';
import {
  checkMyidFiles,
  openEnsembleDirectory,
  type OpenEnsembleDirectoryOptions,
} from '#features/local-ensemble/node/directory.ts';
import { replaceMemberClientPort } from '#features/local-ensemble/node/layout.ts';
import { createTemporaryDirectory } from '#test/support/process-guard.ts';

vi.mock('node:crypto', async (importOriginal) => {
  const original = await importOriginal<typeof import('node:crypto')>();
  return { ...original, randomInt: vi.fn(original.randomInt) };
});

let directory = '';
beforeEach(() => {
  directory = join(createTemporaryDirectory(), 'a b \\ ü');
});

const open = (request: Partial<OpenEnsembleDirectoryOptions> = {}) =>
  openEnsembleDirectory({
    directory,
    servers: null,
    observers: null,
    clientPort: null,
    readConfig: readLocalServerConfig,
    ...request,
  });
const configFileOf = (id: number): string => join(directory, `server-${id}`, 'zoo.cfg');

async function createEnsemble(request: Partial<OpenEnsembleDirectoryOptions> = {}): Promise<void> {
  await (await open(request)).write();
}

test('a new directory defaults to three servers from port 2181, and stays empty until write() is called', async () => {
  const opened = await open();
  expect(opened).toMatchObject({ shape: { servers: 3, observers: 0 }, fresh: true });
  expect(opened.layouts.map(({ id, clientPort, observer }) => [id, clientPort, observer])).toEqual([
    [1, 2181, false],
    [2, 2182, false],
    [3, 2183, false],
  ]);
  expect(new Set(opened.layouts.flatMap(({ peers }) => [peers?.quorumPort, peers?.electionPort])).size).toBe(6);
  expect(readdirSync(directory)).toEqual([]);
  await opened.write();
  expect(readFileSync(join(directory, 'server-3', 'data', 'myid'), 'utf8')).toBe('3\n');
});

test('a directory reads back as it was written, even with special characters in its path', async () => {
  const created = await open({ servers: 2, observers: 1, clientPort: 4000 });
  await created.write();
  const reopened = await open();
  expect(reopened).toMatchObject({ shape: created.shape, fresh: false });
  expect(reopened.layouts).toMatchObject(created.layouts);
});

test('changing the client ports preserves every other line that the user wrote', async () => {
  await createEnsemble();
  const text = `${readFileSync(configFileOf(2), 'utf8')}# mine\nsnapCount=500\n`;
  writeFileSync(configFileOf(2), text);
  const moved = await open({ clientPort: 5000 });
  expect(readFileSync(configFileOf(2), 'utf8')).toBe(text);
  await moved.write();
  expect(readFileSync(configFileOf(2), 'utf8')).toBe(
    text.replace(/(?<=[=:])218([123])$/gm, (_port, id: string) => String(4999 + Number(id))),
  );
  expect((await open()).layouts.map(({ clientPort }) => clientPort)).toEqual([5000, 5001, 5002]);
});

test.each(['quorumPort', 'electionPort'] as const)(
  'random client ports avoid the %s of a stopped server',
  async (kind) => {
    await createEnsemble();
    const port = (await open()).layouts[0]!.peers![kind];
    vi.mocked(randomInt).mockImplementationOnce(() => port - 1);
    expect((await open({ clientPort: 0 })).layouts.map(({ clientPort }) => clientPort)).not.toContain(port);
  },
);

test('a clientPort that the user has edited is copied to the server lines of all members', async () => {
  await createEnsemble();
  writeFileSync(configFileOf(2), readFileSync(configFileOf(2), 'utf8').replace('clientPort=2182', 'clientPort=7002'));
  await (await open()).write();
  for (const id of [1, 2, 3])
    expect(readFileSync(configFileOf(id), 'utf8').match(/(?<=;127\.0\.0\.1:)\d+$/gm)).toEqual(['2181', '7002', '2183']);
});

test.each([
  [';127.0.0.1:2181;127.0.0.1:2281', ';127.0.0.1:5000;127.0.0.1:2281'],
  [';;127.0.0.1:2281', ';;127.0.0.1:2281'],
  [';[::1]:2181', ';[::1]:5000'],
  [';2181', ';5000'],
])('a new client port changes the end of a server line from %s to %s', (before, after) => {
  const start = 'server.1=127.0.0.1:2888:3888';
  expect(replaceMemberClientPort(start + before, 1, 5000)).toBe(start + after);
});

test('the server lines of an earlier release, which have no client addresses, stay as they are', async () => {
  await createEnsemble();
  for (const id of [1, 2, 3])
    writeFileSync(configFileOf(id), readFileSync(configFileOf(id), 'utf8').replace(/;.*/g, ''));
  const text = readFileSync(configFileOf(2), 'utf8');
  await (await open({ clientPort: 5000 })).write();
  expect(readFileSync(configFileOf(2), 'utf8')).toBe(text.replace('clientPort=2182', 'clientPort=5001'));
});

test('a directory whose membership is in a dynamic configuration file can be opened', async () => {
  await createEnsemble({ servers: 2 });
  for (const id of [1, 2]) {
    const lines = readFileSync(configFileOf(id), 'utf8').split('\n');
    const isStatic = (line: string): boolean => !line.startsWith('server.') && !line.startsWith('clientPort');
    const members = lines
      .filter((line) => line.startsWith('server.'))
      .map((line, index) => line.replace(/;.*/, `:participant;127.0.0.1:${6000 + index}`));
    writeFileSync(`${configFileOf(id)}.dynamic.100000000`, members.join('\n'));
    const dynamicFile = `${configFileOf(id)}.dynamic.100000000`.replaceAll('\\', '\\\\').replaceAll('ü', '\\u00fc');
    writeFileSync(configFileOf(id), [...lines.filter(isStatic), `dynamicConfigFile=${dynamicFile}`, ''].join('\n'));
  }
  expect((await open()).layouts.map(({ clientPort }) => clientPort)).toEqual([6000, 6001]);
  await (await open({ clientPort: 6000 })).write();
  await expect(open({ clientPort: 7000 })).rejects.toThrow(
    'cannot change the client port, because it is set in the server.1 line of every member',
  );
});

test.each([
  [{ servers: 3 }, 'contains an ensemble of 2 servers and 1 observer, but you requested 3 servers and 1 observer'],
  [{ observers: 0 }, 'contains an ensemble of 2 servers and 1 observer, but you requested 2 servers'],
  [{ clientPort: 65_534 }, 'the client ports 65534 to 65536 exceed the maximum'],
])('an existing directory rejects the request %j', async (request, message) => {
  await createEnsemble({ servers: 2, observers: 1 });
  await expect(open(request)).rejects.toThrow(message);
});

test('a directory is rejected if dataDir is a relative path', async () => {
  await createEnsemble({ servers: 1 });
  const data = join(directory, 'server-1', 'data');
  // The path must lead to the right folder. On Windows, none does if the working directory is on another drive.
  const cwd = vi.spyOn(process, 'cwd').mockReturnValue(directory);
  onTestFinished(() => cwd.mockRestore());
  writeFileSync(configFileOf(1), 'dataDir=server-1/data\nclientPort=2181\n');
  await expect(open()).rejects.toThrow(`must be ${data}. If the directory was moved or copied, correct dataDir`);
});

test('a wrong or missing myid file is detected, except for standalone servers', async () => {
  await createEnsemble();
  const { layouts } = await open();
  const myid = join(directory, 'server-2', 'data', 'myid');
  writeFileSync(myid, ' 02\n\n');
  await checkMyidFiles(layouts);
  writeFileSync(myid, '3\n');
  await expect(checkMyidFiles(layouts)).rejects.toThrow(`${myid} contains "3", but must contain the server ID 2`);
  rmSync(myid);
  await expect(checkMyidFiles(layouts)).rejects.toThrow(`${myid} does not exist. Create it with the server ID 2`);
  await checkMyidFiles(layouts.map((server) => ({ ...server, peers: null })));
});

test('a directory is rejected if its server folders do not match the configured members', async () => {
  await createEnsemble();
  mkdirSync(join(directory, 'server-4', 'data', 'version-2'), { recursive: true });
  writeFileSync(configFileOf(4), readFileSync(configFileOf(1)));
  await expect(open()).rejects.toThrow(
    `${configFileOf(1)}: the configured servers (1, 2, 3) do not match the server directories in ${directory} (1, 2, 3, 4)`,
  );
  await expect(open()).rejects.toThrow(/move their directories elsewhere: server-4$/);
});

test('an incomplete directory is recreated, unless it holds data', async () => {
  for (const id of [2, 3]) mkdirSync(join(directory, `server-${id}`, 'data'), { recursive: true });
  writeFileSync(`${configFileOf(3)}.new-123`, 'ha');
  await createEnsemble({ servers: 1 });
  expect(readdirSync(directory)).toEqual(['server-1']);

  mkdirSync(join(directory, 'server-2', 'data', 'version-2'), { recursive: true });
  await expect(createEnsemble()).rejects.toThrow(`${configFileOf(1)}: the configured servers (none)`);
  expect(existsSync(join(directory, 'server-2', 'data', 'version-2'))).toBe(true);
});

test.each([
  ['version-2', /set dataDir=.* in a zoo\.cfg and run: zooscope server zoo\.cfg$/],
  ['zoo_sample.cfg', /zooscope server ".*zoo_sample\.cfg"$/],
  ['photos', /Choose an empty or new directory$/],
])('the error suggests a next step if the directory contains %s', async (name, message) => {
  mkdirSync(join(directory, name), { recursive: true });
  await expect(open()).rejects.toThrow(message);
});
