/** Formats the content of an archive for a terminal. */

import { formatByteSize, formatCount, formatQuantity } from '#core/base/units.ts';
import { formatTextTable } from '#app/shared/cli/table.ts';
import { escapeForDisplay, toSingleLine } from '#core/model/display-escape.ts';
import { formatHexId } from '#core/model/zxid.ts';
import { formatLocalIsoTime as formatTime } from '#platform/runtime/local-time.ts';
import { isDamaged, lacksLogs, listArchivedFiles, type Manifest, type RecoveryPoint } from '../core/manifest.ts';
import type { RecoveryGap, RecoveryOverview } from '../core/recovery-windows.ts';
import { getSourceState, type RunStatus } from '../core/run-status.ts';
import type { VerificationRecord, VerificationResult } from '../core/verification-record.ts';
import type { ArchiveState } from '../node/archive-documents.ts';
import { isRunActive } from '../node/run-liveness.ts';

export const GAP_REASON_TEXTS: Readonly<Record<RecoveryGap['reason'], string>> = {
  purged: 'the source no longer had the transaction logs',
  snapshotSync: 'the server caught up from a snapshot of the leader',
  damaged: 'a transaction log of the source is damaged',
  archiveDamaged: 'a transaction log in the archive is damaged or missing',
};

const FRESHNESS_TEXTS = {
  serving: 'confirmed by the source server at the last success',
  down: 'the source server is NOT SERVING, so the ensemble may have newer data',
  unknown:
    'unknown, because the server has not confirmed it. Use its zoo.cfg as the source, with a plaintext client port',
};

export const formatRecoveryPoint = ({ zxid, timeMs }: RecoveryPoint): string =>
  `${formatTime(timeMs)} (zxid ${formatHexId(zxid)})`;

function describeRun(status: RunStatus | null, nowMs: number): string {
  if (status === null) return 'unknown';
  const time = formatTime(status.heartbeatMs);
  if (isRunActive(status, nowMs)) return `running on ${status.host} (process ${status.pid})`;
  return status.state === 'running' ? `no heartbeat since ${time}` : `${status.state} at ${time}`;
}

/** Says when a verification ran, and what it covered. */
export function formatVerification({ finishedMs, outcome, replayed, problem }: VerificationResult): string {
  const texts = {
    verified:
      replayed === null
        ? 'restored the newest export at that time'
        : `restored zxids ${formatHexId(replayed.firstZxid)} to ${formatHexId(replayed.lastZxid)}`,
    checksumsOnly: 'checked only checksums',
    incomplete: 'found the newest export incomplete',
    failed: `FAILED: ${problem?.message ?? ''}`,
  };
  return `${formatTime(finishedMs)} ${texts[outcome]}`;
}

function describeVerification(record: VerificationRecord | null): string {
  const latest = record?.results.at(-1);
  const verified = record?.lastVerified ? formatVerification(record.lastVerified) : 'never';
  if (latest === undefined || latest.outcome === 'verified') return verified;
  return `${verified}; the verification at ${formatVerification(latest)}`;
}

function formatSummary({ manifest, status, verification }: ArchiveState, nowMs: number): string {
  const files = listArchivedFiles(manifest);
  const size = formatByteSize(files.reduce((sum, { bytes }) => sum + bytes, 0));
  const encryption = manifest.recipients.length > 0 ? 'encrypted' : 'not encrypted';
  const lastSuccessMs = status?.lastSuccessMs ?? null;
  const sourceState = getSourceState(manifest, status);
  const rows: [string, string | undefined][] = [
    ['Source', `${manifest.source.label} (${manifest.source.kind})`],
    ['Size', `${size} in ${formatQuantity(files.length, 'file')}, ${encryption}`],
    ['Last run', describeRun(status, nowMs)],
    ['Last success', lastSuccessMs === null ? undefined : formatTime(lastSuccessMs)],
    ['Subtree', manifest.source.subtree && escapeForDisplay(manifest.source.subtree)],
    ['Freshness', sourceState && FRESHNESS_TEXTS[sourceState]],
    ['Error', status?.error?.message],
    ...files.filter(isDamaged).map(({ path }): [string, string] => ['Damaged', path]),
    ['Hook error', status?.hookError?.message],
    ['Verified restore', describeVerification(verification)],
  ];
  return rows
    .map(([name, text]) => (text === undefined ? '' : `${`${name}:`.padEnd(18)}${toSingleLine(text)}\n`))
    .join('');
}

function formatWindows({ windows, gaps, provisionalFromZxid }: RecoveryOverview): string {
  const lines = windows.flatMap(({ first, last, exact, provisionalFromZxid: unproven }) => {
    const gap = gaps.find(({ after }) => after.zxid === last.zxid);
    const range = first.zxid === last.zxid ? '' : ` to ${formatRecoveryPoint(last)}`;
    const end = gap?.before === null ? '; waiting for a snapshot' : '';
    return [
      `${formatRecoveryPoint(first)}${range}${exact ? '' : ', not exact: written during writes'}`,
      ...(gap === undefined || unproven === null
        ? []
        : [
            `PROVISIONAL from zxid ${formatHexId(unproven)}: the ensemble may have discarded these transactions. Select them with --at`,
          ]),
      ...(gap === undefined ? [] : [`GAP: ${GAP_REASON_TEXTS[gap.reason]}${end}`]),
    ];
  });
  const provisional =
    provisionalFromZxid === null
      ? ''
      : `Transactions from zxid ${formatHexId(provisionalFromZxid)} on are provisional: the source's files do not yet prove that they were committed.\n`;
  return `Recovery windows:\n${(lines.length > 0 ? lines : ['none']).map((line) => `  ${line}\n`).join('')}${provisional}`;
}

function formatFiles({ snapshots, exports }: Manifest): string {
  const rows = [...snapshots, ...exports].map((file) => [
    formatTime(file.timeMs),
    'zxid' in file
      ? formatHexId(file.zxid)
      : file.consistentZxid === undefined
        ? 'not consistent'
        : formatHexId(file.consistentZxid),
    formatCount(file.znodes),
    ...('unreadable' in file ? [formatCount(file.unreadable), formatCount(file.maskedAcls ?? 0)] : ['', '']),
    formatByteSize(file.bytes),
    file.path,
  ]);
  return rows.length === 0
    ? ''
    : `\n${formatTextTable(['TIME', 'ZXID', 'ZNODES', 'UNREADABLE', 'HIDDEN ACLS', 'SIZE', 'FILE'], rows)}`;
}

export function formatArchive(state: ArchiveState, overview: RecoveryOverview, nowMs: number): string {
  const points =
    state.manifest.source.kind === 'export'
      ? 'This archive holds exports, so the changes between them are not recorded. An export with a zxid is consistent.\n'
      : formatWindows(overview);
  const warning = lacksLogs(state.manifest)
    ? 'WARNING: the archive has no transaction logs, so it lacks all changes since its last snapshot.\n'
    : '';
  return `${formatSummary(state, nowMs)}\n${points}${warning}${formatFiles(state.manifest)}`;
}
