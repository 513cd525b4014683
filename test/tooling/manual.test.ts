/**
 * Checks that the pages, headings, commands, options and buttons that the README and docs/ mention exist.
 * manual-examples.test.ts runs their examples.
 */

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, dirname, join, posix } from 'node:path';
import { expect, test } from 'vitest';
import { locateAppFiles } from '../../src/app/shared/node/app-files.ts';
import { parseCliArguments } from '../support/command-line.ts';
import { englishMessages } from '../support/messages.ts';
import { extractZooscopeCalls } from '../support/manual/command-help.ts';
import { findManualCommandPrefix, MANUAL_COMMAND_EXPECTATIONS } from '../support/manual/expected.ts';
import {
  GENERATED_PAGES_FOLDER,
  MANUAL_CODE_BLOCKS,
  extractShellCommands,
  MANUAL_PAGES,
  REPOSITORY_ROOT,
  listCodeSpans,
  listCodeSpansInColumn,
  readMarkdownTokens,
} from '../support/manual/pages.ts';

const ROOT_PAGES = readdirSync(REPOSITORY_ROOT).filter((name) => name.endsWith('.md'));
const COMMANDS = MANUAL_CODE_BLOCKS.flatMap(extractShellCommands);

const listLinks = (page: string): { file: string; anchor: string | undefined }[] =>
  [...readMarkdownTokens(page, 'link'), ...readMarkdownTokens(page, 'image')]
    .filter(({ href }) => !/^https?:/.test(href))
    .map(({ href }) => href.split('#'))
    .map(([file, anchor]) => ({ file: file ? posix.join(dirname(page), file) : page, anchor }));

/** Returns the anchors of a page's headings, as GitHub generates them. */
const listAnchors = (page: string): string[] =>
  readMarkdownTokens(page, 'heading').map(({ text }) =>
    text
      .toLowerCase()
      .replace(/[^\p{L}\p{N} _-]/gu, '')
      .replaceAll(' ', '-'),
  );

/** Returns the help text or usage error that the CLI prints for these arguments, without running the command. */
function getParserOutput(args: readonly string[]): { readonly out: string; readonly err: string } {
  const command = parseCliArguments(args, '');
  return command.kind === 'end' ? command : { out: '', err: '' };
}

test('every relative link points to an existing file and heading', () => {
  const pages = [...new Set([...MANUAL_PAGES, ...ROOT_PAGES])];
  const links = pages.flatMap((page) => listLinks(page).map((link) => ({ page, ...link })));
  expect(
    links.filter(
      ({ file, anchor }) =>
        !existsSync(join(REPOSITORY_ROOT, file)) || (anchor !== undefined && !listAnchors(file).includes(anchor)),
    ),
  ).toEqual([]);
});

test('the pages that a package ships link only to files that it ships', () => {
  const { files } = JSON.parse(readFileSync(join(REPOSITORY_ROOT, 'package.json'), 'utf8')) as { files: string[] };
  // npm adds these by itself.
  const shipped = [...files, 'README.md', 'README.zh-CN.md', 'LICENSE'];
  const isShipped = (file: string): boolean => shipped.some((entry) => file === entry || file.startsWith(`${entry}/`));

  const pages = [...new Set([...MANUAL_PAGES, ...files.filter((file) => file.endsWith('.md'))])].filter(isShipped);
  const links = pages.flatMap((page) => listLinks(page).map(({ file }) => ({ page, file })));
  expect(links.filter(({ file }) => !isShipped(file))).toEqual([]);
});

test('the table of contents lists every page, directly or through the command reference', () => {
  const listed = ['docs/README.md', `${GENERATED_PAGES_FOLDER}/README.md`].flatMap(listLinks).map(({ file }) => file);
  expect(MANUAL_PAGES.filter((page) => !listed.includes(page))).toEqual([
    'README.md',
    'README.zh-CN.md',
    'docs/README.md',
  ]);
});

test('every code block has a language, every example command has an expectation, and no expectation is unused', () => {
  expect(MANUAL_CODE_BLOCKS.filter(({ language }) => language === '')).toEqual([]);
  expect(
    COMMANDS.filter(({ line, prints }) => {
      const row = MANUAL_COMMAND_EXPECTATIONS[findManualCommandPrefix(line) ?? ''];
      if (row === undefined) return true;
      return 'why' in row
        ? !existsSync(join(REPOSITORY_ROOT, row.by ?? ''))
        : row.says === undefined && prints.length === 0;
    }),
  ).toEqual([]);
  expect(
    Object.keys(MANUAL_COMMAND_EXPECTATIONS).filter(
      (key) => !COMMANDS.some(({ line }) => findManualCommandPrefix(line) === key),
    ),
  ).toEqual([]);
});

test('every example command parses exactly as it is written', { tags: 'slow' }, () => {
  // The guide to deployments has its ACL in a variable of the CI job.
  const calls = COMMANDS.flatMap(({ line }) => extractZooscopeCalls(line.replace('$SHOP_ACL', 'auth::cdrw')));
  expect(calls.length).toBeGreaterThan(50);
  for (const args of calls) expect.soft(getParserOutput(args).err, args.join(' ')).toBe('');
});

test('every option in an inline command or synopsis exists for that command', { tags: 'slow' }, () => {
  const synopses = MANUAL_CODE_BLOCKS.filter(({ language }) => language === 'synopsis').flatMap(({ text }) =>
    text.split('\n'),
  );
  const helpBySubcommand = new Map<string, string>();
  for (const line of [...MANUAL_PAGES.flatMap(listCodeSpans), ...synopses]) {
    // `zooscope server` parses its own arguments, so it is excluded.
    const subcommand = /^zooscope (?!server)((?:connections|formats) \w+|\w+(:\d+)?)/.exec(line)?.[1];
    if (subcommand === undefined) continue;
    const readHelp = () => getParserOutput([...subcommand.split(' '), '--help']).out;
    const known = helpBySubcommand.getOrInsertComputed(subcommand, readHelp).match(/--[\w-]+/g);
    expect.soft(known, line).toEqual(expect.arrayContaining(['--help', ...(line.match(/--[\w-]+/g) ?? [])]));
  }
});

test('the names of buttons and menu items that open a dialog match the UI', () => {
  const texts = JSON.stringify(englishMessages).replace(/\{\w+\}/g, 'n');
  const mentionedLabels = MANUAL_PAGES.flatMap((page) =>
    [...readMarkdownTokens(page, 'strong'), ...readMarkdownTokens(page, 'em')].map(({ text }) => ({ page, text })),
  ).filter(({ text }) => /\w…$/.test(text));
  expect(mentionedLabels.length).toBeGreaterThan(20);
  expect(mentionedLabels.filter(({ text }) => !texts.includes(text))).toEqual([]);
});

test("the troubleshooting page quotes messages that are in Zooscope's source", { tags: 'slow' }, () => {
  const source = readdirSync(join(REPOSITORY_ROOT, 'src'), { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.ts'))
    .map((file) => readFileSync(join(REPOSITORY_ROOT, 'src', file), 'utf8'))
    .join('\n');
  const messages = listCodeSpansInColumn('docs/troubleshooting.md', 'message');
  expect(messages.length).toBeGreaterThan(20);
  expect(messages.filter((message) => !source.includes(message))).toEqual([]);
});

test('every screenshot is used by a page', () => {
  const linked = MANUAL_PAGES.flatMap(listLinks).map(({ file }) => basename(file));
  expect(readdirSync(join(REPOSITORY_ROOT, 'docs/images')).filter((name) => !linked.includes(name))).toEqual([]);
});

test('the install instructions use the tarball name of the current version', () => {
  expect(listCodeSpans('docs/install.md')).toContain(
    `npm install --global zooscope-${locateAppFiles(REPOSITORY_ROOT).version}.tgz`,
  );
});
