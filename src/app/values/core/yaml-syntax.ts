import type { YamlFault } from '#core/values/fields/yaml/faults.ts';
import { parseYaml } from '#core/values/fields/yaml/parse-yaml.ts';

export type { YamlErrorKind, YamlFault } from '#core/values/fields/yaml/faults.ts';

export const findYamlFault = (text: string): YamlFault | null => parseYaml(text).fault ?? null;
