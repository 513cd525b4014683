/** Reads a value as JSON, YAML or properties, in steps. */

import type { TimeSlicedTask } from '../../tasks/time-slicer.ts';
import { isPropertiesName } from '../properties-text.ts';
import { guessFieldSyntax, isBase64Token, isLineOfSeveralPairs } from './guess-syntax.ts';
import { parseJsonFieldsInSteps } from './json-fields.ts';
import type { Field } from './model.ts';
import { parsePropertiesFields } from './properties-fields.ts';
import { parseYamlFields } from './yaml-fields.ts';

export type SettingsSyntax = 'json' | 'yaml' | 'properties';

export interface Settings {
  readonly text: string;
  readonly syntax: SettingsSyntax;
  readonly documents: readonly Field[];
}

export type SettingsProblem = 'tooLarge' | 'unparsable' | 'severalPairs';

/** One step of each parser cannot be divided. At these lengths it takes up to a few tenths of a second. */
export const MAX_SETTINGS_LENGTHS: Readonly<Record<SettingsSyntax, number>> = {
  json: 1_048_576,
  properties: 1_048_576,
  yaml: 262_144,
};

/** @param name The name or the path of the znode. */
export function* readSettings(text: string, name = ''): TimeSlicedTask<Settings | SettingsProblem> {
  if (text.length > MAX_SETTINGS_LENGTHS.json) return 'tooLarge';

  const syntax = guessFieldSyntax(text, name);
  if (syntax === 'xml' || isBase64Token(text)) return 'unparsable';
  if (syntax === 'properties' && !isPropertiesName(name) && isLineOfSeveralPairs(text)) return 'severalPairs';

  const settings = yield* parseSettings(syntax, text);
  return typeof settings === 'string' || hasFields(settings.documents) ? settings : 'unparsable';
}

/** Reads a text whose syntax is known. */
export function* parseSettings(
  syntax: SettingsSyntax,
  text: string,
): TimeSlicedTask<Settings | 'tooLarge' | 'unparsable'> {
  if (text.length > MAX_SETTINGS_LENGTHS[syntax]) return 'tooLarge';

  yield;
  const documents = yield* parse(syntax, text);
  return documents === null ? 'unparsable' : { text, syntax, documents };
}

/** Almost any plain text is also a YAML scalar, so only a map or a list counts. */
export const hasFields = (documents: readonly Field[] | null): documents is readonly Field[] =>
  documents?.some((root) => root.kind !== 'scalar') === true;

function* parse(syntax: SettingsSyntax, text: string): TimeSlicedTask<readonly Field[] | null> {
  if (syntax === 'yaml') return parseYamlFields(text);
  return syntax === 'json' ? yield* parseJsonFieldsInSteps(text) : parsePropertiesFields(text);
}
