/** Reads the backup archive of a monitored ensemble, and remembers which transactions the archive must contain. */

import { MS_PER_MINUTE, MS_PER_SECOND } from '#core/base/units.ts';
import type { ClusterStatus } from '#app/ensemble/contract/cluster.ts';
import type { Clock } from '#core/base/clock.ts';
import { getErrorText } from '#core/base/keyed-message.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import { toIncompleteReason, type IncompleteReason } from '#core/model/completeness.ts';
import { getZxidCounter, getZxidEpoch, MIN_RESTORE_EPOCH_JUMP } from '#core/model/zxid.ts';
import { cancellableSleep, withTimeout } from '#core/tasks/cancel.ts';
import type { EnsembleMatch } from '#core/client/ensemble-fingerprint.ts';
import { compareArchiveWithEnsemble } from '../../backup/core/archive-identity.ts';
import type { Manifest } from '../../backup/core/manifest.ts';
import type { TransactionTime } from '../core/forecasts/growth-series.ts';
import { healthErrors } from '../core/messages/errors.ts';
import {
  getNewestArchivedZxid,
  isFollowingLogs,
  MAX_FOLLOW_DELAY_MS,
  type BackupReading,
} from '../core/rules/backup-findings.ts';
import { isClientConnected, type MonitoredBackup } from './monitor-target.ts';

const READ_TIMEOUT_SECONDS = 10;
const COMPARISON_INTERVAL_MS = 10 * MS_PER_MINUTE;
/** The archive is read after the leader's zxid, and its times are from another clock. */
const CLOCK_TOLERANCE_MS = 10 * MS_PER_MINUTE;
const CATCH_UP_POLL_MS = 500;
const MAX_REMEMBERED_TRANSACTIONS = 500;

type ArchiveRead = Pick<BackupReading, 'documents' | 'readError'>;

const toFailedRead = (error: unknown): ArchiveRead => ({ documents: null, readError: getErrorText(error) });

function findLatestZxid({ servers, isKeeper }: ClusterStatus): bigint {
  // A new leader reports the first zxid of its epoch, which no transaction has.
  const zxids = servers.flatMap(({ zxid }) => (zxid === null || getZxidCounter(zxid) === 0 ? [] : [zxid]));
  return isKeeper === true ? -1n : zxids.reduce((latest, zxid) => (zxid > latest ? zxid : latest), -1n);
}

/** A restored or cloned ensemble has the archive's znodes, but its zxid is too far ahead, or behind. */
function contradictsLeader(
  { highestEpoch, committed, snapshots }: Manifest,
  leader: TransactionTime | undefined,
): boolean {
  if (leader === undefined || snapshots.length === 0) return false;
  if (getZxidEpoch(leader.zxid) - highestEpoch >= MIN_RESTORE_EPOCH_JUMP) return true;
  return committed !== null && committed.zxid > leader.zxid && committed.timeMs < leader.atMs - CLOCK_TOLERANCE_MS;
}

export class BackupArchiveReader {
  /** The ensemble's zxids at earlier polls, as long as the archive lacks them. */
  #committed: TransactionTime[] = [];
  /** A read that hangs, as on a lost network drive, is awaited again instead of being repeated. */
  readonly #runningReads = new Map<string, Promise<ArchiveRead>>();
  #comparison: { key: string; atMs: number; identity?: EnsembleMatch; failure?: IncompleteReason } | undefined;
  /** The latest zxid of the ensemble's leader. */
  #leader: TransactionTime | undefined;

  /** Notes the transaction that the ensemble has reached. */
  observe(status: ClusterStatus): void {
    const zxid = findLatestZxid(status);
    const leaderZxid = status.servers.find(({ role }) => role === 'leader' || role === 'standalone')?.zxid;
    if (leaderZxid != null && status.isKeeper !== true) this.#leader = { zxid: leaderZxid, atMs: status.atMs };
    // An ensemble that was wiped or replaced starts again with lower zxids.
    if (zxid >= 0n && status.servers.some(({ role }) => role === 'leader' || role === 'standalone'))
      this.#committed = this.#committed.filter((each) => each.zxid <= zxid);
    if (zxid > (this.#committed.at(-1)?.zxid ?? -1n)) this.#committed.push({ zxid, atMs: status.atMs });
    if (this.#committed.length > MAX_REMEMBERED_TRANSACTIONS)
      this.#committed = this.#committed.filter((_each, index) => index % 2 === 0);
  }

  /**
   * Returns null if the ensemble has no backup.
   *
   * @throws CancelledError if `signal` aborts.
   */
  async read(backup: MonitoredBackup | undefined, clock: Clock, signal: CancelSignal): Promise<BackupReading | null> {
    if (backup === undefined) return null;
    // Unreadable backup settings must not stop the evaluation of the other rules.
    const archive = await backup.findArchive().catch(toFailedRead);
    if (archive === null) return null;
    if (typeof archive !== 'string') return { ...archive, archive: '', atMs: clock.wallMs(), committed: [] };
    const running =
      this.#runningReads.get(archive) ??
      backup
        .readDocuments(archive)
        .then((documents): ArchiveRead => ({ documents, readError: null }), toFailedRead)
        .finally(() => this.#runningReads.delete(archive));
    this.#runningReads.set(archive, running);
    const timedOut = { documents: null, readError: healthErrors.responseTimeout({ seconds: READ_TIMEOUT_SECONDS }) };
    const read = await withTimeout(clock, READ_TIMEOUT_SECONDS * MS_PER_SECOND, signal, () => running, timedOut);
    const newest = read.documents === null ? -1n : getNewestArchivedZxid(read.documents.manifest);
    this.#committed = this.#committed.filter(({ zxid }) => zxid > newest);
    return { ...read, archive, atMs: clock.wallMs(), committed: [...this.#committed] };
  }

  /** Adds whether the archive belongs to the ensemble. The last result remains valid while the session is down. */
  async identify(
    reading: BackupReading | null,
    client: ZooKeeper,
    clock: Clock,
    signal: CancelSignal,
  ): Promise<BackupReading | null> {
    if (reading?.documents == null) return reading;
    const { documents, archive, atMs } = reading;
    const key = `${archive} ${documents.manifest.createdMs}`;
    if (this.#comparison?.key !== key) this.#comparison = { key, atMs: -Infinity };
    const comparison = this.#comparison;
    if (isClientConnected(client) && atMs - comparison.atMs >= COMPARISON_INTERVAL_MS) {
      comparison.atMs = atMs;
      const timeout = { kind: 'timeout', ms: READ_TIMEOUT_SECONDS * MS_PER_SECOND } as const;
      const compare = (limit: CancelSignal) =>
        compareArchiveWithEnsemble(documents, client.forPurpose('watch'), limit).catch(toIncompleteReason);
      const result = await withTimeout(clock, timeout.ms, signal, compare, timeout);
      if (typeof result === 'string') comparison.identity = result;
      else comparison.failure = result;
    }
    return {
      ...reading,
      identity: contradictsLeader(documents.manifest, this.#leader) ? 'other' : comparison.identity,
      comparisonFailure: comparison.identity === undefined ? comparison.failure : undefined,
    };
  }

  /** Like `read`, but gives a continuous backup its allowed delay to copy the observed transactions. */
  async readWhenCaughtUp(
    backup: MonitoredBackup | undefined,
    clock: Clock,
    signal: CancelSignal,
  ): Promise<BackupReading | null> {
    for (let waitedMs = 0; ; waitedMs += CATCH_UP_POLL_MS) {
      const reading = await this.read(backup, clock, signal);
      if (reading?.documents == null || !isFollowingLogs(reading.documents, reading.atMs)) return reading;
      const delayMs = reading.atMs - (reading.committed[0]?.atMs ?? -Infinity);
      if (Math.max(delayMs, waitedMs) >= MAX_FOLLOW_DELAY_MS) return reading;
      await cancellableSleep(clock, CATCH_UP_POLL_MS, signal);
    }
  }
}
