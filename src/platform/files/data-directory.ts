/** Locates the directory in which the app stores its documents and its local ensembles. */

import { isAbsolute, join, resolve } from 'node:path';

export interface UserHomeEnvironment {
  /** The value of `process.env`. */
  readonly env: Readonly<Record<string, string | undefined>>;
  /** The value of `process.platform`. */
  readonly platform: string;
  /** The value of `os.homedir()`. */
  readonly home: string;
}

/**
 * Returns the absolute path of the app's data directory, which may not exist yet. ZOOSCOPE_HOME overrides it. The
 * default is in the XDG data directory, in Application Support on macOS, or in %APPDATA% on Windows.
 */
export function resolveAppDataDirectory({ env, platform, home }: UserHomeEnvironment): string {
  const override = env['ZOOSCOPE_HOME'];
  if (override !== undefined && override !== '') return resolve(override);
  if (platform === 'darwin') return join(home, 'Library', 'Application Support', 'Zooscope');
  if (platform === 'win32') return join(env['APPDATA'] ?? join(home, 'AppData', 'Roaming'), 'Zooscope');
  // The XDG specification says that a relative path in XDG_DATA_HOME must be ignored.
  const xdg = env['XDG_DATA_HOME'];
  return join(xdg !== undefined && isAbsolute(xdg) ? xdg : join(home, '.local', 'share'), 'zooscope');
}
