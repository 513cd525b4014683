import { Command } from 'commander';
import { expect, test } from 'vitest';
import { formatUnknownCommandError } from '#hosts/cli/usage-help.ts';
import type { NamedCommandSyntax } from '#app/shared/cli/registration.ts';
import { CLI_SYNTAXES } from '#test/support/command-line.ts';
import { parseCommandLineArguments } from '#hosts/cli/program.ts';

type Syntax = NamedCommandSyntax<{ readonly kind: string; readonly text: string }>;

const createSyntax = (name: string, group: string, order: number): Syntax => ({
  names: [name],
  group,
  order,
  define: (program, choose) =>
    void program.command(`${name} <text>`).action((text: string) => choose({ kind: name, text })),
});

test('no two registrations share a kind, a command name or a position', () => {
  const kinds = CLI_SYNTAXES.flatMap((syntax) => ('kind' in syntax ? syntax.kind : []));
  const names = CLI_SYNTAXES.flatMap((registration) => registration.names);
  const orders = CLI_SYNTAXES.map(({ order }) => order);
  for (const list of [kinds, names, orders]) expect([...new Set<unknown>(list)]).toEqual(list);
});

test.each(CLI_SYNTAXES)('the entry $names lists exactly the commands that it defines', (registration) => {
  const program = new Command();
  registration.define(program, () => undefined, [], {});
  expect(program.commands.map((command) => command.name()).sort()).toEqual(registration.names.toSorted());
});

test('the help sorts groups and commands by their order', () => {
  const syntaxes = [createSyntax('c', 'Second:', 3), createSyntax('b', 'First:', 2), createSyntax('a', 'First:', 1)];
  expect(parseCommandLineArguments(syntaxes, ['--help'], '1', {})).toMatchObject({
    exitCode: 0,
    out: expect.stringMatching(/First:\s+a\s+b\s+Second:\s+c\s/),
  });
});

test('a registration rewrites the arguments of its own commands only', () => {
  const syntaxes = [
    { ...createSyntax('a', 'All:', 1), rewriteArguments: () => ['a', 'new'] },
    createSyntax('b', 'All:', 2),
  ];
  expect(parseCommandLineArguments(syntaxes, ['a', 'old'], '1', {})).toEqual({ kind: 'a', text: 'new' });
  expect(parseCommandLineArguments(syntaxes, ['b', 'old'], '1', {})).toEqual({ kind: 'b', text: 'old' });
});

test('an unknown command gets the suggested alternative, or else a pointer to the help', () => {
  const suggestAlternative = (word: string) => (word === 'ls' ? 'try a' : undefined);
  const syntaxes = [createSyntax('b', 'All:', 2), { ...createSyntax('a', 'All:', 1), suggestAlternative }];
  expect(formatUnknownCommandError('ls', syntaxes)).toBe("zooscope: unknown command 'ls'. try a\n");
  expect(formatUnknownCommandError('x', syntaxes)).toBe(
    `zooscope: unknown command 'x'. Run "zooscope --help" to list the commands.\n`,
  );
});
