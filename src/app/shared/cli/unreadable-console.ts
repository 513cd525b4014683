/**
 * Handles the command of the Windows desktop package. Its executable is a GUI program, which can write to the console
 * but cannot read from it. Without these checks, a read would see the end of the input, and `sh` would exit silently.
 */

import { fstatSync } from 'node:fs';
import { UsageError } from '#core/model/errors.ts';

/** build/bin/zooscope.cmd sets this variable. */
const LAUNCHER_VARIABLE = 'ZOOSCOPE_NO_CONSOLE_INPUT';
const EXPLANATION =
  "the command of the Windows desktop package cannot read the keyboard. For prompts and the interactive console, install Zooscope's npm package (see docs/install.md)";
/** Matches the advice in errors that a prompt would have avoided. */
const PROMPT_ALTERNATIVE = /--yes|terminal|ZOOSCOPE_\w*(?:AUTH|PASS)/;

let isUnreadable = false;

/** Whether standard input is a console that this process cannot read. */
export const isConsoleUnreadable = (): boolean => isUnreadable;

/**
 * Whether a user may be watching the unreadable console. A redirected standard error means a script, as on other
 * systems. The hidden console of a scheduled task looks like a user's.
 */
export const mayConsoleBeWatched = (): boolean => isUnreadable && !isRedirected(2);

/** @param alternative How to run the command without the keyboard. */
export const createUnreadableConsoleError = (alternative: string): UsageError =>
  new UsageError('InvalidParams', `${EXPLANATION}. ${alternative}`);

function isRedirected(descriptor: number): boolean {
  try {
    const stats = fstatSync(descriptor);
    return stats.isFile() || stats.isFIFO() || stats.isSocket();
  } catch {
    return false;
  }
}

/**
 * Checks the launcher and standard input. Call this once, before the command runs.
 *
 * @returns A function to call if the command fails. It adds the explanation if a prompt would have helped.
 */
export function detectUnreadableConsole(): () => void {
  isUnreadable = process.env[LAUNCHER_VARIABLE] === '1' && !isRedirected(0);
  // A child process may run another installation of Zooscope.
  delete process.env[LAUNCHER_VARIABLE];
  if (!isUnreadable) return () => undefined;
  const write = process.stderr.write.bind(process.stderr) as (...args: unknown[]) => boolean;
  let neededPrompt = false;
  process.stderr.write = (chunk: unknown, ...rest: unknown[]) => {
    if (typeof chunk === 'string')
      neededPrompt = (neededPrompt || PROMPT_ALTERNATIVE.test(chunk)) && !chunk.includes(EXPLANATION);
    return write(chunk, ...rest);
  };
  return () => void (neededPrompt && write(`zooscope: ${EXPLANATION}\n`));
}
