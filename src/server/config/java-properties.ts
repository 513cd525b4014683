/**
 * Parses the java.util.Properties format, which zoo.cfg uses. It supports comments that start with # or !, keys that
 * end at =, : or whitespace, line continuation with a trailing backslash, and escape sequences.
 */

import { ConfigError } from './config-error.ts';

const WHITESPACE = /[ \t\f]/;

/**
 * Parses the text of a properties file. As in Java, the last value of a duplicate key wins.
 *
 * @throws ConfigError if a \u escape is not followed by four hex digits.
 */
export function parseJavaProperties(text: string): Map<string, string> {
  const out = new Map<string, string>();
  for (const line of logicalLines(text)) {
    const [key, value] = splitEntry(line);
    out.set(unescape(key, line), unescape(value, line));
  }
  return out;
}

/** Reads properties text like `parseJavaProperties`, but leaves the escapes in keys and values as they were written. */
export function listRawProperties(text: string): Map<string, string> {
  return new Map([...logicalLines(text)].map(splitEntry));
}

/**
 * Yields the logical lines. Comments, empty lines and leading whitespace are removed, and continued lines are joined.
 */
function* logicalLines(text: string): Generator<string> {
  const lines = text.split(/\r\n|\n|\r/);
  for (let i = 0; i < lines.length; i++) {
    let part = trimStart(lines[i] as string);
    if (part === '' || part.startsWith('#') || part.startsWith('!')) continue;
    const parts: string[] = [];
    while (endsWithContinuation(part)) {
      // Collect the parts and join them once, because repeated concatenation would copy the line for every part.
      parts.push(part.slice(0, -1));
      part = trimStart(lines[++i] ?? '');
    }
    yield [...parts, part].join('');
  }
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
function splitEntry(line: string): [string, string] {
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

function unescape(text: string, line: string): string {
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
      if (!/^[0-9a-fA-F]{4}$/.test(digits)) throw new ConfigError(`malformed \\u escape in the line: ${line}`);
      out += String.fromCharCode(Number.parseInt(digits, 16));
      i += 4;
    } else {
      out += ESCAPES[next] ?? next;
    }
  }
  return out;
}
