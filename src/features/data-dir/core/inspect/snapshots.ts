/**
 * Checks the snapshot files. Apache's FileSnap.deserialize tries the newest snapshot first, and continues with older
 * ones until one is valid. The checks assume that order.
 */

import type { DataDirInspection } from '../../contract.ts';
import { hasSnapshotEndMarker, MIN_SNAPSHOT_BYTES } from '#server/log/snapshot-format.ts';
import { ZkDatabase } from '#server/tree/zk-database.ts';
import type { SnapshotLoadTarget } from '#server/txn/snapshot-content.ts';
import { getZxidCounter } from '#core/model/zxid.ts';
import { formatSnapshotName, type SnapshotFile } from '../catalog.ts';
import { readDataFileRange } from '../log/indexed-log.ts';
import { parseCompressionSuffix, parseZxidFromFileName } from '../data-file-names.ts';
import type { LargestRecordInFile } from './max-buffer.ts';
import { createDataDirProblem, type DataDirCheckContext, type DataDirCheckProblem } from './problem.ts';

interface SnapshotReport {
  readonly files: DataDirInspection['files'];
  readonly problems: DataDirCheckProblem[];
  /** The largest znode value in the snapshot that a server would load at startup. */
  readonly records: LargestRecordInFile[];
}

/**
 * Returns the callbacks that receive a snapshot's content while it is read. If the snapshot is newer than the one that
 * the displayed tree uses, it must have failed to load. Such a snapshot is loaded into a real tree, because that is the
 * only way to detect an invalid tree structure.
 */
function createTarget({ past }: DataDirCheckContext, snapshot: SnapshotFile): Partial<SnapshotLoadTarget> {
  if (past?.snapshot != null && (past.snapshot === snapshot || snapshot.zxid < past.snapshot.zxid)) return {};
  const database = new ZkDatabase({ extendedTypes: true, digestEnabled: false });
  return {
    addAcl: (acl) => database.addAcl(acl),
    addNode: (node) => database.addNode(node),
    finish: (zxid) => database.finish(zxid, null),
  };
}

async function classifyDamage({ past, baseZxid }: DataDirCheckContext, { file, zxid }: SnapshotFile, detail: string) {
  const fatal = zxid > (past?.zxid ?? 0n);
  // If a snapshot lacks its end marker, a server skips it without reading it. Otherwise, the server loads the snapshot
  // until it reaches the damaged part, which may crash the server.
  const tail = await readDataFileRange(file, Math.max(0, file.bytes - MIN_SNAPSHOT_BYTES), file.bytes);
  const isLoaded = zxid >= baseZxid && (parseCompressionSuffix(file.name) !== null || hasSnapshotEndMarker(tail));
  return createDataDirProblem('snapshotDamaged', {
    fatal,
    file: file.name,
    detail,
    // If the damaged snapshot was taken at the start of an epoch, all its changes may also be in the transaction logs.
    // So data loss is only inferred, not confirmed.
    confidence: fatal && getZxidCounter(zxid) === 0 ? 'inferred' : 'confirmed',
    castsDoubt: isLoaded,
  });
}

/**
 * Checks every snapshot for damage and naming problems.
 *
 * @throws UsageError FileFailed if a snapshot cannot be read.
 * @throws CancelledError if the signal is cancelled.
 */
export async function checkSnapshotFilesForDamage(context: DataDirCheckContext): Promise<SnapshotReport> {
  const { dir, past, readOptions } = context;
  const report: SnapshotReport = { files: [], problems: [], records: [] };
  for (const snapshot of dir.snapshots) {
    const { name, bytes, content } = snapshot.file;
    const target = createTarget(context, snapshot);
    let count = 0;
    let valueBytes = 0;
    const addNode: SnapshotLoadTarget['addNode'] = (node) => {
      count++;
      valueBytes = Math.max(valueBytes, node.data?.length ?? 0, node.path.length);
      target.addNode?.(node);
    };
    const error = await dir.readSnapshot(snapshot, { ...target, addNode }, readOptions);
    const valid = error === null;
    report.files.push({ name, kind: 'snapshot', bytes, valid, firstZxid: snapshot.zxid, lastZxid: null, count });
    if (!valid)
      report.problems.push(await classifyDamage(context, snapshot, error.replace(`${name} is damaged at `, '')));
    if (snapshot !== past?.snapshot) continue;
    report.records.push({ file: name, bytes: valueBytes, detail: '', valueBytes });
    const isRenamed = parseZxidFromFileName(name, 'snapshot') === null;
    if (isRenamed && past.precision !== 'exact')
      report.problems.push(createDataDirProblem('originalNameNeeded', { fatal: true, file: name }));
    else if (isRenamed || parseCompressionSuffix(name) !== content.compression)
      report.problems.push(
        createDataDirProblem('notRead', { fatal: true, file: name, detail: formatSnapshotName(snapshot) }),
      );
  }
  return report;
}
