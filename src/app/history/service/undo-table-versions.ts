/**
 * Finds the ClickHouse tables whose versions an undo would leave unequal. Restoring the old `metadata` raises its version
 * once more, while the replicas get their old `metadata_version` back. `table-versions.ts` checks the overwrite itself.
 */

import type { CancelSignal } from '#core/base/signal.ts';
import { decodeUtf8 } from '#core/base/utf8.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import { isKeeperError } from '#core/model/errors.ts';
import { formatWarningPaths } from '#core/model/job-warnings.ts';
import { getParentPath, joinPath } from '#core/model/znode-path.ts';
import { findTableMetadataPath } from '#core/transfer/counters/application-numbers.ts';
import { isSameNodeData } from '#core/transfer/record.ts';
import { findOriginalOperation } from './later-values.ts';
import { readCurrentZnode, type UndoPredictionInput } from './predict-undo.ts';
import { readBeforeImageInBulk } from './read-before-image.ts';
import { decideUndo } from './undo-rules.ts';
import type { PlannedUndo } from './undo-setup.ts';

/** The values that the undo writes into existing znodes, by path. */
type Overwrites = ReadonlyMap<string, Uint8Array | null>;

const MAX_NAMED_TABLES = 3;
const ACCEPTS_ALL = { accepts: () => true, raise: () => true };

export const formatTablePaths = (paths: readonly string[]): string =>
  formatWarningPaths({ count: paths.length, paths: paths.slice(0, MAX_NAMED_TABLES) });

/** Returns the paths of the tables' `metadata`. It sends no request unless the undo may overwrite such a znode. */
export async function findUnequalTables(
  undo: PlannedUndo,
  input: UndoPredictionInput,
  bulk: ZooKeeper,
  signal: CancelSignal,
): Promise<string[]> {
  const { options, operation, plan } = undo;
  if (plan.summary.tableEntries.size === 0) return [];
  // The edit of a value is not checked either.
  if ((await findOriginalOperation(options.journal, operation)).kind === 'setData') return [];

  const overwrites = await listOverwrites(undo, input, bulk, signal);
  const tables = [...new Set([...overwrites.keys()].map((path) => findTableMetadataPath(path) ?? path))];
  const areUnequal = await bulk.scheduler.map(tables, signal, (path) => isLeftUnequal(path, overwrites, bulk, signal));
  return tables.filter((_path, at) => areUnequal[at]);
}

async function listOverwrites(
  { plan, isPending }: PlannedUndo,
  input: UndoPredictionInput,
  bulk: ZooKeeper,
  signal: CancelSignal,
): Promise<Overwrites> {
  const overwrites = new Map<string, Uint8Array | null>();
  for await (const batch of plan.read((index) => plan.summary.tableEntries.has(index) && isPending(index))) {
    const entries = batch
      .map(({ image }) => image)
      .filter(({ action }) => action === 'setData' || input.conflicts === 'overwrite');
    await bulk.scheduler.map(entries, signal, async (entry) => {
      const current = await readCurrentZnode(bulk, entry, input, signal);
      if (current === null || isSameNodeData(current.image.data, entry.data)) return;
      // A private value may only wait for its ACL.
      const decision = decideUndo({ ...input, hazards: ACCEPTS_ALL }, entry, current);
      if (typeof decision === 'string') overwrites.set(entry.path, entry.data);
    });
  }
  return overwrites;
}

async function isLeftUnequal(
  metadataPath: string,
  overwrites: Overwrites,
  bulk: ZooKeeper,
  signal: CancelSignal,
): Promise<boolean> {
  const versionPaths = await listReplicaVersionPaths(metadataPath, bulk, signal);
  const metadata = versionPaths.length === 0 ? null : await readBeforeImageInBulk(bulk, metadataPath, 'setAcl', signal);
  if (metadata === null) return false;

  const isOverwritten = overwrites.has(metadataPath);
  const version = isOverwritten ? metadata.stat.version + 1 : metadata.stat.version;
  for (const path of versionPaths.filter((each) => isOverwritten || overwrites.has(each))) {
    const data = overwrites.get(path) ?? (await readBeforeImageInBulk(bulk, path, 'setData', signal))?.data;
    if (data?.length && Number(decodeUtf8(data)) !== version) return true;
  }
  return false;
}

/** Returns none if the znode does not belong to a table. */
async function listReplicaVersionPaths(metadataPath: string, bulk: ZooKeeper, signal: CancelSignal): Promise<string[]> {
  const replicas = joinPath(getParentPath(metadataPath) ?? '/', 'replicas');
  try {
    const { children } = await bulk.getChildren(replicas, { signal });
    return children.map((name) => `${replicas}/${name}/metadata_version`);
  } catch (error) {
    if (isKeeperError(error, 'NoNode', 'NoAuth')) return [];
    throw error;
  }
}
