/** The README and the pages of docs/, as Markdown's tokens. */

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { lexer, walkTokens, type MarkedToken } from 'marked';

export const REPOSITORY = join(import.meta.dirname, '../../..');
export const PAGES = [
  'README.md',
  ...readdirSync(join(REPOSITORY, 'docs'))
    .filter((name) => name.endsWith('.md'))
    .map((name) => `docs/${name}`),
];

/** All of one type, also within lists and tables. */
export function tokensOf<Type extends MarkedToken['type']>(
  page: string,
  type: Type,
): Extract<MarkedToken, { type: Type }>[] {
  const found: Extract<MarkedToken, { type: Type }>[] = [];
  void walkTokens(lexer(readFileSync(join(REPOSITORY, page), 'utf8')), (token) => {
    if (token.type === type) found.push(token as Extract<MarkedToken, { type: Type }>);
  });
  return found;
}

/** What stands between backquotes in a page's sentences and tables. */
export const spansOf = (page: string): string[] => tokensOf(page, 'codespan').map(({ raw }) => raw.slice(1, -1));

/** The same, of the columns that have this head. */
export const spansBelow = (page: string, head: string): string[] =>
  tokensOf(page, 'table').flatMap(({ header, rows }) =>
    rows.flatMap(
      (row) =>
        row[header.findIndex(({ text }) => text === head)]?.text.split('`').filter((_, at) => at % 2 === 1) ?? [],
    ),
  );

export interface Block {
  readonly page: string;
  /** Empty where it names none. */
  readonly language: string;
  readonly text: string;
}

export const BLOCKS: readonly Block[] = PAGES.flatMap((page) =>
  tokensOf(page, 'code').map(({ lang = '', text }) => ({ page, language: lang, text: `${text}\n` })),
);

/** The first block of a language. */
export const blockIn = (language: string): string => BLOCKS.find((block) => block.language === language)?.text ?? '';

export interface ShownCommand {
  readonly line: string;
  /** The lines that the page shows as its output. */
  readonly prints: readonly string[];
}

/** The commands of a block for the shell, without comments; none of other blocks. */
export function commandsOf({ language, text }: Block): ShownCommand[] {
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
  // Lines that share a variable need one shell.
  return (/^\w+=\$\(/.test(text) ? [lines.join('\n')] : lines).map((line) => ({ line, prints: [] }));
}
