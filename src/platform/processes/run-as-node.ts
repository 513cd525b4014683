/**
 * In a desktop package, process.execPath is Electron, which behaves as Node only with ELECTRON_RUN_AS_NODE=1.
 * Only our own child processes may get that variable: it would turn a user's Electron app, such as an editor, into Node.
 */

const isElectron = (): boolean => process.versions['electron'] !== undefined;

/** Returns the variables that a child process needs to run JavaScript with process.execPath. */
export function getRunAsNodeEnv(): Readonly<Record<string, string>> {
  return isElectron() ? { ELECTRON_RUN_AS_NODE: '1' } : {};
}

/** Removes ELECTRON_RUN_AS_NODE, which the desktop package's launcher sets, so that no child process inherits it. */
export function clearRunAsNodeEnv(): void {
  if (isElectron()) delete process.env['ELECTRON_RUN_AS_NODE'];
}
