/**
 * Writes the machine-readable report of a transfer: one JSON object per line, with 64-bit ids as hexadecimal strings.
 */

import { isUncomparedKind } from '#core/model/job-warnings.ts';
import { formatJsonLine } from '#core/model/report-json.ts';
import { formatHexId } from '#core/model/zxid.ts';
import type { JobResult, JobProgress } from '#core/transfer/api.ts';
import { toHazardsJson } from './hazard-list.ts';
import type { TransferOperationAndOperands } from './parsed-command.ts';
import type { TransferReport } from './text-report.ts';
import { listPrintableJobWarnings } from './format-warnings.ts';

const PROGRESS_INTERVAL_MS = 1_000;

export interface JsonTransferReport extends TransferReport {
  progress(progress: JobProgress): void;
}

/** Creates a report that writes JSON lines. */
export function createJsonTransferReport(
  write: (text: string) => void,
  nowMs: () => number,
  task?: TransferOperationAndOperands,
): JsonTransferReport {
  const writeLine = (fields: Readonly<Record<string, unknown>>): void => write(`${formatJsonLine(fields)}\n`);
  let shownAtMs = nowMs();
  return {
    items(items) {
      for (const item of items) writeLine({ type: 'item', ...item });
    },
    progress(progress) {
      if (nowMs() - shownAtMs < PROGRESS_INTERVAL_MS) return;
      shownAtMs = nowMs();
      writeLine({ type: 'progress', ...progress });
    },
    end(end: JobResult, isResumable: boolean, archive = null, deleted) {
      const { state, failure, progress, zxidBefore, zxidAfter, changed, counters, filterPreview, consistency } = end;
      const warnings = listPrintableJobWarnings(end);
      const uncompared = countUncomparedByReason(end);
      const error = failure === null ? null : { code: failure.code, message: failure.message };
      writeLine({
        type: 'end',
        state,
        resumable: isResumable,
        changed,
        zxidBefore: formatIdOrNull(zxidBefore),
        zxidAfter: formatIdOrNull(zxidAfter),
        failure: error,
        ...(error !== null && { error }),
        progress,
        ...(warnings.length > 0 && { warnings }),
        ...(end.hazards !== undefined && { hazards: toHazardsJson(end.hazards, task) }),
        ...(state === 'done' && end.atomicity !== undefined && { atomic: end.atomicity === 'atomic' }),
        ...(end.unknownWrites !== undefined && { unknownWrites: end.unknownWrites }),
        ...(end.denials !== undefined && { denials: end.denials.map(({ text }) => text) }),
        ...(Object.keys(uncompared).length > 0 && { uncompared }),
        ...(end.ignored !== undefined && { ignored: end.ignored }),
        ...(consistency !== undefined && { consistency }),
        ...(end.mayMixStates && { mayMixStates: true }),
        ...(end.localFiles !== undefined && { localFiles: end.localFiles }),
        ...(counters !== undefined && { counters }),
        ...(filterPreview !== undefined && { filterPreview }),
        ...(deleted?.paths.length && { deleted: { count: progress.counts.remove, paths: deleted.paths } }),
        ...(end.targetNodes !== undefined && { targetNodes: end.targetNodes }),
        ...(Boolean(end.serverHeapBytes) && { serverHeapBytes: end.serverHeapBytes }),
        ...(end.createdParents !== undefined && { createdParents: end.createdParents }),
        ...(end.deletedParents !== undefined && { deletedParents: end.deletedParents }),
        ...(archive !== null && { archive }),
        ...(archive?.undoId !== undefined && { undoId: archive.undoId }),
      });
    },
  };
}

function countUncomparedByReason({ warnings = [], progress }: JobResult): Record<string, number> {
  return Object.fromEntries([
    ...warnings.filter(({ kind }) => isUncomparedKind(kind)).map(({ kind, count }) => [kind, count] as const),
    ...Object.entries(progress.leftOut).filter(([reason]) => reason === 'unreadable' || reason === 'notExported'),
  ]);
}

const formatIdOrNull = (id: bigint | null): string | null => (id === null ? null : formatHexId(id));
