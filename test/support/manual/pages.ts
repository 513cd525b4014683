/** Parses the README and the pages in docs/ into Markdown tokens. */

import { readdirSync, readFileSync } from 'node:fs';
import { join, sep } from 'node:path';
import { lexer, walkTokens, type MarkedToken, type Token } from 'marked';

/** The rehearsal of the release checklist sets the variable, to check the pages of its clone. */
export const REPOSITORY_ROOT = process.env['ZOOSCOPE_CHECKED_ROOT'] ?? join(import.meta.dirname, '../../..');
/** The pages in this folder are generated from the help. test/tooling/cli-reference.test.ts checks their examples. */
export const GENERATED_PAGES_FOLDER = 'docs/reference/cli';
const isGeneratedPage = (page: string): boolean => page.startsWith(`${GENERATED_PAGES_FOLDER}/`);
export const MANUAL_PAGES = [
  'README.md',
  'README.zh-CN.md',
  ...readdirSync(join(REPOSITORY_ROOT, 'docs'), { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.md'))
    .map((name) => `docs/${name.replaceAll(sep, '/')}`),
];

const tokensByPage = new Map<string, Token[]>();

/** Returns all tokens of these types in a page, including those inside lists and tables. */
export function readMarkdownTokens<Type extends MarkedToken['type']>(
  page: string,
  ...types: Type[]
): Extract<MarkedToken, { type: Type }>[] {
  const found: Extract<MarkedToken, { type: Type }>[] = [];
  const tokens = tokensByPage.getOrInsertComputed(page, () => lexer(readFileSync(join(REPOSITORY_ROOT, page), 'utf8')));
  void walkTokens(tokens, (token) => {
    if (types.includes(token.type as Type)) found.push(token as Extract<MarkedToken, { type: Type }>);
  });
  return found;
}

/** Returns the text of all inline code spans in a page. */
export const listCodeSpans = (page: string): string[] =>
  readMarkdownTokens(page, 'codespan').map(({ raw }) => raw.slice(1, -1));

/** Returns the inline code spans in the table columns that have this heading. */
export const listCodeSpansInColumn = (page: string, heading: string): string[] =>
  readMarkdownTokens(page, 'table').flatMap(({ header, rows }) =>
    rows.flatMap(
      (row) =>
        row[header.findIndex(({ text }) => text === heading)]?.text.split('`').filter((_, at) => at % 2 === 1) ?? [],
    ),
  );

export interface ManualCodeBlock {
  readonly page: string;
  /** The second-level heading above the code block, or an empty string if there is none. */
  readonly section: string;
  /** The language of the code block, or an empty string if the block specifies none. */
  readonly language: string;
  readonly text: string;
}

function listCodeBlocks(page: string): ManualCodeBlock[] {
  let section = '';
  return readMarkdownTokens(page, 'heading', 'code').flatMap((token) => {
    if (token.type === 'code') return { page, section, language: token.lang ?? '', text: `${token.text}\n` };
    if (token.depth === 2) section = token.text;
    return [];
  });
}

export const MANUAL_CODE_BLOCKS: readonly ManualCodeBlock[] = MANUAL_PAGES.filter(
  (page) => !isGeneratedPage(page),
).flatMap(listCodeBlocks);

/** Returns the text of the first code block in this language. */
export const findFirstCodeBlock = (language: string): string =>
  MANUAL_CODE_BLOCKS.find((block) => block.language === language)?.text ?? '';

export interface DocumentedCommand {
  readonly line: string;
  /** The lines that the page shows as the command's output. */
  readonly prints: readonly string[];
}

/** Returns the commands of a shell code block, without comments. Returns an empty list for other code blocks. */
export function extractShellCommands({ language, text }: ManualCodeBlock): DocumentedCommand[] {
  if (language === 'console')
    return text
      .split(/^\$ /m)
      .slice(1)
      .map((part) => part.trim().split('\n'))
      .map(([line = '', ...prints]) => ({ line, prints }));
  if (language !== 'sh' && language !== 'yaml') return [];
  const lines = text
    .replace(/^- run: |(^| +)# .*/gm, '')
    .split('\n')
    .filter((line) => line !== '');
  // If the block starts by setting a variable, keep its lines together, because they must run in the same shell.
  return (/^\w+=\$\(/.test(text) ? [lines.join('\n')] : lines).map((line) => ({ line, prints: [] }));
}
