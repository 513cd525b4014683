/** What the README and docs/ name is there: pages, headings, commands, options, buttons. Their examples run in interop/manual-examples.test.ts. */

import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { appFiles } from '../../src/app/node/app-files.ts';
import { readCommandLine } from '../../src/hosts/cli/command-line.ts';
import { en } from '../support/messages.ts';
import { beginningOf, EXPECTED } from '../support/manual/expected.ts';
import { BLOCKS, commandsOf, PAGES, REPOSITORY, spansOf, tokensOf } from '../support/manual/pages.ts';

const COMMANDS = BLOCKS.flatMap(commandsOf);

const linksOf = (page: string): { file: string; anchor: string | undefined }[] =>
  [...tokensOf(page, 'link'), ...tokensOf(page, 'image')]
    .filter(({ href }) => !/^https?:/.test(href))
    .map(({ href }) => href.split('#'))
    .map(([file, anchor]) => ({ file: file ? join(dirname(page), file) : page, anchor }));

/** As GitHub makes them. */
const anchorsOf = (page: string): string[] =>
  tokensOf(page, 'heading').map(({ text }) =>
    text
      .toLowerCase()
      .replace(/[^\w -]/g, '')
      .replaceAll(' ', '-'),
  );

/** What the command line prints without running anything: help, or a mistake. */
function answerTo(words: readonly string[]): { readonly out: string; readonly err: string } {
  const command = readCommandLine(words, '');
  return command.kind === 'end' ? command : { out: '', err: '' };
}

test('every link leads somewhere', () => {
  const links = PAGES.flatMap((page) => linksOf(page).map((link) => ({ page, ...link })));
  expect(
    links.filter(
      ({ file, anchor }) =>
        !existsSync(join(REPOSITORY, file)) || (anchor !== undefined && !anchorsOf(file).includes(anchor)),
    ),
  ).toEqual([]);
});

test('the table of contents has every page, and that of commands every command', () => {
  const listed = linksOf('docs/README.md').map(({ file }) => file);
  expect(PAGES.filter((page) => !listed.includes(page))).toEqual(['README.md', 'docs/README.md']);
  const verbs = spansOf('docs/command-line.md').map((span) => span.replace('zooscope ', '').split(' ')[0]);
  expect(
    answerTo(['--help'])
      .out.match(/(?<=^ {2})[a-z]+/gm)
      ?.filter((verb) => !verbs.includes(verb)),
  ).toEqual([]);
});

test('every block names its language, every command has a row that expects something, and no row is left over', () => {
  expect(BLOCKS.filter(({ language }) => language === '')).toEqual([]);
  expect(
    COMMANDS.filter(({ line, prints }) => {
      const row = EXPECTED[beginningOf(line) ?? ''];
      if (row === undefined) return true;
      return 'why' in row ? !existsSync(join(REPOSITORY, row.by ?? '')) : row.says === undefined && prints.length === 0;
    }),
  ).toEqual([]);
  expect(Object.keys(EXPECTED).filter((key) => !COMMANDS.some(({ line }) => beginningOf(line) === key))).toEqual([]);
});

test('each command is understood as it is printed, with its own hosts and moments', () => {
  const calls = COMMANDS.flatMap(({ line }) => line.match(/(?<=(^|\| |\()zooscope )('.*?'|[^|<>)\n])+/gm) ?? []);
  expect(calls.length).toBeGreaterThan(50);
  for (const call of calls)
    expect
      .soft(answerTo(call.match(/'.*?'|".*?"|\S+/g)!.map((word) => word.replace(/^(['"])(.*)\1$/, '$2'))).err, call)
      .toBe('');
});

test('commands in sentences, tables and synopses have the options that stand with them', () => {
  const synopses = BLOCKS.filter(({ language }) => language === 'synopsis').flatMap(({ text }) => text.split('\n'));
  for (const line of [...PAGES.flatMap(spansOf), ...synopses]) {
    // `server` reads its own words.
    const verb = /^zooscope (?!server)(connections \w+|\w+)/.exec(line)?.[1];
    if (verb === undefined) continue;
    const known = answerTo([...verb.split(' '), '--help']).out.match(/--[\w-]+/g);
    expect.soft(known, line).toEqual(expect.arrayContaining(['--help', ...(line.match(/--[\w-]+/g) ?? [])]));
  }
});

test('buttons and menu items that open a dialog are called as in the window', () => {
  const texts = JSON.stringify(en).replace(/\{\w+\}/g, 'n');
  const named = PAGES.flatMap((page) =>
    [...tokensOf(page, 'strong'), ...tokensOf(page, 'em')].map(({ text }) => ({ page, text })),
  ).filter(({ text }) => /\w…$/.test(text));
  expect(named.length).toBeGreaterThan(20);
  expect(named.filter(({ text }) => !texts.includes(text))).toEqual([]);
});

test('the packed file has the name of this version', () => {
  expect(spansOf('docs/install.md')).toContain(`npm install --global zooscope-${appFiles(REPOSITORY).version}.tgz`);
});
