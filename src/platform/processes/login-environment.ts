/** Lets the programs that the user installed wait for the login shell's variables. */

import type { LoginEnvironmentOptions } from './login-shell.ts';

/** A desktop session has no TERM, or inherits that of the console from which it was started. */
const LAUNCHER_TERMINALS = [undefined, 'dumb', 'linux'];

let pending: Promise<void> = Promise.resolve();
let loginVariables: Readonly<Record<string, string>> = {};

/**
 * Starts to read the login shell's environment in the background, and then merges it into `env`. This happens on
 * macOS and Linux, and only if the app was not started from a terminal.
 */
export function startImportingLoginEnvironment(options: LoginEnvironmentOptions): void {
  if (options.platform === 'win32' || !LAUNCHER_TERMINALS.includes(options.env['TERM'])) return;
  // This module is loaded before the window is created, so it has to stay small.
  pending = import('./login-shell.ts').then(async ({ importLoginEnvironment }) => {
    loginVariables = await importLoginEnvironment(options);
  });
}

/** Resolves when the environment is final. Wait for this before starting a program that the user installed. Never rejects. */
export function waitForLoginEnvironment(): Promise<void> {
  return pending;
}

/** Returns the login shell's variables that the app was started without. Only the user's own commands may get them all. */
export const getLoginVariables = (): Readonly<Record<string, string>> => loginVariables;
