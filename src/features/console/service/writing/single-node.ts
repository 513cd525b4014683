/**
 * Overwrites or deletes a single znode. Another client may have changed the znode since the console printed its value.
 * In that case, the user must confirm before the change is lost.
 */

import { truncateText } from '#core/base/slice-text.ts';
import { ErrorCode } from '#core/model/error-code.ts';
import { isKeeperError, KeeperError } from '#core/model/errors.ts';
import { findChangedLines } from '#core/model/line-diff.ts';
import type { Stat } from '#core/model/stat.ts';
import { prependChroot } from '#core/model/znode-path.ts';
import { maskSecretsInLines } from '#core/values/znode-secrets.ts';
import type { ZnodeBeforeImage } from '#core/transfer/api.ts';
import { isPlaceholderBeforeImage } from '#app/history/service/read-before-image.ts';
import { createCommandError } from '../console-error.ts';
import { toStatJson } from '../formats.ts';
import type { CommandInvocation } from '../invocation.ts';
import { splitValueIntoLinesForDiff } from '../stored-values.ts';
import { confirmWrite, type WriteRiskLevel } from './confirm-write.ts';
import {
  applyConsoleChange,
  expectTypedVersion,
  readBeforeImageOrThrow,
  warnIfNotUndoable,
} from './recorded-writes.ts';
import { reviewNewValue, type DecodedWrite } from './review-value.ts';
import { getUndoIdField } from './undo-stack.ts';
import { estimateUndoBytes } from '#core/model/undo-size.ts';
import { getWrittenState, type AppliedTransaction } from '#app/writes/service/change.ts';

const MAX_DIFF_LINES = 20;
const MAX_DIFF_LINE_LENGTH = 300;

interface SingleNodeWrite {
  readonly path: string;
  readonly action: 'setData' | 'delete';
  readonly data: Uint8Array | null;
}

/**
 * Prints the removed lines, followed by the added lines.
 *
 * @param mask Returns the lines to show. They are compared before that, so a changed secret still appears as a change.
 */
export function printLineDiff(
  call: CommandInvocation,
  before: readonly string[],
  after: readonly string[],
  mask = (lines: readonly string[]) => lines,
): void {
  const changed = findChangedLines(before, after);
  for (const [kind, sign, lines, indexes] of [
    ['removed', '-', mask(before), changed.before],
    ['added', '+', mask(after), changed.after],
  ] as const) {
    for (const index of [...indexes].slice(0, MAX_DIFF_LINES)) {
      const line = lines[index] ?? '';
      call.print(kind, `${sign} ${truncateText(line, MAX_DIFF_LINE_LENGTH)}`);
    }
    if (indexes.size > MAX_DIFF_LINES) call.note('andMore', { count: indexes.size - MAX_DIFF_LINES });
  }
}

/**
 * Overwrites or deletes a znode, after a confirmation if one is needed. For example, another client may have changed the
 * znode since the console printed it.
 *
 * @param version The version that the user specified. If undefined, the version that the console last printed is
 *   expected. If the console never printed the znode, any version is accepted.
 */
async function confirmAndOverwrite(
  call: CommandInvocation,
  write: SingleNodeWrite,
  version: number | undefined,
  weight: WriteRiskLevel,
  decoded?: DecodedWrite,
): Promise<{ readonly applied: AppliedTransaction; readonly image: ZnodeBeforeImage }> {
  const { path, action } = write;
  const image = await readBeforeImageOrThrow(call, { ...write, expected: { version: null } });
  const currentStat = isPlaceholderBeforeImage(image) ? undefined : image.stat;

  throwIfVersionDiffers(path, version, currentStat);
  const { before, after, hasWarned } = await reviewNewValue(call, write, image.data, decoded);

  const printed = version === undefined ? call.state.seen.get(path) : undefined;
  const hasChanged = warnIfChangedSincePrinted(call, path, printed, currentStat);

  const wasConfirmed = await confirmWrite(call, {
    riskLevel: warnIfNotUndoable(call, [image], hasChanged || hasWarned ? 'risky' : weight),
    record: { bytes: estimateUndoBytes(1, image.stat.dataLength) },
    what: call.text(action === 'setData' ? 'willSet' : 'willDelete', {
      path,
      version: String(currentStat?.version ?? '?'),
    }),
    preview: () => printValueDiff(call, path, before ?? image.data, after),
  });

  // The write must fail if the znode is no longer the one that the user has seen.
  const versionSeenByUser = wasConfirmed || printed !== undefined ? currentStat?.version : undefined;
  const typed = expectTypedVersion(version ?? versionSeenByUser);
  const expected = { ...typed, ...(typed.version !== null && currentStat && { czxid: currentStat.czxid }) };

  const applied = await applyConsoleChange(call, { operations: [{ ...write, expected }] }, [image], wasConfirmed);
  return { applied, image };
}

/** Fails as the server would, so that the user is not asked to confirm a write that cannot succeed. */
function throwIfVersionDiffers(path: string, version: number | undefined, currentStat: Stat | undefined): void {
  const acceptsAnyVersion = version === undefined || version === -1;
  if (acceptsAnyVersion || currentStat === undefined) return;
  if (version !== currentStat.version) throw new KeeperError(ErrorCode.BadVersion, path);
}

/**
 * Returns whether the znode has changed since the console printed it, and warns if so.
 *
 * @throws ConsoleError if it has changed and the user will not be asked to confirm the write.
 */
function warnIfChangedSincePrinted(
  call: CommandInvocation,
  path: string,
  printed: Pick<Stat, 'version' | 'mzxid'> | undefined,
  currentStat: Stat | undefined,
): boolean {
  if (printed === undefined || currentStat === undefined || printed.mzxid === currentStat.mzxid) return false;

  const values = { path, seen: String(printed.version), now: String(currentStat.version) };
  if (!call.output.canAsk || call.scope.flags.yes) throw createCommandError('changedSinceRead', values);
  call.note('changedMeanwhile', values);
  return true;
}

function printValueDiff(
  call: CommandInvocation,
  path: string,
  before: Uint8Array | null,
  after: Uint8Array | null,
): void {
  const mask = (lines: readonly string[]) => maskSecretsInLines(prependChroot(call.client.chroot, path), lines);
  printLineDiff(call, splitValueIntoLinesForDiff(before), splitValueIntoLinesForDiff(after), mask);
}

/**
 * Sets the value of a znode.
 *
 * @param version The version that the user specified, or the version of the value from which `data` was derived.
 */
export async function setNodeValue(
  call: CommandInvocation,
  path: string,
  data: Uint8Array | null,
  version: number | undefined,
  weight: WriteRiskLevel = 'one',
  decoded?: DecodedWrite,
): Promise<void> {
  const write = { action: 'setData', path, data } as const;
  const { applied, image } = await confirmAndOverwrite(call, write, version, weight, decoded);
  const { stat } = getWrittenState(applied);
  if (call.state.seen.get(path) !== undefined) call.state.seen.set(path, stat);
  call.printResult(null, {
    path,
    stat: toStatJson(stat),
    ...(call.state.isSingleCommand && (await getUndoIdField(call))),
  });
  call.printStat(stat);
  if (call.output.canAsk && !isPlaceholderBeforeImage(image)) call.note('written', { version: String(stat.version) });
}

/** Deletes a znode that has no children. */
export async function deleteSingleNode(
  call: CommandInvocation,
  path: string,
  version: number | undefined,
): Promise<void> {
  await confirmAndOverwrite(call, { action: 'delete', path, data: null }, version, 'one').catch((error: unknown) => {
    if (isKeeperError(error, 'NoAuth')) call.note('parentDecides');
    throw error;
  });
  call.state.seen.delete(path);
  call.printResult(null, { path, deleted: 1 });
}
