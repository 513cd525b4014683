/** Determines whether the operating system's save dialog asks the user for confirmation before it overwrites a file. */

import { execFile } from 'node:child_process';
import { readFile } from 'node:fs/promises';

/**
 * The minimum version of the XDG portal's FileChooser interface. With an older version, Chromium uses GTK's own dialog.
 */
const MIN_PORTAL_VERSION = 3;
const PORTAL_TIMEOUT_MS = 2_000;
const PORTAL_VERSION_QUERY = [
  '--session',
  '--print-reply',
  '--dest=org.freedesktop.portal.Desktop',
  '/org/freedesktop/portal/desktop',
  'org.freedesktop.DBus.Properties.Get',
  'string:org.freedesktop.portal.FileChooser',
  'string:version',
];

export interface SaveDialogEnvironment {
  readonly platform: string;
  /** The value of --xdg-portal-required-version, or an empty string. */
  readonly requiredPortalVersion: string;
  /** Reads the version of the XDG desktop portal's file chooser. Resolves with 0 if there is no portal. */
  readonly readPortalVersion: () => Promise<number>;
  readonly usesGtk4: () => Promise<boolean>;
}

/**
 * Returns whether the system's save dialog asks the user before it overwrites a file. The dialogs of Windows, macOS,
 * the XDG portal and GTK 4 always ask, after they have appended any file extension. The GTK 3 dialog asks only with the
 * option `showOverwriteConfirmation`, but Electron 41 ignores that option. With GTK 3, the app itself must therefore
 * ask. If the dialog is unknown, this returns false, because asking twice is safer than not asking.
 */
export async function doesSaveDialogConfirmReplace(environment: SaveDialogEnvironment): Promise<boolean> {
  if (environment.platform === 'win32' || environment.platform === 'darwin') return true;
  const required = Math.max(MIN_PORTAL_VERSION, Number(environment.requiredPortalVersion) || 0);
  return (await environment.readPortalVersion()) >= required || environment.usesGtk4();
}

/** Asks D-Bus for the version of the XDG desktop portal's FileChooser interface. */
export function readXdgPortalVersion(): Promise<number> {
  return new Promise((resolve) => {
    execFile('dbus-send', PORTAL_VERSION_QUERY, { timeout: PORTAL_TIMEOUT_MS }, (error, output) =>
      resolve(error === null ? Number(/\buint32 (\d+)/.exec(output)?.[1] ?? 0) : 0),
    );
  });
}

export async function usesGtk4(): Promise<boolean> {
  const mappedFiles = await readFile('/proc/self/maps', 'utf8').catch(() => '');
  return mappedFiles.includes('/libgtk-4.so');
}
