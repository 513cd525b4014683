/**
 * On Linux, menus and dialogs get their colours from GTK, which ignores `nativeTheme.themeSource`
 * (electron/electron#28887). The GTK theme can be set only through an environment variable, and only before Electron is
 * ready.
 */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as v from 'valibot';

const DarkSettingsSchema = v.object({ settings: v.object({ theme: v.literal('dark') }) });

/** Selects GTK's built-in dark theme if the saved theme is dark, unless the user has set GTK_THEME. */
export function applyGtkTheme(platform: string, env: Record<string, string | undefined>, dataDirectory: string): void {
  if (platform === 'linux' && isDarkThemeSaved(dataDirectory)) env['GTK_THEME'] ??= 'Adwaita:dark';
}

function isDarkThemeSaved(dataDirectory: string): boolean {
  try {
    return v.is(DarkSettingsSchema, JSON.parse(readFileSync(join(dataDirectory, 'settings.json'), 'utf8')));
  } catch {
    // The settings file is missing or damaged. Ignore that here, because the settings service reports a damaged file
    // later.
    return false;
  }
}
