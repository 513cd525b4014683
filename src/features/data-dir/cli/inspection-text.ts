/** The text output of `inspect`. */

import type { Inspection, LogSpan, SkippedFile } from '../contract.ts';
import { formatConfidenceLabel } from '../../../core/model/confidence.ts';
import { FILE_PROBLEMS, REMEDIES, SKIP_REASONS, VERDICT_ASSUMPTION } from '../contract/file-problems.ts';
import { SUSPECT_LOG_TEXTS, type SuspectLog } from '../core/suspect-logs.ts';
import { visible } from '../../../core/model/visible-text.ts';
import { formatId } from '../../../core/model/zxid.ts';
import { bytesText, countText, nodesText } from '../../../app/cli/text-format.ts';
import { table } from '../../../app/cli/table.ts';
import { momentText, spansText } from './report-text.ts';

const SKIPPED_SHOWN_MAX = 20;

const fill = (text: string, values: Readonly<Record<string, string | number | undefined>>): string =>
  text.replace(/\{(\w+)\}/g, (_placeholder, name: string) => visible(String(values[name])));

/** One line for each file, up to a limit. */
export function formatSkippedFiles(skipped: readonly SkippedFile[]): string {
  const lines = skipped
    .slice(0, SKIPPED_SHOWN_MAX)
    .map((file) => `${fill(SKIP_REASONS[file.reason], file)}${formatConfidenceLabel(file.confidence)}\n`);
  const more = skipped.length - lines.length;
  return (
    lines.join('') + (more === 0 ? '' : `Skipped ${countText(more)} more; zooscope inspect --json lists them all\n`)
  );
}

/** One warning about a log that may be from another server or ensemble. */
export function formatSuspectLog(log: SuspectLog, text: keyof typeof SUSPECT_LOG_TEXTS): string {
  const values = { name: log.name, other: log.other, first: formatId(log.firstZxid), last: formatId(log.lastZxid) };
  return `warning: ${fill(SUSPECT_LOG_TEXTS[text], values)}${formatConfidenceLabel(log.confidence)}\n`;
}

function formatVerdict({ starts, confidence }: Inspection): string {
  if (confidence === 'unknown') return 'It is unknown whether a server starts: these may be only some of its files.\n';
  const label = formatConfidenceLabel(confidence);
  return starts
    ? `A server starts on these files.${label}\n${VERDICT_ASSUMPTION}\n`
    : `A server does not start on these files, or starts with changes missing.${label}\n`;
}

function formatProblem({ reason, fatal, file, bytes, detail, confidence }: Inspection['problems'][number]): string {
  const severity = fatal && confidence !== 'unknown' ? 'error' : 'note';
  const text = fill(FILE_PROBLEMS[reason].text, { file, bytes });
  return `${severity}: ${text}${detail === '' ? '' : ` (${visible(detail)})`}${formatConfidenceLabel(confidence)}\n`;
}

/** The verdict first, then the problems and the files. */
export function formatInspection(inspection: Inspection, spans: readonly LogSpan[]): string {
  const { files, problems, skipped, whole } = inspection;
  const rows = files.map(({ name, kind, bytes, sound, count, lastZxid }) => [
    visible(name),
    bytesText(bytes),
    kind === 'log' ? `${countText(count)} transactions` : nodesText(count),
    lastZxid === null ? '' : formatId(lastZxid),
    sound ? 'valid' : 'DAMAGED',
  ]);
  return [
    formatVerdict(inspection),
    ...problems.map(formatProblem),
    formatSkippedFiles(skipped),
    `\n${table(['FILE', 'SIZE', 'CONTENT', 'LAST ZXID', 'CHECKSUMS'], rows)}\n${spansText(spans)}`,
    whole === null
      ? 'The files give no recoverable state.\n'
      : `The last recoverable state is ${momentText(whole)}, with ${nodesText(whole.nodes)}.\n`,
    whole === null || whole.lost === 0 ? '' : `${countText(whole.lost)} later transactions cannot be applied.\n`,
  ].join('');
}

/** Empty if nothing can be recommended beyond what the problems say. */
export const formatRemedies = ({ remedies }: Inspection): string =>
  remedies
    .map((remedy) => `\n${REMEDIES[remedy]}${remedy === 'repairedCopy' ? ' Use --repair-to NEW-FOLDER.' : ''}\n`)
    .join('');
