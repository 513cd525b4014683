/**
 * Tests local servers that keep running after the app exits. The next run must find each server through its process
 * record, and never mistake another process for it.
 */

import { execFileSync, spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { takeControlOfRunningServer } from '#features/local-ensemble/node/adopted-server.ts';
import {
  findRunningServer,
  removeServerProcessRecord,
  writeServerProcessRecord,
  type RunningServerProcess,
} from '#platform/server/process-record.ts';
import type { ServerProcessExit } from '#platform/processes/server-process.ts';
import { queryProcessInfo } from '#platform/processes/process-info.ts';
import { killChildOnExit, removeTemporaryDirectory, createTemporaryDirectory } from '#test/support/process-guard.ts';
import { IS_WINDOWS, linuxTest, posixTest } from '#test/support/platform.ts';

let folder: string;
let configFile: string;
const children: ChildProcess[] = [];

beforeEach(() => {
  // The folder name is non-ASCII on purpose, because ps escapes such names in the C locale.
  folder = createTemporaryDirectory('zooscope-张三-');
  configFile = join(folder, 'server-1', 'zoo.cfg');
  mkdirSync(join(folder, 'server-1'));
});
afterEach(() => {
  for (const child of children.splice(0)) child.kill('SIGKILL');
  removeTemporaryDirectory(folder);
});

/**
 * A script that exits on SIGTERM. A line on its stdin clears its command line, as the kernel does for an exiting
 * process.
 */
const IDLE_SCRIPT = `
  process.on('SIGTERM', () => process.exit(0));
  process.stdin.on('data', () => { process.title = ''; }).on('error', () => {});
  console.log('up');
  setInterval(() => {}, 1e6);
`;

/** Starts a long-running process that has `argument` in its command line. */
async function spawnIdleProcess(argument = configFile): Promise<ChildProcess & { pid: number }> {
  const child = spawn(process.execPath, ['-e', IDLE_SCRIPT, '--', argument], { stdio: ['pipe', 'pipe', 'ignore'] });
  killChildOnExit(child);
  children.push(child);
  await once(child.stdout, 'data');
  return child as ChildProcess & { pid: number };
}
const recordFile = (): string => join(folder, 'server-1', 'running.json');
const writeRecord = (record: object): void => writeFileSync(recordFile(), JSON.stringify(record));
const hasExited = (child: ChildProcess): boolean => child.exitCode !== null || child.signalCode !== null;
const adopt = (found: RunningServerProcess, exits: ServerProcessExit[] = []) =>
  takeControlOfRunningServer({ configFile, logFile: join(folder, 'server.log') }, found, (exit) => exits.push(exit));

describe('a running server', () => {
  test('is found through its record until the record is removed', async () => {
    const { pid } = await spawnIdleProcess();
    expect(await findRunningServer(configFile)).toBeNull();
    await writeServerProcessRecord(configFile, pid, 2181);
    expect(await findRunningServer(configFile)).toMatchObject({ pid, clientPort: 2181, paused: false });
    await removeServerProcessRecord(configFile, pid + 1);
    expect(await findRunningServer(configFile)).toMatchObject({ pid });
    await removeServerProcessRecord(configFile, pid);
    expect(await findRunningServer(configFile)).toBeNull();
  });

  posixTest('can be paused, resumed, stopped and killed, and its exit is reported once', async () => {
    const exits: ServerProcessExit[] = [];
    for (const method of ['stop', 'kill'] as const) {
      writeFileSync(join(folder, 'server.log'), 'the last words\n');
      const child = await spawnIdleProcess();
      await writeServerProcessRecord(configFile, child.pid, 2181);
      const server = adopt((await findRunningServer(configFile))!, exits);
      await server.pause();
      await vi.waitFor(async () => expect((await findRunningServer(configFile))?.paused).toBe(true));
      if (method === 'kill') await server.resume();
      await Promise.all([server[method](), server[method]()]);
      await vi.waitFor(() => expect(child.signalCode ?? child.exitCode).toBe(method === 'kill' ? 'SIGKILL' : 0));
      await server.stop();
      expect(readFileSync(join(folder, 'server.log'), 'utf8')).toContain(
        method === 'kill' ? 'exited unexpectedly' : 'stopped normally',
      );
    }
    expect(exits).toEqual([
      { code: null, signal: null, logTail: 'the last words' },
      { code: null, signal: null, logTail: 'the last words' },
    ]);
  });

  linuxTest('still counts as running while it exits and its command line is empty', async () => {
    const child = await spawnIdleProcess();
    await writeServerProcessRecord(configFile, child.pid, 2181);
    child.stdin?.write('\n');
    await vi.waitFor(async () => expect(await queryProcessInfo(child.pid, 'linux')).toMatchObject({ command: '' }));
    expect(await findRunningServer(configFile)).toMatchObject({ pid: child.pid });
  });

  posixTest('is reported as exited when something else kills it', async () => {
    const exits: ServerProcessExit[] = [];
    const child = await spawnIdleProcess();
    await writeServerProcessRecord(configFile, child.pid, 2181);
    adopt((await findRunningServer(configFile))!, exits);
    child.kill('SIGKILL');
    await vi.waitFor(() => expect(exits).toHaveLength(1));
  });
});

describe('another process with the recorded pid', () => {
  test.each([
    ['started at another time', async () => ({ started: 'a boot before 123' }), () => configFile],
    [
      'of another command',
      async (pid: number) => ({ started: (await queryProcessInfo(pid))?.started }),
      () => '/elsewhere/server-1/zoo.cfg',
    ],
  ])('is not mistaken for the server (%s)', async (_description, recordFields, argument) => {
    const other = await spawnIdleProcess(argument());
    writeRecord({ pid: other.pid, clientPort: 2181, ...(await recordFields(other.pid)) });
    expect(await findRunningServer(configFile)).toBeNull();
    expect(hasExited(other)).toBe(false);
  });

  test('gets no signal, even if it took the pid after the server was adopted', async () => {
    const exits: ServerProcessExit[] = [];
    const other = await spawnIdleProcess();
    const server = adopt(
      { pid: other.pid, started: 'a time at which the server was started', clientPort: 2181, paused: false },
      exits,
    );
    await server.stop();
    await server.kill();
    if (!IS_WINDOWS) await server.pause();
    expect(exits).toHaveLength(1);
    expect((await queryProcessInfo(other.pid))?.paused).toBe(false);
    expect(hasExited(other)).toBe(false);
  });

  test.each([
    '',
    '{',
    '[]',
    'null',
    '{"pid":"1"}',
    '{"pid":-1,"started":"x","clientPort":1}',
    '{"pid":0,"started":"x","clientPort":1}',
  ])('is not found through the invalid record %j', async (text) => {
    writeFileSync(recordFile(), text);
    expect(await findRunningServer(configFile)).toBeNull();
  });
});

describe.skipIf(process.platform === 'win32')('process information', () => {
  test.each(process.platform === 'linux' ? ['linux', 'darwin'] : ['darwin'])(
    'gives a stable start time, the command line and the paused state with the %s method',
    async (platform) => {
      const child = await spawnIdleProcess();
      const before = await queryProcessInfo(child.pid, platform);
      expect(before).toMatchObject({ paused: false, command: expect.stringContaining(configFile) });
      child.kill('SIGSTOP');
      await vi.waitFor(async () =>
        expect(await queryProcessInfo(child.pid, platform)).toMatchObject({ paused: true, started: before?.started }),
      );
      child.kill('SIGKILL');
      await vi.waitFor(async () => expect(await queryProcessInfo(child.pid, platform)).toBeNull());
    },
  );

  test('identifies a server on macOS after the time zone has changed', async () => {
    const { pid } = await spawnIdleProcess();
    vi.stubEnv('TZ', 'Asia/Shanghai');
    await writeServerProcessRecord(configFile, pid, 2181, 'darwin');
    vi.stubEnv('TZ', 'America/New_York');
    expect(await findRunningServer(configFile, 'darwin')).toMatchObject({ pid });
  });

  test('identifies a server on macOS by a recorded local time, and by no other time', async () => {
    const { pid } = await spawnIdleProcess();
    const findWithTimeIn = (TZ: string) => {
      const env = { ...process.env, LC_ALL: 'C', TZ };
      const started = execFileSync('ps', ['-o', 'lstart=', '-p', String(pid)], { env })
        .toString()
        .trim()
        .replace(/\s+/g, ' ');
      writeFileSync(recordFile(), JSON.stringify({ pid, started, clientPort: 2181 }));
      return findRunningServer(configFile, 'darwin');
    };
    vi.stubEnv('TZ', 'Asia/Shanghai');
    expect(await findWithTimeIn('Asia/Shanghai')).toMatchObject({ pid });
    expect(await findWithTimeIn('America/New_York')).toBeNull();
  });

  test('keeps the same start time after exec replaces the process', async () => {
    const child = spawn('/bin/sh', ['-c', 'read -r line && exec sleep 1000'], { stdio: ['pipe', 'ignore', 'ignore'] });
    killChildOnExit(child);
    children.push(child);
    const before = await queryProcessInfo(child.pid ?? 0);
    child.stdin.write('go\n');
    await vi.waitFor(async () =>
      expect(await queryProcessInfo(child.pid ?? 0)).toMatchObject({ started: before?.started, command: 'sleep 1000' }),
    );
  });

  test.each([0, 1, -1, 1.5, Number.NaN])('is null for the invalid pid %s', async (pid) => {
    expect(await queryProcessInfo(pid)).toBeNull();
  });

  test('is recorded as only the pid, the start time and the client port', async () => {
    const { pid } = await spawnIdleProcess();
    await writeServerProcessRecord(configFile, pid, 2181);
    expect(JSON.parse(readFileSync(recordFile(), 'utf8'))).toEqual({
      pid,
      started: (await queryProcessInfo(pid))?.started,
      clientPort: 2181,
    });
  });
});
