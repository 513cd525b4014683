/** Checks the snapshots as FileSnap.deserialize reads them: the newest first, until one is valid. */

import type { Inspection } from '../../contract.ts';
import { endsAsSnapshot, SNAPSHOT_BYTES_MIN } from '../../../../server/log/snapshot-format.ts';
import { ZkDatabase } from '../../../../server/tree/zk-database.ts';
import type { SnapshotTarget } from '../../../../server/txn/snapshot-content.ts';
import { counterOf } from '../../../../core/model/zxid.ts';
import { formatSnapshotName, type SnapshotFile } from '../catalog.ts';
import { readRange } from '../log/indexed-log.ts';
import { parseCompression, parseServerName } from '../server-names.ts';
import type { LargestRecord } from './max-buffer.ts';
import { createProblem, type CheckContext, type CheckedProblem } from './problem.ts';

interface SnapshotReport {
  readonly files: Inspection['files'];
  readonly problems: CheckedProblem[];
  /** The largest value in the snapshot that a server would load. */
  readonly records: LargestRecord[];
}

/**
 * A snapshot newer than the one that the tree was built from failed to load, possibly because of an invalid structure.
 * Only loading it into a tree can detect that.
 */
function createTarget({ past }: CheckContext, snapshot: SnapshotFile): Partial<SnapshotTarget> {
  if (past?.snapshot != null && (past.snapshot === snapshot || snapshot.zxid < past.snapshot.zxid)) return {};
  const database = new ZkDatabase({ extendedTypes: true, digestEnabled: false });
  return {
    addAcl: (acl) => database.addAcl(acl),
    addNode: (node) => database.addNode(node),
    finish: (zxid) => database.finish(zxid, null),
  };
}

async function judgeDamage({ past, baseZxid }: CheckContext, { file, zxid }: SnapshotFile, detail: string) {
  const fatal = zxid > (past?.zxid ?? 0n);
  // A server skips an unfinished snapshot without reading it. It loads any other snapshot up to the damage, which may
  // crash the server.
  const tail = await readRange(file, Math.max(0, file.bytes - SNAPSHOT_BYTES_MIN), file.bytes);
  const isLoaded = zxid >= baseZxid && (parseCompression(file.name) !== null || endsAsSnapshot(tail));
  return createProblem('snapshotDamaged', {
    fatal,
    file: file.name,
    detail,
    // A snapshot from the start of an epoch may hold nothing that the logs lack.
    confidence: fatal && counterOf(zxid) === 0 ? 'inferred' : 'confirmed',
    castsDoubt: isLoaded,
  });
}

/**
 * @throws UsageError FileFailed if a snapshot cannot be read.
 * @throws CancelledError if the signal is cancelled.
 */
export async function checkSnapshots(context: CheckContext): Promise<SnapshotReport> {
  const { dir, past, watch } = context;
  const report: SnapshotReport = { files: [], problems: [], records: [] };
  for (const snapshot of dir.snapshots) {
    const { name, bytes, content } = snapshot.file;
    const target = createTarget(context, snapshot);
    let count = 0;
    let valueBytes = 0;
    const addNode: SnapshotTarget['addNode'] = (node) => {
      count++;
      valueBytes = Math.max(valueBytes, node.data?.length ?? 0, node.path.length);
      target.addNode?.(node);
    };
    const error = await dir.readSnapshot(snapshot, { ...target, addNode }, watch);
    const sound = error === null;
    report.files.push({ name, kind: 'snapshot', bytes, sound, firstZxid: snapshot.zxid, lastZxid: null, count });
    if (!sound) report.problems.push(await judgeDamage(context, snapshot, error.replace(`${name} is damaged at `, '')));
    if (snapshot !== past?.snapshot) continue;
    report.records.push({ file: name, bytes: valueBytes, detail: '', valueBytes });
    const isRenamed = parseServerName(name, 'snapshot') === null;
    if (isRenamed && past.precision !== 'exact')
      report.problems.push(createProblem('originalNameNeeded', { fatal: true, file: name }));
    else if (isRenamed || parseCompression(name) !== content.compression)
      report.problems.push(createProblem('notRead', { fatal: true, file: name, detail: formatSnapshotName(snapshot) }));
  }
  return report;
}
