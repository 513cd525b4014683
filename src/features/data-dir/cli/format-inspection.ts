/** Formats the text output of `zooscope inspect`. */

import { fillTemplate } from '#core/base/keyed-message.ts';
import { formatByteSize, formatQuantity } from '#core/base/units.ts';
import type { DataDirInspection, ContiguousTxnRange, SkippedFile } from '../contract.ts';
import { formatConfidenceLabel } from '#core/model/confidence.ts';
import {
  DATA_DIR_PROBLEM_MESSAGES,
  RECOVERY_ADVICE_MESSAGES,
  SKIPPED_FILE_MESSAGES,
  STARTUP_PREDICTION_DISCLAIMER,
} from '../contract/file-problems.ts';
import { SUSPECT_TXN_LOG_MESSAGES, type SuspectTxnLog } from '../core/suspect-logs.ts';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import { formatHexId } from '#core/model/zxid.ts';
import { formatNodeCount } from '#app/shared/cli/text-format.ts';
import { formatTextTable } from '#app/shared/cli/table.ts';
import { formatZxidWithTime, formatContiguousTxnRanges } from './format-log.ts';

const MAX_SKIPPED_FILES_SHOWN = 20;

const fillPlaceholders = (text: string, values: Readonly<Record<string, string | number | undefined>>): string =>
  fillTemplate(
    text,
    Object.fromEntries(Object.entries(values).map(([name, value]) => [name, escapeForDisplay(String(value))])),
  );

/** Formats one line for each skipped file, up to `MAX_SKIPPED_FILES_SHOWN` files. */
export function formatSkippedFiles(skipped: readonly SkippedFile[]): string {
  const lines = skipped
    .slice(0, MAX_SKIPPED_FILES_SHOWN)
    .map(
      (file) =>
        `${fillPlaceholders(SKIPPED_FILE_MESSAGES[file.reason], file)}${formatConfidenceLabel(file.confidence)}\n`,
    );
  const more = skipped.length - lines.length;
  return (
    lines.join('') +
    (more === 0
      ? ''
      : `Skipped ${formatQuantity(more, 'more file')}. Run zooscope inspect --json to list all skipped files\n`)
  );
}

/** Formats a warning about a transaction log that may come from another server or ensemble. */
export function formatForeignTxnLogWarning(log: SuspectTxnLog, text: keyof typeof SUSPECT_TXN_LOG_MESSAGES): string {
  const values = {
    name: log.name,
    other: log.other,
    first: formatHexId(log.firstZxid),
    last: formatHexId(log.lastZxid),
  };
  return `warning: ${fillPlaceholders(SUSPECT_TXN_LOG_MESSAGES[text], values)}${formatConfidenceLabel(log.confidence)}\n`;
}

function formatVerdict({ starts, confidence }: DataDirInspection): string {
  if (confidence === 'unknown')
    return 'Cannot determine whether a server can start, because some of its files may be missing.\n';
  const label = formatConfidenceLabel(confidence);
  return starts
    ? `A server can start from these files.${label}\n${STARTUP_PREDICTION_DISCLAIMER}\n`
    : `A server cannot start from these files, or would start with missing data.${label}\n`;
}

function formatProblem({
  reason,
  fatal,
  file,
  bytes,
  detail,
  confidence,
}: DataDirInspection['problems'][number]): string {
  const severity = fatal && confidence !== 'unknown' ? 'error' : 'note';
  const text = fillPlaceholders(DATA_DIR_PROBLEM_MESSAGES[reason].text, { file, bytes });
  return `${severity}: ${text}${detail === '' ? '' : ` (${escapeForDisplay(detail)})`}${formatConfidenceLabel(confidence)}\n`;
}

/** Formats the inspection report: first whether a server would start, then the problems and the files. */
export function formatDataDirInspection(inspection: DataDirInspection, spans: readonly ContiguousTxnRange[]): string {
  const { files, problems, skipped, whole } = inspection;
  const rows = files.map(({ name, kind, bytes, valid, count, lastZxid }) => [
    escapeForDisplay(name),
    formatByteSize(bytes),
    kind === 'log' ? formatQuantity(count, 'transaction') : formatNodeCount(count),
    lastZxid === null ? '' : formatHexId(lastZxid),
    valid ? 'valid' : 'CORRUPT',
  ]);
  return [
    formatVerdict(inspection),
    ...problems.map(formatProblem),
    formatSkippedFiles(skipped),
    `\n${formatTextTable(['FILE', 'SIZE', 'CONTENT', 'LAST ZXID', 'CHECKSUMS'], rows)}\n${formatContiguousTxnRanges(spans)}`,
    whole === null
      ? 'No state can be recovered from these files.\n'
      : `The last recoverable state is at zxid ${formatZxidWithTime(whole)} and has ${formatNodeCount(whole.nodes)}.\n`,
    whole === null || whole.lost === 0
      ? ''
      : `${formatQuantity(whole.lost, 'transaction')} after that state cannot be applied.\n`,
  ].join('');
}

/** Formats the recommended repairs. Returns an empty string if there are none. */
export const formatRecommendedDataDirRepairs = ({ remedies }: DataDirInspection): string =>
  remedies
    .map(
      (remedy) =>
        `\n${RECOVERY_ADVICE_MESSAGES[remedy]}${remedy === 'repairedCopy' ? ' Use --repair-to NEW-FOLDER.' : ''}\n`,
    )
    .join('');
