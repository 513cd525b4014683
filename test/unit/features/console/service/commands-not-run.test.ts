/** Tests what the console says about the commands that follow a failed one. */

import { expect, test } from 'vitest';
import type { ConsoleLine } from '#features/console/contract.ts';
import type { ConsoleOutput, ConsolePlatformDeps } from '#features/console/service/ports.ts';
import { ConsoleShell } from '#features/console/service/shell.ts';
import { nodeJsClock } from '#platform/runtime/node-clock.ts';
import { nodeJsTransferPlatformUtils } from '#platform/transfer/tools.ts';

async function listNotes(text: string, scriptLine: number | null = null): Promise<string[]> {
  const host = { clock: nodeJsClock, tools: nodeJsTransferPlatformUtils } as unknown as ConsolePlatformDeps;
  const lines: string[] = [];
  const output = {
    line: ({ parts }: ConsoleLine) => lines.push(parts.map((part) => part.text).join('')),
    progress: () => undefined,
    drain: () => Promise.resolve(),
  };
  await new ConsoleShell(host, output as unknown as ConsoleOutput).run(text, new AbortController().signal, scriptLine);
  return lines.filter((line) => line.includes('not run'));
}

test.each([
  ['echo a\noops\n\n# comment\necho b\necho "c\nd"\n', '2 commands were not run, starting at line 5.'],
  ['oops; echo a', '1 command was not run.'],
  ['echo a\necho "b', '2 commands were not run, starting at line 1.'],
  ['quoting zkcli\necho a\noops\necho b', '1 command was not run, starting at line 4.'],
  ['loop 1 0 "oops; echo a; echo b"\necho c', '1 command was not run, starting at line 2.'],
])('after the error in %j, the console counts the remaining commands', async (text, note) => {
  expect(await listNotes(text)).toEqual([note]);
});

test('in a script, the note has the line of the file', async () => {
  expect(await listNotes('oops; echo a', 7)).toEqual(['1 command was not run, starting at line 7.']);
});

test.each(['oops', 'echo "a', 'echo a\noops\n\n# comment\n', 'echo a\necho b'])(
  '%j skips no command, and gets no note',
  async (text) => expect(await listNotes(text)).toEqual([]),
);
