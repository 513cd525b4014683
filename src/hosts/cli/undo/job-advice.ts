/** The notices and next steps that the undo of a command's job prints. */

import type { HistoryOperation } from '#app/history/contract/history.ts';
import { listOverridingOptions } from '#app/history/core/overriding-options.ts';
import { formatNodeCount } from '#app/shared/cli/text-format.ts';
import { formatCount } from '#core/base/units.ts';
import type { JobResult } from '#core/transfer/api.ts';
import { MAX_DEFAULT_COUNTER_STEPS } from '#core/transfer/counters/counter-usage.ts';
import { MOVE_ARCHIVE_SUBTREES } from '#core/transfer/format/layout.ts';
import { CONSOLE_UNDO_TEXTS_EN } from '#features/console/core/texts/undo.ts';
import { describeCounterProblems } from '#features/transfer/cli/format-counters.ts';
import { listUndoFlags, type ParsedUndoCommand } from './parsed-command.ts';

const COUNTER_ADVICE = `An undo keeps counters only on the znodes that it creates, within ${formatCount(MAX_DEFAULT_COUNTER_STEPS)} steps, and where ACLs and quotas allow it. After a deletion, it skips znodes without sequential children.`;

export function listPartialArchiveNotices({ archive, job }: HistoryOperation, name: string): string[] {
  if (archive?.isPartial !== true) return [];

  const notice = `the archive of the ${name} is partial, so the undo restores only some znodes, and deletes none`;
  const recovery = `the copy stays, and so do the values that it overwrote. To recover those that the archive holds, first copy the missing znodes back. Then import ${archive.file} at the move's target with --subpath /${MOVE_ARCHIVE_SUBTREES.to} --policy unchanged --allow-edited`;
  return job === 'move' ? [notice, recovery] : [notice];
}

/** Says what the undo would do with the znodes that its plan has skipped for `UNDO_ACL_HAZARDS`. */
export function listAclWarnings({ progress }: JobResult): string[] {
  const { exposesValue, aclMasked } = progress.leftOut;
  return [
    exposesValue !== undefined && `the undo gives the private value of ${formatNodeCount(exposesValue)} more readers`,
    aclMasked !== undefined &&
      `the undo replaces the hidden ACL of ${formatNodeCount(aclMasked)}, which may lock out its users`,
  ].filter((text) => text !== false);
}

/** @param reasons The reasons of all results. */
export function listAdvice({ counters, progress }: JobResult, reasons: ReadonlySet<string | null>): string[] {
  const { exposesValue, aclMasked } = progress.leftOut;
  return [
    ...describeCounterProblems(counters, COUNTER_ADVICE).map((text) => `warning: ${text}`),
    exposesValue !== undefined &&
      `skipped ${formatNodeCount(exposesValue)} whose private value would get more readers. Check the ACL and the value first, or use --accept-acl`,
    aclMasked !== undefined &&
      `skipped ${formatNodeCount(aclMasked)} whose ACL was hidden. Use --accept-acl to accept a substitute ACL`,
    reasons.has('parentMissing') &&
      'a parent no longer exists. Undo its deletion first, or create it. Run "zooscope undo" to list the changes',
    ['changed', 'exists', 'vanished'].some((reason) => reasons.has(reason)) &&
      'to discard the later changes, add --overwrite',
  ].filter((text) => text !== false);
}

/** Warns that the planned undo of a transaction is not one itself. */
export function describeSplit({ atomicity }: JobResult): string | undefined {
  if (atomicity === undefined || atomicity === 'atomic') return undefined;
  return atomicity === 'incomplete'
    ? 'the change was one transaction, but only a part of it can be undone now'
    : 'the change was one transaction, but its undo needs several. Other clients can see a part of it';
}

/** Returns the commands that undo a part of a refused transaction, or all of it. */
export function describeRefusal(command: ParsedUndoCommand, reasons: ReadonlySet<string | null>): string {
  const given = listUndoFlags(command);
  const limit = command.juteMaxbuffer === undefined ? [] : ['--jute-maxbuffer', command.juteMaxbuffer];
  const hasLogin = command.auth.length > 0 || Object.keys(command.login ?? {}).length > 0;
  const toStep = (effect: string, added: readonly string[]): string[] => [
    `  to ${effect}, run${hasLogin ? ' with the same credentials' : ''}:`,
    `    ${['zooscope undo', command.id, ...given, ...limit, ...added].join(' ')}`,
  ];

  const options = listOverridingOptions(reasons, given);
  const effects = options.map((option) => CONSOLE_UNDO_TEXTS_EN[`undoEffect.${option}`]);
  return [
    `nothing ${command.dryRun === true ? 'would be' : 'was'} undone, because the change was one transaction`,
    ...toStep('undo only the other znodes', ['--partial']),
    ...(options.length === 0 ? [] : toStep(effects.join(' and '), options)),
  ].join('\n');
}
