/** Reads a value as JSON, YAML or properties, in steps. */

import type { TimeSlicedTask } from '../../tasks/time-slicer.ts';
import { readPropertyLines } from '../properties-text.ts';
import { detectTextKind } from '../text-kind.ts';
import { parseJsonFieldsInSteps } from './json-fields.ts';
import type { Field, FieldSyntax } from './model.ts';
import { parsePropertiesFields } from './properties-fields.ts';
import { parseYamlFieldsInSteps } from './yaml-fields.ts';

export type SettingsSyntax = 'json' | 'yaml' | 'properties';

export interface Settings {
  readonly syntax: SettingsSyntax;
  readonly documents: readonly Field[];
}

export type SettingsProblem = 'tooLarge' | 'unparsable';

/** One step of each parser cannot be divided. At these lengths it takes up to a few tenths of a second. */
export const MAX_SETTINGS_LENGTHS: Readonly<Record<SettingsSyntax, number>> = {
  json: 1_048_576,
  properties: 1_048_576,
  yaml: 262_144,
};

/** Captures the separator after a key of any characters, as in `名称 = shop`. */
const PROPERTY_SEPARATOR = /^(?:[^\s=:\\]|\\.){1,1000}\s*([=:])/;

export function* readSettings(text: string): TimeSlicedTask<Settings | SettingsProblem> {
  if (text.length > MAX_SETTINGS_LENGTHS.json) return 'tooLarge';

  const syntax = guessFieldSyntax(text);
  if (syntax === 'xml') return 'unparsable';
  if (text.length > MAX_SETTINGS_LENGTHS[syntax]) return 'tooLarge';

  yield;
  const documents = yield* parse(syntax, text);
  return hasFields(documents) ? { syntax, documents } : 'unparsable';
}

/** Almost any plain text is also a YAML scalar, so only a map or a list counts. */
export const hasFields = (documents: readonly Field[] | null): documents is readonly Field[] =>
  documents?.some((root) => root.kind !== 'scalar') === true;

/** Returns the only syntax in which the text may have fields. Parsing it shows whether it does. */
export function guessFieldSyntax(text: string): FieldSyntax {
  const kind = detectTextKind(text);
  return kind === 'text' ? guessUnusualSyntax(text) : kind;
}

/** Covers what the editor takes for text, such as one `key: value` line, or keys that are not ASCII. */
function guessUnusualSyntax(text: string): SettingsSyntax {
  // YAML would accept `{host=a}` and JSON with a comment, but with other keys than they have.
  if (/^\s*(?:[[{]|\/[/*])/.test(text)) return 'json';

  let hasEqualsSign = false;
  for (const line of readPropertyLines(text)) {
    if (line.isComment) continue;
    const separator = PROPERTY_SEPARATOR.exec(line.text)?.[1];
    if (separator === undefined) return 'yaml';
    if (separator === '=') hasEqualsSign = true;
  }
  return hasEqualsSign ? 'properties' : 'yaml';
}

function* parse(syntax: SettingsSyntax, text: string): TimeSlicedTask<readonly Field[] | null> {
  if (syntax === 'yaml') return yield* parseYamlFieldsInSteps(text);
  return syntax === 'json' ? yield* parseJsonFieldsInSteps(text) : parsePropertiesFields(text);
}
