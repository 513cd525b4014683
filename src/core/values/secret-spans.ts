/** The ranges and names with which the searches for secrets work. */

export interface SecretSpan {
  readonly start: number;
  readonly end: number;
}

export interface FoundSecret extends SecretSpan {
  /** The dotted name of the setting, if the range is its whole value and not a part of a list or a block. */
  readonly name?: string | undefined;
}

/** A word of the text that may be the name of a secret. The slower searches start only at these. */
export interface HintedName {
  readonly name: string;
  readonly nameStart: number;
}

/** Whether a setting is a secret. `parent` is the dotted name of the secret that encloses it, if there is one. */
export type SecretTest = (name: string, parent?: string) => boolean;

export const MAX_NAME_LENGTH = 200;
/** Matches a quoted value, or a plain one up to a comment. */
const SCALAR = /"((?:[^"\\\n]|\\.){0,65536})"(?![^\s,}\]])|'((?:[^'\n]|''){0,65536})'(?![^\s,}\]])|(?!#).*?(?= #|$)/dmy;

export const joinNames = (parent: string | undefined, name: string): string =>
  parent === undefined ? name : `${parent}.${name}`.slice(0, MAX_NAME_LENGTH);

export function trimSpan(text: string, start: number, end: number): SecretSpan {
  const value = text.slice(start, end);
  return { start: end - value.trimStart().length, end: start + value.trimEnd().length };
}

export function locateScalar(text: string, at: number): SecretSpan {
  SCALAR.lastIndex = at;
  const [start, end] = SCALAR.exec(text)?.indices?.findLast(Boolean) ?? [at, at];
  return trimSpan(text, start, end);
}

/** Returns a test of hinted names that judges each name once, because a text repeats them. */
export function memoizeByName(test: (name: string) => boolean): (hinted: HintedName) => boolean {
  const results = new Map<string, boolean>();

  return ({ name }) => {
    const result = results.get(name) ?? test(name);
    results.set(name, result);
    return result;
  };
}

/** Returns the match of a sticky pattern at a position. */
export function matchAt(pattern: RegExp, text: string, position: number): RegExpExecArray | null {
  pattern.lastIndex = position;
  return pattern.exec(text);
}
