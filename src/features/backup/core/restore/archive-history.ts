/** Finds the recovery point for a zxid or a time, and refuses one that the archive cannot reproduce. */

import type { KeyedMessage } from '#core/base/keyed-message.ts';
import { isPointReached } from '#core/filter/parse-time.ts';
import { UsageError } from '#core/model/errors.ts';
import { formatHexId, getZxidCounter } from '#core/model/zxid.ts';
import type { RecordedHistory, RecordedPoint, TreeOmissions } from '#features/data-dir/core/ports.ts';
import { restoreMessages as messages } from '../../contract/restore-messages.ts';
import { backupRunErrors } from '../../contract/run-errors.ts';
import {
  getContentName,
  isCompleteExport,
  isFileSourceKind,
  lacksLogs,
  type Manifest,
  type RecoveryPoint,
} from '../manifest.ts';
import { computeRecoveryOverview, findProvenZxidBefore, type RecoveryWindow } from '../recovery-windows.ts';
import { FOLLOWER_LAG_MS } from '../run-status.ts';

export type TimeFormatter = (atMs: number) => string;

/** The recovery points on both sides of a request that cannot be met. */
interface Neighbours {
  readonly previous: RecoveryPoint | undefined;
  readonly next: RecoveryPoint | undefined;
}

function createRefusal(
  requested: string,
  { previous, next }: Neighbours,
  formatTime: TimeFormatter,
  between = messages.inGap,
): UsageError {
  const format = ({ zxid, timeMs }: RecoveryPoint) =>
    messages.point({ zxid: formatHexId(zxid), time: formatTime(timeMs) });
  let message = messages.noRecoveryPoint();
  if (previous && next) message = between({ requested, previous: format(previous), next: format(next) });
  else if (previous) message = messages.afterWindow({ requested, previous: format(previous) });
  else if (next) message = messages.beforeWindow({ requested, next: format(next) });
  return new UsageError('BadPointInTime', message);
}

/** Returns the time from which a window applies. The time of a copied snapshot file can be later than its logs. */
const getStartMs = ({ first, logs }: RecoveryWindow): number =>
  Math.min(first.timeMs, logs.find((log) => log.first.zxid >= first.zxid)?.first.timeMs ?? Infinity);

/** The history of an archive of snapshots and transaction logs. */
export class ArchiveHistory implements RecordedHistory {
  readonly #manifest: Manifest;
  readonly #windows: readonly RecoveryWindow[];
  /** The time until which the newest recovery point is known to have been the source's state. */
  readonly #currentUntilMs: number;
  readonly #endsInGap: boolean;
  readonly #formatTime: TimeFormatter;

  /** @param lastSuccessMs The last time at which the archive had everything that the source offered. */
  constructor(manifest: Manifest, lastSuccessMs: number | null, formatTime: TimeFormatter) {
    const { windows, gaps } = computeRecoveryOverview(manifest);
    this.#manifest = manifest;
    this.#windows = windows;
    this.#endsInGap = gaps.at(-1)?.before === null;
    this.#currentUntilMs = this.#endsInGap || lacksLogs(manifest) ? 0 : (lastSuccessMs ?? 0);
    this.#formatTime = formatTime;
  }

  hasGapBetween(before: bigint, after: bigint): boolean {
    return this.#manifest.logs.some(
      ({ first, previousZxid }) => before < first.zxid && first.zxid <= after && (previousZxid ?? first.zxid) > before,
    );
  }

  findPoint(zxid: bigint | null): RecordedPoint {
    const window = zxid === null ? this.#windows.at(-1) : this.#findWindow(zxid);
    if (window === undefined) {
      const previous = this.#windows.findLast(({ last }) => last.zxid < (zxid ?? 0n))?.last;
      const next = this.#windows.find(({ first }) => first.zxid > (zxid ?? 0n))?.first;
      throw createRefusal(formatHexId(zxid ?? 0n), { previous, next }, this.#formatTime);
    }
    const [snapshot] = window.snapshots;
    if (window.logs.length === 0 && snapshot !== undefined)
      return {
        zxid: snapshot.zxid,
        snapshots: [getContentName(snapshot)],
        isExact: window.exact,
        atMs: snapshot.timeMs,
      };
    const found = zxid === null ? this.#findDefaultZxid(window) : this.#findTransaction(window, zxid);
    const snapshots = window.snapshots.filter((each) => each.exactZxid <= found).map(getContentName);
    return { zxid: found, snapshots, isExact: true };
  }

  findZxidsAtTime(atMs: number): { firstZxid: bigint; lastZxid: bigint } {
    const index = this.#windows.findLastIndex((window) => isPointReached(getStartMs(window), atMs));
    const window = this.#windows[index];
    const next = this.#windows[index + 1]?.first;
    const endMs = Math.max(window?.last.timeMs ?? 0, next === undefined ? this.#currentUntilMs : 0);
    // A source without logs has no gaps. Each of its snapshots applies until the next one.
    if (window === undefined || (atMs > endMs && isFileSourceKind(this.#manifest.source.kind)))
      throw createRefusal(this.#formatTime(atMs), { previous: window?.last, next }, this.#formatTime);
    const start = window.first.zxid;
    const log = window.logs.findLast(({ first, last }) => first.timeMs <= atMs && last.zxid > start);
    if (log === undefined) return { firstZxid: start, lastZxid: start };
    const firstZxid = log.last.timeMs <= atMs ? log.last.zxid : log.first.zxid;
    return { firstZxid: firstZxid > start ? firstZxid : start, lastZxid: log.last.zxid };
  }

  isProvisional(zxid: bigint): boolean {
    return zxid >= (this.#findWindow(zxid)?.provisionalFromZxid ?? Infinity);
  }

  listCaveats(zxid: bigint, requestedMs?: number): KeyedMessage[] {
    const caveats: KeyedMessage[] = [];
    const { source } = this.#manifest;

    if (lacksLogs(this.#manifest)) caveats.push(backupRunErrors.noLogs({ source: source.label }));
    // The files of a server that is down look like those of an idle one.
    const newestMs = this.#windows.at(-1)?.last.timeMs ?? Infinity;
    if (isFileSourceKind(source.kind) && requestedMs !== undefined && requestedMs > newestMs + FOLLOWER_LAG_MS)
      caveats.push(messages.nothingCopiedAfter({ time: this.#formatTime(newestMs) }));
    if (this.isProvisional(zxid))
      caveats.push(messages.provisional({ zxid: formatHexId(this.#findWindow(zxid)?.provisionalFromZxid ?? 0n) }));

    const latest = this.#windows.at(-1);
    if (latest === undefined || zxid < this.#findDefaultZxid(latest)) return caveats;
    const end = { zxid: formatHexId(latest.last.zxid) };
    if (zxid < latest.last.zxid) caveats.push(messages.provisionalOmitted(end));
    if (this.#endsInGap) caveats.push(messages.endsInGap(end));
    return caveats;
  }

  /** The ensemble may have discarded the provisional transactions before a gap, so they must be requested. */
  #findDefaultZxid({ first, last }: RecoveryWindow): bigint {
    const proven = findProvenZxidBefore(this.#manifest, last.zxid) ?? last.zxid;
    return proven > first.zxid ? proven : first.zxid;
  }

  /** An inexact snapshot has no single zxid. It is found by any zxid from its start to its end. */
  #findWindow(zxid: bigint): RecoveryWindow | undefined {
    return this.#windows.findLast(
      ({ first, last, exact, snapshots }) =>
        (exact ? first : (snapshots[0] ?? first)).zxid <= zxid && zxid <= last.zxid,
    );
  }

  /** Checks that a zxid within a window exists. Most zxids between two epochs were never used. */
  #findTransaction({ first, logs, snapshots }: RecoveryWindow, zxid: bigint): bigint {
    const previous = logs.findLast((log) => log.first.zxid <= zxid && log.last.zxid >= first.zxid)?.last ?? first;
    if (zxid <= previous.zxid || snapshots.some((snapshot) => snapshot.zxid === zxid)) return zxid;
    // No transaction has the counter 0. Such a zxid stands for the state at the start of its epoch.
    if (getZxidCounter(zxid) === 0) return previous.zxid;
    const next = logs.find((log) => log.first.zxid > zxid)?.first;
    throw createRefusal(formatHexId(zxid), { previous, next }, this.#formatTime, messages.noTransaction);
  }
}

/** An export, presented as a snapshot. */
export interface ExportPoint extends RecoveryPoint {
  readonly isConsistent?: boolean;
  readonly name: string;
  /** The time of the newest complete export of the archive, if there is one. */
  readonly completeExportMs: number | undefined;
  /** Returns null until the export has been read. */
  readonly getOmissions: () => TreeOmissions | null;
}

/** Says why an export cannot replace the data of a whole ensemble. The list is empty if it can. */
export function describeOmissions(omissions: TreeOmissions | null): KeyedMessage[] {
  if (omissions === null) return [];

  const { root, unreadable, maskedAcls } = omissions;
  return [
    ...(root === '/' ? [] : [messages.onlySubtree({ path: root })]),
    ...(unreadable === 0 ? [] : [messages.unreadableZnodes({ n: unreadable })]),
    ...(maskedAcls === 0 ? [] : [messages.maskedAcls({ n: maskedAcls })]),
  ];
}

function listDefects({ getOmissions, completeExportMs }: ExportPoint, formatTime: TimeFormatter): KeyedMessage[] {
  const omissions = getOmissions();
  const hasBetterExport = omissions !== null && !isCompleteExport(omissions) && completeExportMs !== undefined;
  const advice = hasBetterExport ? [messages.completeExport({ time: formatTime(completeExportMs) })] : [];
  return [...describeOmissions(omissions), ...advice];
}

/** Creates the history of an archive of exports, which are listed oldest first. Each applies until the next one. */
export function createExportHistory(points: readonly ExportPoint[], formatTime: TimeFormatter): RecordedHistory {
  return {
    hasGapBetween: () => true,
    findPoint(zxid) {
      const point = points.findLast((each) => each.zxid === (zxid ?? each.zxid));
      if (point !== undefined) {
        const { name, isConsistent = false, timeMs, getOmissions } = point;
        return { zxid: point.zxid, snapshots: [name], isExact: isConsistent, atMs: timeMs, getOmissions };
      }
      const previous = points.findLast((each) => each.zxid < (zxid ?? 0n));
      const next = points.find((each) => each.zxid > (zxid ?? 0n));
      throw createRefusal(formatHexId(zxid ?? 0n), { previous, next }, formatTime);
    },
    findZxidsAtTime(atMs) {
      const point = points.findLast(({ timeMs }) => isPointReached(timeMs, atMs));
      if (point === undefined)
        throw createRefusal(formatTime(atMs), { previous: undefined, next: points[0] }, formatTime);
      return { firstZxid: point.zxid, lastZxid: point.zxid };
    },
    listCaveats(zxid) {
      const point = points.findLast((each) => each.zxid === zxid);
      const mixed = point?.isConsistent === true ? [] : [messages.exportNotConsistent()];
      return [messages.fromExport(), ...mixed, ...(point === undefined ? [] : listDefects(point, formatTime))];
    },
  };
}
