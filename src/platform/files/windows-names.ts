/** Windows' rules for file names. Node bypasses them, and would create files that Explorer cannot open or delete. */

import { posix, win32 } from 'node:path';

/** Whether Windows takes the name for a device, as it does `NUL` and `con.json`. */
export function isDeviceName(name: string): boolean {
  return /^(con|prn|aux|nul|(com|lpt)[1-9¹²³]) *(\.|$)/i.test(name);
}

/** @returns why Windows does not allow a new file at this path, or null if it does */
export function findWindowsNameProblem(path: string): string | null {
  const name = win32.basename(path);
  if (isDeviceName(name)) return 'Windows reserves this name for a device';
  // After a colon, the content would go into a hidden stream of another file.
  if (/[<>:"|?*]/.test(name)) return 'Windows does not allow < > : " | ? * in a file name';
  return /[. ]$/.test(name) ? 'Windows does not allow a file name to end with a dot or a space' : null;
}

/** Whether an absolute path is below a folder. On Windows, case is ignored and another drive is outside. */
export function isInsideFolder(folder: string, file: string, platform: string = process.platform): boolean {
  const paths = platform === 'win32' ? win32 : posix;
  const route = paths.relative(folder, file);
  return route !== '' && route.split(paths.sep)[0] !== '..' && !paths.isAbsolute(route);
}
