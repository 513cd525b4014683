/** Turns the library's errors, which call most mistakes a bad indentation, into the causes that a user can fix. */

import { COLLECTION_STYLE, EVENT_ID, SCALAR_STYLE, type Event, type ScalarEvent } from 'js-yaml';
import { findLineStart } from './block-range.ts';

export type YamlErrorKind =
  | 'indent'
  | 'tab'
  | 'colon'
  | 'key'
  | 'bracket'
  | 'quote'
  | 'comma'
  | 'escape'
  | 'alias'
  | 'start'
  | 'deep'
  | 'noBreakSpace'
  | 'other';

/** The first error for which an application would reject a text. It quotes nothing, because that could be a password. */
export interface YamlFault {
  readonly fault: YamlErrorKind;
  /** The offset in UTF-16 code units. For a quote or a bracket that is not closed, it is where that opens. */
  readonly at: number;
}

/** An error of the patched library. */
interface ParserError {
  readonly reason: string;
  readonly position: number;
  readonly events: readonly Event[];
}

/** Matches a line up to the no-break space that follows the colon of its key, as in text from a web page. */
const KEY_WITH_NO_BREAK_SPACE = /^[ \t-]*(?:"[^"\n]*"|'[^'\n]*'|[^\s"'#:-][^\n#:]*):(?=\u00a0)/;
/** Matches a line up to a no-break space in its indentation, or after the dash of a list item. */
const INDENT_WITH_NO_BREAK_SPACE = /^[ \t-]*(?=\u00a0)/;

/** Returns a fault if the line at `offset` has a no-break space where YAML's structure needs an ordinary one. */
export function findNoBreakSpace(text: string, offset: number): YamlFault | null {
  const lineStart = findLineStart(text, offset);
  const rest = text.slice(lineStart);
  const before = INDENT_WITH_NO_BREAK_SPACE.exec(rest) ?? KEY_WITH_NO_BREAK_SPACE.exec(rest);
  return before === null ? null : { fault: 'noBreakSpace', at: lineStart + before[0].length };
}

const findLastScalar = (events: readonly Event[]): ScalarEvent | undefined =>
  events.findLast((event): event is ScalarEvent => event.type === EVENT_ID.SCALAR && event.valueStart >= 0);

/** An alias, a tag or an anchor can stand alone where a key is expected. The result is negative if none does. */
function findLastProperty(events: readonly Event[]): number {
  const last = events.at(-1);
  if (last?.type === EVENT_ID.ALIAS) return last.anchorStart - 1;
  return last?.type === EVENT_ID.SCALAR ? Math.max(last.anchorStart - 1, last.tagStart) : -1;
}

/** @throws The error itself, if it is not about the text. */
export function describeYamlError(text: string, error: unknown): YamlFault {
  if (!(error instanceof Error && 'events' in error)) throw error;
  const parserError = error as unknown as ParserError;
  const { reason, position: at } = parserError;

  if (reason.startsWith('nesting exceeded')) return { fault: 'deep', at };
  if (/escape sequence|hexadecimal|code point/.test(reason)) return { fault: 'escape', at: text.lastIndexOf('\\', at) };

  const quote = findUnclosedQuote(text, parserError);
  if (quote !== null) return { fault: 'quote', at: quote };

  const bracket = findOpenBracket(text, parserError.events);
  if (bracket !== null) return describeFlowError(text, at, bracket);

  const found = describeBlockError(text, parserError);
  return findNoBreakSpace(text, found.at) ?? findNoBreakSpace(text, at) ?? found;
}

function findUnclosedQuote(text: string, { reason, position, events }: ParserError): number | null {
  const scalar = findLastScalar(events);

  if (reason.endsWith('quoted scalar')) {
    // Only indicators, comments and properties lie between the last scalar and this one.
    const toQuote = /(?:#.*|[^"'#])*/y;
    toQuote.lastIndex = scalar === undefined ? 0 : scalar.valueEnd + (isQuoted(scalar.style) ? 1 : 0);
    toQuote.test(text);
    return Math.min(toQuote.lastIndex, position);
  }

  // The quote of a later value has closed this one, so the error is in the rest of that value.
  const isClosedByOther =
    scalar !== undefined &&
    isQuoted(scalar.style) &&
    scalar.valueStart < findLineStart(text, scalar.valueEnd) &&
    text.slice(scalar.valueEnd + 1, position).trim() === '';
  return isClosedByOther && findLineStart(text, position) <= scalar.valueEnd ? scalar.valueStart - 1 : null;
}

const isQuoted = (style: number): boolean =>
  style === SCALAR_STYLE.SINGLE_QUOTED || style === SCALAR_STYLE.DOUBLE_QUOTED;

/** Returns the offset of the outermost bracket that is still open. */
function findOpenBracket(text: string, events: readonly Event[]): number | null {
  const open: (number | null)[] = [];
  for (const event of events) {
    if (event.type === EVENT_ID.POP) open.pop();
    else if (event.type === EVENT_ID.DOCUMENT) open.push(null);
    else if (event.type === EVENT_ID.MAPPING || event.type === EVENT_ID.SEQUENCE)
      open.push(event.style === COLLECTION_STYLE.FLOW && '[{'.includes(text.charAt(event.start)) ? event.start : null);
  }
  return open.find((start) => start !== null) ?? null;
}

function describeFlowError(text: string, at: number, bracket: number): YamlFault {
  const [first = '', ...later] = text.slice(findLineStart(text, bracket), at + 1).split('\n');
  const indent = first.search(/\S/);
  // The settings after a missing bracket look like its content, until one of them makes no sense there.
  const hasLeftBrackets = later.some((line) => /^\s*[^\s#]/.test(line) && line.search(/\S/) <= indent);
  const character = text.charAt(at);

  if (hasLeftBrackets || ']}'.includes(character)) return { fault: 'bracket', at: bracket };
  if ('@`%-|>'.includes(character)) return { fault: 'start', at };
  return { fault: character === ':' ? 'colon' : 'comma', at };
}

function describeBlockError(text: string, { reason, position, events }: ParserError): YamlFault {
  const lineStart = findLineStart(text, position);
  const before = text.slice(lineStart, position);
  const character = text.charAt(position);
  const scalarStart = findLastScalar(events)?.valueStart ?? position;

  if (reason.startsWith('tab ') || /^ *\t/.test(before)) return { fault: 'tab', at: text.indexOf('\t', lineStart) };
  if (/mapping key|implicit key|key-value separator/.test(reason))
    return { fault: 'key', at: Math.max(scalarStart, findLastProperty(events)) };
  if (!/^bad indentation|^end of the stream/.test(reason)) return { fault: 'other', at: position };

  if (/[@`%,]/.test(character)) return { fault: 'start', at: position };
  if (character === ':') {
    // A first key that lacks its colon or the space after it runs on into the next key.
    const isKey = scalarStart < lineStart && /^[\s-]*$/.test(text.slice(findLineStart(text, scalarStart), scalarStart));
    return { fault: isKey ? 'key' : 'colon', at: scalarStart };
  }
  return { fault: before.trim() === '' ? 'indent' : 'other', at: position };
}
