/** Reads and writes the YAML of a saved plan. */

import { dump, load, YAMLException } from 'js-yaml';

/** Long values stay on one line, so that a pull request shows them as they are. */
export const formatPlanYaml = (document: object): string =>
  dump(document, { lineWidth: -1, noRefs: true, skipInvalid: true });

/** An alias or a duplicate key could make a reader see something else than the job does, so both are errors. */
export function parsePlanYaml(text: string): { readonly document: unknown } | { readonly problem: string } {
  try {
    return { document: load(text, { maxAliases: 0 }) };
  } catch (error) {
    if (error instanceof YAMLException) return { problem: error.message.split('\n', 1).join('') };
    throw error;
  }
}
