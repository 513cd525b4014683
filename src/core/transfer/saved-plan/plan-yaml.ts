/** Reads and writes the YAML of a saved plan. */

import { dump, load, YAMLException } from 'js-yaml';
import type { Field, FieldPath } from '../../values/fields/model.ts';
import { parseYaml } from '../../values/fields/yaml/parse-yaml.ts';

/** Long values stay on one line, so that a pull request shows them as they are. */
export const formatPlanYaml = (document: object): string =>
  dump(document, { lineWidth: -1, noRefs: true, skipInvalid: true });

const toLineNumber = (text: string, offset: number): number => text.slice(0, offset).split('\n').length;

/** An alias or a duplicate key could make a reader see something else than the job does, so both are errors. */
export function parsePlanYaml(
  text: string,
): { readonly document: unknown } | { readonly problem: string; readonly line: number } {
  try {
    return { document: load(text, { maxAliases: 0 }) };
  } catch (error) {
    if (!(error instanceof YAMLException)) throw error;

    // Our patch of js-yaml gives a syntax error a position instead of a mark.
    const offset =
      'position' in error ? Number(error.position) : (error.mark?.position ?? text.lastIndexOf('\n---') + 1);
    return { problem: error.reason, line: toLineNumber(text, offset) };
  }
}

/** Returns the line of a field, or that of its nearest ancestor if it is missing. */
export function findPlanLine(text: string, path: FieldPath): number {
  let field: Field | undefined = parseYaml(text).documents?.[0];
  let offset = field?.range.start ?? 0;

  for (const step of path) {
    const entry = field?.kind === 'map' ? field.entries.find(({ key }) => key === step) : undefined;
    field = field?.kind === 'list' ? field.items[Number(step)] : entry?.value;
    offset = entry?.keyRange.start ?? field?.range.start ?? offset;
  }
  return toLineNumber(text, offset);
}
