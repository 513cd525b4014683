/** Explains why the fields of a value cannot be read, in terms that JSON, YAML and properties share. */

import { stripComments } from 'jsonc-parser';
import { guessFieldSyntax } from '#core/values/fields/guess-syntax.ts';
import { findJsonSyntaxProblem, offsetToLineColumn, type JsonSyntaxErrorKind } from '#core/values/json-text.ts';
import { readPropertyLines, unescapeProperty } from '#core/values/properties-text.ts';
import { findYamlFault, type YamlErrorKind } from '#core/values/syntax/yaml-syntax.ts';

export type SyntaxCause =
  | 'tab'
  | 'indent'
  | 'colon'
  | 'comma'
  | 'trailingComma'
  | 'key'
  | 'value'
  | 'unclosed'
  | 'escape'
  | 'alias'
  | 'noBreakSpace'
  | 'other';

export interface SettingsSyntaxProblem {
  readonly syntax: 'JSON' | 'YAML' | 'properties';
  /** Starts at 1. */
  readonly line: number;
  readonly cause: SyntaxCause;
}

const CAUSES: Readonly<Record<JsonSyntaxErrorKind | YamlErrorKind, SyntaxCause>> = {
  tab: 'tab',
  indent: 'indent',
  colon: 'colon',
  comma: 'comma',
  key: 'key',
  empty: 'value',
  value: 'value',
  number: 'value',
  start: 'value',
  end: 'unclosed',
  bracket: 'unclosed',
  quote: 'unclosed',
  string: 'escape',
  escape: 'escape',
  alias: 'alias',
  noBreakSpace: 'noBreakSpace',
  trailing: 'other',
  fullWidth: 'other',
  deep: 'other',
  other: 'other',
};
/** An INI section and Java's `{a=1}` also start with a bracket. */
const JSON_START = /^\s*(?:\[\s*)?(?:\{\s*["“]|\[\s*["\d])/;
const YAML_KEY = /^[^\s#=:][^\n=:]*:(?:\s|$)/m;

/** Returns null if the text has no error, or does not resemble any of these syntaxes. */
export function findSettingsSyntaxProblem(text: string, name: string): SettingsSyntaxProblem | null {
  switch (guessFieldSyntax(text, name)) {
    case 'json':
      return findJsonProblem(stripComments(text, ' '));
    case 'yaml': {
      const found = YAML_KEY.test(text) ? findYamlFault(text) : null;
      return found && { syntax: 'YAML', line: offsetToLineColumn(text, found.at).line, cause: CAUSES[found.fault] };
    }
    case 'properties': {
      const bad = Array.from(readPropertyLines(text)).find(
        (each) => !each.isComment && unescapeProperty(each.text) === null,
      );
      return bad ? { syntax: 'properties', line: bad.line, cause: 'escape' } : null;
    }
    case 'xml':
      return null;
  }
}

function findJsonProblem(text: string): SettingsSyntaxProblem | null {
  const found = JSON_START.test(text) ? findJsonSyntaxProblem(text) : null;
  if (found === null) return null;

  const before = text.slice(0, found.at).trimEnd();
  const isTrailingComma = before.endsWith(',') && /[\]}]/.test(text.charAt(found.at));
  return isTrailingComma
    ? { syntax: 'JSON', line: offsetToLineColumn(text, before.length).line, cause: 'trailingComma' }
    : { syntax: 'JSON', line: found.line, cause: CAUSES[found.fault] };
}
