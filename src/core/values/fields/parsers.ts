/** Chooses the parser of a value's fields. Each is loaded on first use, because those for YAML and XML are large. */

import { detectTextKind } from '../text-kind.ts';
import type { FieldParser, FieldSyntax } from './model.ts';

/** Matches a text whose only line is like `host: db1`. */
const SINGLE_YAML_LINE = /^["']?[\w.\-/]+["']?:[ \t].*$/;

/** Returns null for plain text. Unlike the editor, this takes a single `key: value` line for YAML. */
export function detectFieldSyntax(text: string): FieldSyntax | null {
  const kind = detectTextKind(text);
  if (kind !== 'text') return kind;
  return SINGLE_YAML_LINE.test(text.trim()) ? 'yaml' : null;
}

export async function loadFieldParser(syntax: FieldSyntax): Promise<FieldParser> {
  switch (syntax) {
    case 'json':
      return (await import('./json-fields.ts')).parseJsonFields;
    case 'yaml':
      return (await import('./yaml-fields.ts')).parseYamlFields;
    case 'properties':
      return (await import('./properties-fields.ts')).parsePropertiesFields;
    case 'xml':
      return (await import('./xml-fields.ts')).parseXmlFields;
  }
}
