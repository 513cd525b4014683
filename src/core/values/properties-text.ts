/**
 * Reads the java.util.Properties format. It supports comments that start with # or !, keys that end at =, : or
 * whitespace, line continuation with a trailing backslash, and escape sequences.
 */

const WHITESPACE = /[ \t\f]/;

/** Whether the name or the path of a znode says that its value is in this format. */
export const isPropertiesName = (name: string): boolean => /\.properties$/i.test(name);

export interface PropertyLine {
  /** An entry has no leading whitespace, and its continued lines are joined. A comment is unchanged. */
  readonly text: string;
  readonly isComment: boolean;
  /** The number of its first line, starting at 1. */
  readonly line: number;
}

/** Yields the entries and comments. Empty lines are removed. */
export function* readPropertyLines(text: string): Generator<PropertyLine> {
  const lines = text.split(/\r\n|\n|\r/);
  for (let i = 0; i < lines.length; i++) {
    const line = i + 1;
    let part = trimStart(lines[i] as string);
    if (part === '') continue;
    if (part.startsWith('#') || part.startsWith('!')) {
      yield { text: lines[i] as string, isComment: true, line };
      continue;
    }
    const parts: string[] = [];
    while (endsWithContinuation(part)) {
      // Collect the parts and join them once, because repeated concatenation would copy the line for every part.
      parts.push(part.slice(0, -1));
      part = trimStart(lines[++i] ?? '');
    }
    yield { text: [...parts, part].join(''), isComment: false, line };
  }
}

const DOCUMENT_SEPARATOR = /^[#!]---[ \t\f]*$/;

/**
 * Returns the numbers of the lines at which Spring Boot's OriginTrackedPropertiesLoader starts another document. It
 * ignores a separator directly below a comment with the same sign, and one that a comment follows before the next key.
 */
export function findDocumentSeparators(text: string): Set<number> {
  const separators = new Set<number>();
  if (!text.includes('---')) return separators;

  const sinceLastKey: number[] = [];
  let comment = null as PropertyLine | null;
  for (const each of readPropertyLines(text)) {
    const followsComment: boolean = comment?.line === each.line - 1 && comment.text.trim()[0] === each.text[0];
    if (!each.isComment) sinceLastKey.length = 0;
    else if (DOCUMENT_SEPARATOR.test(each.text) && !followsComment) {
      separators.add(each.line);
      sinceLastKey.push(each.line);
    } else {
      comment = each;
      for (const line of sinceLastKey.splice(0)) separators.delete(line);
    }
  }
  return separators;
}

/** Splits a text before each of its document separators. */
export function splitPropertyDocuments(text: string): string[] {
  const lines = text.split(/(?<=\n|\r(?!\n))/);
  const starts = [1, ...findDocumentSeparators(text)].map((line) => line - 1);
  return starts.map((start, index) => lines.slice(start, starts[index + 1]).join(''));
}

function trimStart(line: string): string {
  let at = 0;
  while (at < line.length && WHITESPACE.test(line[at] as string)) at++;
  return line.slice(at);
}

/** Returns whether the line ends with an odd number of backslashes. */
function endsWithContinuation(line: string): boolean {
  let count = 0;
  while (count < line.length && line[line.length - 1 - count] === '\\') count++;
  return count % 2 === 1;
}

/** Splits a line at the first unescaped whitespace, = or :. One separator and the whitespace around it are dropped. */
export function splitPropertyLine(line: string): [key: string, value: string] {
  let end = 0;
  while (end < line.length) {
    const char = line[end] as string;
    if (char === '\\') {
      end += 2;
      continue;
    }
    if (char === '=' || char === ':' || WHITESPACE.test(char)) break;
    end++;
  }
  const key = line.slice(0, end);
  let rest = trimStart(line.slice(end));
  if (rest.startsWith('=') || rest.startsWith(':')) rest = trimStart(rest.slice(1));
  return [key, rest];
}

const ESCAPES: Readonly<Record<string, string>> = { t: '\t', n: '\n', r: '\r', f: '\f' };

/** Decodes the escapes of a key or a value. Returns null if a \u escape is not followed by four hex digits. */
export function unescapeProperty(text: string): string | null {
  if (!text.includes('\\')) return text;
  let out = '';
  for (let i = 0; i < text.length; i++) {
    const char = text[i] as string;
    if (char !== '\\') {
      out += char;
      continue;
    }
    i++;
    const next = text[i];
    if (next === undefined) break;
    if (next === 'u') {
      const digits = text.slice(i + 1, i + 5);
      if (!/^[0-9a-fA-F]{4}$/.test(digits)) return null;
      out += String.fromCharCode(Number.parseInt(digits, 16));
      i += 4;
    } else {
      out += ESCAPES[next] ?? next;
    }
  }
  return out;
}
