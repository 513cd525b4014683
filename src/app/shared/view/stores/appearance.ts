/** A browser keeps its own language and theme, because several people can use one backend. */

import type { AppSettings } from '../../contract/app.ts';
import { saveVersionedEntry } from '../base/stored-entries.ts';

const STORAGE_KEY = 'zooscope.appearance';
const VERSION = 1;

export function loadAppearance(): Partial<AppSettings> {
  try {
    const { theme, language } = JSON.parse(localStorage.getItem(STORAGE_KEY) ?? '{}') as Record<string, unknown>;
    const isTheme = theme === 'system' || theme === 'light' || theme === 'dark';
    return { ...(isTheme && { theme }), ...(typeof language === 'string' && { language }) };
  } catch {
    return {};
  }
}

export class BrowserAppearance {
  settings = loadAppearance();

  /** Keeps a changed language or theme, and returns the other changes. */
  take(
    before: AppSettings,
    { theme = before.theme, language = before.language, ...others }: Partial<AppSettings>,
  ): Partial<AppSettings> {
    this.settings = {
      ...this.settings,
      ...(theme !== before.theme && { theme }),
      ...(language !== before.language && { language }),
    };
    saveVersionedEntry(STORAGE_KEY, { version: VERSION, ...this.settings });
    return others;
  }
}
