/** What the services need from a host that has a window of its own. */

import type { PathRequest } from '../contract/window.ts';

/** What only a host with a window of its own can do. */
export interface HostWindow {
  /** Shows the log file in the system's file manager. */
  showLogs(): void;
  /** What somebody who helps has to know of this app and machine, in English; nothing of connections or passwords. */
  details(): string;
  /** Shows the system's open dialog, and returns null if the user cancels. */
  choosePath(request: PathRequest): Promise<string | null>;
  /** Shows the system's save dialog and writes the file. Returns false if the user cancels. */
  saveFile(name: string, bytes: Uint8Array): Promise<boolean>;
  readManualPage(page: string): Promise<string>;
}
