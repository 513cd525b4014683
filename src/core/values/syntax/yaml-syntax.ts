import type { YamlFault } from '../fields/yaml/faults.ts';
import { parseYaml } from '../fields/yaml/parse-yaml.ts';

export type { YamlErrorKind, YamlFault } from '../fields/yaml/faults.ts';

export const findYamlFault = (text: string): YamlFault | null => parseYaml(text).fault ?? null;
