import { expect, test } from 'vitest';
import { tokenizeCommands } from '#core/model/command-tokenizer.ts';
import { throwIfBackslashIsLost } from '#features/console/service/lost-backslashes.ts';
import type { ConsoleShellState } from '#features/console/service/shell-state.ts';

const { raw } = String;

function check(line: string, platform = 'linux'): void {
  const state = { quoting: 'default', host: { machine: { platform } } } as ConsoleShellState;
  throwIfBackslashIsLost(state, tokenizeCommands(line).commands[0] ?? []);
}

test.each([
  raw`set /a 10\.0\.0\.1`,
  raw`set /a ^\$\d+`,
  raw`set /a [a-z]\-x`,
  raw`set /a a\|b`,
  raw`set /a C:\out\_v`,
  raw`deleteall --name a\* /app`,
])('%s is rejected on every system', (line) => {
  expect(() => check(line)).toThrow('lostBackslash');
  expect(() => check(line, 'win32')).toThrow('lostBackslash');
});

test.each([
  raw`set /a\ b it\'s\"\;\\`,
  raw`set /a \@home`,
  raw`set /a \-5`,
  raw`set /a \#`,
  raw`set /a \$'x'`,
  raw`set /a '\.'"\."$'\.'`,
  raw`set /a {"url":"a\/b"}`,
  raw`set /a\u0020b \d\w # \.`,
  'set /a b\\\nc',
])('%s is accepted', (line) => {
  expect(() => check(line)).not.toThrow();
});

test.each([
  raw`set /a @D:\out\_v`,
  raw`get -o D:\out\_v /a`,
  raw`reconfig -file=.\.config`,
  raw`cp /a json://..\..\a.jsonl`,
])('the file name in %s is accepted only on Windows', (line) => {
  expect(() => check(line, 'win32')).not.toThrow();
  expect(() => check(line)).toThrow('lostBackslash');
});
