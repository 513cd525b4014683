/** Chooses the parser of a value's fields. Those for YAML and XML are large, so the window uses this in a worker. */

import { parseJsonFields } from './json-fields.ts';
import type { FieldParser, FieldSyntax } from './model.ts';
import { parsePropertiesFields } from './properties-fields.ts';
import { parseXmlFields } from './xml-fields.ts';
import { parseYamlFields } from './yaml-fields.ts';

export const FIELD_PARSERS: Readonly<Record<FieldSyntax, FieldParser>> = {
  json: parseJsonFields,
  yaml: parseYamlFields,
  properties: parsePropertiesFields,
  xml: parseXmlFields,
};
