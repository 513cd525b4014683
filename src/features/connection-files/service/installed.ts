/** Finds the connection files of other tools. They are usually in hidden folders, which file dialogs do not show. */

import { getErrorText, type MessageText } from '#core/base/keyed-message.ts';
import { fileMessages } from '#core/messages/files.ts';
import { MAX_CONNECTION_FILE_BYTES, type ConnectionFileSourceApp } from '../contract.ts';
import type { HomeFolderFiles } from '#app/shared/service/access-ports.ts';

export interface OtherToolConnectionFile {
  readonly tool: ConnectionFileSourceApp;
  readonly file: string;
  readonly bytes: Uint8Array;
}

const KNOWN_LOCATIONS: readonly (readonly [ConnectionFileSourceApp, string])[] = [
  ['PrettyZoo', '~/.prettyZoo/prettyZoo.cfg'],
  // PrettyZoo used this file before version 1.5.
  ['PrettyZoo', '~/.prettyZoo/server-input.history'],
  ['ZooInspector', '~/.zooinspector/defaultConnectionSettings.cfg'],
  ['ZooInspector', '~/defaultConnectionSettings.cfg'],
];

/**
 * Finds the files in which other ZooKeeper tools, such as PrettyZoo, save their connections. Returns at most one file
 * per tool: the first one that can be read.
 *
 * @param onUnreadable Receives each file that may exist, but cannot be read.
 */
export async function findConnectionFilesOfOtherTools(
  home: HomeFolderFiles | undefined,
  onUnreadable?: (file: string, problem: MessageText) => void,
): Promise<OtherToolConnectionFile[]> {
  const found = new Map<ConnectionFileSourceApp, OtherToolConnectionFile>();
  for (const [tool, file] of KNOWN_LOCATIONS) {
    if (home === undefined || found.has(tool)) continue;

    try {
      found.set(tool, { tool, file, bytes: await home.read(file, MAX_CONNECTION_FILE_BYTES) });
    } catch (error) {
      const problem = getErrorText(error);
      if (!isNotFound(problem)) onUnreadable?.(file, problem);
    }
  }
  return [...found.values()];
}

const isNotFound = (problem: MessageText): boolean =>
  typeof problem !== 'string' && problem.key === fileMessages.notFound().key;
