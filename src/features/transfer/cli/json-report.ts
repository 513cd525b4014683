/** The report for programs: JSON, one object a line, 64-bit ids as hex text (docs/transfer.md). */

import { jsonText } from '../../../core/model/report-json.ts';
import { formatId } from '../../../core/model/zxid.ts';
import type { JobEnd, JobProgress } from '../../../core/transfer/api.ts';
import type { Report } from './text-report.ts';
import { listWarnings } from './warning-text.ts';

/** Between two lines of progress. */
const PROGRESS_MS = 1_000;

export interface JsonReport extends Report {
  progress(progress: JobProgress): void;
  /** What keeps a command from being begun. */
  refused(code: string, message: string): void;
}

/** A report of JSON lines. */
export function jsonReport(write: (text: string) => void, nowMs: () => number): JsonReport {
  const line = (fields: Readonly<Record<string, unknown>>): void => write(`${jsonText(fields)}\n`);
  let shownAtMs = nowMs();
  return {
    items(items) {
      for (const item of items) line({ type: 'item', ...item });
    },
    progress(progress) {
      if (nowMs() - shownAtMs < PROGRESS_MS) return;
      shownAtMs = nowMs();
      line({ type: 'progress', ...progress });
    },
    end(end: JobEnd, goesOn: boolean) {
      const { state, failure, progress, zxidBefore, zxidAfter, changed } = end;
      const warnings = listWarnings(end);
      line({
        type: 'end',
        state,
        resumable: goesOn,
        changed,
        zxidBefore: idText(zxidBefore),
        zxidAfter: idText(zxidAfter),
        failure: failure === null ? null : { code: failure.code, message: failure.message },
        progress,
        ...(warnings.length > 0 && { warnings }),
      });
    },
    refused: (code, message) => line({ type: 'end', state: 'refused', resumable: false, failure: { code, message } }),
  };
}

const idText = (id: bigint | null): string | null => (id === null ? null : formatId(id));
