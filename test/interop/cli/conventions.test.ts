/** Checks the conventions of the command line on every registered command. A new command needs a row in the table. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Command } from 'commander';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { PROFILE_DEFAULTS } from '#app/connections/contract/connections.ts';
import { findOption } from '#app/shared/cli/scan-arguments.ts';
import { CLI_SYNTAXES, parseCliArguments } from '../../support/command-line.ts';
import { loadCommands } from '#hosts/cli/features.ts';
import { suggestCompletions } from '#hosts/cli/completion/suggest.ts';
import { createProgram } from '#hosts/cli/program.ts';
import { spawnCli } from '../../e2e/cli-process.ts';
import { pickFreePort } from '../../support/ports.ts';
import { createTemporaryDirectory, removeTemporaryDirectory } from '../../support/process-guard.ts';

interface Row {
  /** Valid arguments. CLOSED is a closed port, EXPORT a valid export file, and MISSING a file that does not exist. */
  readonly args: string;
  /** The exit code with these arguments. Without one, the command is only parsed. */
  readonly exits?: number;
  /** The code in the error object, or the released JSON in which the command reports this failure instead. */
  readonly error?: string | RegExp;
}

const unreachable = (args: string, exits: number): Row => ({ args, exits, error: 'Unreachable' });
const NO_MEMBERS = /"state":"(?:failed|refused)"|"error":\{/;

const ROWS: Readonly<Record<string, Row>> = {
  open: { args: 'CLOSED' },
  serve: { args: '--connect CLOSED' },
  sh: { args: 'CLOSED -c ls', exits: 3, error: /^\{"error":"Unreachable","message":/m },
  'connections list': { args: '' },
  'connections import': { args: 'MISSING' },
  'connections export': { args: 'orders' },
  'connections remove': { args: 'orders' },
  'formats list': { args: '' },
  'formats add': { args: 'xz --decoder unxz' },
  'formats remove': { args: 'xz' },
  completion: { args: 'bash' },
  version: { args: '' },
  ls: unreachable('CLOSED /a', 3),
  get: unreachable('CLOSED /a', 3),
  stat: unreachable('CLOSED /a', 3),
  tree: unreachable('CLOSED /a', 3),
  create: unreachable('CLOSED /a', 3),
  set: unreachable('CLOSED /a data', 3),
  tail: unreachable('CLOSED /a', 3),
  undo: { args: '1a2b3c4d', exits: 2, error: 'UnknownOperation' },
  export: unreachable('CLOSED /a -o MISSING.export', 3),
  diff: unreachable('CLOSED /a CLOSED /b', 4),
  import: unreachable('EXPORT CLOSED /a', 3),
  copy: unreachable('CLOSED /a CLOSED /b', 3),
  move: unreachable('CLOSED /a CLOSED /b', 3),
  delete: unreachable('CLOSED /a --recursive --yes', 3),
  sessions: unreachable('CLOSED', 1),
  who: unreachable('CLOSED /a', 1),
  top: unreachable('CLOSED', 1),
  locks: unreachable('CLOSED', 1),
  find: unreachable('CLOSED /a', 1),
  du: unreachable('CLOSED /a', 1),
  acl: unreachable('CLOSED /a', 1),
  lens: unreachable('CLOSED', 1),
  check: { args: 'CLOSED', exits: 4, error: /"code":"unreachable"/ },
  monitor: { args: 'CLOSED --rules MISSING', exits: 2, error: 'FileFailed' },
  rules: { args: '' },
  diagnose: { args: 'MISSING', exits: 2, error: 'FileFailed' },
  'cluster status': { args: 'CLOSED', exits: 1, error: /"error":"[^"]*refused/ },
  'cluster can-stop': { args: 'CLOSED --server 1', exits: 4, error: /"verdict":"unknown"/ },
  'cluster restart': { args: 'CLOSED --dry-run', exits: 4, error: NO_MEMBERS },
  'cluster add': { args: 'CLOSED --member MEMBER --dry-run', exits: 1, error: NO_MEMBERS },
  'cluster remove': { args: 'CLOSED --server 1 --dry-run', exits: 1, error: NO_MEMBERS },
  'cluster replace': { args: 'CLOSED --server 1 --member MEMBER --dry-run', exits: 1, error: NO_MEMBERS },
  'cluster promote': { args: 'CLOSED --server 1 --dry-run', exits: 1, error: NO_MEMBERS },
  log: { args: 'MISSING', exits: 2, error: 'FileFailed' },
  inspect: { args: 'MISSING', exits: 2, error: 'FileFailed' },
  'backup run': unreachable('CLOSED --to MISSING.archive', 1),
  'backup list': { args: 'MISSING', exits: 2, error: 'BadDataDirectory' },
  'backup verify': { args: 'MISSING', exits: 2, error: 'BadDataDirectory' },
  'backup restore': { args: 'MISSING --to MISSING.restored', exits: 2, error: 'BadDataDirectory' },
  ensemble: { args: '--detach --dir EXPORT', exits: 2, error: 'FileFailed' },
  demo: { args: 'CLOSED' },
  lab: { args: 'run MISSING', exits: 2, error: 'FileFailed' },
};

const listLeaves = (command: Command, path: string): { name: string; command: Command }[] =>
  command.commands.length === 0
    ? [{ name: path, command }]
    : command.commands.flatMap((each) => listLeaves(each, `${path} ${each.name()}`.trim()));

/** `zooscope server` is left out, because it takes the arguments of Apache's server. */
const COMMANDS = listLeaves(createProgram(CLI_SYNTAXES, [], ''), '').filter(({ name }) => name !== 'server');

let home: string;
let placeholders: Record<string, string>;

beforeAll(async () => {
  home = createTemporaryDirectory();
  const closed = `127.0.0.1:${await pickFreePort()}`;
  placeholders = {
    CLOSED: closed,
    MEMBER: `server.4=127.0.0.1:${await pickFreePort()}:${await pickFreePort()};${await pickFreePort()}`,
    MISSING: join(home, 'missing'),
    EXPORT: join(home, 'zkui.txt'),
  };
  writeFileSync(join(home, 'zkui.txt'), '/a=key=value\n');
  writeFileSync(join(home, 'empty'), '\n');
  const profile = { ...PROFILE_DEFAULTS, labId: null, lastOpenedMs: null, id: 'a', name: 'orders' };
  const profiles = [{ ...profile, connectString: closed }];
  writeFileSync(join(home, 'profiles.json'), JSON.stringify({ schema: 3, profiles }));
});
afterAll(() => removeTemporaryDirectory(home));

const parse = (argv: readonly string[], env = {}) => parseCliArguments(argv, '1', env);

test('the table has a row for each command', () => {
  expect(Object.keys(ROWS).sort()).toEqual(COMMANDS.map(({ name }) => name).sort());
});

describe.each(COMMANDS)('zooscope $name', ({ name, command }) => {
  const path = name.split(' ');
  const { args = '', exits, error } = ROWS[name] ?? {};
  const has = (flag: string): boolean => findOption(command, flag) !== undefined;
  const getArgv = (): string[] =>
    [...path, ...args.split(' ').filter(Boolean)].map((each) => each.replace(/^[A-Z]+/, (key) => placeholders[key]!));
  /** Inserts `--json` before the command, before its subcommand, before its arguments and at the end. */
  const withJsonInEachPosition = (argv: readonly string[]): string[][] =>
    [...new Set([0, 1, path.length, argv.length])].map((at) => argv.toSpliced(at, 0, '--json'));

  test('reports a usage error as JSON wherever --json stands', () => {
    expect(parse(getArgv())).not.toMatchObject({ kind: 'end' });
    for (const argv of withJsonInEachPosition([...getArgv(), '--bogus'])) {
      const result = parse(argv);
      expect(result).toMatchObject({ exitCode: 2, err: expect.stringMatching(/^zooscope: unknown option.*\n$/) });
      expect(JSON.parse((result as { out: string }).out)).toEqual({
        error: { code: 'InvalidParams', message: expect.stringMatching(/^unknown option/) },
      });
    }
    if (has('--json'))
      for (const argv of withJsonInEachPosition(getArgv())) expect(parse(argv)).toHaveProperty('json', true);
  });

  test("does not take --version for Zooscope's own option", () => {
    expect(parse([...getArgv(), '--version', '3'])).toMatchObject({ exitCode: 2 });
  });

  test('describes each of its options', () => {
    expect(command.options.filter(({ hidden, description }) => !hidden && description === '')).toEqual([]);
  });

  test('completes its options, file names and the saved connections', async () => {
    const flags = command.options.filter(({ hidden }) => !hidden).map(({ long, short }) => ({ value: long ?? short }));
    expect(await suggestCompletions(loadCommands, path, '-', home)).toMatchObject([...flags, { value: '--help' }]);
    for (const { short = '', long = short } of command.options.filter(({ flags }) => flags.endsWith('<file>')))
      expect(await suggestCompletions(loadCommands, [...path, long], '', home), long).toBe('files');
    if (has('--connection'))
      expect(await suggestCompletions(loadCommands, [...path, '--connection'], 'o', home)).toMatchObject([
        { value: 'orders' },
      ]);
  });

  if (has('--yes'))
    test('accepts -y for --yes', () => {
      expect(findOption(command, '-y')).toBe(findOption(command, '--yes'));
    });

  if (has('--auth'))
    test('warns once about an empty ZOOSCOPE_AUTH_FILE', () => {
      using write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
      for (const file of [join(home, 'empty'), '']) {
        write.mockClear();
        expect(parse(getArgv(), { ZOOSCOPE_AUTH_FILE: file })).not.toMatchObject({ kind: 'end' });
        expect(write.mock.calls).toEqual([[expect.stringMatching(/warning: ZOOSCOPE_AUTH_FILE .*no credentials/)]]);
      }
    });

  // These commands can fail only with a usage error or damaged settings.
  if (has('--json') && !['version', 'connections list', 'formats list'].includes(name))
    test('fails within its timeout, with its exit code and with JSON', { timeout: 45_000 }, async () => {
      const run = spawnCli(home, ['--json', ...getArgv(), ...(has('--timeout') ? ['--timeout', '200ms'] : [])]);
      const exitCode = await run.ended;
      const output = run.out() + run.err();
      expect(exitCode, output).toBe(exits);
      const objects = (run.out().match(/.+/g) ?? []).map((line): unknown => JSON.parse(line));
      if (error instanceof RegExp) expect(output).toMatch(error);
      else expect(objects.at(-1), output).toMatchObject({ error: { code: error, message: expect.any(String) } });
      expect(output).not.toMatch(/--resume|"resumable":true/);
    });
});
