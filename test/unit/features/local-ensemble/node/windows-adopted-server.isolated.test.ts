/**
 * Tests how the app on Windows takes over a local server that an earlier run left running. The server process is real,
 * but PowerShell is mocked.
 */

import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { createServer, type AddressInfo } from 'node:net';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { takeControlOfRunningServer } from '#features/local-ensemble/node/adopted-server.ts';
import { findRunningServer, writeServerProcessRecord } from '#platform/server/process-record.ts';
import { killChildOnExit, removeTemporaryDirectory, createTemporaryDirectory } from '#test/support/process-guard.ts';

/** A mock that returns PowerShell's output, or null to simulate a timeout. */
const powerShell = vi.hoisted(() => vi.fn<() => string | null>());
vi.mock('node:child_process', async (load) => ({
  ...(await load<typeof import('node:child_process')>()),
  execFile(_program: string, _args: string[], _options: object, done: (error: Error | null, output: string) => void) {
    const output = powerShell();
    done(output === null ? new Error('timed out') : null, output ?? '');
  },
}));

let folder: string;
let configFile: string;
let child: ChildProcess;
let pid: number;

beforeEach(() => {
  folder = createTemporaryDirectory('zooscope-张三-');
  configFile = join(folder, 'zoo.cfg');
  child = spawn(process.execPath, ['-e', 'process.stdin.resume()']);
  killChildOnExit(child);
  pid = child.pid!;
  powerShell.mockReset();
});
afterEach(() => {
  vi.useRealTimers();
  child.kill('SIGKILL');
  removeTemporaryDirectory(folder);
});

function mockProcessInfo(startedMs: number, command = `node server.js "${configFile.toUpperCase()}"`): void {
  const ticks = BigInt(startedMs - Date.UTC(1601, 0)) * 10_000n;
  powerShell.mockReturnValue(`${ticks}\r\n${Array.from(command, (unit) => unit.charCodeAt(0)).join()}\r\n`);
}

async function adopt() {
  mockProcessInfo(Date.now());
  await writeServerProcessRecord(configFile, pid, 1, 'win32');
  const found = (await findRunningServer(configFile, 'win32'))!;
  const onExit = vi.fn();
  return {
    onExit,
    server: takeControlOfRunningServer({ configFile, logFile: join(folder, 'server.log') }, found, onExit, 'win32'),
  };
}

test('one PowerShell query finds a server under a Chinese path, and monitoring it needs no further query', async () => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  const { onExit } = await adopt();
  await vi.advanceTimersByTimeAsync(10_000);
  expect(onExit).not.toHaveBeenCalled();
  child.kill('SIGKILL');
  await once(child, 'exit');
  await vi.advanceTimersByTimeAsync(250);
  expect(onExit).toHaveBeenCalledOnce();
  expect(powerShell).toHaveBeenCalledOnce();
});

test('a timeout is not an exit and sends no signal, and a later stop works', async () => {
  const { onExit, server } = await adopt();
  powerShell.mockReturnValueOnce(null);
  await expect(server.stop()).rejects.toThrow(`PowerShell returned no information about process ${pid}`);
  expect(onExit).not.toHaveBeenCalled();
  expect(child.signalCode).toBeNull();
  await server.stop();
  expect(onExit).toHaveBeenCalledOnce();
});

test('a process that started later, or names another configuration, is not the server', async () => {
  const before = Date.now();
  await writeServerProcessRecord(configFile, pid, 1, 'win32');
  mockProcessInfo(Date.now() + 5_000);
  expect(await findRunningServer(configFile, 'win32')).toBeNull();
  mockProcessInfo(before, 'node server.js other.cfg');
  expect(await findRunningServer(configFile, 'win32')).toBeNull();
});

test('without PowerShell, a server counts as running only while its port is open', async () => {
  const listener = createServer((socket) => socket.destroy()).listen(0, '127.0.0.1');
  onTestFinished(() => void listener.close());
  await once(listener, 'listening');
  await writeServerProcessRecord(configFile, pid, (listener.address() as AddressInfo).port, 'win32');
  powerShell.mockReturnValue(null);
  expect(await findRunningServer(configFile, 'win32')).toMatchObject({ pid, unverified: true });
  await once(listener.close(), 'close');
  expect(await findRunningServer(configFile, 'win32')).toBeNull();
});
