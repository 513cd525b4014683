import type { FieldParser } from './model.ts';
import { parseYaml } from './yaml/parse-yaml.ts';

export const parseYamlFields: FieldParser = (text) => parseYaml(text).documents ?? null;
