/** Reads a znode's timeline through the backend's calls, as the History tab does. */

import { HISTORY_SOURCES, type TimelinePage } from '#app/history/contract/timeline.ts';
import { mergeTimeline } from '#app/history/core/merge-timeline.ts';
import type { InteropTestApp } from '../../interop/services/app.ts';

export async function readTimeline(
  app: Pick<InteropTestApp, 'call'>,
  znode: { readonly connectionId: string; readonly path: string },
  { sources = [...HISTORY_SOURCES], maxPages = Infinity } = {},
) {
  const pages: TimelinePage[] = [];
  let before: bigint | undefined;
  for (const source of sources) {
    for (let count = 0; count === 0 || (before !== undefined && count < maxPages); count++) {
      const page = await app.call('history.readZnodeRecords', { ...znode, source, ...(before && { before }) });
      pages.push(page);
      before = page.continuesBefore;
    }
  }
  const records = pages.flatMap((page) => page.records);
  return { rows: mergeTimeline(records, before), notes: pages.flatMap(({ notes }) => notes), hasOlder: !!before };
}

/** Makes a folder the backup archive of the app's only connection. Call this before the first timeline is read. */
export async function setBackupFolder(app: InteropTestApp, archive: string): Promise<void> {
  const [connection] = await app.call('connections.list', {});
  const unused = { host: '', path: '', logDir: '', sudoUser: '', container: '', recipient: '', hook: '' };
  const setup = { profileId: connection?.profileId, kind: 'external', intervalMinutes: 60, keepDays: 7, ...unused };
  await app.ports.openStore('backups').save({ schema: 1, setups: [{ ...setup, archive }] });
}
