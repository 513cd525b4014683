/** Judges a backup archive from its manifest, its run status and its verification record. */

import type { Severity } from '#core/model/severity.ts';
import { MS_PER_DAY, MS_PER_HOUR, MS_PER_MINUTE, MS_PER_SECOND } from '#core/base/units.ts';
import type { MessageText } from '#core/base/keyed-message.ts';
import type { IncompleteReason } from '#core/model/completeness.ts';
import { formatHexId } from '#core/model/zxid.ts';
import type { EnsembleMatch } from '#core/client/ensemble-fingerprint.ts';
import type { ComparableArchive } from '#features/backup/core/archive-identity.ts';
import {
  getConfirmedMs,
  isDamaged,
  isFileSourceKind,
  listArchivedFiles,
  type Manifest,
} from '#features/backup/core/manifest.ts';
import { computeRecoveryOverview } from '#features/backup/core/recovery-windows.ts';
import { isRunAlive, type BackupProblem, type RunStatus } from '#features/backup/core/run-status.ts';
import type { VerificationRecord } from '#features/backup/core/verification-record.ts';
import type { HealthFinding } from '../../contract.ts';
import type { TransactionTime } from '../forecasts/growth-series.ts';
import type { HealthFindingCode } from '../messages/format-findings.ts';
import { createHealthFinding, withReason } from './create-finding.ts';
import type { BackupRuleName } from './rules.ts';

/** A continuous backup must have copied a transaction within this time. It promises five seconds. */
export const MAX_FOLLOW_DELAY_MS = 10 * MS_PER_SECOND;
/** The time that a continuous backup gets for its first copy and its first verification. */
const STARTUP_GRACE_MS = MS_PER_HOUR;
/** The allowed difference between the clocks of the servers and of the computer that runs the backup. */
const CLOCK_TOLERANCE_MS = MS_PER_MINUTE;
const NEW_GAP_MS = MS_PER_DAY;

export interface BackupDocuments extends ComparableArchive {
  readonly status: RunStatus | null;
  readonly verification: VerificationRecord | null;
}

/** The state of an ensemble's backup archive at one time. */
export interface BackupReading {
  readonly archive: string;
  readonly atMs: number;
  /** Null if the archive is missing or unreadable. */
  readonly documents: BackupDocuments | null;
  /** Undefined if the ensemble has not been compared with the archive. */
  readonly identity?: EnsembleMatch | undefined;
  /** Why the last comparison with the ensemble gave no result. */
  readonly comparisonFailure?: IncompleteReason | undefined;
  /** Why the archive is unreadable. */
  readonly readError: MessageText | null;
  /** Transactions that the ensemble is known to have committed by the given times. */
  readonly committed: readonly TransactionTime[];
}

type ReadableBackup = BackupReading & BackupDocuments;

/** Returns the newest transaction that was copied, or -1. */
export const getNewestArchivedZxid = ({ cursor, snapshots }: Manifest): bigint =>
  snapshots.reduce((newest, { exactZxid }) => (exactZxid > newest ? exactZxid : newest), cursor?.zxid ?? -1n);

/** Whether a run is copying transactions continuously and has reported no error. */
export const isFollowingLogs = ({ manifest, status }: BackupDocuments, nowMs: number): boolean =>
  status?.follow === true &&
  status.error === null &&
  status.lastSuccessMs !== null &&
  isRunAlive(status, nowMs) &&
  isFileSourceKind(manifest.source.kind);

/** Whether a new continuous backup is still working on its first copy or its first verification. */
export const isBackupStarting = ({ manifest, status, verification }: BackupDocuments, nowMs: number): boolean =>
  status?.follow === true &&
  isRunAlive(status, nowMs) &&
  nowMs - manifest.createdMs < STARTUP_GRACE_MS &&
  (status.lastSuccessMs === null || (verification?.results.length ?? 0) === 0);

/** Returns the time of the last backup. A copy of an archive may have no status, so its newest data counts then. */
export function getLastBackupMs({ manifest: { cursor, snapshots, exports }, status }: BackupDocuments): number | null {
  const times = [
    ...[cursor, snapshots.at(-1)].flatMap((each) => each?.timeMs ?? []),
    ...exports.slice(-1).map(getConfirmedMs),
  ];
  return status?.lastSuccessMs ?? (times.length === 0 ? null : Math.max(...times));
}

const create = (
  code: HealthFindingCode,
  severity: Severity,
  { archive }: BackupReading,
  facts: HealthFinding['facts'] = {},
): HealthFinding => createHealthFinding(code, severity, [], { archive, ...facts });

const createSourceDown = (backup: ReadableBackup): HealthFinding =>
  create('backupSourceDown', 'error', backup, { source: backup.manifest.source.label });

/** A run that cannot ask its source server succeeds even if that server is down. The ensemble's zxid reveals this. */
function findSourceLag(backup: ReadableBackup, copiedUntilMs: number): HealthFinding[] {
  const newest = getNewestArchivedZxid(backup.manifest);
  const missing = backup.committed.find(({ zxid, atMs }) => zxid > newest && atMs <= copiedUntilMs);
  return missing === undefined
    ? []
    : [
        create('backupBehind', 'error', backup, {
          zxid: formatHexId(missing.zxid),
          source: backup.manifest.source.label,
        }),
      ];
}

function checkContinuousBackup(backup: ReadableBackup, limitMs: number): HealthFinding[] {
  const { manifest, status, atMs } = backup;
  if (status?.follow !== true) return [];
  const ageMs = Math.max(0, atMs - (status.lastSuccessMs ?? manifest.createdMs));
  const lag = isFollowingLogs(backup, atMs) ? findSourceLag(backup, atMs - MAX_FOLLOW_DELAY_MS) : [];
  // If transactions are missing and the heartbeat is late too, the run is the cause rather than the source.
  if (!isRunAlive(status, atMs) || (lag.length > 0 && atMs - status.heartbeatMs > MAX_FOLLOW_DELAY_MS))
    return [create('backupStopped', 'error', backup, { ageMs })];
  if (status.sourceState === 'down') return [createSourceDown(backup)];
  // One of the periodic snapshots or exports may be missed.
  const allowedMs = status.lastSuccessMs === null ? STARTUP_GRACE_MS : limitMs + 2 * (status.intervalMs ?? 0);
  if (ageMs > allowedMs) return [create('backupStale', 'error', backup, { ageMs, allowedMs })];
  return lag;
}

function checkScheduledBackup(backup: ReadableBackup, allowedMs: number): HealthFinding[] {
  const { manifest, status, atMs } = backup;
  if (status?.follow === true) return [];
  if (status?.sourceState === 'down') return [createSourceDown(backup)];
  const ageMs = atMs - (getLastBackupMs(backup) ?? manifest.createdMs);
  if (ageMs > allowedMs) return [create('backupStale', 'error', backup, { ageMs, allowedMs })];
  if (status?.lastSuccessMs == null || !isFileSourceKind(manifest.source.kind)) return [];
  return findSourceLag(backup, Math.min(status.startedMs, status.lastSuccessMs) - CLOCK_TOLERANCE_MS);
}

const getProblemText = ({ message, messageKeyed }: Omit<BackupProblem, 'sinceMs'>): MessageText =>
  messageKeyed ?? message;

function checkRunErrors(backup: ReadableBackup): HealthFinding[] {
  const { status, atMs } = backup;
  if (status === null) return [];
  const { error, hookError, follow, state } = status;
  const wasInterrupted = !follow && state !== 'finished' && !isRunAlive(status, atMs);
  return [
    ...(error === null ? [] : [withReason(create('backupFailed', 'error', backup), getProblemText(error))]),
    ...(error === null && wasInterrupted ? [create('backupInterrupted', 'error', backup)] : []),
    ...(hookError === null
      ? []
      : [withReason(create('backupHookFailed', 'warning', backup), getProblemText(hookError))]),
  ];
}

function checkContents(backup: ReadableBackup): HealthFinding[] {
  const { manifest, identity } = backup;
  const damaged = listArchivedFiles(manifest).findLast(isDamaged);
  const canRestore = computeRecoveryOverview(manifest).windows.length > 0 || !manifest.exports.every(isDamaged);
  const { unreadable = 0, maskedAcls = 0, znodes = 0 } = manifest.exports.at(-1) ?? {};
  const hasShrunk = manifest.exports.some((each) => each.unreadable < unreadable && each.znodes > znodes);
  return [
    ...(identity === 'other'
      ? [create('backupOtherEnsemble', 'error', backup, { source: manifest.source.label })]
      : []),
    ...(damaged === undefined
      ? []
      : [create('backupDamaged', canRestore ? 'warning' : 'error', backup, { file: damaged.path })]),
    ...(unreadable + maskedAcls === 0
      ? []
      : [create('backupIncomplete', hasShrunk ? 'error' : 'warning', backup, { unreadable, maskedAcls, znodes })]),
  ];
}

function checkVerification(backup: ReadableBackup, allowedMs: number): HealthFinding[] {
  const { verification, atMs } = backup;
  // Correct checksums do not refute a failed restore.
  const conclusive = verification?.results.findLast(({ outcome }) => outcome !== 'checksumsOnly');
  if (conclusive?.outcome === 'failed') {
    const finding = create('backupVerificationFailed', 'error', backup);
    return [withReason(finding, conclusive.problem === null ? '' : getProblemText(conclusive.problem))];
  }
  // An incomplete export has its own finding.
  if (conclusive?.outcome === 'incomplete' && backup.manifest.exports.at(-1)?.unreadable !== 0) return [];
  if (verification?.lastVerified == null)
    return isBackupStarting(backup, atMs) ? [] : [create('backupNeverVerified', 'warning', backup)];
  const { finishedMs, replayed } = verification.lastVerified;
  const coversAll =
    replayed !== null &&
    backup.manifest.exports.length === 0 &&
    replayed.lastZxid >= getNewestArchivedZxid(backup.manifest);
  const ageMs = atMs - finishedMs;
  return ageMs > allowedMs && !coversAll ? [create('backupUnverified', 'warning', backup, { ageMs, allowedMs })] : [];
}

function checkGaps(backup: ReadableBackup): HealthFinding[] {
  const gap = computeRecoveryOverview(backup.manifest).gaps.at(-1);
  if (gap === undefined) return [];
  const zxid = formatHexId(gap.after.zxid);
  if (gap.before === null) return [create('backupOpenGap', 'error', backup, { zxid })];
  const durationMs = Math.max(0, gap.before.timeMs - gap.after.timeMs);
  return backup.atMs - gap.recordedMs < NEW_GAP_MS
    ? [create('backupGap', 'warning', backup, { zxid, durationMs })]
    : [];
}

/** Returns the violations of one backup rule. They do not depend on whether the ensemble is reachable. */
export function evaluateBackupRule(rule: BackupRuleName, limitMs: number, reading: BackupReading): HealthFinding[] {
  const { documents, readError } = reading;
  if (documents === null) {
    if (rule !== 'backup-failed') return [];
    return readError === null
      ? [create('backupMissing', 'error', reading)]
      : [withReason(create('backupUnreadable', 'error', reading), readError)];
  }
  const backup = { ...reading, ...documents };
  switch (rule) {
    case 'backup-stale':
      return checkContinuousBackup(backup, limitMs);
    case 'backup-overdue':
      return checkScheduledBackup(backup, limitMs);
    case 'backup-failed':
      return [...checkRunErrors(backup), ...checkContents(backup)];
    case 'backup-unverified':
      return checkVerification(backup, limitMs);
    case 'backup-gap':
      return checkGaps(backup);
  }
}
