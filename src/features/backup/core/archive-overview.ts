/** Converts the documents of an archive to what the Backups view shows. */

import type { MessageText } from '#core/base/keyed-message.ts';
import type { ArchiveOverview, ArchivePoint, ArchiveVerification, SnapshotSummary } from '../contract.ts';
import { backupRunErrors } from '../contract/run-errors.ts';
import {
  isDamaged,
  isFileSourceKind,
  lacksLogs,
  listArchivedFiles,
  omitDamagedFiles,
  type Manifest,
  type RecoveryPoint,
} from './manifest.ts';
import { computeRecoveryOverview, type RecoveryWindow } from './recovery-windows.ts';
import { getSourceState, type BackupProblem, type RunStatus } from './run-status.ts';
import type { VerificationRecord, VerificationResult } from './verification-record.ts';

interface ArchiveDocuments {
  readonly manifest: Manifest;
  readonly status: RunStatus | null;
  readonly verification: VerificationRecord | null;
}

const OUTCOMES = {
  verified: 'restored',
  checksumsOnly: 'checksums',
  incomplete: 'incomplete',
  failed: 'failed',
} as const;

const toPoint = ({ zxid, timeMs }: RecoveryPoint): ArchivePoint => ({ zxid, atMs: timeMs });
const sumBytes = (files: readonly { bytes: number }[]): number => files.reduce((sum, { bytes }) => sum + bytes, 0);
const toText = (problem: Omit<BackupProblem, 'sinceMs'> | null | undefined): MessageText | null =>
  problem?.messageKeyed ?? problem?.message ?? null;

const toVerification = (result: VerificationResult): ArchiveVerification => ({
  atMs: result.finishedMs,
  outcome: OUTCOMES[result.outcome],
  lastZxid: result.replayed?.lastZxid,
  comparedDigests: result.digestsCompared > 0,
  problem: toText(result.problem),
});

function listResults(record: VerificationRecord | null): readonly VerificationResult[] {
  const { results = [], lastVerified = null } = record ?? {};
  return lastVerified === null || results.some(({ outcome }) => outcome === 'verified')
    ? results
    : [lastVerified, ...results];
}

/** Estimates the size of the transactions after `afterZxid`, up to `untilZxid`. A log can span a snapshot. */
function estimateLogBytes(logs: Manifest['logs'], afterZxid: bigint, untilZxid: bigint | undefined): number {
  const shares = logs.map(({ first, last, bytes }) => {
    const from = first.zxid > afterZxid ? first.zxid : afterZxid + 1n;
    const to = untilZxid !== undefined && untilZxid < last.zxid ? untilZxid : last.zxid;
    return to < from ? 0 : (bytes * Number(to - from + 1n)) / Number(last.zxid - first.zxid + 1n);
  });
  return Math.round(shares.reduce((sum, share) => sum + share, 0));
}

function summarizeSnapshots(
  { snapshots, exports, logs }: Manifest,
  windows: readonly RecoveryWindow[],
  results: readonly VerificationResult[],
): SnapshotSummary[] {
  const usable = new Set(windows.flatMap((window) => window.snapshots));
  return [...snapshots, ...exports].map((file, index) => {
    const { path, bytes, znodes, timeMs } = file;
    const snapshot = snapshots[index];
    const zxid = snapshot?.exactZxid ?? null;
    const result = results.findLast(({ outcome, replayed, problem, finishedMs }) => {
      if (outcome !== 'verified') return problem?.file === path;
      if (isDamaged(file) || finishedMs < timeMs || replayed === null || zxid === null) return false;
      return replayed.firstZxid <= zxid && zxid <= replayed.lastZxid;
    });
    return {
      name: path,
      zxid,
      ...('consistentZxid' in file && { consistentZxid: file.consistentZxid }),
      atMs: timeMs,
      isUsable: snapshot === undefined ? !isDamaged(file) : usable.has(snapshot),
      znodes,
      bytes,
      logBytes: estimateLogBytes(logs, snapshot?.zxid ?? 0n, snapshots[index + 1]?.zxid),
      verification: result === undefined ? null : toVerification(result),
    };
  });
}

export function describeArchive(
  { manifest, status, verification }: ArchiveDocuments,
  isBeingWritten: boolean,
  nowMs: number,
): ArchiveOverview {
  const { source, exports, committed } = manifest;
  const { windows, gaps, provisionalFromZxid } = computeRecoveryOverview(manifest);
  const results = listResults(verification);
  const exportPoints = omitDamagedFiles(manifest).exports.map(({ timeMs }) => ({ zxid: null, atMs: timeMs }));
  const committedMs = Math.max(committed?.timeMs ?? 0, windows.at(-1)?.first.timeMs ?? 0);
  return {
    source: source.label,
    ...(source.subtree !== undefined && { subtree: source.subtree }),
    contents: isFileSourceKind(source.kind) ? 'logs' : source.kind === 'export' ? 'exports' : 'snapshots',
    isEncrypted: manifest.recipients.length > 0,
    bytes: sumBytes(listArchivedFiles(manifest)),
    ranges: [
      ...windows.map(({ first, last }) => ({ from: toPoint(first), to: toPoint(last) })),
      ...exportPoints.map((point) => ({ from: point, to: point })),
    ],
    provisionalAfter: provisionalFromZxid === null ? null : { zxid: provisionalFromZxid - 1n, atMs: committedMs },
    gaps: gaps.map(({ after, before, reason }) => ({
      fromMs: after.timeMs,
      toMs: before?.timeMs ?? nowMs,
      reason,
      provisionalFromZxid: windows.find(({ last }) => last === after)?.provisionalFromZxid ?? undefined,
    })),
    snapshots: summarizeSnapshots(manifest, windows, results),
    verifications: results.map(toVerification),
    isBeingWritten,
    isContinuous: status?.follow === true,
    syncedMs: lacksLogs(manifest) ? null : (status?.lastSuccessMs ?? null),
    sourceState: getSourceState(manifest, status),
    lastError: toText(status?.error) ?? (lacksLogs(manifest) ? backupRunErrors.noLogs({ source: source.label }) : null),
    hookError: toText(status?.hookError),
    damagedFiles: listArchivedFiles(manifest).filter(isDamaged).length,
    unreadable: exports.at(-1)?.unreadable ?? 0,
    maskedAcls: exports.at(-1)?.maskedAcls,
  };
}
