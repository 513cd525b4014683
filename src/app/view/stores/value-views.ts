/** How somebody chose to look at values, kept by the window for each saved connection and kind of path. */

import { LAYER_NAMES, type LayerName } from '../../../core/values/layers.ts';
import { READER_NAMES, type ReaderName } from '../../../core/values/readers.ts';
import { VIEW_MODES, type ViewMode } from '../editor/value/view-mode.ts';

/** Ways to look at the same text. */
export const LOOKS = ['stored', 'formatted', 'table'] as const;
export type Look = (typeof LOOKS)[number];

/** What is left out is recognised from the value. */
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

/** Paths are of one kind when they have the same first name and depth, and the same last name but for numbers and ids. */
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

/** What was chosen last for a path of this kind. */
export const rememberedView = (profileId: string, path: string, storage: Kept = localStorage): ViewChoice =>
  choiceOf(load(profileId, storage).get(kindOfPath(path)));

/** The oldest choices make room. */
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
    // Then it holds while the node is open.
  }
}
