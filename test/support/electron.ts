/** Finds the Electron release that scripts/install-electron.sh provides. `npm run package` uses the same one. */

import { createRequire } from 'node:module';

export interface ElectronRelease {
  readonly directory: string;
  readonly executable: string;
  readonly version: string;
}

/**
 * Returns the installed Electron release, if any. The helper script is loaded lazily, because the simulator bundle
 * includes this file but not the script.
 */
export function findElectron(): ElectronRelease | undefined {
  const script = createRequire(import.meta.url)('../../scripts/lib/find-electron.mjs') as {
    findElectron(): ElectronRelease | undefined;
  };
  return script.findElectron();
}
