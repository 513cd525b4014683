/** Chooses the parser of a value's fields. Those for YAML and XML are large, so the window uses this in a worker. */

import { detectTextKind } from '../text-kind.ts';
import { parseJsonFields } from './json-fields.ts';
import type { FieldParser, FieldSyntax } from './model.ts';
import { parsePropertiesFields } from './properties-fields.ts';
import { parseXmlFields } from './xml-fields.ts';
import { parseYamlFields } from './yaml-fields.ts';

/** Matches a text whose only line is like `host: db1`. */
const SINGLE_YAML_LINE = /^["']?[\w.\-/]+["']?:[ \t].*$/;

/** Returns null for plain text. Unlike the editor, this takes a single `key: value` line for YAML. */
export function detectFieldSyntax(text: string): FieldSyntax | null {
  const kind = detectTextKind(text);
  if (kind !== 'text') return kind;
  return SINGLE_YAML_LINE.test(text.trim()) ? 'yaml' : null;
}

export const FIELD_PARSERS: Readonly<Record<FieldSyntax, FieldParser>> = {
  json: parseJsonFields,
  yaml: parseYamlFields,
  properties: parsePropertiesFields,
  xml: parseXmlFields,
};
