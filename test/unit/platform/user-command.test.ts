/** Tests the launcher of users' commands with real processes. */

import { spawn } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { runAlertCommand } from '#features/health/node/alert-sender.ts';
import { queryProcessInfo } from '#platform/processes/process-info.ts';
import { ProcessTree } from '#platform/processes/process-tree.ts';
import { runUserCommand } from '#platform/processes/user-command.ts';
import { createTemporaryDirectory, removeTemporaryDirectory } from '../../support/process-guard.ts';

const WAIT = { timeout: 25_000 };
const runScript = (script: string): string[] => [process.execPath, '-e', script];

test('a command gets its input and environment, and only the end of its errors is kept', async () => {
  const script = `process.stderr.write('x'.repeat(5e6) + process.env.WORD + fs.readFileSync(0)); process.exitCode = 3`;
  const outcome = await runUserCommand(runScript(script), { output: 'tail', env: { WORD: 'a' }, input: 'b' });
  expect(outcome).toEqual({ kind: 'exited', code: 3, stderr: `${'x'.repeat(198)}ab` });
});

test('lines may have any ending, and an endless line is cut', async () => {
  const lines: string[] = [];
  const script = `process.stdout.write('a\\r\\nb\\r' + 'x'.repeat(5e6) + '\\n\\nc')`;
  await runUserCommand(runScript(script), { output: (line) => lines.push(line), env: {} });
  expect(lines).toEqual(['a', 'b', 'x'.repeat(65_536), '', 'c']);
});

test('a missing program is reported, and a cancelled command is not started', async () => {
  const options = { output: 'tail', env: {} } as const;
  expect(await runUserCommand(['./missing'], options)).toMatchObject({ kind: 'notStarted', error: { code: 'ENOENT' } });
  expect(await runUserCommand(['./missing'], { ...options, signal: AbortSignal.abort() })).toEqual({ kind: 'stopped' });
});

describe('the descendants of a command', () => {
  let folder: string;
  let env: { PIDS: string };
  beforeEach(() => {
    folder = createTemporaryDirectory();
    env = { PIDS: join(folder, 'pids') };
  });
  afterEach(() => removeTemporaryDirectory(folder));

  /** The shell starts a process that ignores SIGTERM, which starts another one in a new process group. */
  const SCRIPT = [
    `process.on('SIGTERM', () => {})`,
    `setTimeout(() => {}, 9e4)`,
    `const { pid } = child_process.spawn(process.execPath, ['-e', 'setTimeout(() => {}, 9e4)'], { detached: true })`,
    `fs.writeFileSync(process.env.PIDS, JSON.stringify([process.pid, pid]))`,
  ].join('; ');
  const COMMAND = `"${process.execPath}" -e "${SCRIPT}" && echo done`;
  const readPids = (): Promise<number[]> =>
    vi.waitFor(() => JSON.parse(readFileSync(env.PIDS, 'utf8')) as number[], WAIT);
  const expectEnded = (pids: number[]): Promise<void> =>
    vi.waitFor(
      async () => expect(await Promise.all(pids.map((pid) => queryProcessInfo(pid)))).toEqual([null, null]),
      WAIT,
    );

  test('end when an alert command times out', async () => {
    const timers = vi.spyOn(globalThis, 'setTimeout');
    const alert = runAlertCommand(COMMAND, '{}', env);
    const pids = await readPids();
    const [timeOut] = timers.mock.calls.findLast(([, delayMs]) => delayMs === 30_000) ?? [];
    timers.mockRestore();
    timeOut?.();
    await expect(alert).rejects.toThrow('30 s');
    await expectEnded(pids);
  }, 60_000);

  test.skipIf(process.platform === 'win32').each([process.platform, 'darwin'])(
    'are found without a process group, as on %s',
    async (platform) => {
      const child = spawn(COMMAND, { shell: true, stdio: 'ignore', env: { ...process.env, ...env } });
      const pids = await readPids();
      new ProcessTree(child, platform).kill('SIGKILL');
      await expectEnded(pids);
    },
    60_000,
  );

  test.skipIf(process.platform === 'win32')('may clean up after a cancellation', async () => {
    const abort = new AbortController();
    const command = `trap 'touch "$PIDS.clean"; exit' TERM; echo [] > "$PIDS"; sleep 90 & wait`;
    const outcome = runUserCommand(command, { output: 'tail', env, signal: abort.signal });
    await readPids();
    abort.abort();
    expect([await outcome, existsSync(`${env.PIDS}.clean`)]).toEqual([{ kind: 'stopped' }, true]);
  });

  test.skipIf(process.platform === 'win32')('keep running after it exits, and do not delay its outcome', async () => {
    const outcome = await runUserCommand('sleep 90 & echo [$!] > "$PIDS"', { output: 'tail', env });
    const [pid] = await readPids();
    expect([outcome.kind, process.kill(pid!)]).toEqual(['exited', true]);
  });
});
