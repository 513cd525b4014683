/** Checks the examples in the help, and the pages that are generated from the help. `npm run docs:cli` updates them. */

import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parseCliArguments } from '../support/command-line.ts';
import { parseServerCommandLine } from '../../src/hosts/server/command-line.ts';
import { extractZooscopeCalls, listSubcommandHelp, readCommandHelp } from '../support/manual/command-help.ts';
import { renderCommandPages } from '../support/manual/command-pages.ts';
import { GENERATED_PAGES_FOLDER, REPOSITORY_ROOT } from '../support/manual/pages.ts';

const COMMANDS = listSubcommandHelp(readCommandHelp('')).flatMap((help) => [help, ...listSubcommandHelp(help)]);
const PAGES = renderCommandPages();
const FOLDER = join(REPOSITORY_ROOT, GENERATED_PAGES_FOLDER);

test('the help lists commands and subcommands', () => {
  expect(COMMANDS.map(({ name }) => name)).toEqual(expect.arrayContaining(['server', 'sh', 'connections list']));
});

test.each(COMMANDS)('the help of $name has an example, and every example parses', ({ name, examples }) => {
  const lines = examples.filter((line) => line !== '' && !line.startsWith('#'));
  expect(lines.filter((line) => extractZooscopeCalls(line).length === 0)).toEqual([]);
  const calls = lines.flatMap(extractZooscopeCalls);
  expect(calls.filter((args) => `${args.join(' ')} `.startsWith(`${name} `))).not.toEqual([]);
  for (const args of calls) {
    const parsed = parseCliArguments(args, '');
    expect(parsed).not.toMatchObject({ kind: 'end' });
    if (parsed.kind === 'server') expect(parseServerCommandLine(parsed.argv)).not.toBeNull();
  }
});

test.each([...PAGES])('%s is up to date (run "npm run docs:cli" if it is not)', async (file, text) => {
  await expect(text).toMatchFileSnapshot(join(FOLDER, file));
});

test('no page describes a command that does not exist', () => {
  expect(readdirSync(FOLDER).filter((file) => !PAGES.has(file))).toEqual([]);
});
