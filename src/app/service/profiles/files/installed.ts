/** Finds the connection files of other tools. They are usually in hidden folders, which file dialogs do not show. */

import { CONNECTION_FILE_BYTES_MAX, type Tool } from '../../../contract/connection-files.ts';
import type { HomeFolder } from '../../access-ports.ts';

export interface InstalledFile {
  readonly tool: Tool;
  readonly file: string;
  readonly bytes: Uint8Array;
}

const PLACES: readonly (readonly [Tool, string])[] = [
  ['PrettyZoo', '~/.prettyZoo/prettyZoo.cfg'],
  // PrettyZoo used this file before version 1.5.
  ['PrettyZoo', '~/.prettyZoo/server-input.history'],
  ['ZooInspector', '~/.zooinspector/defaultConnectionSettings.cfg'],
  ['ZooInspector', '~/defaultConnectionSettings.cfg'],
];

/** Returns the first readable connection file of each tool. */
export async function installedFiles(home: HomeFolder | undefined): Promise<InstalledFile[]> {
  const found = new Map<Tool, InstalledFile>();
  for (const [tool, file] of PLACES) {
    const bytes = found.has(tool)
      ? undefined
      : await home?.read(file, CONNECTION_FILE_BYTES_MAX).catch(() => undefined);
    if (bytes !== undefined) found.set(tool, { tool, file, bytes });
  }
  return [...found.values()];
}
