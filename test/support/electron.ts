/** Finds the Electron release that scripts/install-electron.sh provides. `npm run package` uses the same one. */

export interface ElectronRelease {
  readonly directory: string;
  readonly executable: string;
  readonly version: string;
}

const script = new URL('../../scripts/lib/find-electron.mjs', import.meta.url).href;

export const { findElectron } = (await import(script)) as { findElectron: () => ElectronRelease | undefined };
