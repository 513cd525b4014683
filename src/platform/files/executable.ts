/** Checks whether a file is a program. */

import { accessSync, constants } from 'node:fs';

/** Whether this user may run it. */
export function isExecutable(file: string): boolean {
  try {
    accessSync(file, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}
