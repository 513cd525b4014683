import type { YamlFault } from '../fields/yaml/faults.ts';
import { parseYaml } from '../fields/yaml/parse-yaml.ts';
import { findStrayCharacter, type StrayCharacter } from '../fields/yaml/stray-characters.ts';

export type { YamlErrorKind } from '../fields/yaml/faults.ts';

export type YamlProblem = YamlFault | StrayCharacter;

/** These end a line in YAML 1.1, which SnakeYAML implements. */
const UNUSUAL_LINE_BREAK = /[\x85\u2028\u2029]/g;

/** Returns the reason why Zooscope cannot read the settings of a text. */
export const findYamlFault = (text: string): YamlFault | null => parseYaml(text).fault ?? null;

/** Returns a reason why SnakeYAML rejects a text. A stray character is the reason only if there is no other. */
export function findYamlProblem(text: string): YamlProblem | null {
  const normalized = text.replace(UNUSUAL_LINE_BREAK, '\n');
  const fault = findYamlFault(normalized);
  if (fault === null) return findStrayCharacter(normalized);
  if (normalized === text) return fault;

  return findYamlFault(text) ?? { fault: 'strayControl', at: text.search(UNUSUAL_LINE_BREAK) };
}
