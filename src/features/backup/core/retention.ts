/** Removes the files that an archive no longer needs. */

import { recordDamage, type AuditDeps } from './archive-audit.ts';
import {
  getConfirmedMs,
  isCompleteExport,
  isDamaged,
  listArchivedFiles,
  type ArchivedExport,
  type ArchivedFile,
  type ArchivedSnapshot,
  type Manifest,
} from './manifest.ts';
import { computeRecoveryOverview } from './recovery-windows.ts';

const getNewestLoggedMs = ({ logs }: Manifest): number => logs.at(-1)?.last.timeMs ?? Infinity;

/**
 * Returns the start of the retention period. The period ends at the newest transaction if that is earlier than now, so
 * that neither a local clock that is ahead of the server's, nor a server that has stopped, uses it up.
 */
export const getRetentionCutoffMs = (manifest: Manifest, nowMs: number, keepMs: number): number =>
  Math.min(nowMs, getNewestLoggedMs(manifest)) - keepMs;

/** Returns the oldest snapshot that the recovery points from `cutoffMs` on need. */
function selectBase(manifest: Manifest, cutoffMs: number): ArchivedSnapshot | undefined {
  const { windows } = computeRecoveryOverview(manifest);
  // The files before the first window become usable again if a damaged file is replaced.
  let base = listArchivedFiles(manifest).some(isDamaged) ? undefined : windows[0]?.snapshots[0];
  const newestMs = getNewestLoggedMs(manifest);
  let previousMs = -Infinity;
  // The last state before the cutoff is kept even if a gap follows it, because an idle source had it for longer. A
  // snapshot that is not proven committed must not replace the older ones.
  for (const { snapshots, provisionalFromZxid } of windows)
    for (const snapshot of snapshots) {
      // A time that is out of order is from a wrong clock, and says nothing about the snapshot's age.
      if (snapshot.timeMs < previousMs || snapshot.timeMs > newestMs) continue;
      if (snapshot.timeMs > cutoffMs) return base;
      previousMs = snapshot.timeMs;
      if (snapshot.exactZxid < (provisionalFromZxid ?? Infinity)) base = snapshot;
    }
  return base;
}

/** Returns the exports that remain at any age: the last complete one, the largest one after it, and the newest. */
function selectProtectedExports({ exports }: Manifest): ArchivedExport[] {
  const intact = exports.filter((file) => !isDamaged(file));
  const complete = intact.findLastIndex(isCompleteExport);
  const largest = intact
    .slice(complete + 1)
    .sort((a, b) => a.znodes - b.znodes)
    .at(-1);
  return intact.filter((file, index) => index === complete || file === largest || file === intact.at(-1));
}

/** Returns the manifest after the retention, and the files that take the place of the removed ones. */
function planRetention(manifest: Manifest, cutoffMs: number): { kept: Manifest; required: ArchivedFile[] } {
  const base = selectBase(manifest, cutoffMs);
  const fromZxid = base?.zxid ?? 0n;
  const exports = selectProtectedExports(manifest);
  const kept = {
    ...manifest,
    snapshots: manifest.snapshots.filter(({ zxid }) => zxid >= fromZxid),
    // The snapshot's own transaction is kept, because it links the snapshot to a later epoch.
    logs: manifest.logs.filter(({ last }) => last.zxid >= fromZxid),
    exports: manifest.exports.filter(
      (file) => getConfirmedMs(file) >= cutoffMs || exports.length === 0 || exports.includes(file),
    ),
    gaps: manifest.gaps.filter(({ afterZxid }) => afterZxid >= fromZxid),
    unproven: manifest.unproven?.filter(({ lastZxid }) => lastZxid >= fromZxid),
  };
  if (base === undefined) return { kept, required: exports };
  return { kept, required: [base, ...kept.logs.filter((log) => log.first.zxid <= base.exactZxid && !isDamaged(log))] };
}

/**
 * Removes what only the recovery points before `cutoffMs` need, after checking on the disk that the oldest remaining
 * point is intact. The newest window always remains, so that a source that has stopped does not empty the archive.
 *
 * @returns The removed files.
 */
export async function pruneArchive(deps: AuditDeps, cutoffMs: number): Promise<ArchivedFile[]> {
  const { store } = deps;
  for (;;) {
    const { kept, required } = planRetention(store.manifest, cutoffMs);
    const remaining = new Set(listArchivedFiles(kept));
    const removed = listArchivedFiles(store.manifest).filter((file) => !remaining.has(file));
    if (removed.length === 0) return [];
    const damaged = [];
    for (const file of required) if (!(await store.isIntact(file, 'checksum'))) damaged.push(file);
    if (damaged.length === 0) return store.commit(kept).then(() => removed);
    await recordDamage(deps, damaged);
  }
}
