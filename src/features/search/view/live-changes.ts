/** Scans a subtree for the changes that its stats reveal, and adds those that the sources of history know. */

import { matchOwnWritesSince, type OwnShare } from '#app/compare/view/changes/change-facts.ts';
import { listAclChanges } from '#app/compare/view/changes/subtree-answer.ts';
import { listChangeAuthors, listDeletedZnodes, type ChangeAuthors } from '#app/compare/view/stores/changes.ts';
import type { DeletedZnode, LoggedChange } from '#app/history/contract/evidence.ts';
import { getBackend, toUiFailure } from '#app/shared/view/stores/backend.ts';
import { comparePathsNaturally } from '#core/model/natural-order.ts';
import { toAbsolutePath, toRelativePath } from '#core/model/relative-path.ts';
import type { LiveChange } from '../contract.ts';
import type { ScanController } from './scan-controller.ts';

export interface LiveChangeRow {
  readonly path: string;
  /** What its live stat shows. */
  readonly live?: LiveChange | undefined;
  readonly deleted?: DeletedZnode | undefined;
  readonly isAclSet: boolean;
  /** Null if no source has the time of the last change. */
  readonly atMs: number | null;
  readonly author: OwnShare;
  readonly logged: readonly LoggedChange[];
}

export interface LiveAnswer {
  readonly rows: readonly LiveChangeRow[];
  readonly isRootMissing: boolean;
}

interface LiveEvidence {
  readonly changes: readonly LiveChange[];
  readonly authors: ChangeAuthors;
  readonly deleted: ReadonlyMap<string, DeletedZnode>;
}

function listLiveRows(root: string, sinceMs: number, { changes, authors, deleted }: LiveEvidence): LiveChangeRow[] {
  const byPath = new Map(changes.map((change) => [toRelativePath(root, change.path), change]));
  const aclChanges = listAclChanges(authors, sinceMs);
  const paths = [...new Set([...byPath.keys(), ...deleted.keys(), ...aclChanges])].sort(comparePathsNaturally);

  return paths.map((path) => {
    const live = byPath.get(path);
    const own = authors.own.get(path) ?? [];
    const logged = authors.logged.get(path)?.latest ?? [];
    const row = {
      path: toAbsolutePath(root, path),
      live,
      deleted: deleted.get(path),
      isAclSet: aclChanges.has(path),
      logged,
    };
    if (live?.change != null)
      return { ...row, atMs: Number(live.stat.mtime), author: matchOwnWritesSince(sinceMs, live.stat, own).share };

    const kind = row.deleted === undefined ? 'setAcl' : 'delete';
    const ownWrite = own.find(({ change, atMs }) => change === kind && atMs >= sinceMs);
    const share = ownWrite?.isUnconfirmed ? 'perhapsOwn' : 'own';
    return {
      ...row,
      atMs: logged.at(-1)?.atMs ?? ownWrite?.atMs ?? null,
      author: ownWrite === undefined ? null : share,
    };
  });
}

/** @param onAnswer Gets the rows of the stats first, because the other sources may have to read files. */
export async function scanLiveChanges(
  walk: ScanController,
  { path, sinceMs }: { readonly path: string; readonly sinceMs: number },
  onAnswer: (answer: LiveAnswer) => void,
): Promise<void> {
  await walk.run(null, async (params, signal) => {
    const scanned = await getBackend()
      .call('search.listChanges', { ...params, path, sinceMs }, { signal })
      .catch((error: unknown) => {
        if (toUiFailure(error).code !== 'NoNode') throw error;
        return null;
      });
    const changes = scanned?.changes ?? [];
    if (scanned !== null) walk.state.counts = scanned.counts;

    const report = (authors: ChangeAuthors, deleted: LiveEvidence['deleted']): void =>
      onAnswer({ rows: listLiveRows(path, sinceMs, { changes, authors, deleted }), isRootMissing: scanned === null });
    if (changes.length > 0) report({ own: new Map(), logged: new Map() }, new Map());

    const request = { connectionId: params.connectionId, path, sinceMs };
    report(...(await Promise.all([listChangeAuthors(request, signal), listDeletedZnodes(request, null, [], signal)])));
  });
}
