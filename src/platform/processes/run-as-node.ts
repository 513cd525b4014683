/**
 * Manages the variable ELECTRON_RUN_AS_NODE. In a desktop package, process.execPath is Electron, which acts as Node
 * only if this variable is 1.
 *
 * Only Zooscope's own child processes may receive the variable. If a user's Electron app, such as an editor, inherited
 * it, that app would start as plain Node.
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
