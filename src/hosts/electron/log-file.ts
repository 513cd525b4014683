/** The log of the desktop app, which mostly has no terminal: a file, and the one before it. */

import { appendFileSync, mkdirSync, renameSync, statSync } from 'node:fs';
import { dirname } from 'node:path';

const BYTES_MAX = 1_000_000;

/**
 * Takes lines into the file; a long one begins anew, and the former is kept as `….old`. A disk that takes nothing is no
 * reason to end: the line is lost then.
 *
 * @param now the wall clock
 */
export function logFile(file: string, now: () => Date, bytesMax = BYTES_MAX): (line: string) => void {
  const size = (): number => statSync(file, { throwIfNoEntry: false })?.size ?? 0;
  return (line) => {
    try {
      mkdirSync(dirname(file), { recursive: true });
      if (size() > bytesMax) tryRotate(file);
      // At once: what was said last before a crash is what is looked for.
      appendFileSync(file, `${now().toISOString()} ${line}`, { mode: 0o600 });
    } catch {
      // Said on the terminal all the same.
    }
  };
}

function tryRotate(file: string): void {
  try {
    renameSync(file, `${file}.old`);
  } catch {
    // On Windows a viewer may have either file open. The log then grows until the viewer closes it.
  }
}
