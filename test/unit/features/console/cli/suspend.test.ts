import { PassThrough } from 'node:stream';
import { expect, onTestFinished, test, vi } from 'vitest';
import type { ZooKeeper } from '#core/client/api.ts';
import { readInteractiveCommands } from '#features/console/cli/input.ts';
import { disconnectOnSuspend } from '#features/console/cli/suspend.ts';
import type { TerminalOutput } from '#features/console/cli/terminal-output.ts';
import type { ConsoleShell } from '#features/console/service/shell.ts';

test.skipIf(process.platform === 'win32')('the prompt reads input again after Ctrl+Z and fg', async () => {
  onTestFinished(() => void vi.restoreAllMocks());
  const stdin = new PassThrough();
  vi.spyOn(process, 'stdin', 'get').mockReturnValue(stdin as never);
  vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  const kill = vi.spyOn(process, 'kill').mockReturnValue(true);
  const shell = { state: { history: { lines: [], add: vi.fn() } } } as unknown as ConsoleShell;
  const next = readInteractiveCommands(shell, {} as TerminalOutput, () => '> ', new AbortController().signal).next();
  stdin.write('\u001a');
  await expect.poll(() => kill.mock.calls).toEqual([[process.pid, 'SIGTSTP']]);
  process.emit('SIGCONT');
  stdin.write('ls /\r');
  expect((await next).value).toMatchObject({ text: 'ls /' });
});

test.skipIf(process.platform === 'win32')('Ctrl+Z waits only briefly for a watch, and stops the process once', () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers().restoreAllMocks());
  const kill = vi.spyOn(process, 'kill').mockReturnValue(true);
  const reconnect = vi.fn();
  onTestFinished(
    disconnectOnSuspend({ isSettingWatch: true, load: { watches: 0 }, reconnect } as unknown as ZooKeeper),
  );
  process.emit('SIGTSTP');
  process.emit('SIGTSTP');
  vi.advanceTimersByTime(1_900);
  expect(reconnect).not.toHaveBeenCalled();
  vi.advanceTimersByTime(200);
  expect(reconnect).toHaveBeenCalledOnce();
  expect(kill.mock.calls).toEqual([[process.pid, 'SIGSTOP']]);
});

test.skipIf(process.platform === 'win32')('Ctrl+Z stops the process once, after every session is ready', () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers().restoreAllMocks());
  const events: string[] = [];
  vi.spyOn(process, 'kill').mockImplementation(() => (events.push('stop'), true));
  for (const watches of [0, 1]) {
    const client = { isSettingWatch: false, load: { watches }, reconnect: () => events.push(`drop ${watches}`) };
    onTestFinished(disconnectOnSuspend(client as unknown as ZooKeeper));
  }
  process.emit('SIGTSTP');
  vi.runAllTimers();
  expect(events).toEqual(['drop 1', 'stop']);
});
