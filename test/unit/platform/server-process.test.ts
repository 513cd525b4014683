import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer, type AddressInfo } from 'node:net';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import {
  findFreeLoopbackPort,
  startServerAndWaitForPort,
  type ServerProcessExit,
} from '#platform/processes/server-process.ts';
import { killChildOnExit, removeTemporaryDirectory, createTemporaryDirectory } from '../../support/process-guard.ts';
import { IS_WINDOWS } from '../../support/platform.ts';

let folder: string;

beforeEach(() => {
  folder = createTemporaryDirectory();
});
afterEach(() => removeTemporaryDirectory(folder));

/** A script that listens on the given port. Like the embedded server, it exits on SIGTERM and when its stdin ends. */
const LISTENER_SCRIPT = `
  process.stdin.on('end', () => process.exit(3)).resume();
  process.on('SIGTERM', () => process.exit(0));
  console.log('listening');
  require('node:net').createServer().listen(Number(process.argv[2]), '127.0.0.1');
`;

const buildCommand = (script: string, port: number): Parameters<typeof startServerAndWaitForPort>[0] => {
  const file = join(folder, 'child.cjs');
  writeFileSync(file, script);
  return {
    command: process.execPath,
    args: [file, String(port)],
    cwd: folder,
    logFile: join(folder, 'server.log'),
    port,
  };
};
const isAlive = (pid: number): boolean => {
  try {
    process.kill(pid, 0);
    return true;
  } catch {
    return false;
  }
};

test('starts and stops a server process', async () => {
  const exits: ServerProcessExit[] = [];
  const port = await findFreeLoopbackPort(0);
  const server = await startServerAndWaitForPort(buildCommand(LISTENER_SCRIPT, port), (exit) => exits.push(exit));
  expect(isAlive(server.pid)).toBe(true);
  await Promise.all([server.stop(), server.stop()]);
  expect(isAlive(server.pid)).toBe(false);
  // Windows ends the process without running its signal handler.
  const ending = IS_WINDOWS ? { code: null, signal: 'SIGTERM' } : { code: 0, signal: null };
  expect(exits).toStrictEqual([{ ...ending, logTail: 'listening' }]);
  await server.stop();
});

test('includes the end of the log in the error when a server fails to start', async () => {
  const exits: ServerProcessExit[] = [];
  const script = `for (let i = 0; i < 1000; i++) console.log('line ' + i); console.error('bad dataDir'); process.exitCode = 2;`;
  const started = startServerAndWaitForPort(buildCommand(script, await findFreeLoopbackPort(0)), (exit) =>
    exits.push(exit),
  );
  await expect(started).rejects.toMatchObject({
    name: 'ProcessFailedError',
    message: expect.stringMatching(/^the process exited with code 2: line [^]*bad dataDir$/),
  });
  expect(exits).toHaveLength(1);
  expect(exits[0]?.logTail.length).toBeLessThanOrEqual(4_096);
});

test('keeps the end of ten earlier logs, and quotes only the current run', async () => {
  const command = buildCommand(`console.error('bad dataDir'); process.exitCode = 2;`, await findFreeLoopbackPort(0));
  for (let age = 1; age <= 10; age++) writeFileSync(`${command.logFile}.${age}`, 'older\n');
  writeFileSync(command.logFile, `${'line\n'.repeat(500_000)}disk full\n`);
  await expect(startServerAndWaitForPort(command, () => undefined)).rejects.toThrow(/code 2: bad dataDir$/);
  const previous = readFileSync(`${command.logFile}.1`, 'utf8');
  expect(previous.slice(-10)).toBe('disk full\n');
  expect(previous.length).toBeLessThanOrEqual(2_000_000);
  expect(readdirSync(folder).filter((name) => name.startsWith('server.log.'))).toHaveLength(10);
  expect(readFileSync(command.logFile, 'utf8')).toMatch(/Z zooscope: error: .* unexpectedly \(exit code 2\)\n$/);
});

test('keeps both earlier logs after a rotation was interrupted', async () => {
  const command = buildCommand('process.exit(2)', await findFreeLoopbackPort(0));
  writeFileSync(`${command.logFile}.0`, 'first');
  writeFileSync(command.logFile, 'second');
  await expect(startServerAndWaitForPort(command, () => undefined)).rejects.toThrow(/code 2/);
  expect([2, 1].map((age) => readFileSync(`${command.logFile}.${age}`, 'utf8'))).toEqual(['first', 'second']);
});

test('fails with ENOENT when the program does not exist', async () => {
  const command = { ...buildCommand('', await findFreeLoopbackPort(0)), command: join(folder, 'missing') };
  await expect(startServerAndWaitForPort(command, () => undefined)).rejects.toThrow(/ENOENT/);
});

test('reports the exit when a running server is killed', async () => {
  const exits: ServerProcessExit[] = [];
  const server = await startServerAndWaitForPort(buildCommand(LISTENER_SCRIPT, await findFreeLoopbackPort(0)), (exit) =>
    exits.push(exit),
  );
  process.kill(server.pid, 'SIGKILL');
  await vi.waitFor(() => expect(exits).toMatchObject([IS_WINDOWS ? { code: 1 } : { code: null, signal: 'SIGKILL' }]));
});

describe('a child process never outlives its parent', () => {
  test.each([
    ['exits', 'process.exit(0)'],
    ['throws', 'throw new TypeError("end")'],
    ['is killed', 'process.kill(process.pid, "SIGKILL")'],
  ])('when the parent %s', { tags: 'slow' }, async (_description, ending) => {
    const port = await findFreeLoopbackPort(0);
    const module = new URL('../../../src/platform/processes/server-process.ts', import.meta.url).href;
    const parent = join(folder, 'parent.mts');
    const pidFile = join(folder, 'pid');
    writeFileSync(
      parent,
      `import { writeFileSync } from 'node:fs';
       const { startServerAndWaitForPort } = await import(${JSON.stringify(module)});
       const server = await startServerAndWaitForPort(${JSON.stringify(buildCommand(LISTENER_SCRIPT, port))}, () => {});
       writeFileSync(${JSON.stringify(pidFile)}, String(server.pid));
       setTimeout(() => { ${ending} }, 0);`,
    );
    const vite = new URL('../../../node_modules/vite/dist/node/index.js', import.meta.url).href;
    // Node cannot strip all of our TypeScript, so Vite's module runner loads the script.
    const run = `const { createServer } = await import(${JSON.stringify(vite)});
      const vite = await createServer({ configFile: false, logLevel: 'silent', server: { middlewareMode: true, ws: false, watch: null }, optimizeDeps: { noDiscovery: true } });
      await vite.ssrLoadModule(${JSON.stringify(parent)});`;
    const child = spawn(process.execPath, ['--input-type=module', '-e', run], { stdio: ['ignore', 'ignore', 'pipe'] });
    killChildOnExit(child);
    let stderr = '';
    child.stderr.on('data', (chunk: Buffer) => {
      stderr += String(chunk);
    });
    await once(child, 'exit');
    const pid = Number(readFileSync(pidFile, 'utf8'));
    expect(pid, stderr).toBeGreaterThan(0);
    await vi.waitFor(() => expect(isAlive(pid)).toBe(false), { timeout: 5_000 });
  });
});

test('findFreeLoopbackPort returns the preferred port if it is free, and another port otherwise', async () => {
  const taken = createServer();
  taken.listen(0, '127.0.0.1');
  await once(taken, 'listening');
  const { port } = taken.address() as AddressInfo;
  expect(await findFreeLoopbackPort(port)).not.toBe(port);
  taken.close();
  await once(taken, 'close');
  expect(await findFreeLoopbackPort(port)).toBe(port);
});
