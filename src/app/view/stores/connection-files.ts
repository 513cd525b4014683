/**
 * API calls that import and export saved connections. Imported connections arrive through the `profiles.changed` event.
 * Every call throws ApiError on failure.
 */

import { accessSummary } from '../../contract/access-summary.ts';
import { CONNECTION_FILE_BYTES_MAX, type ImportSource } from '../../contract/connection-files.ts';
import type { ProfileDraft } from '../../contract/connections.ts';
import { backend } from './backend.ts';

/**
 * Builds an import source from a file's content, or from the name of an installed tool's file. At most one byte beyond
 * the size limit is read, which is enough for the host to reject the file.
 */
export async function sourceOf(input: Blob | string): Promise<ImportSource> {
  return typeof input === 'string'
    ? { installed: input }
    : { bytes: new Uint8Array(await input.slice(0, CONNECTION_FILE_BYTES_MAX + 1).arrayBuffer()) };
}

/** Returns a one-line summary of a connection's servers and route. */
export const summaryOf = (draft: ProfileDraft): string => [draft.connectString, ...accessSummary(draft)].join(' · ');

export const connectionFiles = {
  installed: () => backend().call('connectionFiles.installed', {}),
  preview: (source: ImportSource, signal: AbortSignal) =>
    backend().call('connectionFiles.preview', { source }, { signal }),
  import: (source: ImportSource, chosen: number[], passwords: boolean) =>
    backend().call('connectionFiles.import', { source, chosen, passwords }),
  export: (ids: string[]) => backend().call('connectionFiles.export', { ids }),
};
