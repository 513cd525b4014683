/**
 * Tokenizes and quotes the arguments of console commands. Quoting follows the POSIX shell, but nothing is expanded.
 * There are three exceptions, for compatibility with zkCli input:
 * - A word that starts with a bracket is JSON, and keeps its quotes.
 * - A backslash before a letter or digit is an ordinary character.
 * - A `;` inside a word is an ordinary character, as in `server.1=a:2888:3888;2181`.
 */

export interface CommandToken {
  readonly text: string;
  /**
   * Whether the first character of the token is outside quotes. Only such a token can be a flag or a file reference.
   */
  readonly plain: boolean;
  /** The token as a Windows file name, in which backslashes are path separators. It is absent if it equals `text`. */
  readonly windowsText?: string;
  /** The first unquoted escape, such as `\.`, whose character is not special there. `text` lacks its backslash. */
  readonly needlessEscape?: string;
  /** Set if the token mixes quoted and bare text, as `user="app"` does. An escaped character counts as neither. */
  readonly isPartlyQuoted?: true;
  readonly start: number;
  readonly end: number;
}

export interface TokenizedCommands {
  /** The tokens of each command. The last command is empty if the text ends after a command separator. */
  readonly commands: readonly (readonly CommandToken[])[];
  /** The unclosed quote or trailing backslash at the end of the text. Null if the text is complete. */
  readonly open: string | null;
}

/** Matches whitespace (including Unicode spaces from web pages and input methods), a line continuation or a comment. */
const SEPARATOR = /(?:[ \t\r\u00a0\u3000\ufeff]|\\\r?\n)+|#(?=[\s!#\u4e00-\u9fff]|$)[^\n]*/y;
/** Matches text to skip before a command: a comment, or a prompt that was copied from a tutorial. */
const COMMAND_PREFIX = /#[^\n]*|[$>] |\[zk(?:shell)?: ?[^\]\n]*\]/y;
const WORD_END = /[ \t\r\n\u00a0]|;(?=\s|$)|$/y;
const OPENING_QUOTE = /["']|\$'/y;
/** Matches the escape of a character that is special anywhere in a word, such as a space or a quote. */
const SPECIAL_ESCAPE = /\\(?:[\s'"\\;]|\$\\?')/y;
/** At the start of a word, these characters begin a comment, JSON, a file reference, a flag or a shell operator. */
const SPECIAL_FIRST_ESCAPE = /\\[#{[@|<>&-]/y;
const ESCAPES: Readonly<Record<string, string>> = {
  n: '\n',
  r: '\r',
  t: '\t',
  e: '\u001b',
  0: '\0',
  '\\': '\\',
  "'": "'",
  '"': '"',
};

function matchLengthAt(pattern: RegExp, text: string, at: number): number | null {
  pattern.lastIndex = at;
  return pattern.exec(text)?.[0].length ?? null;
}

/** Splits a text into tokenized commands. A command ends at a line break, or at a `;` at the end of a word. */
export function tokenizeCommands(text: string): TokenizedCommands {
  let words: CommandToken[] = [];
  const commands = [words];
  let open: string | null = null;
  for (let at = 0; at < text.length;) {
    const gap =
      matchLengthAt(SEPARATOR, text, at) ?? (words.length === 0 ? matchLengthAt(COMMAND_PREFIX, text, at) : null);
    if (gap !== null) {
      at += gap;
    } else if (text[at] === '\n' || text[at] === ';') {
      if (words.length > 0) commands.push((words = []));
      at++;
    } else {
      const word = readWord(text, at);
      const plain = !/^(?:['"\\]|\$')/.test(text.slice(at, at + 2));
      const source = text.slice(at, word.end);
      const windowsText = source.includes('\\') ? readWindowsWord(source) : word.text;
      words.push({
        text: word.text,
        plain,
        start: at,
        end: word.end,
        ...(windowsText !== word.text && { windowsText }),
        ...(word.needlessEscape !== undefined && { needlessEscape: word.needlessEscape }),
        ...(word.isPartlyQuoted && { isPartlyQuoted: true }),
      });
      ({ open, end: at } = word);
    }
  }
  return { commands, open };
}

interface TokenFragment {
  readonly text: string;
  readonly end: number;
  readonly open: string | null;
}

interface Word extends TokenFragment {
  readonly needlessEscape: string | undefined;
  readonly isPartlyQuoted: boolean;
}

function readWord(text: string, start: number): Word {
  let at = findClosingBracketEnd(text, start);
  let word = text.slice(start, at);
  let open: string | null = null;
  let needlessEscape: string | undefined;
  let hasBareText = word !== '';
  let hasQuotes = false;
  while (open === null && matchLengthAt(WORD_END, text, at) === null) {
    const piece = readFragment(text, at);
    const isEscape = text[at] === '\\' && piece.end === at + 2;
    if (isEscape && !escapesSpecialCharacter(text, at, at === start))
      needlessEscape ??= `\\${String.fromCodePoint(text.codePointAt(at + 1) ?? 0)}`;
    if (matchLengthAt(OPENING_QUOTE, text, at) !== null) hasQuotes = true;
    else if (!isEscape) hasBareText = true;
    word += piece.text;
    ({ open, end: at } = piece);
  }
  return { text: word, end: at, open, needlessEscape, isPartlyQuoted: hasQuotes && hasBareText };
}

const escapesSpecialCharacter = (text: string, at: number, startsWord: boolean): boolean =>
  matchLengthAt(SPECIAL_ESCAPE, text, at) !== null ||
  (startsWord && matchLengthAt(SPECIAL_FIRST_ESCAPE, text, at) !== null);

/** Matches the prefixes that may precede a file name within a word, as in `@file`, `-o=file` or `file://file`. */
const BEFORE_FILE_NAME = /^(?:@|[-\w.]+=|[a-z]+:\/\/)?$/;

/**
 * Reads a word as a Windows file name, in which a backslash is normally a path separator. Before a space, a quote or
 * another backslash, a backslash is still an escape character, so that names the user has already escaped keep working.
 * As an exception, the two backslashes at the start of a UNC path are both kept.
 */
function readWindowsWord(source: string): string {
  let word = '';
  for (let at = 0; at < source.length;) {
    const piece = readFragment(source, at);
    const typed = source.slice(at, piece.end);
    const isQuoted = typed.startsWith('"');
    const inner = isQuoted ? typed.slice(1, -1) : typed;
    if (isQuoted || typed.startsWith('\\')) {
      const isUnc = BEFORE_FILE_NAME.test(word) && /^"?\\\\[^\\]/.test(source.slice(at, at + 4));
      word += (isUnc ? '\\' : '') + inner.replace(isQuoted ? /\\(["\\])|\\\n/g : /\\([ '"\\])|\\\n/g, '$1');
    } else word += piece.text;
    at = piece.end;
  }
  return word;
}

/**
 * Returns the offset after the bracket that closes the one at `start`. Returns `start` if there is no opening bracket,
 * or if it is not closed on the same line.
 */
function findClosingBracketEnd(text: string, start: number): number {
  if (text[start] !== '{' && text[start] !== '[') return start;
  let depth = 0;
  let inString = false;
  for (let at = start; at < text.length && text[at] !== '\n'; at++) {
    const char = text.charAt(at);
    if (char === '\\') at++;
    else if (char === '"') inString = !inString;
    else if (!inString && '{['.includes(char)) depth++;
    else if (!inString && '}]'.includes(char) && --depth === 0) return at + 1;
  }
  return start;
}

function readFragment(text: string, at: number): TokenFragment {
  const char = text.charAt(at);
  const next = text.charAt(at + 1);
  if (char === "'") return readQuoted(text, at + 1, char, null);
  if (char === '"') return readQuoted(text, at + 1, char, (inner) => inner.replace(/\\(["\\$`])|\\\n/g, '$1'));
  if (char === '$' && next === "'") return readQuoted(text, at + 2, next, decodeEscapes);
  if (char !== '\\' || /[\p{L}\p{N}]/u.test(next)) return { text: char, end: at + 1, open: null };
  return next === ''
    ? { text: '', end: at + 1, open: char }
    : { text: next === '\n' ? '' : next, end: at + 2, open: null };
}

/**
 * Reads quoted text up to the closing quote.
 *
 * @param unescape Decodes the escapes in the quoted text. Null means that a backslash is an ordinary character.
 */
function readQuoted(
  text: string,
  start: number,
  quote: string,
  unescape: ((inner: string) => string) | null,
): TokenFragment {
  let at = start;
  while (at < text.length && text[at] !== quote) at += unescape !== null && text[at] === '\\' ? 2 : 1;
  const inner = text.slice(start, at);
  return {
    text: unescape?.(inner) ?? inner,
    end: Math.min(at + 1, text.length),
    open: at < text.length ? null : quote,
  };
}

const decodeEscapes = (inner: string): string =>
  inner.replace(/\\(x[0-7][\da-fA-F]|u[\da-fA-F]{4}|[^])/g, (whole, code: string) =>
    code.length > 1 ? String.fromCharCode(Number.parseInt(code.slice(1), 16)) : (ESCAPES[code] ?? whole),
  );

/** Quotes a text as a single-line argument that cannot be mistaken for a flag or a file reference. */
export function quoteCommandArgument(text: string): string {
  if (/^[\p{L}\p{N}_/.][\p{L}\p{N}_/.:,=+%@-]*$/u.test(text)) return text;
  if (!/['\p{C}\p{Zl}\p{Zp}]/u.test(text)) return `'${text}'`;
  const escape = (unit: string): string =>
    `\\${Object.keys(ESCAPES).find((key) => ESCAPES[key] === unit) ?? `u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`}`;
  return `$'${text.replace(/['\\\p{C}\p{Zl}\p{Zp}]/gu, (found) => found.split('').map(escape).join(''))}'`;
}
