/**
 * Remembers how the user chose to view values. Preferences are kept in localStorage for each saved connection and path
 * pattern.
 */

import { VALUE_LAYER_NAMES, type ValueLayerName } from '#core/values/layers.ts';
import { BINARY_FORMAT_NAMES, type BinaryFormatName } from '#core/values/readers.ts';
import { VALUE_VIEW_MODES, type ValueViewMode } from '../view-mode.ts';
import { saveVersionedEntry } from '#app/shared/view/base/stored-entries.ts';

/** The ways to display a text value: as stored, pretty-printed, or as a table. */
export const VALUE_LAYOUTS = ['stored', 'formatted', 'table'] as const;
/** Decoded JSON is read-only, so that choice is not remembered. */
export type ValueLayout = (typeof VALUE_LAYOUTS)[number] | 'decoded';

/** How the user chose to display a znode's data. If a field is omitted, that setting is detected from the data. */
export interface ValueDisplayPreference {
  readonly mode?: ValueViewMode | undefined;
  /**
   * Whether the value is shown as stored, formatted or as a table. The field is named `look` because version 1 of the
   * stored format uses that name.
   */
  readonly look?: ValueLayout | undefined;
  readonly layers?: readonly ValueLayerName[] | undefined;
  readonly reader?: BinaryFormatName | undefined;
}

type PreferenceStorage = Pick<Storage, 'getItem' | 'setItem'>;

const STORAGE_KEY_PREFIX = 'zooscope.valueViews.';
const VERSION = 1;
const MAX_PATTERNS = 200;
const ID_PATTERN = /[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}|[\da-f]{16,}|\d+/gi;

/**
 * Converts a path to a wildcard pattern. Two paths get the same pattern if they have the same first segment, the same
 * depth, and the same last segment apart from numbers and IDs.
 */
export const toWildcardPathPattern = (path: string): string =>
  path
    .split('/')
    .map((name, at, all) => (at === all.length - 1 ? name.replace(ID_PATTERN, '*') : at <= 1 ? name : '*'))
    .join('/');

/** A stored preference can name an integer format as a reader. It is converted to the equivalent layer. */
const LAYERS_OF_FORMER_READERS = new Map<unknown, ValueLayerName>([
  ['number', 'long'],
  ['number-le', 'long-le'],
]);

function parsePreference(stored: unknown): ValueDisplayPreference {
  const { mode, look, layers, reader } = (stored ?? {}) as Record<string, unknown>;
  const names =
    Array.isArray(layers) &&
    layers.every((name): name is ValueLayerName => VALUE_LAYER_NAMES.some((each) => each === name))
      ? layers
      : undefined;
  const integer = LAYERS_OF_FORMER_READERS.get(reader);
  return {
    mode: VALUE_VIEW_MODES.find((each) => each === mode),
    look: VALUE_LAYOUTS.find((each) => each === look),
    layers: integer === undefined ? names : [...(names ?? []), integer],
    reader: BINARY_FORMAT_NAMES.find((each) => each === reader),
  };
}

function load(profileId: string, storage: PreferenceStorage): Map<string, unknown> {
  try {
    const { version, kinds } = JSON.parse(storage.getItem(STORAGE_KEY_PREFIX + profileId) ?? '{}') as {
      version?: unknown;
      kinds?: object;
    };
    return new Map(version === VERSION ? Object.entries(kinds ?? {}) : []);
  } catch {
    return new Map();
  }
}

/** Returns the preference that was last saved for a path with the same pattern. */
export const loadValueViewPreference = (
  profileId: string,
  path: string,
  storage: PreferenceStorage = localStorage,
): ValueDisplayPreference => parsePreference(load(profileId, storage).get(toWildcardPathPattern(path)));

/**
 * Saves a preference for all paths that have the same wildcard pattern as `path`. Only the newest MAX_PATTERNS
 * preferences are kept.
 */
export function saveValueViewPreference(
  profileId: string,
  path: string,
  preference: ValueDisplayPreference,
  storage: PreferenceStorage = localStorage,
): void {
  const kinds = load(profileId, storage);
  kinds.delete(toWildcardPathPattern(path));
  kinds.set(toWildcardPathPattern(path), preference);
  const entry = { version: VERSION, kinds: Object.fromEntries([...kinds].slice(-MAX_PATTERNS)) };
  saveVersionedEntry(STORAGE_KEY_PREFIX + profileId, entry, storage);
}
