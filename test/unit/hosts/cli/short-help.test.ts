/** Checks that `-h` fits on one screen for every command, and that `--help` has everything. */

import type { Command } from 'commander';
import { expect, test } from 'vitest';
import { getHelpSummary } from '#app/shared/cli/help-examples.ts';
import { createProgram } from '#hosts/cli/program.ts';
import { SERVER_HELP_TEXT } from '#hosts/server/command-line.ts';
import { CLI_SYNTAXES, parseCliArguments } from '../../../support/command-line.ts';

const SCREEN = { rows: 40, columns: 100 };

const listCommands = (command: Command, words: string[]): { name: string; command: Command }[] => [
  { name: words.join(' '), command },
  ...command.commands.flatMap((each) => listCommands(each, [...words, each.name()])),
];
const COMMANDS = listCommands(createProgram(CLI_SYNTAXES, [], ''), []);

function print(line: string): string {
  const parsed = parseCliArguments(line.split(' ').filter(Boolean), '');
  if (parsed.kind === 'server') return SERVER_HELP_TEXT;

  expect(parsed).toMatchObject({ kind: 'end', exitCode: 0, err: '' });
  return parsed.kind === 'end' ? parsed.out : '';
}

const countRows = (text: string): number =>
  text
    .trimEnd()
    .split('\n')
    .reduce((sum, line) => sum + Math.max(1, Math.ceil(line.length / SCREEN.columns)), 0);

test.each(COMMANDS)('"zooscope $name -h" fits on one screen, and --help has everything', ({ name, command }) => {
  const short = print(`${name} -h`);
  const full = print(`${name} --help`);
  expect(countRows(short), 'Pass the everyday flags to addHelpExamples').toBeLessThanOrEqual(SCREEN.rows);
  expect(short).toContain('--help');

  const { examples, everydayFlags = [] } = getHelpSummary(command);
  const visible = command.options.filter(({ hidden }) => !hidden);
  for (const [, commandLine] of examples) expect(short).toContain(commandLine);
  for (const subcommand of command.commands) expect(short).toContain(subcommand.name());
  for (const { flags } of visible.filter(({ mandatory }) => mandatory)) expect(short).toContain(`  ${flags}  `);
  for (const { flags } of visible) expect(full).toContain(`  ${flags}`);
  expect(visible.map(({ long }) => long)).toEqual(expect.arrayContaining([...everydayFlags]));
});

test('-h leaves out the rare options, the connection options and the exit codes', () => {
  const rare = /--accept-acl|--timeout|--kerberos|Exit codes/;
  for (const name of ['import', 'undo']) {
    expect(print(`${name} -h`)).not.toMatch(rare);
    expect(print(`${name} -h`)).toContain('  --dry-run  ');
  }
});

test('-h describes the command after which it stands, also after arguments', () => {
  expect(print('cluster add zk-1:2181 -h')).toBe(print('cluster add -h'));
  expect(print('watch -h')).toBe(print('tail -h'));
});

test.each(['help import', 'import -h --help'])('"zooscope %s" prints the full help', (line) => {
  expect(print(line)).toBe(print('import --help'));
});
