/**
 * Remembers how the user chose to view values. Preferences are kept in localStorage for each saved connection and path
 * pattern.
 */

import { LAYER_NAMES, type LayerName } from '../../../core/values/layers.ts';
import { READER_NAMES, type ReaderName } from '../../../core/values/readers.ts';
import { VIEW_MODES, type ViewMode } from '../editor/value/view-mode.ts';

/** The ways to display a text value: as stored, pretty-printed, or as a table. */
export const LOOKS = ['stored', 'formatted', 'table'] as const;
export type Look = (typeof LOOKS)[number];

/** The user's choices for viewing a value. A field that is omitted is detected from the value. */
export interface ViewChoice {
  readonly mode?: ViewMode | undefined;
  readonly look?: Look | undefined;
  readonly layers?: readonly LayerName[] | undefined;
  readonly reader?: ReaderName | undefined;
}

type Kept = Pick<Storage, 'getItem' | 'setItem'>;

const KEY = 'zooscope.valueViews.';
const VERSION = 1;
const KINDS_MAX = 200;
const IDS = /[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}|[\da-f]{16,}|\d+/gi;

/**
 * Reduces a path to a pattern. Paths share a pattern if they have the same first segment, the same depth, and the same
 * last segment apart from numbers and IDs.
 */
export const kindOfPath = (path: string): string =>
  path
    .split('/')
    .map((name, at, all) => (at === all.length - 1 ? name.replace(IDS, '*') : at <= 1 ? name : '*'))
    .join('/');

function choiceOf(stored: unknown): ViewChoice {
  const { mode, look, layers, reader } = (stored ?? {}) as Record<string, unknown>;
  return {
    mode: VIEW_MODES.find((each) => each === mode),
    look: LOOKS.find((each) => each === look),
    layers:
      Array.isArray(layers) && layers.every((name): name is LayerName => LAYER_NAMES.some((each) => each === name))
        ? layers
        : undefined,
    reader: READER_NAMES.find((each) => each === reader),
  };
}

function load(profileId: string, storage: Kept): Map<string, unknown> {
  try {
    const { version, kinds } = JSON.parse(storage.getItem(KEY + profileId) ?? '{}') as {
      version?: unknown;
      kinds?: object;
    };
    return new Map(version === VERSION ? Object.entries(kinds ?? {}) : []);
  } catch {
    return new Map();
  }
}

/** Returns the preference that was last saved for a path with the same pattern. */
export const rememberedView = (profileId: string, path: string, storage: Kept = localStorage): ViewChoice =>
  choiceOf(load(profileId, storage).get(kindOfPath(path)));

/** Saves a preference for a path's pattern. The oldest preferences are dropped when the limit is reached. */
export function rememberView(profileId: string, path: string, choice: ViewChoice, storage: Kept = localStorage): void {
  const kinds = load(profileId, storage);
  kinds.delete(kindOfPath(path));
  kinds.set(kindOfPath(path), choice);
  try {
    storage.setItem(
      KEY + profileId,
      JSON.stringify({ version: VERSION, kinds: Object.fromEntries([...kinds].slice(-KINDS_MAX)) }),
    );
  } catch {
    // Without storage, the preference lasts only while the znode is open.
  }
}
