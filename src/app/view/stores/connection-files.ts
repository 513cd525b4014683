/** Import and export of saved connections; what is imported comes by `profiles.changed`. All of it throws ApiError. */

import { accessSummary } from '../../contract/access-summary.ts';
import { CONNECTION_FILE_BYTES_MAX, type ImportSource } from '../../contract/connection-files.ts';
import type { ProfileDraft } from '../../contract/connections.ts';
import { backend } from './backend.ts';

/** A content, or the name of an installed file. One byte too many is enough to be refused. */
export async function sourceOf(input: Blob | string): Promise<ImportSource> {
  return typeof input === 'string'
    ? { installed: input }
    : { bytes: new Uint8Array(await input.slice(0, CONNECTION_FILE_BYTES_MAX + 1).arrayBuffer()) };
}

/** Where a connection leads, and by which way. */
export const summaryOf = (draft: ProfileDraft): string => [draft.connectString, ...accessSummary(draft)].join(' · ');

/** They keep no state. */
export const connectionFiles = {
  installed: () => backend().call('connectionFiles.installed', {}),
  preview: (source: ImportSource, signal: AbortSignal) =>
    backend().call('connectionFiles.preview', { source }, { signal }),
  import: (source: ImportSource, chosen: number[], passwords: boolean) =>
    backend().call('connectionFiles.import', { source, chosen, passwords }),
  export: (ids: string[]) => backend().call('connectionFiles.export', { ids }),
};
