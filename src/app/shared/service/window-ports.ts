/** Declares what the services need from a host that has a native window. */

import type { FilePickerRequest, WindowDisplayAction } from '../contract/window.ts';

/** The functions that only the desktop app can provide, because they need a native window. */
export interface NativeWindowFunctions {
  /** Shows the log file in the system's file manager. */
  showLogs(): void;
  changeDisplay(action: WindowDisplayAction): void;
  /** Starts a check for updates, whose result appears in a native dialog. */
  checkForUpdates(): void;
  /**
   * Returns English diagnostic information about the app and the machine, for support requests. It contains no
   * connections or passwords.
   */
  details(): string;
  /** Shows the system's open dialog, and returns null if the user cancels. */
  choosePath(request: FilePickerRequest): Promise<string | null>;
  /** Shows the system's save dialog and writes the file. Returns the file's name, or null if the user cancels. */
  saveFile(name: string, bytes: Uint8Array): Promise<string | null>;
}
