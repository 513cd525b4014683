/** Finds a key that an edit has repeated. Applications then drop one of the values, or reject the text. */

import { parseJsonFields } from '../fields/json-fields.ts';
import { listAllFields, listPathSteps, type FieldParser } from '../fields/model.ts';
import { parsePropertiesFields } from '../fields/properties-fields.ts';
import { MAX_SETTINGS_LENGTHS, type SettingsSyntax } from '../fields/read-settings.ts';
import { parseYamlFields } from '../fields/yaml-fields.ts';

export interface DuplicateKeyRequest {
  readonly syntax: SettingsSyntax;
  readonly text: string;
  /** The stored text that the edit replaces. */
  readonly previous: string;
}

/** The offsets of a repeated key and of its first occurrence. */
export interface DuplicateKey {
  readonly at: number;
  readonly firstAt: number;
}

interface NamedDuplicate extends DuplicateKey {
  readonly key: string;
  /** The path of the key without list indexes, which change when an item is inserted. */
  readonly location: string;
}

const PARSERS: Readonly<Record<SettingsSyntax, FieldParser>> = {
  json: parseJsonFields,
  yaml: parseYamlFields,
  properties: parsePropertiesFields,
};
/** Applications accept several merge keys in one map. */
const YAML_MERGE_KEY = '<<';

/** Lists a key once per map, because a further occurrence of a key that is already repeated is no new problem. */
function listDuplicates(syntax: SettingsSyntax, text: string): NamedDuplicate[] {
  const duplicates: NamedDuplicate[] = [];

  for (const field of listAllFields(PARSERS[syntax](text) ?? [])) {
    if (field.kind !== 'map') continue;

    const firstOffsets = new Map<string, number>();
    const skippedKeys = new Set<string>(syntax === 'yaml' ? [YAML_MERGE_KEY] : []);
    for (const { key, keyRange, value } of field.entries) {
      const firstAt = firstOffsets.get(key);
      if (firstAt === undefined) {
        firstOffsets.set(key, keyRange.start);
      } else if (!skippedKeys.has(key)) {
        skippedKeys.add(key);
        const location = JSON.stringify(listPathSteps(value.path).filter((step) => typeof step === 'string'));
        duplicates.push({ key, location, at: keyRange.start, firstAt });
      }
    }
  }

  return duplicates;
}

function countBy(duplicates: readonly NamedDuplicate[], field: 'key' | 'location'): Map<string, number> {
  const counts = new Map<string, number>();
  for (const { [field]: name } of duplicates) counts.set(name, (counts.get(name) ?? 0) + 1);
  return counts;
}

/** Returns the duplicates whose key or location is repeated in more maps than in the stored text. */
function keepAdded(
  edited: readonly NamedDuplicate[],
  stored: readonly NamedDuplicate[],
  field: 'key' | 'location',
): NamedDuplicate[] {
  const before = countBy(stored, field);
  const after = countBy(edited, field);
  return edited.filter(({ [field]: name }) => (after.get(name) ?? 0) > (before.get(name) ?? 0));
}

/** Returns null if the edit has repeated no key, or if its text is too long or cannot be parsed. */
export function findNewDuplicateKey({ syntax, text, previous }: DuplicateKeyRequest): DuplicateKey | null {
  if (Math.max(text.length, previous.length) > MAX_SETTINGS_LENGTHS[syntax]) return null;

  const edited = listDuplicates(syntax, text);
  if (edited.length === 0) return null;

  // Renaming a parent moves its stored duplicates, so the keys decide. The locations then select the one to mark.
  const stored = listDuplicates(syntax, previous);
  const [added] = keepAdded(keepAdded(edited, stored, 'key'), stored, 'location');
  return added ? { at: added.at, firstAt: added.firstAt } : null;
}
