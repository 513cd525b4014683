/**
 * The only YAML parser. It accepts what SnakeYAML does, which is more than YAML 1.2; scripts/lib/patch-js-yaml.mjs
 * adapts the library to that. It also reads past the characters that stray-characters.ts reports. No alias is expanded.
 */

import { parseEvents, type Event } from 'js-yaml';
import { MAX_FIELD_DEPTH, type Field } from '../model.ts';
import { buildYamlTree } from './build-tree.ts';
import { describeYamlError, type YamlFault } from './faults.ts';

/** A text has either its documents or a fault. */
export type ParsedYaml =
  | { readonly documents: readonly Field[]; readonly fault?: undefined }
  | { readonly documents?: undefined; readonly fault: YamlFault };

export interface YamlOptions {
  /** Also accepts the mistakes that leave no doubt about the structure: `"C:\dir"`, and a value such as `%d` or `@a`. */
  readonly isLenient?: boolean;
}

/** Maven replaces placeholders such as `@project.version@` before the application reads the text. */
export const MAVEN_PLACEHOLDER = /^@[\w.-]+@/;

/** Matches a control character, or the start of a Maven placeholder. */
const TOLERATED = /[\0-\x08\x0b\x0c\x0e-\x1f]|@(?=[\w.-]+@)/g;
/** A file keeps its byte order mark when a tool puts a licence before it. */
const MARKED_COMMENT = '\n\ufeff#';
/** Matches a reserved character, but not the `%` of a directive. */
const RESERVED = /[@`]|(?<=[ \t[{,])%/g;
/** Matches a backslash, and captures the rest of its escape sequence if that is valid. */
const ESCAPE = /\\([0abtnvfre "/\\N_LP\t\r\n]|x[\da-fA-F]{2}|u[\da-fA-F]{4}|U00(?:0[\da-fA-F]|10)[\da-fA-F]{4})?/g;
/** This letter starts no escape sequence. */
const ORDINARY_CHARACTER = 'z';
/** The library also counts the levels that it only tries. */
const MAX_PARSER_DEPTH = 2 * MAX_FIELD_DEPTH + 10;

/** A merge key is an ordinary entry with the key `<<`. An empty document is a null scalar. */
export function parseYaml(text: string, { isLenient = false }: YamlOptions = {}): ParsedYaml {
  let events: Event[];
  try {
    events = parseYamlEvents(text, isLenient);
  } catch (error) {
    return { fault: describeYamlError(text, error) };
  }

  return buildYamlTree(text, events, isLenient ? keepInvalidEscapes : undefined);
}

/** @throws The library's error, if the text has a fault. */
export const parseYamlEvents = (text: string, isLenient = false): Event[] =>
  parseEvents(hideToleratedCharacters(text, isLenient), { maxDepth: MAX_PARSER_DEPTH });

/** The library only finds offsets in the result, which has the same length. The values come from the real text. */
function hideToleratedCharacters(text: string, isLenient: boolean): string {
  const hidden = text.replace(TOLERATED, ORDINARY_CHARACTER).replaceAll(MARKED_COMMENT, '\n##');
  if (!isLenient) return hidden;

  return hidden
    .replace(RESERVED, ORDINARY_CHARACTER)
    .replace(ESCAPE, (escape, valid?: string) => (valid === undefined ? ORDINARY_CHARACTER : escape));
}

const keepInvalidEscapes = (quoted: string): string =>
  quoted.replace(ESCAPE, (escape, valid?: string) => (valid === undefined ? '\\\\' : escape));
