/** Formats the warnings that transfer commands print on standard error. */

import { fillTemplate, toEnglish } from '#core/base/keyed-message.ts';
import { describeFilterPreview } from '#core/filter/describe-preview.ts';
import { toSingleLine } from '#core/model/display-escape.ts';
import { describeHazard, describeHazardWithAdvice } from '#core/model/hazard-refusal.ts';
import { HAZARDS, type HazardFinding, type HazardKind } from '#core/model/hazards.ts';
import { isUncomparedKind, type JobWarning } from '#core/model/job-warnings.ts';
import { suggestConfigFormat } from '#core/model/config-formats.ts';
import { getJobWarningMessageParams, ENGLISH_JOB_WARNING_MESSAGES } from '#core/model/warning-message.ts';
import type { JobResult } from '#core/transfer/api.ts';
import { describeWriteHeap } from '#core/model/write-heap.ts';
import { formatNodeCount } from '#app/shared/cli/text-format.ts';
import { getArchiveFile } from './archive.ts';
import { formatMoveCaveats } from './format-counters.ts';
import { listCommandAcceptances } from './job-input.ts';
import type { TransferCommand } from './parsed-command.ts';

/** Matches the `T` of `The data…`, but not the first letter of `ALTER will fail…`. */
const SENTENCE_CAPITAL = /^[A-Z](?=[a-z])/;

/** The summary names what was not compared, and a command's archive has its own warning, `notRestorable`. */
const isPrintable = ({ kind }: JobWarning): boolean =>
  !isUncomparedKind(kind) && kind !== 'notUndoable' && kind !== 'undoLimit';

export const listPrintableJobWarnings = ({ warnings = [] }: JobResult): JobWarning[] => warnings.filter(isPrintable);

/** Returns the notices about an export's file, and about the server's heap. */
export function listCautions(result: JobResult): string[] {
  const cautions = (result.cautions ?? [])
    .map(getJobWarningMessageParams)
    .map(({ key, paths }) => fillTemplate(ENGLISH_JOB_WARNING_MESSAGES[`caution.${key}`], { paths }));
  const heap = describeWriteHeap(result.serverHeapBytes);
  if (heap !== null) cautions.push(`warning: ${toEnglish(heap)}`);
  return cautions;
}

export interface JobWarningPrinter {
  /** Prints the kinds of warning that have not been printed yet. */
  printNew(warnings: readonly JobWarning[]): void;
  /** Keeps the warnings that a question has shown from being printed again. */
  markPrinted(findings: readonly HazardFinding[]): void;
  /** Prints the warnings of an ended job, except those that were already printed with the same count. */
  printTotals(warnings: readonly JobWarning[]): void;
  /** Prints what a move does not keep, unless it has been printed already. */
  printMoveCaveats(counters: JobResult['counters']): void;
}

export function createJobWarningPrinter(write: (text: string) => void, command: TransferCommand): JobWarningPrinter {
  const { settings } = command;
  const accepted = listCommandAcceptances(command);
  let hasPrintedCaveats = settings.quiet;
  const printedCounts = new Map<HazardKind, number>();
  const print = (warning: JobWarning): void => {
    if (!isPrintable(warning) || (settings.quiet && !HAZARDS[warning.kind].ignoresQuiet)) return;
    printedCounts.set(warning.kind, warning.count);
    // The advice would name an option that the user has given.
    const describe = accepted.includes(warning.kind) ? describeHazard : describeHazardWithAdvice;
    const text = describe(warning).text.replace(SENTENCE_CAPITAL, (letter) => letter.toLowerCase());
    write(`zooscope: warning: ${text}\n`);
  };
  return {
    printNew: (warnings) => warnings.filter(({ kind }) => !printedCounts.has(kind)).forEach(print),
    markPrinted: (findings) => findings.forEach(({ kind, count }) => printedCounts.set(kind, count)),
    printTotals: (warnings) => warnings.filter(({ kind, count }) => printedCounts.get(kind) !== count).forEach(print),
    printMoveCaveats(counters) {
      const caveats = hasPrintedCaveats ? null : formatMoveCaveats(command, counters);
      hasPrintedCaveats = true;
      if (caveats !== null) write(`zooscope: ${caveats}\n`);
    },
  };
}

/** Returns the warnings about the filter of a deletion that had no preview to show them. */
export function listFilterWarnings({ task, settings }: TransferCommand, { filterPreview }: JobResult): string[] {
  if (filterPreview === undefined || task.verb !== 'delete' || !task.yes || settings.dryRun) return [];
  return describeFilterPreview(filterPreview, 'deletion', String).warnings.map(({ text }) => toSingleLine(text));
}

export function listSkippedAclHints(
  { task, settings }: TransferCommand,
  { progress: { leftOut } }: JobResult,
): string[] {
  const mayDeleteUnread = task.verb === 'delete' && task.where === undefined && !settings.noArchive;
  const hints = {
    aclHidden:
      'whose hidden ACL cannot be saved for an undo. Add credentials with ADMIN, or use --accept-acl to save only the value',
    ...(mayDeleteUnread && {
      unreadable: 'that cannot be read. Add credentials, or use --no-archive to delete those without children',
    }),
    aclNotStated:
      'for which the source has no complete ACL. Create such a znode with the right ACL first, or restrict its ACL, or use --accept-acl to accept an inherited or substitute ACL',
    exposesValue: 'whose private value would get more readers. Check the ACL and the value first, or use --accept-acl',
  };
  return Object.entries(hints).flatMap(([reason, hint]) =>
    leftOut[reason] === undefined ? [] : `skipped ${formatNodeCount(leftOut[reason])} ${hint}`,
  );
}

function listFormatHints(file: string): string[] {
  const format = suggestConfigFormat(file);
  if (format === null) return [];
  return [
    `the export is in Zooscope's own format (JSON Lines), whatever its file name. To write a configuration file, add --format ${format}`,
  ];
}

/** Returns the notices that the user must see before a command starts to write. */
export function listWarningsBeforeTransferWrites({ task, settings }: TransferCommand): string[] {
  if (task.verb === 'export') return task.format === undefined ? listFormatHints(task.file) : [];
  if (task.verb === 'diff') return [];
  const notices: string[] = [];
  if (task.verb === 'delete' && task.ignoresRecursive)
    notices.push('--recursive has no effect with --where. To delete each match with its descendants, use --subtrees');
  if (!settings.dryRun && getArchiveFile(task) === null)
    notices.push(`this ${task.verb} is not recorded in the app's Activity view and cannot be undone`);
  if (!settings.acl && !settings.inheritAcl && task.verb !== 'delete') {
    notices.push(
      "with --no-acl, new znodes are open to everyone (world:anyone:cdrwa). Use --inherit-acl to give them their parent's ACL",
    );
  }
  return notices;
}
