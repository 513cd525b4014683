/** Writes literal texts and globs as regular expressions, which RE2 and JavaScript read alike. */

/**
 * Escapes a text for a pattern that RE2 runs or that users see. `RegExp.escape` writes `\uXXXX` for some characters,
 * which RE2 rejects, and `\x61` for a leading `a`.
 */
export const escapeRegExp = (text: string): string => text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');

/** Converts a glob. See `createGlobPattern` for its syntax. */
export function globToRegexSource(text: string, isPath: boolean): string {
  const one = isPath ? '[^/]' : '.';
  const wildcards: Readonly<Record<string, string>> = { '/**/': '/(?:.*/)?', '**': '.*', '*': `${one}*`, '?': one };
  const toRegexSource = (part: string): string =>
    part.replace(/\/\*\*\/|\*\*|\{[^{},]*,[^{}]*\}|\[[!^]?[^\]]+\]|\\?[^]/gu, (piece) => {
      if (piece.length > 2 && piece.startsWith('{'))
        return `(?:${piece.slice(1, -1).split(',').map(toRegexSource).join('|')})`;
      if (piece.length > 2 && piece.startsWith('['))
        return `[${piece.slice(1, -1).replace(/^!/, '^').replace(/[\\[]/g, '\\$&')}]`;
      return wildcards[piece] ?? escapeRegExp(piece.length > 1 && piece.startsWith('\\') ? piece.slice(1) : piece);
    });
  return toRegexSource(text);
}
