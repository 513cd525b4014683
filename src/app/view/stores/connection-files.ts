/**
 * API calls that import and export saved connections. Imported connections arrive through the `profiles.changed` event.
 * Every call throws ApiError on failure.
 */

import { summarizeConnectionAccess } from '../../contract/access-summary.ts';
import { MAX_CONNECTION_FILE_BYTES, type ConnectionImportSource } from '../../contract/connection-files.ts';
import type { ProfileDraft } from '../../contract/connections.ts';
import { getBackend } from './backend.ts';

/**
 * Builds an import source from a file's content, or from the name of an installed tool's file. At most one byte beyond
 * the size limit is read, which is enough for the host to reject the file.
 */
export async function toConnectionImportSource(input: Blob | string): Promise<ConnectionImportSource> {
  return typeof input === 'string'
    ? { installed: input }
    : { bytes: new Uint8Array(await input.slice(0, MAX_CONNECTION_FILE_BYTES + 1).arrayBuffer()) };
}

/** Returns a one-line summary of a connection's servers and route. */
export const summarizeProfileDraft = (draft: ProfileDraft): string =>
  [draft.connectString, ...summarizeConnectionAccess(draft)].join(' · ');

export const connectionFilesApi = {
  installed: () => getBackend().call('connectionFiles.installed', {}),
  preview: (source: ConnectionImportSource, signal: AbortSignal) =>
    getBackend().call('connectionFiles.preview', { source }, { signal }),
  import: (source: ConnectionImportSource, chosen: number[], passwords: boolean) =>
    getBackend().call('connectionFiles.import', { source, chosen, passwords }),
  export: (ids: string[]) => getBackend().call('connectionFiles.export', { ids }),
};
