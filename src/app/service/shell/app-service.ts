/** Provides information about the app, its settings and its notices. */

import * as v from 'valibot';
import { Emitter, type Event } from '../../../core/base/emitter.ts';
import { DEFAULT_SETTINGS, Settings } from '../../contract/app.ts';
import type { Params } from '../../contract/contract.ts';
import type { HandlersOf, Tell } from '../context.ts';
import type { AppFacts, Store } from '../ports.ts';
import { openDocument } from './documents.ts';
import type { Notices } from './notices.ts';

const SETTINGS_VERSION = 1;

const StoredSettings = v.object({ settings: v.fallback(v.partial(Settings), {}) });

/** A partial update of the settings. Fields that are undefined keep their current value. */
export type SettingsChange = Params<'settings.set'>;

export interface SettingsService {
  get(): Promise<Settings>;
  set(change: SettingsChange): Promise<Settings>;
  readonly changed: Event<Settings>;
}

/** Creates the settings service. A stored setting that is missing or no longer valid gets its default value. */
export function createSettings(store: Store, notices: Notices, tell: Tell): SettingsService {
  const document = openDocument(store, notices, {
    title: 'settings',
    version: SETTINGS_VERSION,
    schema: StoredSettings,
    empty: { settings: {} },
  });
  const changed = new Emitter<Settings>();
  return {
    changed,
    get: async () => whole(await document.get()),
    async set(change) {
      const next = whole(await document.update((now) => ({ settings: { ...now.settings, ...given(change) } })));
      tell('settings.changed', next);
      changed.emit(next);
      return next;
    },
  };
}

function whole(stored: { readonly settings: SettingsChange }): Settings {
  return { ...DEFAULT_SETTINGS, ...given(stored.settings) };
}

function given(change: SettingsChange): Partial<Settings> {
  return Object.fromEntries(Object.entries(change).filter(([, value]) => value !== undefined));
}

/** The saved connection or export file that the UI opens at startup. */
export interface StartChoice {
  readonly profileId: string | null;
  readonly file: string | null;
}

/** Creates the handlers for the `app.*` and `settings.*` calls. */
export function appHandlers(
  facts: AppFacts,
  start: () => StartChoice | Promise<StartChoice>,
  settings: SettingsService,
  notices: Notices,
): HandlersOf<'app.info' | 'app.notices' | 'settings.get' | 'settings.set'> {
  return {
    'app.info': async () => {
      const { profileId, file } = await start();
      return { ...facts, startProfileId: profileId, ...(file === null ? {} : { startFile: file }) };
    },
    'app.notices': () => notices.list(),
    'settings.get': () => settings.get(),
    'settings.set': (params) => settings.set(params),
  };
}
