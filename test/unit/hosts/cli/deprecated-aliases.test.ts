import { expect, test } from 'vitest';
import { DEPRECATED_COMMANDS, DEPRECATED_OPTIONS } from '#app/shared/cli/deprecated-aliases.ts';
import { parseCliArguments } from '#test/support/command-line.ts';
import { readCommandHelp } from '#test/support/manual/command-help.ts';

const parse = (...argv: string[]) => parseCliArguments(argv, '1');

/** The required arguments of the commands. */
const ARGUMENTS: Readonly<Record<string, string>> = {
  export: 'zk1 /a -o a.jsonl',
  import: 'a.jsonl zk1 /a',
  copy: 'zk1 /a zk2 /b',
  move: 'zk1 /a zk2 /b',
  delete: 'zk1 /a -r',
  diff: 'a.jsonl b.jsonl',
  find: '/a --file a.jsonl',
  du: '/a --file a.jsonl',
  lens: '--file a.jsonl',
  sessions: 'zk1',
  check: 'zk1',
  monitor: 'zk1',
  lab: 'run a.lab',
};
const VALUES: Readonly<Record<string, string>> = { '--interval': '7', '--subpath': '/b', '--jute-maxbuffer': '2048' };

const getArguments = (command: string): string[] => `${command} ${ARGUMENTS[command] ?? ''}`.trim().split(' ');

test.each(DEPRECATED_OPTIONS.flatMap(({ commands, ...names }) => commands.map((command) => ({ command, ...names }))))(
  '$command $deprecated works like $current, and only $current is in the help',
  ({ command, deprecated, current }) => {
    const args = getArguments(command);
    const value = VALUES[current] === undefined ? [] : [VALUES[current]];
    const parsed = parse(...args, current, ...value);
    expect(parsed).not.toMatchObject({ kind: 'end' });
    expect(parsed).not.toEqual(parse(...args));
    expect(parse(...args, deprecated, ...value)).toEqual(parsed);
    const flags = JSON.stringify(parse(command, '--help')).match(/--[\w-]+/g);
    expect(flags).toContain(current);
    expect(flags).not.toContain(deprecated);
  },
);

test('a deprecated option has the conflicts and the value syntax of its replacement', () => {
  expect(parse(...getArguments('copy'), '--anew', '--resume')).toMatchObject({ kind: 'end', exitCode: 2 });
  expect(parse('monitor', 'zk1', '--every=7')).toEqual(parse('monitor', 'zk1', '--interval', '7'));
  expect(parse('monitor', 'zk1', '--every', '0')).toMatchObject({ kind: 'end', exitCode: 2 });
});

test.each([...DEPRECATED_COMMANDS])('the command %s works like %s, and is not in the help', (deprecated, current) => {
  const [, ...args] = getArguments(current);
  expect(parse(current, ...args)).not.toMatchObject({ kind: 'end' });
  expect(parse(deprecated, ...args)).toEqual(parse(current, ...args));
  expect(parse('help', deprecated)).toEqual(parse('help', current));
  expect(readCommandHelp('').lists.flatMap(({ rows }) => rows.map(({ term }) => term))).not.toContain(deprecated);
});

test.each([
  ['wrong', 'error'],
  ['risky', 'warning'],
])('--fail-on %s means %s', (deprecated, failOn) => {
  for (const value of [deprecated, failOn])
    expect(parse('check', 'zk1', '--fail-on', value)).toMatchObject({ options: { failOn } });
  expect(JSON.stringify(parse('check', '--help'))).not.toContain(deprecated);
});
