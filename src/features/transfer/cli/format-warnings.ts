/** Formats the warnings that transfer commands print on standard error. */

import { fillTemplate, toEnglish } from '#core/base/keyed-message.ts';
import { describeFilterPreview } from '#core/filter/describe-preview.ts';
import { toSingleLine } from '#core/model/display-escape.ts';
import { formatWarningPaths, type JobWarning, type JobWarningKind } from '#core/model/job-warnings.ts';
import { suggestConfigFormat } from '#core/model/config-formats.ts';
import { isMostOfTarget } from '#core/model/mass-deletion.ts';
import { getJobWarningMessageParams, ENGLISH_JOB_WARNING_MESSAGES } from '#core/model/warning-message.ts';
import type { JobResult } from '#core/transfer/api.ts';
import { describeWriteHeap } from '#core/model/write-heap.ts';
import { formatNodeCount } from '#app/shared/cli/text-format.ts';
import { getArchiveFile } from './archive.ts';
import { formatDeletionShare, undoesSession } from './confirm-mass-deletion.ts';
import { formatMoveCaveats } from './format-counters.ts';
import type { TransferCommand } from './parsed-command.ts';

/**
 * The text of each warning that the CLI prints. Warnings about the undo history are omitted, because CLI transfers are
 * not recorded in it.
 */
const WARNING_FORMATTERS: Partial<Record<JobWarningKind, (nodes: string, paths: string) => string>> = {
  lockout: (nodes, paths) =>
    `the new ACLs lock this session out of ${nodes}: ${paths}. To keep access, authenticate as a user listed in the ACLs.`,
  possibleLockout: (nodes, paths) =>
    `the new ACLs may lock this session out of ${nodes}: ${paths}. Check that the ACLs list one of your identities.`,
  widensAccess: (nodes, paths) =>
    `the source's ACLs are more permissive than the current ACLs of ${nodes} in the target: ${paths}.`,
  widerThanParent: (nodes, paths) =>
    `the source's ACLs of ${nodes} may be more permissive than the ACL of the parent in the target: ${paths}.`,
  aclNotCopied: (nodes, paths) =>
    `the source's ACLs of ${nodes} cannot be written, because digest hashes are hidden without ADMIN permission: ${paths}. Digest users may be locked out, because a new znode grants all permissions to this session's user instead of them. Use setAcl to add them again.`,
  exposesValue: (nodes, paths) => `a private value may get more readers in ${nodes}: ${paths}.`,
  replacesPrivate: (nodes, paths) =>
    `the source lacks a private znode, and adds ${nodes} with more readers: ${paths}. If that is a rename, restrict the new ACL.`,
  needsAuth: (nodes, paths) => `without credentials, writing ${nodes} would fail (NoAuth): ${paths}.`,
  permissionUnknown: (nodes, paths) =>
    `the permission to create ${nodes} could not be checked, because the parent is unreadable: ${paths}.`,
  unmatchedExclusion: (_nodes, patterns) => `--exclude matches no znode: ${patterns}`,
  readOnlyServer: (_nodes, paths) =>
    `the data of ${paths} may be outdated, because it was read from a server without a quorum.`,
  lacksUnreadable: (_nodes, paths) =>
    `the file lacks znodes that the export could not read, so ${paths} may be incomplete afterwards.`,
  aclNotSaved: (nodes, paths) =>
    `the export cannot restore the ACLs of ${nodes}, because digest hashes are hidden without ADMIN permission: ${paths}.`,
  strayFile: (nodes, paths) =>
    `creating ${nodes} from files that git ignores, or that an editor or the system created: ${paths}. A script must choose --skip-ignored or --no-skip-ignored.`,
  lineEndings: (nodes, paths) => `only the line endings of ${nodes} change: ${paths}.`,
  keptAsTyped: (nodes, paths) =>
    `keeping the text of ${nodes} as typed, although Spring would read it differently from the file: ${paths}. Spring converts YAML such as 010, no and 1.10.`,
  leftoverItem: (nodes, paths) => `keeping ${nodes} that the file's lists no longer have: ${paths}.`,
  privateField: (nodes, paths) =>
    `keeping ${nodes} that the file lacks, because trimming a list never deletes a field that is more private than its list item: ${paths}. If such a field is obsolete, use "zooscope delete".`,
  secretReplaced: (nodes, paths) => `replaced the secrets of ${nodes} with placeholders: ${paths}.`,
  valueEmptied: (nodes, paths) => `emptied ${nodes} whose data could not be searched for secrets: ${paths}.`,
  secretsMayRemain: () => 'any secret with an ordinary name remains. Check the file before you share it.',
  placeholders: (_nodes, paths) =>
    `the file has the placeholder REDACTED instead of its secrets. In ${paths}, each placeholder is an ordinary value.`,
  flatKeys: (_nodes, paths) =>
    `new keys are flat, like the existing keys of ${paths}. Use --keys to choose the layout.`,
  pathNotKept: (nodes, paths) =>
    `the file does not tell dots from slashes for ${nodes}: ${paths}. If such a znode is missing, an import creates its key at another path.`,
  tableVersionReset: (_nodes, paths) =>
    `ALTER will fail on a ClickHouse table, because its metadata znode will not have the version that is stored in ${paths}.`,
  temporaryAcl: (nodes, paths) => `a temporary ACL may remain on ${nodes}: ${paths}.`,
  counterReset: (nodes, paths) =>
    `the deletion resets the sequence counter of ${nodes}: ${paths}. If such a znode is recreated, its sequence numbers start at 0 again.`,
  inUse: (nodes, paths) =>
    `the deletion includes ${nodes} still in use by a ClickHouse replica: ${paths}. That replica will miss these entries.`,
  inUseSkipped: (nodes, paths) =>
    `skipping ${nodes} still in use by a ClickHouse replica: ${paths}. Let the replica catch up or drop it, or use --include-in-use.`,
  heldLock: (nodes, paths) =>
    `the deletion includes ${nodes} in use by a lock or an election: ${paths}. A holder is not notified, so two clients may act as the holder.`,
  applicationData: (nodes, paths) =>
    `the deletion includes ${nodes} of a detected application, which may be in use: ${paths}. Run "zooscope lens" to inspect the application.`,
  keptByNumber: (nodes, paths) =>
    `also keeping ${nodes} with the highest sequence numbers: ${paths}. The numbers disagree with the creation order, as after a copy or an import, so the newest matches by both orders are kept. To delete more, narrow --where and omit --keep-newest.`,
  notRestorable: (nodes, paths) =>
    `the archive cannot fully restore ${nodes}: ${paths}. An undo does not restore ephemeral znodes, or digest hashes that are hidden without ADMIN permission.`,
};

export function listPrintableJobWarnings({ warnings = [] }: JobResult): JobWarning[] {
  return warnings.filter(({ kind }) => kind in WARNING_FORMATTERS);
}

export function formatCliJobWarning(warning: JobWarning): string {
  const { kind, count } = warning;
  const advice: Partial<Record<JobWarningKind, string>> = {
    widerThanParent: " Use --inherit-acl to give new znodes their parent's ACL.",
    exposesValue: ' To keep the ACL of a renamed znode, rename it with "zooscope move" first.',
    temporaryAcl: ' Run the command again with --resume to set the final ACLs.',
  };
  return `warning: ${WARNING_FORMATTERS[kind]?.(formatNodeCount(count), formatWarningPaths(warning))}${advice[kind] ?? ''}`;
}

/** Returns the notices about a job's output. The secrets of a job that is not an export are in its archive. */
export function listCautions({ task }: TransferCommand, result: JobResult, hasArchive: boolean): string[] {
  const cautions = (result.cautions ?? []).map(getJobWarningMessageParams).flatMap(({ key, paths }) => {
    if (key === 'sequence' || task.verb === 'export')
      return fillTemplate(ENGLISH_JOB_WARNING_MESSAGES[`caution.${key}`], { paths });
    const others = key === 'moreSecrets' ? ' and other znodes' : '';
    return hasArchive ? `the archive is not encrypted, and may contain secrets in ${paths}${others}` : [];
  });
  const heap = describeWriteHeap(result.serverHeapBytes);
  if (heap !== null) cautions.push(`warning: ${toEnglish(heap)}`);
  return cautions;
}

export interface JobWarningPrinter {
  /** Prints the kinds of warning that have not been printed yet. */
  printNew(warnings: readonly JobWarning[]): void;
  /** Prints the warnings of an ended job, except those that were already printed with the same count. */
  printTotals(warnings: readonly JobWarning[]): void;
  /** Prints what a move does not keep, unless it has been printed already. */
  printMoveCaveats(counters: JobResult['counters']): void;
}

export function createJobWarningPrinter(write: (text: string) => void, command: TransferCommand): JobWarningPrinter {
  const { settings } = command;
  let hasPrintedCaveats = settings.quiet;
  const printedCounts = new Map<JobWarningKind, number>();
  const print = (warning: JobWarning): void => {
    // Each of these may expose a secret or pass for one, so it is printed even with --quiet, which a seed uses.
    const isUrgent = ['temporaryAcl', 'replacesPrivate', 'placeholders'].includes(warning.kind);
    if (!(warning.kind in WARNING_FORMATTERS) || (settings.quiet && !isUrgent)) return;
    printedCounts.set(warning.kind, warning.count);
    write(`zooscope: ${formatCliJobWarning(warning)}\n`);
  };
  return {
    printNew: (warnings) => warnings.filter(({ kind }) => !printedCounts.has(kind)).forEach(print),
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

/** Returns the warning of a dry run that deletes most of its target. The real job asks, or needs `--yes`. */
export function listMassDeletionWarnings({ task, settings }: TransferCommand, result: JobResult): string[] {
  const share = { deleted: result.progress.counts.remove, total: result.targetNodes ?? Infinity };
  if (task.verb !== 'import' && task.verb !== 'copy') return [];
  const isRevert = result.restoresArchive === true || undoesSession(task);
  if (!settings.dryRun || task.yes || isRevert || !isMostOfTarget(share)) return [];

  const deleted = formatDeletionShare({ ...share, unit: 'znode', target: `${task.to.connect} ${task.to.path}` });
  return [
    `--remove-extra would delete ${deleted}. Check that the source is the right one. A script needs --yes for that`,
  ];
}

export function listSkippedAclHints(
  { task, settings }: TransferCommand,
  { progress: { leftOut } }: JobResult,
): string[] {
  const mayDeleteUnread = task.verb === 'delete' && task.where === undefined && !settings.noArchive;
  const hints = {
    aclHidden: 'whose hidden ACL cannot be saved for an undo. Add credentials with ADMIN, or use --no-archive',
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
