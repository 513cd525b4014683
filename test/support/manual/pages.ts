/** Parses the README and the pages in docs/ into Markdown tokens. */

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

/** Returns all tokens of one type in a page, including those inside lists and tables. */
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

/** Returns the text of all inline code spans in a page. */
export const spansOf = (page: string): string[] => tokensOf(page, 'codespan').map(({ raw }) => raw.slice(1, -1));

/** Returns the inline code spans in the table columns that have this heading. */
export const spansBelow = (page: string, head: string): string[] =>
  tokensOf(page, 'table').flatMap(({ header, rows }) =>
    rows.flatMap(
      (row) =>
        row[header.findIndex(({ text }) => text === head)]?.text.split('`').filter((_, at) => at % 2 === 1) ?? [],
    ),
  );

export interface Block {
  readonly page: string;
  /** The language of the code block, or an empty string if the block specifies none. */
  readonly language: string;
  readonly text: string;
}

export const BLOCKS: readonly Block[] = PAGES.flatMap((page) =>
  tokensOf(page, 'code').map(({ lang = '', text }) => ({ page, language: lang, text: `${text}\n` })),
);

/** Returns the text of the first code block in this language. */
export const blockIn = (language: string): string => BLOCKS.find((block) => block.language === language)?.text ?? '';

export interface ShownCommand {
  readonly line: string;
  /** The lines that the page shows as the command's output. */
  readonly prints: readonly string[];
}

/** Returns the commands of a shell code block, without comments. Returns an empty list for other code blocks. */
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
  // Lines that share a variable must run in the same shell.
  return (/^\w+=\$\(/.test(text) ? [lines.join('\n')] : lines).map((line) => ({ line, prints: [] }));
}
