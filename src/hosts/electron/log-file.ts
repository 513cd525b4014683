/**
 * Writes the log of the desktop app, which usually has no terminal. The current file and the previous one are retained.
 */

import { appendFileSync, mkdirSync, renameSync, statSync } from 'node:fs';
import { dirname } from 'node:path';

const MAX_LOG_BYTES = 1_000_000;

/**
 * Returns a function that appends a line to the log file. When the file exceeds `maxBytes`, it is renamed to end in
 * `.old` and a new one is started. A disk error only loses the line and never stops the app.
 *
 * @param now Returns the current time.
 */
export function createLogFileWriter(file: string, now: () => Date, maxBytes = MAX_LOG_BYTES): (line: string) => void {
  const size = (): number => statSync(file, { throwIfNoEntry: false })?.size ?? 0;
  return (line) => {
    try {
      mkdirSync(dirname(file), { recursive: true });
      if (size() > maxBytes) tryRotate(file);
      // Write synchronously, because the last lines before a crash are the most important.
      appendFileSync(file, `${now().toISOString()} ${line}`, { mode: 0o600 });
    } catch {
      // Ignore the error. The terminal logger still receives the entry.
    }
  };
}

function tryRotate(file: string): void {
  try {
    renameSync(file, `${file}.old`);
  } catch {
    // On Windows, the rename fails while another program has the log or the `.old` file open. The log then keeps
    // growing until that program closes the file.
  }
}
